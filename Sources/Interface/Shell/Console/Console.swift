import EngineAPI
import EngineHost
import Experiments
import Rendering
import Workbench

/// Runs statements and backslash commands on a workbench, for a person or a script.
///
///     statement ─► variables ─► log of the sitting ─► Workbench ─► printer ─► watched views
///
/// Its parts each own one job: ``printer`` writes results, ``script`` holds the state of running
/// scripts, ``hooks`` reach the terminal, and ``player`` plays time.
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
  public internal(set) var sittingLog: SittingLog
  public var hooks = TerminalHooks()
  public var hints = ErrorHints()

  /// The full-screen workbench, open or not; nil where there is neither a terminal nor a picture.
  weak var screen: Screen?
  /// Receives each statement and command of a script, with its session label, for rendering a
  /// picture.
  package var echo: ((_ text: String, _ label: String?) -> Void)?
  package var observer: ((ConsoleEvent) -> Void)?
  var watch = Watch()
  let itemRecorders = ItemRecorders()
  var experiments = LastExperiments()
  var tools = TerminalTools()
  /// Set while `\compare` runs a file.
  var comparedRun: ComparedRun?
  /// Set while `\compare` sends the input to copies under different settings.
  var comparison: Comparison?
  /// The modes in the order in which they began; see ``innermostMode``.
  var modes: [PromptMode] = []
  /// What the last `\import` has filled, such as `table trips`.
  package var importedTarget: String?
  /// Set by the start menu's entry for a file, until an `\import` has succeeded.
  package var showsNextImport = false

  /// The last statement typed, which `\watch 2` repeats.
  var lastStatement: (text: [UInt8], hostedSession: HostedSession)?
  /// Whether `\quit` has been entered.
  public internal(set) var isQuitting = false
  /// Whether a `\record` file is incomplete because a write failed.
  public internal(set) var hasLostRecording = false
  /// Those of the family that ran the last statement, which saves lookups for each statement.
  var cachedSupports: FamilySupports?
  private var lastFlushError: EngineError?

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
    player = Player(workbench, stopwatch: stopwatch)
    sittingLog = SittingLog(workbench)
    player.didPlay = { [sittingLog, unowned workbench] duration, step, continuesStep in
      sittingLog.note(
        played: duration, in: workbench.current.label, step: step, continuesStep: continuesStep)
    }
    workbench.views.publish(CapacityViewModel(), as: .capacity, isListed: false)
  }

  // Statement execution.

  /// Receives a statement's result instead of the output.
  typealias Consumer = (Outcome) throws(EngineError) -> Void

  /// Runs one statement and shows its result, or passes it to a consumer.
  /// - Parameter isVerbatim: whether variables are left as they are.
  /// - Returns: nil if it succeeded.
  func run(
    _ statement: Span<UInt8>, in hostedSession: HostedSession, at location: ScriptLocation?,
    isVerbatim: Bool = false, into consumer: Consumer? = nil
  ) -> ExitStatus? {
    if script.race != nil { return collect(statement, at: location) }
    let isAtServer =
      !workbench.servers.connected.isEmpty && workbench.servers.isAtServer(hostedSession)
    if isAtServer { workbench.servers.background.didStep = hooks.repaintServerPanes }
    defer { if isAtServer { workbench.servers.background.didStep = nil } }
    if script.typedEntry != nil, let (text, own) = listener(replacing: statement, in: hostedSession)
    {
      return run(text.span, in: own, at: location, isVerbatim: isVerbatim, into: consumer)
    }
    if hostedSession.isWaiting, let failure = awaitResult(of: hostedSession, at: location) {
      return failure
    }
    if consumer == nil,
      let line = hostedSession.session.importExport?.workbenchCommand(for: statement),
      (try? workbench.currentSession()) === hostedSession
    {
      let status = runCommand(line, at: location)
      return status == .ok ? nil : status
    }
    if printer.presentation.hasPrompt, script.runDepth == 0 {
      lastStatement = (statement.withUnsafeBufferPointer { Array($0) }, hostedSession)
      experiments.editableText = nil
    }
    if let location { printer.warnAboutEncoding(statement, in: hostedSession, at: location) }
    printer.beginStatement()
    let dialect = psqlDialect(of: hostedSession)
    if dialect == nil { script.previous.clear() }
    if !isVerbatim, dialect != nil || !script.variables.isEmpty {
      if let replaced = substituting(statement, in: hostedSession) {
        remember(replaced.span, in: hostedSession)
        return consumer == nil
          ? runSubstituted(replaced, in: hostedSession, at: location)
          : runExactly(replaced.span, in: hostedSession, at: location, into: consumer)
      }
      remember(statement, in: hostedSession)
    }
    guard consumer == nil, !hasExtras, dialect?.fileCopy(statement) == nil else {
      return runExactly(statement, in: hostedSession, at: location, into: consumer)
    }
    var failure: ExitStatus?
    do throws(EngineError) {
      let outcome = try workbench.execute(statement, in: hostedSession, files)
      try show(outcome, to: printer.output)
      failure = judge(outcome, of: statement, in: hostedSession, at: location)
    } catch {
      failure = report(error, of: statement, in: hostedSession, at: location)
    }
    showEvents(of: hostedSession)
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
    if case .view(let name, let viewModel) = outcome { noteVerdict(of: viewModel, named: name) }
    if printer.quietRun == nil, screen?.intercepts(outcome) == true { return }
    guard let screen, screen.isOpen else { return try printer.render(outcome, to: output) }
    try screen.transcript.write(
      outcome, with: printer, to: output, isKept: screen.lessonLines == nil)
  }

  /// Whether statements need any processing besides execution.
  private var hasExtras: Bool {
    !script.variables.isEmpty || printer.showsTiming || watch.isOn || sittingLog.wantsLines
      || !tools.listeners.isEmpty
      || workbench.clock.pinnedMilliseconds != nil
      || printer.redirection != nil || comparedRun != nil || comparison != nil || echo != nil
      || observer != nil
  }

  private func remember(_ statement: Span<UInt8>, in hostedSession: HostedSession) {
    let supports = supports(of: hostedSession)
    guard supports.dialect != nil else { return }
    script.previous.set(statement, family: supports.family, session: hostedSession.name)
  }

  /// Runs text after variable substitution, which may have produced several statements.
  private func runSubstituted(
    _ text: [UInt8], in hostedSession: HostedSession, at location: ScriptLocation?
  )
    -> ExitStatus?
  {
    var worst: ExitStatus?
    for range in hostedSession.session.statementRanges(in: text.span) {
      if let status = runExactly(text.span.extracting(range), in: hostedSession, at: location) {
        worst = status
        guard script.continues(after: status) else { break }
      }
    }
    return worst
  }

  private func runExactly(
    _ statement: Span<UInt8>, in hostedSession: HostedSession, at location: ScriptLocation?,
    into consumer: Consumer? = nil
  ) -> ExitStatus? {
    if echo != nil { announce(text(statement), at: label(of: hostedSession)) }
    observer?(.started(text(statement), label: hostedSession.label))
    let copy = fileCopy(statement, in: hostedSession)
    let line =
      sittingLog.wantsLines ? beginLine(text(statement), in: hostedSession, copy: copy) : nil
    let failure = run(statement, as: copy, in: hostedSession, at: location, into: consumer)
    if let line { endLine(line, in: hostedSession, hasFailed: failure != nil) }
    if failure == nil { noteTool(statement, in: hostedSession) }
    pollListeners(to: printer.target)
    return failure
  }

  private func run(
    _ statement: Span<UInt8>, as copy: FileTransfer?, in hostedSession: HostedSession,
    at location: ScriptLocation?, into consumer: Consumer?
  ) -> ExitStatus? {
    if let comparison {
      script.variables.status = StatementStatus()
      if copy?.direction == .intoFile { return report(.severalResults(), in: "", at: location) }
      return comparison.run(text(statement), at: location)
    }
    guard comparedRun?.begin(text(statement), in: hostedSession, at: location) != false else {
      return nil
    }
    if !script.autocommits.isEmpty { applyAutocommit(in: hostedSession, before: text(statement)) }
    let stepBefore = setSavepoint(in: hostedSession)
    let start = printer.showsTiming ? stopwatch.monotonicNanoseconds : 0
    var failure: ExitStatus?
    do throws(EngineError) {
      let outcome = try execute(statement, as: copy, in: hostedSession)
      if let consumer {
        printer.warn(outcome.notices)
        try consumer(outcome)
      } else {
        try showProfiledRows(before: outcome, of: hostedSession)
        try show(outcome, to: printer.target)
      }
      failure = judge(outcome, of: statement, in: hostedSession, at: location)
    } catch {
      comparedRun?.note(error)
      failure = report(error, of: statement, in: hostedSession, at: location)
    }
    if let stepBefore {
      endGuardedStep(named: text(statement), after: stepBefore, in: hostedSession)
    }
    if printer.showsTiming {
      printer.showTiming(
        nanoseconds: stopwatch.monotonicNanoseconds - start, of: hostedSession.session)
    }
    showEvents(of: hostedSession)
    if watch.isOn { showWatched() }
    return failure
  }

  /// Calls ``echo`` for a line of the outermost script.
  func announce(_ text: String, at label: String?) {
    guard script.runDepth <= 1 else { return }
    // Drawing a prompt ends the effect of the line's prefix.
    let route = comparison?.route
    echo?(text, label)
    comparison?.route = route
  }

  /// A statement's text for error messages, without trailing whitespace.
  func text(_ statement: Span<UInt8>) -> String {
    var end = statement.count
    while end > 0, Whitespace.contains(statement[end - 1]) { end -= 1 }
    return statement.extracting(0..<end).withUnsafeBufferPointer {
      String(decoding: $0, as: UTF8.self)
    }
  }

  // Error reporting.

  /// Prints an error.
  /// - Returns: the exit status for a script that stops at this error.
  @discardableResult
  public func report(_ error: EngineError, in statement: String, at location: ScriptLocation?)
    -> ExitStatus
  {
    observer?(.failed(error.message))
    sittingLog.lastError = error
    script.lastFailure = LineFailure(ofCommand: error, in: workbench.current.family)
    if let recorder, recorder.form == .lesson {
      printer.renderer.render(error, in: statement, to: recorder.transcript)
    }
    if let screen, let hidden = screen.hidingPassword(in: error, of: statement) {
      printer.output.flush()
      let start = screen.scrollback.mark
      printer.render(hidden, in: "", at: location)
      if !screen.isPicture { screen.scrollback.makePrivate(after: start) }
    } else {
      printer.render(
        hints.adding(to: error, of: statement, in: workbench), in: statement, at: location)
    }
    // Check the flag, because a statement can also be canceled by its own timeout or the memory
    // limit.
    if error.category == .interrupted, workbench.interrupt.isSet {
      return timeLimit.isSet ? .timeLimit : .interrupted
    }
    if let label = error.lostSession {
      // The errors of a file that `\compare` runs are not shown as such.
      if comparedRun == nil { workbench.servers.acknowledgeLoss(of: label) }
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
      lastFlushError = nil
    } catch {
      // Report a persistent error, such as a full disk, only once instead of before every prompt.
      if error != lastFlushError { report(error, in: "", at: nil) }
      lastFlushError = error
    }
    printer.redirection?.flush()
    recorder?.flush()
    if recorder?.isBroken == true { endRecording() }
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
