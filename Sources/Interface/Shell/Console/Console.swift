import EngineAPI
import EngineHost
import Experiments
import Rendering
import Workbench

/// Runs statements and backslash commands on a workbench, for a person or a script.
///
///     statement ─► variables ─► sitting's log ─► modes ─► Workbench ─► printer ─► watched views
///     command ───► Dispatcher
///
/// Its parts each own one job: ``printer`` writes results, ``script`` holds the state of running
/// scripts, ``modes`` change what input does, ``hooks`` reach the terminal, and ``player`` plays
/// time.
public final class Console {
  public let workbench: Workbench
  public let files: any FileStore
  /// The clock for timing statements. Engines never read it.
  let stopwatch: any TimeSource
  /// Set when the time limit for the whole run has expired.
  public let timeLimit: InterruptFlag

  public let printer: ResultPrinter
  public let script = ScriptContext()
  public let player: Player
  public let sittingLog: SittingLog
  public var hooks = TerminalHooks()
  package var modes = ModeStack()
  package var observers: [any ConsoleObserver] = []

  /// The full-screen workbench, open or not; nil where there is neither a terminal nor a picture.
  package internal(set) weak var screen: Screen?
  var watch = Watch()
  let itemRecorders = ItemRecorders()
  let experiments = LastExperiments()
  let tools: TerminalTools
  /// Whether `\quit` has been entered.
  public internal(set) var isQuitting = false
  /// Those of the family that ran the last statement, which saves lookups for each statement.
  var cachedSupports: FamilySupports?

  public init(
    workbench: Workbench, presentation: Presentation, output: any TextOutput,
    errors: any TextOutput, files: any FileStore = NoFiles(),
    stopwatch: any TimeSource = StatementClock(), timeLimit: InterruptFlag = InterruptFlag()
  ) {
    self.workbench = workbench
    self.files = files
    self.stopwatch = stopwatch
    self.timeLimit = timeLimit
    printer = ResultPrinter(
      presentation, output: output, errors: errors, interrupt: workbench.interrupt)
    sittingLog = SittingLog(workbench)
    player = Player(sittingLog, stopwatch: stopwatch)
    tools = TerminalTools(workbench)
    player.didPlay = { [sittingLog, unowned workbench] duration, step, continuesStep in
      sittingLog.note(
        played: duration, in: workbench.current.label, step: step, continuesStep: continuesStep)
    }
    workbench.views.publish(CapacityViewModel(), as: .capacity, isListed: false)
  }

  // Statement execution.

  /// Runs one statement as it was written, and shows its result.
  /// - Returns: nil if it succeeded.
  func run(_ statement: Span<UInt8>, _ origin: StatementOrigin) -> ExitStatus? {
    if modes.collectsStatements { return execute(statement, as: nil, origin) }
    let session = origin.session
    let isAtServer = !workbench.servers.connected.isEmpty && workbench.servers.isAtServer(session)
    if isAtServer { workbench.servers.background.didStep = hooks.repaintServerPanes }
    defer { if isAtServer { workbench.servers.background.didStep = nil } }
    if let (text, own) = tools.listener(replacing: statement, in: session, at: self) {
      var origin = origin
      origin.session = own
      return run(text.span, origin)
    }
    if session.isWaiting, let failure = awaitResult(of: session, at: origin.location) {
      return failure
    }
    if origin.consumer == nil,
      let line = session.session.importExport?.workbenchCommand(for: statement),
      (try? workbench.currentSession()) === session
    {
      let status = Dispatcher(console: self, location: origin.location).run(line)
      return status == .ok ? nil : status
    }
    if printer.presentation.hasPrompt, script.runDepth == 0 {
      script.lastTyped = (statement.withUnsafeBufferPointer { Array($0) }, session)
      experiments.editableText = nil
    }
    let supports = supports(of: session)
    if !supports.shell.acceptsAnyBytes {
      do throws(EngineError) { try ScriptInput.requireUTF8(statement) } catch {
        return report(error, of: statement, in: session, at: origin.location)
      }
    }
    printer.beginStatement()
    if !supports.isPsql { script.previous.clear() }
    if !origin.isVerbatim, supports.isPsql || !script.variables.isEmpty {
      if let replaced = substituting(statement, in: session) {
        return run(substituted: replaced, supports, origin)
      }
      if supports.isPsql { remember(statement, in: session) }
    }
    return runObserved(statement, supports, origin)
  }

  private func remember(_ statement: Span<UInt8>, in session: HostedSession) {
    script.previous.set(statement, family: supports(of: session).family, session: session.name)
  }

  /// Runs text after variable substitution, which may have produced several statements.
  private func run(
    substituted text: [UInt8], _ supports: FamilySupports, _ origin: StatementOrigin
  )
    -> ExitStatus?
  {
    if supports.isPsql { remember(text.span, in: origin.session) }
    var worst: ExitStatus?
    for range in origin.session.session.statementRanges(in: text.span) {
      if let status = runObserved(text.span.extracting(range), supports, origin) {
        worst = status
        guard script.continues(after: status) else { break }
      }
    }
    return worst
  }

  /// Runs a statement in sight of the observers, the log and the tools.
  private func runObserved(
    _ statement: Span<UInt8>, _ supports: FamilySupports, _ origin: StatementOrigin
  )
    -> ExitStatus?
  {
    let session = origin.session
    if hooks.echo != nil { announce(statement.statementText, at: label(of: session)) }
    notify(.started(statement.statementText, label: session.label))
    var copy: FileTransfer?
    if supports.isPsql, let dialect = supports.dialect {
      copy = StatementFiles(files, workbench).copy(in: statement, of: dialect, session)
    }
    let failure: ExitStatus?
    if sittingLog.wantsLines {
      let running = RunningStatement(statement.statementText, origin, copy: copy, at: self)
      failure = execute(statement, as: copy, origin)
      running.end(hasFailed: failure != nil)
    } else {
      failure = execute(statement, as: copy, origin)
    }
    if failure == nil { tools.note(statement, in: session, supports, at: self) }
    tools.poll(at: self, to: printer.target)
    return failure
  }

  /// Gives a statement to the mode that takes it, or else to its engine.
  private func execute(_ statement: Span<UInt8>, as copy: FileTransfer?, _ origin: StatementOrigin)
    -> ExitStatus?
  {
    for mode in modes.all {
      guard case .taken(let status) = mode.receive(statement, origin, at: self) else { continue }
      return status == .ok ? nil : status
    }
    let (session, engine) = (origin.session, StatementFiles(files, workbench))
    let stepBefore = script.transactions.begin(statement.statementText, in: session, at: self)
    let start = printer.showsTiming ? stopwatch.monotonicNanoseconds : 0
    var failure: ExitStatus?
    do throws(EngineError) {
      let outcome =
        if let copy { try engine.execute(statement, as: copy, in: session) } else {
          try engine.execute(statement, in: session)
        }
      if case .tag = outcome { notify(.tagged) }
      if let consumer = origin.consumer {
        printer.warn(outcome.notices)
        try consumer(outcome)
      } else {
        try showProfiledRows(before: outcome, of: session)
        try show(outcome, to: printer.target)
      }
      failure = judge(outcome, of: statement, in: session, at: origin.location)
    } catch {
      notify(.threw(error))
      failure = report(error, of: statement, in: session, at: origin.location)
    }
    if let stepBefore {
      script.transactions.end(statement.statementText, after: stepBefore, in: session, at: self)
    }
    if printer.showsTiming {
      printer.showTiming(nanoseconds: stopwatch.monotonicNanoseconds - start, of: session.session)
    }
    showEvents(of: session)
    if watch.isOn { showWatched() }
    return failure
  }

  private func show(_ outcome: Outcome, to output: any TextOutput) throws(EngineError) {
    printer.showNotices(of: outcome)
    try render(outcome, to: output)
    if workbench.interrupt.isSet, outcome.mayBeLong { throw .interrupted() }
  }

  /// A script gets only the plan of cypher's `PROFILE`, because programs read that.
  private func showProfiledRows(before outcome: Outcome, of session: HostedSession)
    throws(EngineError)
  {
    guard case .plan = outcome, isOwnPrompt, psqlDialect(of: session) == nil,
      let rows = try? session.session.promptSupport?.listing(
        "profiled", pattern: nil, isLong: false)
    else { return }
    try show(rows, to: printer.target)
  }

  /// Prints a result, unless the screen shows it in a pane.
  func render(_ outcome: Outcome, to output: any TextOutput) throws(EngineError) {
    if printer.quietRun == nil, screen?.intercepts(outcome) == true { return }
    guard let screen, screen.isOpen else { return try printer.render(outcome, to: output) }
    try screen.transcript.write(
      outcome, with: printer, to: output, isKept: screen.narration == nil)
  }

  /// Tells the observers. The event is built only if there are any.
  func notify(_ event: @autoclosure () -> ConsoleEvent) {
    guard !observers.isEmpty else { return }
    let event = event()
    for observer in observers { observer.observe(event) }
  }

  /// Echoes a line of the outermost script.
  func announce(_ text: String, at label: String?) {
    guard script.runDepth <= 1 else { return }
    // Drawing a prompt ends the effect of the line's prefix.
    let route = modes.runner?.route
    hooks.echo?(text, label)
    modes.runner?.route = route
  }

  // Error reporting.

  /// Prints an error.
  /// - Returns: the exit status for a script that stops at this error.
  @discardableResult
  public func report(_ error: EngineError, in statement: String, at location: ScriptLocation?)
    -> ExitStatus
  {
    notify(.failed(error.message))
    screen?.transcript.runsClusterCommand = false
    sittingLog.lastError = error
    script.countError()
    script.lastFailure = LineFailure(ofCommand: error, in: workbench.current.family)
    if let recorder = sittingLog.recorder, recorder.form == .lesson {
      printer.renderer.render(error, in: statement, to: recorder.transcript)
    }
    if let screen, let hidden = screen.hidingPassword(in: error, of: statement) {
      printer.output.flush()
      let start = screen.scrollback.mark
      printer.render(hidden, in: "", at: location)
      if !screen.isPicture { screen.scrollback.makePrivate(after: start) }
    } else {
      printer.render(
        printer.hints.adding(to: error, of: statement, in: workbench), in: statement, at: location)
    }
    // Check the flag, because a statement can also be canceled by its own timeout or the memory
    // limit.
    if error.category == .interrupted, workbench.interrupt.isSet {
      return timeLimit.isSet ? .timeLimit : .interrupted
    }
    if let label = error.lostSession {
      if script.showsErrors { workbench.servers.acknowledgeLoss(of: label) }
      return .cannotOpen
    }
    return error == workbench.store.openingError ? .cannotOpen : .statementFailed
  }

  /// Flushes the engines' buffers and the output before waiting for input.
  public func flushBeforeWaiting() {
    workbench.flows.advance()
    // The output checks the log writes that its results depend on, so it must come first.
    printer.output.flush()
    do throws(EngineError) {
      try workbench.engines.flushBuffers()
      printer.lastFlushError = nil
    } catch {
      if error != printer.lastFlushError { report(error, in: "", at: nil) }
      printer.lastFlushError = error
    }
    printer.redirection?.flush()
    recorder?.flush()
    if recorder?.isBroken == true { endRecording() }
  }

  /// The line that an empty prompt offers.
  public var offeredLine: String? { sittingLog.offeredLines.first }

  /// Called before a typed entry runs.
  public func noteEntry(_ text: String) {
    sittingLog.offeredLines = text.trimmed == offeredLine ? sittingLog.offeredLines.dropFirst() : []
  }

  var recorder: Recorder? { sittingLog.recorder }

  /// Closes an active recording, also at process exit. A failed write is reported.
  public func endRecording() {
    do throws(EngineError) { _ = try sittingLog.closeRecorder(at: self) } catch {
      sittingLog.hasLostRecording = true
      report(error, in: "", at: nil)
    }
  }
}

extension Span<UInt8> {
  /// A statement's text for messages, without trailing whitespace.
  var statementText: String {
    var end = count
    while end > 0, Whitespace.contains(self[end - 1]) { end -= 1 }
    return extracting(0..<end).withUnsafeBufferPointer { String(decoding: $0, as: UTF8.self) }
  }
}

extension Outcome {
  /// Whether the output can be long enough for Ctrl-C to have cut it short.
  fileprivate var mayBeLong: Bool {
    switch self {
    case .rows, .documents, .records, .reply(.array), .reply(.map), .reply(.set): true
    default: false
    }
  }
}
