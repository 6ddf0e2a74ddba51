import Compression
import EngineAPI
import EngineHost
import Rendering
import Workbench

extension Console {
  /// Whether there is a backslash command with this name or alias.
  package static func hasCommand(named name: String) -> Bool { MetaCommand.named(name) != nil }

  /// Runs a backslash command.
  func runCommand(_ line: String, at location: ScriptLocation?) -> ExitStatus {
    sittingLog.appendPlayedTime()
    announce(line, at: nil)
    observer?(.started(line, label: workbench.current.label))
    defer { workbench.hub.didChangeCluster?() }
    var logged: (line: OpenLine, call: MetaCall)?
    var (status, hasThrown) = (ExitStatus.ok, false)
    do throws(EngineError) {
      try expectNoRace(for: line.trimmed.splitAtFirstWord.word)
      let call = try parse(command: line)
      logged = beginLine(line, of: call).map { ($0, call) }
      status = try run(call, at: location)
    } catch {
      let shown = hints.aliases?.addingHint(error, of: line, in: workbench.current.family) ?? error
      (status, hasThrown) = (report(shown, in: "", at: location), true)
    }
    if let (line, call) = logged {
      endLine(line, of: call, status: status, hasThrown: hasThrown)
    } else if hasThrown, experiments.unloggedLines.take() != nil || !Self.isCommand(line) {
      sittingLog.append(SittingLine(.typo, ""))
    }
    finishExperiment(status: status)
    pollListeners(to: printer.target)
    return status
  }

  private static func isCommand(_ line: String) -> Bool {
    hasCommand(named: String(line.trimmed.splitAtFirstWord.word.dropFirst()))
  }

  private func run(_ call: MetaCall, at location: ScriptLocation?) throws(EngineError) -> ExitStatus
  {
    if script.restriction == nil, try comparison?.run(call, at: location) == true { return .ok }
    let isRecording = !["record", "e", "!"].contains(call.command.name)
    workbench.notices.take()
    let outcome = try call.run()
    printer.warn(workbench.notices.take())
    if let outcome {
      // Messages about settings and scripts are not results, so `\o` does not take them.
      var isResult = true
      if case .tag = outcome { isResult = ![.results, .scripts].contains(call.command.group) }
      try printer.redirecting(to: isResult ? printer.redirection : nil) {
        () throws(EngineError) in
        printer.showNotices(of: outcome)
        try render(outcome, to: isRecording ? printer.target : printer.output)
      }
    }
    show(afterCommand: call)
    return script.fileFailure.take() ?? .ok
  }

  private func show(afterCommand call: MetaCall) {
    show(workbench.takeEvents(), beside: nil)
    if watch.isOn, call.command.name != "watch" { showWatched() }
    if !watch.isOn, screen?.isOpen != true { itemRecorders.detachAll() }
  }

  /// Runs a script file. At the prompt, the results of a long script are hidden.
  /// - Returns: a summary of the run if its results were hidden.
  func runFile(_ path: String, showsResults: Bool) throws(EngineError) -> Outcome? {
    try script.checkDepth()
    let name = "\\run \(path)"
    let start = workbench.steps.last
    defer { workbench.steps.endScript(named: name, after: start) }
    let source = try openScript(path)
    let isLong = source.sizeBytes.map { $0 >= QuietRun.fileSizeBytesMin } ?? true
    let isQuiet =
      printer.presentation.hasPrompt && printer.quietRun == nil && !showsResults && isLong
    if isQuiet {
      printer.quietRun = QuietRun(path, startNanoseconds: stopwatch.monotonicNanoseconds)
    }
    let status = play(source, named: path)
    if status != .ok { script.fileFailure.status = status }
    guard isQuiet, let quietRun = printer.quietRun else { return nil }
    self.printer.quietRun = nil
    return .message(quietRun.summary(of: status, nowNanoseconds: stopwatch.monotonicNanoseconds))
  }

  /// Runs a script file; `-` means standard input.
  /// - Throws: only if the file cannot be opened. Statement failures are reported in the status.
  public func play(_ path: String) throws(EngineError) -> ExitStatus {
    play(try openScript(path), named: path)
  }

  func openScript(_ path: String) throws(EngineError) -> any InputSource {
    guard !path.hasSuffix(".lesson.md") else {
      throw .usage("'\(path)' is a lesson", hint: "\\learn \(path) plays it")
    }
    guard Codec(fileName: path) != nil else { return try files.open(path) }
    // Decompressed in full first, so that no statement of a corrupt or truncated script runs.
    return MemoryInput(try files.contents(of: path, workbench.budget))
  }

  func play(_ source: any InputSource, named path: String) -> ExitStatus {
    let conditionDepth = script.enter(path)
    defer { script.leave(closingConditionsTo: conditionDepth) }
    var runner = ScriptRunner(self, source: source, name: path == "-" ? "stdin" : path)
    let origin = (family: workbench.current.familyIndex, session: workbench.current.sessionName)
    let implied =
      script.picksFamilyByExtension
      ? ScriptFamily(workbench).index(for: path) { runner.peek() } : nil
    if let implied { workbench.current.switchTo(family: implied) }
    let wasInRace = script.race != nil
    var status = runner.run()
    if !wasInRace, script.race.take() != nil, status == .ok {
      status = report(.usage("\(path) ends without the \\race end of a \\race"), in: "", at: nil)
    }
    if status == .ok, !isQuitting, !printer.output.isClosed,
      script.conditions.depth > conditionDepth
    {
      let message = "\(path) ends without the \\endif of an \\if"
      if script.stopsOnError == true {
        status = report(.usage(message), in: "", at: nil)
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

  /// Runs text as if it had been typed, such as one prompt entry or a `-c` argument.
  /// - Parameter keepsGoing: whether to continue after a failed statement; nil uses the console's
  ///   setting.
  public func runText(_ text: String, keepsGoing: Bool? = nil) -> ExitStatus {
    sittingLog.appendPlayedTime()
    var runner = ScriptRunner(
      self, source: MemoryInput(text), name: nil, keepsGoing: keepsGoing)
    return runner.run()
  }
}

extension Console {
  /// A separate console over a copy of the workbench, with the same settings. Changes there do not
  /// affect this one.
  public func copied(output: any TextOutput, errors: any TextOutput) throws(EngineError) -> Console
  {
    try copier()(output, errors)
  }

  typealias Copier = (_ output: any TextOutput, _ errors: any TextOutput) throws(EngineError) ->
    Console

  /// Captures the present state for later copies. No engine runs until a copy is made.
  func copier() throws(EngineError) -> Copier {
    var presentation = printer.presentation
    presentation.hasPrompt = false
    let (copyWorkbench, errorRenderer) = (try workbench.copier(), printer.errorRenderer)
    let (variables, operations) = (script.variables, script.operations)
    let modes = (script.keepsGoing, script.picksFamilyByExtension)
    return { [files, stopwatch, timeLimit, watch] (output, errors) throws(EngineError) in
      let copy = Console(
        workbench: try copyWorkbench(), presentation: presentation, output: output, errors: errors,
        files: files, stopwatch: stopwatch, timeLimit: timeLimit)
      copy.printer.errorRenderer = errorRenderer
      (copy.script.variables, copy.script.operations) = (variables, operations)
      (copy.script.keepsGoing, copy.script.picksFamilyByExtension) = modes
      copy.watch = watch
      return copy
    }
  }
}
