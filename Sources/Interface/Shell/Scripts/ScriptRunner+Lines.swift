import DataFormats
import EngineAPI
import EngineHost
import Workbench

/// What a line can have besides statements and commands.
extension ScriptRunner {
  /// Whether the user's engines only split the input, for a comparison or a race.
  var runsElsewhere: Bool { console.modes.router != nil }
  var isCollecting: Bool { console.modes.collectsStatements }

  func unroutedSession() throws(EngineError) -> HostedSession {
    guard let mode = console.modes.router, mode.collectsStatements else {
      return try console.workbench.currentSession()
    }
    return try console.workbench.hostedSession(
      family: mode.address.family, session: Workbench.mainSession)
  }

  /// The statement that a sending command runs again if no text precedes the command.
  var previousStatement: (text: [UInt8], session: HostedSession)? {
    let (workbench, previous) = (console.workbench, console.script.previous)
    if isCollecting { return (try? workbench.currentSession()).map { ([], $0) } }
    guard !previous.text.isEmpty,
      let family = try? workbench.families.requireIndex(named: previous.family),
      let session = try? workbench.hostedSession(family: family, session: previous.session)
    else { return nil }
    return (previous.text, session)
  }

  /// The statement for a `\copy` whose rows follow it in the script, or go to the query output.
  func inlineCopy(_ line: String, hasData: Bool) -> (text: [UInt8], session: HostedSession)? {
    guard let session = try? console.workbench.currentSession(),
      let copy = console.psqlDialect(of: session)?.streamCopy(
        String(line.drop { !$0.isWhitespace }))
    else { return nil }
    let isScriptStream = !copy.path.hasPrefix("p")
    let isInline =
      copy.direction == .intoSession
      ? isScriptStream && hasData : isScriptStream || console.printer.redirection == nil
    return isInline ? (Array("\(copy.statement)\n".utf8), session) : nil
  }

  /// Whether a statement sets the encoding of a script that is already converted, which would
  /// convert it twice.
  func redeclaresEncoding(_ statement: Span<UInt8>, in session: HostedSession) -> Bool {
    reader.source.isConverted
      && session.host.family.support((any DatabaseDialect).self)?.kind(of: statement)
        == .setsEncoding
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

  /// Passes on the text between statements. Only a block comment can have several lines.
  func noteComment(in range: Range<Int>, isOneLine: Bool) {
    let comment = text(range).trimmed
    if isOneLine || comment.hasPrefix("/*") { console.note(comment: comment) }
  }

  /// Keeps a statement for the command that follows it.
  mutating func suspend(_ range: Range<Int>, of session: HostedSession) -> Bool {
    let text = Array(reader.buffer[range])
    // The command may change a variable that the text before it has used.
    let replaced = isCollecting ? nil : console.substituting(text.span, in: session)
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
      in: text, of: session, console, isAlwaysCommand: isCollecting)
  }

  /// In a race, a statement also ends where the next line has a command or names a session.
  mutating func endsRaceStatement(at end: inout Int, in session: HostedSession) -> Bool {
    guard isCollecting, case let window = Array(reader.buffer[reader.start..<end]),
      session.session.extent(of: window.span, isAtEnd: false) == .incomplete
    else { return false }
    let next = reader.extend(beyond: end, byAtLeast: 1)
    end = reader.start + window.count
    guard let first = (end..<next).first(where: { !Whitespace.contains(reader.buffer[$0]) }) else {
      return false
    }
    return reader.buffer[first] == UInt8(ascii: "\\") || route(first..<next)?.session != nil
  }

  /// The mark at the start of a line whose statement or command must fail.
  func failureMark(at offset: Int, _ lineEnd: Int) -> FailureMark? {
    guard !expectsFailure, let mark = FailureMark(startOf: reader.buffer[offset..<lineEnd]),
      case let body = offset + mark.text.utf8.count, body < lineEnd
    else { return nil }
    guard console.workbench.current.family?.shellSupport.runsExpressions == true,
      reader.buffer[body] != UInt8(ascii: "\\")
    else { return mark }
    // `! stream && f()` is an expression, but a family's name before another word is not.
    guard let start = route(body..<lineEnd)?.bodyStart else { return nil }
    let word = reader.buffer[start..<lineEnd].drop(while: Whitespace.contains).prefix(
      while: ASCII.isWord)
    return ["", "in", "instanceof"].contains(String(decoding: word, as: UTF8.self)) ? nil : mark
  }

  /// Takes the mark off its line.
  /// - Returns: false if the script must stop.
  mutating func beginExpectedFailure(_ mark: FailureMark, at offset: Int) -> Bool {
    let body = offset + mark.text.utf8.count
    let isCommand = reader.buffer[body] == UInt8(ascii: "\\")
    consume(to: body)
    guard isCommand || !runsElsewhere else {
      skipsStatement = true
      let error = EngineError.usage(
        "`!` cannot mark a statement of a comparison or a race",
        hint: "An error is an ordinary result there. Remove the mark.")
      return recordFailure(console.report(error, in: "", at: location))
    }
    console.script.expectedFailure = ExpectedFailure(mark: mark, location: location)
    expectsFailure = true
    return true
  }

  /// Compares a failure of the marked line with its mark.
  func noteExpectedFailure() {
    let script = console.script
    guard let expected = script.expectedFailure else { return }
    script.expectedFailure?.isSettled = true
    if let failure = script.lastFailure, !expected.mark.accepts(failure) {
      script.unmetExpectations.append((expected, failure))
    }
  }

  /// - Returns: false if the script must stop, because a marked line has not failed as expected.
  mutating func checkExpectedFailure() -> Bool {
    if expectsFailure, pending == nil {
      expectsFailure = false
      if let expected = console.script.expectedFailure.take(), !expected.isSettled {
        console.script.unmetExpectations.append((expected, nil))
      }
    }
    while !expectsFailure, let failure = console.reportUnmetExpectation() {
      guard recordFailure(failure) else { return false }
    }
    return true
  }
}
