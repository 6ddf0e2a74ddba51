import EngineAPI
import EngineHost
import Experiments
import Rendering
import Workbench

/// A statement with the command after it, which decides how its result is used:
/// `SELECT 3 AS c \gset`.
struct Sending {
  enum Use: Sendable {
    case show, expand, setVariables, execute, describe, `repeat`
  }

  private let statement: [UInt8]
  private let session: HostedSession
  private let console: Console
  private let location: ScriptLocation?

  /// - Parameter statement: its variables are already substituted.
  init(
    _ statement: [UInt8], in session: HostedSession, at console: Console,
    from location: ScriptLocation? = nil
  ) {
    self.statement = statement
    self.session = session
    self.console = console
    self.location = location
  }

  /// Nil unless a line that follows an unterminated statement sends it.
  static func use(of line: some StringProtocol) -> Use? {
    if case .sending(let use)? = MetaCommand.named(by: line)?.role { use } else { nil }
  }

  private var origin: StatementOrigin {
    StatementOrigin(session: session, location: location, isVerbatim: true)
  }

  /// Runs the statement as the command in `line` specifies.
  func send(_ use: Use, as line: String) -> ExitStatus? {
    do throws(EngineError) {
      let arguments = try Dispatcher(console: console, location: location).parse(line).arguments
      return try send(use, arguments.words.first, as: arguments.line)
    } catch { return console.report(error, in: "", at: location) }
  }

  private func send(_ use: Use, _ word: String?, as line: String) throws(EngineError) -> ExitStatus?
  {
    var origin = origin
    /// - Throws: if a mode takes the statement, and so has no single result for the command.
    func expectOwnResult(_ mode: (any RoutingMode)?) throws(EngineError) {
      if let mode { throw mode.refusal(ofSending: line.splitAtFirstWord.word) }
    }
    switch use {
    case .show, .expand:
      if let path = word {
        try expectOwnResult(console.modes.router)
        guard !path.hasPrefix("|") else { throw .notSupportedYet("\\g into a program") }
        guard !path.hasPrefix("(") else { throw .notSupportedYet("\\g with options") }
        origin.consumer = writer(to: path)
      } else if use == .expand {
        origin.sendingCommand = line
      }
      return use == .expand ? console.printer.withVerticalFormat { run(origin) } : run(origin)
    case .setVariables:
      origin.sendingCommand = line
      origin.variablePrefix = word ?? ""
      origin.consumer = { outcome throws(EngineError) in
        try setVariables(from: outcome, prefix: word ?? "")
      }
      return run(origin)
    case .execute:
      try expectOwnResult(console.modes.router)
      var texts: [[UInt8]] = []
      origin.consumer = { outcome throws(EngineError) in texts = try values(of: outcome) }
      return run(origin) ?? runAll(texts)
    case .describe:
      try expectOwnResult(console.modes.router)
      return describe()
    case .repeat:
      if console.modes.collectsStatements { try expectOwnResult(console.modes.router) }
      return try `repeat`(every: word ?? "2")
    }
  }

  private func run(_ origin: StatementOrigin) -> ExitStatus? {
    defer {
      if console.psqlDialect(of: session) != nil, !console.modes.collectsStatements { remember() }
    }
    return console.run(statement.span, origin)
  }

  private func remember() {
    console.script.previous.set(
      statement.span, family: session.host.family.name, session: session.name)
  }

  private func writer(to path: String) -> StatementOrigin.Consumer {
    { outcome throws(EngineError) in
      let file = try console.files.create(path)
      try console.printer.redirecting(to: file) { () throws(EngineError) in
        try console.printer.renderCheckingFormulas(outcome, to: file)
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

  private func setVariables(from outcome: Outcome, prefix: String)
    throws(EngineError)
  {
    if console.psqlDialect(of: session) != nil { _ = try rows(of: outcome) }
    if case .reply(.status("QUEUED")) = outcome {
      throw .usage("a queued command has no result for \\gset yet")
    }
    let result = RecordedResult(.success(outcome), session.host.family.outcomeSupport)
    if let failure = result.failure { throw failure }
    for (name, value) in try Self.variables(in: result, prefix: prefix, of: session.host.family) {
      console.script.variables.set(name, to: value)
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

  private func runAll(_ texts: [[UInt8]]) -> ExitStatus? {
    var worst: ExitStatus?
    for text in texts {
      guard let failure = console.run(text.span, origin) else {
        continue
      }
      worst = failure
      guard console.script.continues(after: failure) else { break }
    }
    return worst
  }

  /// As in psql, the statement is only prepared, and a following `\g` runs it.
  private func describe() -> ExitStatus? {
    remember()
    do throws(EngineError) { try describe(statement, in: session) } catch {
      return console.report(error, in: statement.span.statementText, at: location)
    }
    return nil
  }

  private func describe(_ statement: [UInt8], in hosted: HostedSession) throws(EngineError) {
    try console.workbench.engines.waitForStatements()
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
      return try console.render(
        .message("The command has no result, or the result has no columns."),
        to: console.printer.target)
    }
    let table = Outcome.table(["Column", "Type"], rows: described.map { [$0.name, $0.type] })
    try console.render(table, to: console.printer.target)
  }

  /// Repeats a statement until Ctrl-C, a failure or a closed output.
  func `repeat`(every text: String) throws(EngineError) -> ExitStatus? {
    guard let seconds = Double(text), seconds >= 0, seconds < 1e6 else {
      throw .usage("\\watch: incorrect interval value \"\(text)\"")
    }
    while !console.workbench.interrupt.isSet, !console.printer.output.isClosed {
      if let failure = console.run(
        statement.span, StatementOrigin(session: session, location: location))
      {
        return failure
      }
      console.printer.output.flush()
      console.hooks.sleep(Int(seconds * 1000))
      console.showIdleEvents()
    }
    return nil
  }
}
