import EngineAPI
import EngineHost
import Rendering
import Workbench

/// The user-facing front end of the workbench: runs statements, and renders their results and
/// events.
///
/// Only results go to `output`; errors, timing and progress go to `errors`.
public final class Console {
  /// The maximum nesting depth of `\run`.
  static let runDepthMax = 16

  public let workbench: Workbench
  public let output: any TextOutput
  public let errors: any TextOutput
  public let files: any FileStore
  /// The clock for timing statements. Engines never read it.
  let stopwatch: any TimeSource
  /// The display settings for results; `\format` and `\x` change them.
  public var presentation: Presentation {
    didSet { renderer = Renderer(presentation, interrupt: workbench.interrupt) }
  }
  /// A separate renderer for errors, because standard error may be a terminal when standard output
  /// is not.
  public var errorRenderer: Renderer
  public var variables = Variables()
  /// The key given to `\restrict`. While it is set, `\unrestrict` is the only command allowed.
  var restriction: String?
  /// Whether a script continues after a failed statement.
  public var keepsGoing = false
  /// The value of `\set ON_ERROR_STOP`; nil if it is not set.
  var stopsOnError: Bool?
  /// The `\if` stack, which determines whether script lines are run or skipped.
  var conditions = Conditions()
  /// The paths of the running scripts, outermost first.
  var scriptPaths: [String] = []
  /// The output that `\o` redirects results to.
  var redirection: (any TextOutput)? {
    didSet { presentation.isRedirected = redirection != nil }
  }
  /// The last statement typed, which `\watch 2` repeats.
  var lastStatement: (text: [UInt8], hostedSession: HostedSession)?
  /// Whether the warning about non-UTF-8 input has been shown.
  private var hasWarnedAboutEncoding = false
  public var showsTiming = false
  /// Whether `\quit` has been entered.
  public internal(set) var isQuitting = false
  /// Set when the time limit for the whole run has expired.
  public let timeLimit: InterruptFlag
  /// The keys and their effects, for `\help keys`.
  public var keyBindings: [(keys: String, effect: String)] = []
  /// The entries for `\history`, oldest first.
  public var history: (_ countMax: Int) -> [String] = { _ in [] }
  /// Set in interactive sessions, so that errors can suggest an equivalent command.
  var aliases: CommandAliases?
  /// Set for scripts: an error says so if its statement looks like another family's.
  public var familyHints: FamilyHints?
  /// Whether a script's file extension selects its family; `--family` turns that off.
  public var picksFamilyByExtension = true
  /// The family that the last script's extension selected, if the script did not leave it.
  public internal(set) var lastScriptFamilyIndex: Int?
  /// The full-screen workbench, open or not; nil where there is neither a terminal nor a picture.
  weak var screen: Screen?
  /// Receives each statement and command of a script, with its session label, for rendering a
  /// picture.
  var echo: ((_ text: String, _ label: String?) -> Void)?
  package var observer: ((ConsoleEvent) -> Void)?
  /// The terms that `\help` defines. They are parsed on first use.
  public var glossary: () -> Glossary = { Glossary(markdown: "") }
  /// Asks the user a yes-or-no question; nil if the session is not interactive.
  public var confirm: ((_ question: String) -> Bool)?
  /// Reads a reply from the user, completing from `choices`. It returns nil after Ctrl-C, and is
  /// nil if the session is not interactive.
  public var readReply: ((_ prompt: String, _ choices: [String]) -> String?)?
  /// Shows long output in a pager, for `\last --pager`. Provided by the terminal layer.
  public var page:
    ((_ write: (any TextOutput) throws(EngineError) -> Void) throws(EngineError) -> Void)?
  /// Runs lessons until the learner quits, for `\learn`. Provided by the terminal layer.
  public var learn: ((_ arguments: [String]) throws(EngineError) -> Void)?
  /// Replays a recorded lesson draft to update its results, and returns a summary of the outcome.
  public var finalizeDraft: ((_ path: String) throws(EngineError) -> String)?
  /// Restores or discards the statements of a lost session, for `\recover`.
  public var recover: ((_ isDropped: Bool) throws(EngineError) -> Outcome)?
  /// Set in interactive sessions while data is only in memory.
  public var statementLog: (any StatementLog)?
  public var progress: Progress?
  /// Shows the elapsed time of a running statement in interactive sessions.
  public var runMeter: (any RunMeter)?
  /// Sleeps until the timeout, input or an interrupt. Used when a script's statement blocks with a
  /// timeout.
  public var sleep: (_ milliseconds: Int) -> Void = { _ in }

  public internal(set) var renderer: Renderer
  let last = LastResult()
  var player = Player()
  var watch = Watch()
  var recorder: Recorder?
  /// Whether a `\record` file is incomplete because a write failed.
  public internal(set) var hasLostRecording = false
  var runDepth = 0
  /// Set while a file runs with its results hidden.
  var quietRun: QuietRun?
  /// Set while `\compare` runs a file.
  var comparedRun: ComparedRun?
  /// Set while `\compare` sends the input to copies under different settings.
  var comparison: Comparison?
  var fileFailure = FileFailure()
  private var lastFlushError: EngineError?

  public init(
    workbench: Workbench, presentation: Presentation, output: any TextOutput,
    errors: any TextOutput, files: any FileStore = NoFiles(),
    stopwatch: any TimeSource = StatementClock(), timeLimit: InterruptFlag = InterruptFlag()
  ) {
    self.workbench = workbench
    self.presentation = presentation
    self.output = output
    self.errors = errors
    self.files = files
    self.stopwatch = stopwatch
    self.timeLimit = timeLimit
    renderer = Renderer(presentation, interrupt: workbench.interrupt)
    errorRenderer = Renderer(presentation)
  }

  // Statement execution.

  /// Receives a statement's result instead of the output.
  typealias Consumer = (Outcome) throws(EngineError) -> Void

  /// Runs one statement and shows its result, or passes it to a consumer.
  /// - Returns: nil if it succeeded.
  func run(
    _ statement: Span<UInt8>, in hostedSession: HostedSession, at location: ScriptLocation?,
    into consumer: Consumer? = nil
  ) -> ExitStatus? {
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
    if presentation.hasPrompt, runDepth == 0 {
      lastStatement = (statement.withUnsafeBufferPointer { Array($0) }, hostedSession)
    }
    if let location { warnAboutEncoding(statement, in: hostedSession, at: location) }
    if let runMeter {
      output.flush()
      runMeter.begin()
    }
    if let consumer {
      let text = variables.substituting(statement) ?? statement.withUnsafeBufferPointer(Array.init)
      return runExactly(text.span, in: hostedSession, at: location, into: consumer)
    }
    guard !hasExtras else { return runWithExtras(statement, in: hostedSession, at: location) }
    var failure: ExitStatus?
    do throws(EngineError) {
      try show(try workbench.execute(statement, in: hostedSession, files), to: output)
    } catch {
      failure = report(error, in: text(statement), at: location)
    }
    showEvents(of: hostedSession)
    return failure
  }

  private func show(_ outcome: Outcome, to output: any TextOutput) throws(EngineError) {
    showNotices(of: outcome)
    try render(outcome, to: output)
    if workbench.interrupt.isSet, outcome.mayBeLong { throw .interrupted() }
  }

  /// Writes the engine's notices to standard error when results are not being read interactively.
  func showNotices(of outcome: Outcome) {
    if !presentation.isTerminal || quietRun != nil { warn(outcome.notices) }
  }

  /// Writes a result, unless a file is running quietly. At the prompt, it is kept for `\last`.
  func render(_ outcome: Outcome, to output: any TextOutput) throws(EngineError) {
    if quietRun != nil {
      try quietRun?.drain(outcome, interrupt: workbench.interrupt)
      return
    }
    if screen?.intercepts(outcome) == true { return }
    guard presentation.hasPrompt else { return try renderCheckingFormulas(outcome, to: output) }
    defer { last.end() }
    try renderCheckingFormulas(last.retaining(outcome, runMeter), to: output)
  }

  /// Whether statements need any processing besides execution.
  private var hasExtras: Bool {
    !variables.isEmpty || showsTiming || watch.isOn || recorder != nil || statementLog != nil
      || redirection != nil || comparedRun != nil || comparison != nil || echo != nil
      || observer != nil
  }

  private func runWithExtras(
    _ statement: Span<UInt8>, in hostedSession: HostedSession, at location: ScriptLocation?
  ) -> ExitStatus? {
    if let replaced = variables.substituting(statement) {
      return runSubstituted(replaced, in: hostedSession, at: location)
    }
    return runExactly(statement, in: hostedSession, at: location)
  }

  /// Runs text after variable substitution, which may have produced several statements.
  private func runSubstituted(
    _ text: [UInt8], in hostedSession: HostedSession, at location: ScriptLocation?
  )
    -> ExitStatus?
  {
    var start = 0
    var worst: ExitStatus?
    while start < text.count {
      let rest = text.span.extracting(start..<text.count)
      guard case .statement(let count) = hostedSession.session.extent(of: rest, isAtEnd: true)
      else {
        break
      }
      let status = runExactly(rest.extracting(0..<count), in: hostedSession, at: location)
      if let status {
        worst = status
        guard stopsOnError.map({ !$0 }) ?? keepsGoing else { break }
      }
      start += count
    }
    return worst
  }

  private func runExactly(
    _ statement: Span<UInt8>, in hostedSession: HostedSession, at location: ScriptLocation?,
    into consumer: Consumer? = nil
  ) -> ExitStatus? {
    if runDepth <= 1 { echo?(text(statement), label(of: hostedSession)) }
    observer?(.started(text(statement), label: hostedSession.label))
    if let comparison { return comparison.run(text(statement), at: location) }
    guard comparedRun?.begin(text(statement), in: hostedSession, at: location) != false else {
      return nil
    }
    recorder?.record(statement, in: hostedSession, of: self)
    let isLogged = log(statement, in: hostedSession)
    if isLogged { statementLog?.note(isRunning: true) }
    let start = showsTiming ? stopwatch.monotonicNanoseconds : 0
    var failure: ExitStatus?
    var hasRun = false
    do throws(EngineError) {
      let outcome = try workbench.execute(statement, in: hostedSession, files)
      hasRun = true
      if let consumer {
        warn(outcome.notices)
        try consumer(outcome)
      } else {
        try show(outcome, to: target)
      }
      recorder?.note(success: true)
    } catch {
      recorder?.note(success: hasRun && consumer != nil)
      comparedRun?.note(error)
      if isLogged, !hasRun, error.category == .interrupted { statementLog?.noteInterrupt() }
      failure = report(error, in: text(statement), at: location)
    }
    if isLogged { statementLog?.note(isRunning: false) }
    if showsTiming, quietRun == nil { showTiming(since: start) }
    showEvents(of: hostedSession)
    if watch.isOn { showWatched() }
    return failure
  }

  /// The destination of results: standard output, plus any recording.
  var target: any TextOutput { redirection ?? recorder?.tee ?? output }

  /// A statement's text for error messages, without trailing whitespace.
  private func text(_ statement: Span<UInt8>) -> String {
    var end = statement.count
    while end > 0, Whitespace.contains(statement[end - 1]) { end -= 1 }
    return statement.extracting(0..<end).withUnsafeBufferPointer {
      String(decoding: $0, as: UTF8.self)
    }
  }

  private func showTiming(since start: UInt64) {
    let microseconds = (stopwatch.monotonicNanoseconds - start) / 1000
    let fraction = String(1000 + microseconds % 1000).dropFirst()
    output.flush()
    errors.write("Time: \(microseconds / 1000).\(fraction) ms\n")
    errors.flush()
  }

  // Error reporting.

  /// Prints an error.
  /// - Returns: the exit status for a script that stops at this error.
  @discardableResult
  public func report(_ error: EngineError, in statement: String, at location: ScriptLocation?)
    -> ExitStatus
  {
    observer?(.failed)
    if let recorder, recorder.form == .lesson {
      renderer.render(error, in: statement, to: recorder.transcript)
    }
    output.flush()
    errorRenderer.render(noticesOf: error, to: errors)
    if let location {
      let statementStart = statement.utf8.prefix { Whitespace.contains($0) }
      let before = error.span.map { statement.utf8.prefix($0.start) } ?? statementStart
      let line = location.line + before.count { $0 == 0x0A }
      errors.write("\(location.file):\(line): ")
    }
    var shown = aliases?.addingHint(error, of: statement, in: workbench.lastHost?.family) ?? error
    if let hint = familyHints?.hint(for: shown, of: statement, workbench) { shown.hint = hint }
    if let hint = PastedText.hint(for: shown, in: statement) { shown.hint = hint }
    errorRenderer.render(shown, in: statement, to: errors)
    errors.flush()
    // Check the flag, because a statement can also be canceled by its own timeout or the memory
    // limit.
    if error.category == .interrupted, workbench.interrupt.isSet {
      return timeLimit.isSet ? .timeLimit : .interrupted
    }
    return error == workbench.openingError ? .cannotOpen : .statementFailed
  }

  /// Warns once that a file is not UTF-8. Each family interprets the bytes itself, so a name may be
  /// garbled.
  private func warnAboutEncoding(
    _ text: Span<UInt8>, in hostedSession: HostedSession, at location: ScriptLocation
  ) {
    guard !hasWarnedAboutEncoding else { return }
    let isWrong = text.withUnsafeBufferPointer { bytes in
      bytes.reduce(0, |) >= 0x80 && String(validating: bytes, as: UTF8.self) == nil
    }
    guard isWrong, !hostedSession.host.family.shellSupport.checksEncoding else { return }
    hasWarnedAboutEncoding = true
    output.flush()
    errors.write(
      "\(location.file):\(location.line): this line is not valid UTF-8; "
        + "convert the file with iconv -f WINDOWS-1252 -t UTF-8\n")
    errors.flush()
  }

  /// Flushes the engines' buffers and the output before waiting for input.
  public func flushBeforeWaiting() {
    workbench.advanceFlows()
    // The output checks the log writes that its results depend on, so it must come first.
    output.flush()
    do throws(EngineError) {
      try workbench.flushBuffers()
      lastFlushError = nil
    } catch {
      // Report a persistent error, such as a full disk, only once instead of before every prompt.
      if error != lastFlushError { report(error, in: "", at: nil) }
      lastFlushError = error
    }
    redirection?.flush()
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
