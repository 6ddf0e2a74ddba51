import Experiments
import EngineAPI
import EngineHost
import Workbench

/// What a line can have besides statements and commands.
extension ScriptRunner {
  /// Whether the user's engines only split the input, for a comparison or a race.
  var runsElsewhere: Bool { console.comparison != nil || console.script.race != nil }

  func unroutedSession() throws(EngineError) -> HostedSession {
    guard console.script.race != nil else { return try console.workbench.currentSession() }
    return try console.workbench.hostedSession(
      family: console.raceAddress.family, session: Workbench.mainSession)
  }

  /// Prepares for a read that may block. A server's load goes on until input arrives.
  func awaitInput() {
    console.flushBeforeWaiting()
    while console.workbench.budget.backgroundWork?.step() == true, !reader.isAtEnd,
      !reader.source.waitForInput(milliseconds: 1)
    {}
  }

  /// Skips the rest of a line if it begins with `#`.
  mutating func skipComment(to lineEnd: Int) -> Bool {
    guard let first = firstNonBlank(to: lineEnd), reader.buffer[first] == UInt8(ascii: "#") else {
      return false
    }
    read(comment: text(first..<lineEnd).trimmed)
    consume(to: lineEnd)
    return true
  }

  /// Keeps a statement for the command that follows it.
  mutating func suspend(_ range: Range<Int>, of session: HostedSession) -> Bool {
    let text = Array(reader.buffer[range])
    // The command may change a variable that the text before it has used.
    let replaced = console.script.race == nil ? console.substituting(text.span, in: session) : nil
    pending = (replaced ?? text, session)
    consume(to: range.upperBound)
    return true
  }

  /// The offset of a `\gset` that ends the last line. sql's own splitter knows commands.
  func trailingCommand(before end: Int, in session: HostedSession) -> Int? {
    // A command is short, so most statements are ruled out by their last bytes.
    let text = reader.buffer[reader.start..<end]
    guard text.suffix(80).contains(UInt8(ascii: "\\")), console.psqlDialect(of: session) == nil
    else { return nil }
    // A request must not be sent without the body that follows it.
    let next = reader.buffer[end..<reader.end].first { !Whitespace.contains($0) }
    guard next != UInt8(ascii: "{") || session.host.family.shellSupport.runsExpressions else {
      return nil
    }
    return TrailingCommand.start(
      in: text, of: session, console, isAlwaysCommand: console.script.race != nil)
  }

  /// In a race, a statement also ends where the next line has a command or names a session.
  mutating func endsRaceStatement(at end: inout Int, in session: HostedSession) -> Bool {
    guard console.script.race != nil, case let window = Array(reader.buffer[reader.start..<end]),
      session.session.extent(of: window.span, isAtEnd: false) == .incomplete
    else { return false }
    let next = reader.extend(beyond: end, byAtLeast: 1)
    end = reader.start + window.count
    guard let first = (end..<next).first(where: { !Whitespace.contains(reader.buffer[$0]) }) else {
      return false
    }
    return reader.buffer[first] == UInt8(ascii: "\\") || route(first..<next)?.session != nil
  }

  /// Whether a line begins with the `! ` of a statement or a command that must fail.
  func hasFailureMark(at mark: Int, _ lineEnd: Int) -> Bool {
    guard !expectsFailure, mark + 2 < lineEnd, reader.buffer[mark + 1] == 0x20 else { return false }
    guard console.workbench.currentFamily?.shellSupport.runsExpressions == true,
      reader.buffer[mark + 2] != UInt8(ascii: "\\")
    else { return true }
    // `! stream && f()` is an expression, but a family's name before another word is not.
    guard let start = route(mark + 2..<lineEnd)?.bodyStart else { return false }
    let word = reader.buffer[start..<lineEnd].drop(while: Whitespace.contains).prefix(
      while: ASCII.isWord)
    return !["", "in", "instanceof"].contains(String(decoding: word, as: UTF8.self))
  }

  /// Takes the mark off its line.
  /// - Returns: false if the script must stop.
  mutating func beginExpectedFailure(at mark: Int) -> Bool {
    let isCommand = reader.buffer[mark + 2] == UInt8(ascii: "\\")
    consume(to: mark + 2)
    guard isCommand || !runsElsewhere else {
      skipsStatement = true
      let error = EngineError.usage(
        "`!` cannot mark a statement of a comparison or a race",
        hint: "An error is an ordinary result there. Remove the mark.")
      return recordFailure(console.report(error, in: "", at: location))
    }
    (console.script.expectedFailure, expectsFailure) = ((location, false), true)
    return true
  }

  /// - Returns: false if the script must stop, because a marked line has succeeded.
  mutating func checkExpectedFailure() -> Bool {
    if expectsFailure, pending == nil {
      expectsFailure = false
      if let expected = console.script.expectedFailure.take(), !expected.hasOccurred {
        console.script.unmetExpectations.append(expected.location)
      }
    }
    guard !expectsFailure, let location = console.script.unmetExpectations.popLast() else {
      return true
    }
    let error = EngineError.usage("this line is marked with `!`, but did not fail")
    return recordFailure(console.report(error, in: "", at: location))
  }
}

extension ScriptContext {
  /// Judges the result of a line that is marked with `!`. A blocked statement is judged at its end.
  func noteExpectedFailure(_ outcome: Outcome, in session: HostedSession) {
    if case .blocked = outcome {
      awaitedFailures[session.label] = .some(expectedFailure?.location)
    } else if session.host.family.outcomeSupport.failure(in: outcome) == nil {
      return
    }
    expectedFailure?.hasOccurred = true
  }

  func noteEndOfWait(_ result: Result<Outcome, EngineError>, in session: HostedSession) {
    guard let location = awaitedFailures.removeValue(forKey: session.label),
      case .success(let outcome) = result,
      session.host.family.outcomeSupport.failure(in: outcome) == nil
    else { return }
    unmetExpectations.append(location)
  }
}
