import Rendering
import EngineHost
import Compression
import EngineAPI
import Workbench

/// A script that runs at a console, with the checks at its end.
struct ScriptFile {
  private let path: String
  private let console: Console

  /// - Parameter path: `-` means standard input.
  init(_ path: String, at console: Console) {
    self.path = path
    self.console = console
  }

  private var script: ScriptContext { console.script }
  private var printer: ResultPrinter { console.printer }
  private var workbench: Workbench { console.workbench }

  /// `\run`. At the prompt, the results of a long script are hidden.
  /// - Returns: a summary of the run if its results were hidden.
  func run(showsResults: Bool) throws(EngineError) -> Outcome? {
    try script.checkDepth()
    let name = "\\run \(path)"
    let start = workbench.steps.last
    defer { workbench.steps.endScript(named: name, after: start) }
    let source = try open()
    let isLong = source.sizeBytes.map { $0 >= QuietRun.fileSizeBytesMin } ?? true
    let isQuiet =
      printer.presentation.hasPrompt && printer.quietRun == nil && !showsResults && isLong
    if isQuiet {
      printer.quietRun = QuietRun(path, startNanoseconds: console.stopwatch.monotonicNanoseconds)
    }
    let status = play(source)
    if status != .ok { script.fileFailure.status = status }
    guard isQuiet, let quietRun = printer.quietRun else { return nil }
    printer.quietRun = nil
    return .message(
      quietRun.summary(of: status, nowNanoseconds: console.stopwatch.monotonicNanoseconds))
  }

  func open() throws(EngineError) -> any InputSource {
    guard !path.hasSuffix(".lesson.md") else {
      throw .usage("'\(path)' is a lesson", hint: "\\learn \(path) plays it")
    }
    guard Codec(fileName: path) != nil else { return try console.files.open(path) }
    // Decompressed in full first, so that no statement of a corrupt or truncated script runs.
    return MemoryInput(try console.files.contents(of: path, workbench.budget))
  }

  func play(_ source: any InputSource) -> ExitStatus {
    let conditionDepth = script.enter(path)
    defer { script.leave(closingConditionsTo: conditionDepth) }
    var runner = ScriptRunner(console, source: source, name: path == "-" ? "stdin" : path)
    let origin = (family: workbench.current.familyIndex, session: workbench.current.sessionName)
    let implied =
      script.picksFamilyByExtension
      ? ScriptFamily(workbench).index(for: path) { runner.peek() } : nil
    if let implied { workbench.current.switchTo(family: implied) }
    let outerMode = console.modes.router
    var status = runner.run()
    if console.modes.router !== outerMode, let error = console.dropUnfinishedBlock(of: path),
      status == .ok
    {
      status = console.report(error, in: "", at: nil)
    }
    if status == .ok, !console.isQuitting, !printer.output.isClosed,
      script.conditions.depth > conditionDepth
    {
      let message = "\(path) ends without the \\endif of an \\if"
      if script.stopsOnError == true {
        status = console.report(.usage(message), in: "", at: nil)
      } else {
        printer.warn([Notice(message)])
      }
    }
    script.lastScriptFamilyIndex = implied == workbench.current.familyIndex ? implied : nil
    if script.lastScriptFamilyIndex != nil {
      workbench.current.switchTo(family: origin.family, session: origin.session)
    }
    return status
  }
}
