import Compression
import DataFormats
import EngineAPI
import EngineHost
import ImportExport
import Rendering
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

  /// `\run`. At the prompt, it goes on after errors as psql does, and the results of a long script
  /// are hidden.
  /// - Returns: a summary of the run, if it had errors or its results were hidden.
  func run(showsResults: Bool, encoding: TextEncoding? = nil) throws(EngineError) -> Outcome? {
    try script.checkDepth()
    let name = "\\run \(path)"
    let start = workbench.steps.last
    defer { workbench.steps.endScript(named: name, after: start) }
    var source = try open()
    if let encoding { source = DecodedInput(source, as: encoding) }
    let isLong = source.sizeBytes.map { $0 >= QuietRun.fileSizeBytesMin } ?? true
    let hasPrompt = printer.presentation.hasPrompt
    let isQuiet = hasPrompt && printer.quietRun == nil && !showsResults && isLong
    if isQuiet {
      printer.quietRun = QuietRun(path, startNanoseconds: console.stopwatch.monotonicNanoseconds)
    }
    let errorCount = script.errorCount
    let ending = play(source, isForgiving: hasPrompt || console.modes.top is DumpMode)
    if ending.status != .ok { script.fileFailure.status = ending.status }
    let errors =
      script.errorCount > errorCount ? counted(script.errorCount - errorCount, "error") : nil
    let remarks = [errors, ending.hasStopped ? "then stopped" : nil].compactMap(\.self)
    if hasPrompt, script.runDepth == 0, ending.isDump {
      workbench.notices.append(
        Notice(
          "\(path) is a dump, and has changed settings such as search_path",
          hint: "To keep them, and create missing roles, type `\\undo` and `\\import \(path)`."))
    }
    guard isQuiet, let quietRun = exchange(&printer.quietRun, with: nil) else {
      guard hasPrompt, script.runDepth == 0, errors != nil else { return nil }
      return .message("\(path): \(remarks.joined(separator: ", "))")
    }
    return .message(
      quietRun.summary(remarks, nowNanoseconds: console.stopwatch.monotonicNanoseconds))
  }

  func open() throws(EngineError) -> any InputSource {
    guard !path.hasSuffix(".lesson.md") else {
      throw .usage("'\(path)' is a lesson", hint: "\\learn \(path) plays it")
    }
    guard Codec(fileName: path) != nil else { return try console.files.open(path) }
    // Decompressed in full first, so that no statement of a corrupt or truncated script runs.
    return MemoryInput(try console.files.contents(of: path, workbench.budget))
  }

  func play(_ source: any InputSource) -> ExitStatus { play(source, isForgiving: false).status }

  func play(_ source: any InputSource, isForgiving: Bool)
    -> (status: ExitStatus, hasStopped: Bool, isDump: Bool)
  {
    let (conditionDepth, restriction) = (script.enter(path), script.restriction)
    defer { script.leave(closingConditionsTo: conditionDepth) }
    var runner = ScriptRunner(console, source: source, name: path == "-" ? "stdin" : path)
    runner.isForgiving = isForgiving
    let head = String(decoding: isForgiving ? runner.peek().prefix(200) : [], as: UTF8.self)
    let origin = (family: workbench.current.familyIndex, session: workbench.current.sessionName)
    let implied =
      script.picksFamilyByExtension
      ? ScriptFamily(workbench).index(for: path) { runner.peek() } : nil
    if let implied { workbench.current.switchTo(family: implied) }
    let outerMode = console.modes.router
    var status = runner.run()
    // The `\unrestrict` of a dump may not have run, and the prompt must not stay locked.
    if isForgiving || runner.hasStopped { script.restriction = restriction }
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
    let isDump = FormatDetector.isPostgreSQLDump(head.split(whereSeparator: \.isNewline)[...])
    return (status, runner.hasStopped, isDump)
  }
}
