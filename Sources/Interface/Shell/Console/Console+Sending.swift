import EngineAPI
import EngineHost
import Experiments
import Rendering
import Workbench

/// Commands that follow a statement and decide how its result is used: `SELECT 3 AS c \gset`.
extension Console {
  static let sendingCommands = ["g", "gx", "gset", "gexec", "gdesc", "watch"]

  /// Whether a line that follows an unterminated statement sends it.
  static func sends(_ line: String) -> Bool {
    let word = line.dropFirst().prefix { !$0.isWhitespace }
    return sendingCommands.contains(String(word))
  }

  /// The statement that a sending command runs again if no text precedes the command.
  var previousStatement: (text: [UInt8], session: HostedSession)? {
    if script.race != nil { return (try? workbench.currentSession()).map { ([], $0) } }
    let previous = script.previous
    guard !previous.text.isEmpty,
      let family = try? workbench.families.requireIndex(named: previous.family),
      let session = try? workbench.hostedSession(family: family, session: previous.session)
    else { return nil }
    return (previous.text, session)
  }

  /// Runs a statement as the command after it specifies. Its variables are already substituted.
  func send(
    _ statement: Span<UInt8>, as line: String, in session: HostedSession,
    at location: ScriptLocation?
  ) -> ExitStatus? {
    let text = statement.withUnsafeBufferPointer(Array.init)
    func run(into consumer: Consumer? = nil) -> ExitStatus? {
      defer {
        if psqlDialect(of: session) != nil {
          script.previous.set(text.span, family: session.host.family.name, session: session.name)
        }
      }
      return self.run(text.span, in: session, at: location, isVerbatim: true, into: consumer)
    }
    do throws(EngineError) {
      let call = try parse(command: line).checked()
      let (command, argument) = ("\\" + call.command.name, call.arguments.first)
      sittingLog.note(sendingCommand: command, argument)
      defer { sittingLog.sendingCommand = nil }
      if argument == nil, command == "\\g" { return run() }
      if argument == nil, command == "\\gx" { return printer.withVerticalFormat { run() } }
      guard command != "\\watch" else {
        try expectNoRace(for: command)
        return try `repeat`(statement, every: argument ?? "2", in: session, at: location)
      }
      let word = argument ?? ""
      if command == "\\gset", script.race != nil {
        return collect(text.span, settingVariables: word, at: location)
      }
      try expectNoRace(for: command)
      if let comparison {
        guard command == "\\gset" else { throw .severalResults() }
        comparison.variablePrefix = word
        defer { comparison.variablePrefix = nil }
        return run()
      }
      switch command {
      case "\\gset":
        return run { [self] outcome throws(EngineError) in
          try setVariables(from: outcome, prefix: word, in: session)
        }
      case "\\gdesc": return describe(text, in: session, at: location)
      case "\\gexec":
        var texts: [[UInt8]] = []
        let failure = run { [self] outcome throws(EngineError) in texts = try values(of: outcome) }
        return failure ?? runAll(texts, in: session, at: location)
      default:
        guard !word.hasPrefix("|") else { throw .notSupportedYet("\\g into a program") }
        guard !word.hasPrefix("(") else { throw .notSupportedYet("\\g with options") }
        let write = writer(to: word)
        return command == "\\gx"
          ? printer.withVerticalFormat { run(into: write) } : run(into: write)
      }
    } catch {
      return report(error, in: "", at: location)
    }
  }

  private func writer(to path: String) -> Consumer {
    { [self] outcome throws(EngineError) in
      let file = try files.create(path)
      try printer.redirecting(to: file) { () throws(EngineError) in
        try printer.renderCheckingFormulas(outcome, to: file)
      }
      try file.finish()
    }
  }

  private func rows(of outcome: Outcome) throws(EngineError) -> any RowSource {
    guard case .rows(let source) = outcome else {
      throw .usage("the statement does not return rows")
    }
    return source
  }

  private func setVariables(from outcome: Outcome, prefix: String, in session: HostedSession)
    throws(EngineError)
  {
    if psqlDialect(of: session) != nil { _ = try rows(of: outcome) }
    if case .reply(.status("QUEUED")) = outcome {
      throw .usage("a queued command has no result for \\gset yet")
    }
    let result = RecordedResult(.success(outcome), session.host.family.outcomeSupport)
    if let failure = result.failure { throw failure }
    for (name, value) in try Self.variables(in: result, prefix: prefix, of: session.host.family) {
      script.variables.set(name, to: value)
    }
  }

  /// The variables that `\gset` takes from a result.
  static func variables(in result: RecordedResult, prefix: String, of family: Family)
    throws(EngineError) -> RecordedResult.NamedValues
  {
    guard let values = try result.namedValues(prefix: prefix, in: family) else {
      throw .usage("no rows returned for \\gset")
    }
    // A column can be renamed, but the field of a document or a response cannot.
    guard case .rows? = result.makeOutcome?() else {
      return values.filter { Variables.isName($0.name) }
    }
    for (name, _) in values where !Variables.isName(name) {
      throw .usage("invalid variable name: \"\(name)\"")
    }
    return values
  }

  private func values(of outcome: Outcome) throws(EngineError) -> [[UInt8]] {
    let source = try rows(of: outcome)
    var texts: [[UInt8]] = []
    while let batch = try source.nextBatch() {
      for row in 0..<batch.rowCount {
        for column in source.columns.indices {
          if let cell = batch.cell(row: row, column: column) { texts.append(Array(cell)) }
        }
      }
    }
    return texts
  }

  private func runAll(_ texts: [[UInt8]], in session: HostedSession, at location: ScriptLocation?)
    -> ExitStatus?
  {
    var worst: ExitStatus?
    for text in texts {
      guard let failure = run(text.span, in: session, at: location, isVerbatim: true) else {
        continue
      }
      worst = failure
      guard script.continues(after: failure) else { break }
    }
    return worst
  }

  /// As in psql, the statement is only prepared, and a following `\g` runs it.
  private func describe(
    _ statement: [UInt8], in hosted: HostedSession, at location: ScriptLocation?
  )
    -> ExitStatus?
  {
    script.previous.set(statement.span, family: hosted.host.family.name, session: hosted.name)
    do throws(EngineError) { try describe(statement, in: hosted) } catch {
      return report(error, in: text(statement.span), at: location)
    }
    return nil
  }

  private func describe(_ statement: [UInt8], in hosted: HostedSession) throws(EngineError) {
    try workbench.engines.waitForStatements()
    guard !hosted.isWaiting else { throw .stillWaiting(hosted.label) }
    let described: [Column]
    if let remote = hosted.session as? any RemoteSession {
      described = try remote.columns(of: statement)
    } else if let preparer = hosted.session.statementPreparer {
      described = try preparer.outline(of: statement.span, parameterTypes: []).columns ?? []
    } else {
      throw .notSupportedYet("\\gdesc in this topology")
    }
    guard !described.isEmpty else {
      return try render(
        .message("The command has no result, or the result has no columns."), to: printer.target)
    }
    var batch = RowBatch(columnCount: 2)
    for column in described {
      batch.append(column.name)
      batch.append(column.type)
    }
    let columns = ["Column", "Type"].map { Column($0, type: "text", kind: .text) }
    try render(.rows(RowList(columns: columns, batch: batch)), to: printer.target)
  }

  /// Repeats a statement until Ctrl-C, a failure or a closed output.
  func `repeat`(
    _ statement: Span<UInt8>, every text: String, in session: HostedSession,
    at location: ScriptLocation?
  ) throws(EngineError) -> ExitStatus? {
    guard let seconds = Double(text), seconds >= 0, seconds < 1e6 else {
      throw .usage("\\watch: incorrect interval value \"\(text)\"")
    }
    while !workbench.interrupt.isSet, !printer.output.isClosed {
      if let failure = run(statement, in: session, at: location) { return failure }
      printer.output.flush()
      hooks.sleep(Int(seconds * 1000))
      showIdleEvents()
    }
    return nil
  }
}
