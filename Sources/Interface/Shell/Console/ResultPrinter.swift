import EngineAPI
import EngineHost
import ImportExport
import Rendering
import Topologies
import Workbench

/// Writes results, errors, notices and progress for a ``Console``.
///
/// Only results go to `output`; errors, timing and progress go to `errors`. `output` is flushed
/// before anything is written to `errors`, so that a terminal shows both in order.
public final class ResultPrinter {
  public let output: any TextOutput
  public let errors: any TextOutput
  private let interrupt: InterruptFlag
  /// The display settings for results; `\format` and `\x` change them.
  public var presentation: Presentation {
    didSet { renderer = Renderer(presentation, interrupt: interrupt) }
  }
  public private(set) var renderer: Renderer
  /// A separate renderer for errors, because standard error may be a terminal when standard output
  /// is not.
  public var errorRenderer: Renderer
  /// The output that `\o` redirects results to.
  var redirection: (any TextOutput)? {
    didSet { presentation.isRedirected = redirection != nil }
  }
  /// Set while `\record` copies the results into a file.
  var tee: (any TextOutput)?
  /// Set while a file runs with its results hidden.
  var quietRun: QuietRun?
  let last = LastResult()
  public var showsTiming = false
  public var progress: Progress?
  /// Shows the elapsed time of a running statement in interactive sessions.
  public var runMeter: (any RunMeter)?
  public var hints = ErrorHints()
  /// Receives each error with its file and line, which are then left out of the output.
  package var takeLocation: ((EngineError, ScriptLocation?) -> Void)?
  /// A persistent error, such as a full disk, is reported once instead of before every prompt.
  var lastFlushError: EngineError?

  init(
    _ presentation: Presentation, output: any TextOutput, errors: any TextOutput,
    interrupt: InterruptFlag
  ) {
    self.presentation = presentation
    self.output = output
    self.errors = errors
    self.interrupt = interrupt
    renderer = Renderer(presentation, interrupt: interrupt)
    errorRenderer = Renderer(presentation)
  }

  // MARK: - Results

  /// The destination of results: standard output, plus any recording.
  var target: any TextOutput { redirection ?? tee ?? output }

  /// Runs `work` with results sent to a file, or to standard output if `file` is nil.
  func redirecting<Failure>(to file: (any TextOutput)?, _ work: () throws(Failure) -> Void)
    throws(Failure)
  {
    let before = exchange(&redirection, with: file)
    defer { redirection = before }
    try work()
  }

  /// Writes a result, unless a file is running quietly. At the prompt, it is kept for `\last`.
  func render(_ outcome: Outcome, to output: any TextOutput) throws(EngineError) {
    if quietRun != nil, redirection != nil {
      try renderCheckingFormulas(outcome, to: output)
      // The statement still counts in the run's summary.
      try quietRun?.drain(.message(""), interrupt: interrupt)
      return
    }
    if quietRun != nil {
      try quietRun?.drain(outcome, interrupt: interrupt)
      return
    }
    guard presentation.hasPrompt || presentation.tableWidthMax != nil else {
      return try renderCheckingFormulas(outcome, to: output)
    }
    defer { last.end() }
    try renderCheckingFormulas(last.retaining(outcome, runMeter), to: output)
  }

  /// Writes a result. In the `csv` format, it then warns about cells that a spreadsheet would
  /// evaluate.
  func renderCheckingFormulas(_ outcome: Outcome, to output: any TextOutput) throws(EngineError) {
    guard presentation.format == .csv, case .rows(let source) = outcome,
      source.columns.first?.kind != .line
    else { return try renderer.render(outcome, to: output) }
    var formulas = FormulaCheck()
    formulas.add(header: source.columns)
    let rows = ObservedRows(source) { formulas.add($0, source.columns) }
    try renderer.render(.rows(rows), to: output)
    warn(formulas.notices)
  }

  /// Runs `work` with tables in the vertical format, one line per column.
  func withVerticalFormat<T, Failure>(_ work: () throws(Failure) -> T) throws(Failure) -> T {
    let before = presentation.format
    if [.aligned, .box, .tsv].contains(before) { presentation.format = .vertical }
    defer { presentation.format = before }
    return try work()
  }

  // MARK: - Errors and notices

  /// Writes an error, after the file and line that it refers to.
  func render(_ error: EngineError, in statement: String, at location: ScriptLocation?) {
    output.flush()
    errorRenderer.render(noticesOf: error, to: errors)
    var location = location
    let statementStart = statement.utf8.prefix { Whitespace.contains($0) }
    let before = error.span.map { statement.utf8.prefix($0.start) } ?? statementStart
    location?.line += before.count { $0 == 0x0A }
    if let takeLocation {
      takeLocation(error, location)
    } else if let location {
      errors.write("\(location.file):\(location.line): ")
    }
    errorRenderer.render(error, in: statement, to: errors)
    errors.flush()
  }

  /// Writes the engine's notices to standard error when results are not being read interactively.
  func showNotices(of outcome: Outcome) {
    if !presentation.isTerminal || redirection != nil || quietRun != nil { warn(outcome.notices) }
  }

  /// Writes notices to standard error, after the results so far.
  func warn(_ notices: [Notice]) {
    guard !notices.isEmpty else { return }
    output.flush()
    errorRenderer.render(noticesOf: .tag("", notices: notices), to: errors)
    errors.flush()
  }

  /// Writes advice for the person at the prompt.
  func showHint(_ text: String) {
    output.write(presentation.palette.painted(text, as: .dim) + "\n")
  }

  // MARK: - Time and progress

  func beginStatement() {
    guard let runMeter else { return }
    output.flush()
    runMeter.begin()
  }

  func showTiming(nanoseconds: UInt64, of session: any Session) {
    guard quietRun == nil else { return }
    let microseconds = nanoseconds / 1000
    let fraction = String(1000 + microseconds % 1000).dropFirst()
    output.flush()
    let cluster = StatementTime(session).map {
      " (cluster time: \($0.text)\($0.isFinished ? "" : " so far"))"
    }
    errors.write("Time: \(microseconds / 1000).\(fraction) ms\(cluster ?? "")\n")
    errors.flush()
  }

  func showProgress(done: Int, of total: Int?, name: String?) {
    guard progress != nil, let text = progress?.text(name ?? "running", done: done, of: total)
    else { return }
    errors.write(controls: text)
    errors.flush()
  }

  func endProgress() {
    guard let text = progress?.end() else { return }
    errors.write(controls: text)
    errors.flush()
  }
}
