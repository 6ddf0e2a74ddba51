import BundledLessons
import EngineAPI
import EngineHost
import Lessons
import POSIX
import RemoteClient
import Rendering
import Shell
import Simulation
import Workbench

/// One invocation of `loupe`, from parsing the command line to the exit status.
struct Program {
  let arguments: [String]
  let output = DescriptorOutput(STDOUT_FILENO, interrupt: Signals.interrupt)
  let errors = DescriptorOutput(STDERR_FILENO)
  let statementTimer = IntervalTimer()

  /// The lines of a script that `\record all` can write.
  private static let scriptLineCountMax = 2000

  init(arguments: [String]) { self.arguments = arguments }

  func run() -> Int32 {
    let options: Arguments
    do throws(Arguments.UsageError) { options = try Arguments(parsing: arguments) } catch {
      return reportUsageError(error.message, hint: error.hint ?? "see loupe help options")
    }
    switch options.command {
    case .help:
      let presentation: Presentation = TerminalState.presentation(of: STDOUT_FILENO)
      let page = HelpPage(Usage.page(on: options.helpTopic), for: presentation)
      return printText(Renderer(presentation).lines(of: page.figure()).map { $0 + "\n" }.joined())
    case .version: return printText("loupe \(Usage.version)\n" + Usage.missingLibraries)
    case .unimplemented(let name):
      return reportUsageError("loupe \(name) is not supported yet", hint: nil)
    case .histories:
      Signals.install()
      let checker = HistoriesCommand(output: output, errors: errors, explains: options.isExplaining)
      let status = checker.check(options.histories)
      return (hasLostOutput() ? .cannotOpen : status).rawValue
    case .demo:
      Signals.install()
      let renderer = Renderer(TerminalState.presentation(of: STDOUT_FILENO))
      let status = DemonstrationPlayer(output: output, errors: errors, renderer: renderer)
        .play(options.demonstrations, seed: options.seed ?? 1, isChecking: options.isChecking)
      return (hasLostOutput() ? .cannotOpen : status).rawValue
    case .maelstrom:
      Signals.install()
      let workload = options.workload ?? .echo
      let host = MaelstromHost(
        MaelstromServer(workload, seed: options.seed ?? Self.randomSeed()), output, errors)
      let status = host.run()
      return (hasLostOutput() ? .cannotOpen : status).rawValue
    case .control:
      Signals.install()
      if let seconds = options.timeoutSeconds { Signals.startTimer(seconds: seconds) }
      let status = ControlClient(output: output, errors: errors).run(options)
      return Signals.terminationStatus ?? (hasLostOutput() ? .cannotOpen : status).rawValue
    case .shell, .run, .pipe, .serve, .learn, .test: return run(options)
    }
  }

  private func printText(_ text: String) -> Int32 {
    output.write(text)
    return hasLostOutput() ? ExitStatus.cannotOpen.rawValue : ExitStatus.ok.rawValue
  }

  private func reportUsageError(_ message: String, detail: String? = nil, hint: String?) -> Int32 {
    errors.write("loupe: \(message)\n")
    if let detail { errors.write("DETAIL:  \(detail)\n") }
    if let hint { errors.write("HINT:  \(hint)\n") }
    errors.flush()
    return ExitStatus.usage.rawValue
  }

  private func run(_ options: Arguments) -> Int32 {
    if let directory = options.directory, let nearest = mistypedCommand(directory) {
      return reportUsageError(
        "there is no folder '\(directory)'", hint: "Did you mean `loupe \(nearest)`?")
    }
    warnOfAmbiguousFolder(options)
    Signals.install()
    if let seconds = options.timeoutSeconds, options.command != .test || options.handInPath == nil {
      Signals.startTimer(seconds: seconds)
    }
    let opensPrompt =
      options.command == .serve
      ? !options.runsProgram : options.command == .shell && options.inputs.isEmpty
    let isInteractive = opensPrompt && TerminalState.isInteractive
    if let message = options.screenConflict(isInteractive: isInteractive) {
      return reportUsageError(message, hint: nil)
    }
    let workbench = makeWorkbench(options, isInteractive: isInteractive)
    output.shouldFlush = { [errors] in
      workbench.store.isInMemory || Self.writeLogs(of: workbench, errors)
    }
    do throws(EngineError) {
      if let name = options.family {
        workbench.current.switchTo(family: try workbench.families.requireIndex(named: name))
      } else if options.importedPath != nil, let index = families.index(forScript: "dump.sql") {
        workbench.current.switchTo(family: index)
      }
    } catch {
      return reportUsageError(error.message, hint: error.hint)
    }
    var gateway: Gateway?
    do throws(EngineError) {
      if let address = options.serverAddress { try workbench.servers.connect(to: address) }
      if options.command == .serve { gateway = try openGateway(workbench, options) }
    } catch {
      for notice in error.notices { errors.write(notice.text + "\n") }
      _ = reportUsageError(error.message, detail: error.detail, hint: error.hint)
      end(workbench, .cannotOpen)
    }
    if options.command == .pipe { servePipe(workbench) }
    // A headless server reserves standard output for its child program or its list of ports.
    let isHeadless = gateway != nil && !isInteractive
    let transcript = options.typesScript && !isInteractive ? ScriptTranscript() : nil
    let console = makeConsole(
      workbench, options, output: isHeadless ? errors : transcript?.copying(output) ?? output,
      errors: transcript?.copying(errors) ?? errors,
      files: DirectoryFiles(interrupt: Signals.interrupt))
    if isHeadless { console.printer.presentation = TerminalState.presentation(of: STDERR_FILENO) }
    do throws(EngineError) {
      if let name = options.format {
        console.printer.presentation.format = try OutputFormat.named(name)
      }
    } catch {
      return reportUsageError(error.message, hint: error.hint)
    }
    if let gateway { prepareToServe(gateway, console, options) }
    if let gateway, isHeadless { serve(gateway, console, options) }
    if let transcript { finish(console, play(options, console, typedInto: transcript)) }
    runConsole(console, gateway, options, isInteractive: isInteractive)
  }

  private func runConsole(
    _ console: Console, _ gateway: Gateway?, _ options: Arguments, isInteractive: Bool
  ) -> Never {
    switch options.command {
    case .learn: finish(console, learn(options, console))
    case .test:
      if options.format != nil {
        errors.write("loupe: --format has no effect on test; --junit FILE writes a report\n")
      }
      finish(console, test(options, console))
    case _ where isInteractive:
      let status = makeInteractive(console, options).run(gateway)
      gateway?.close()
      finish(console, status)
    default: finish(console, playScripts(options, console))
    }
  }

  /// The command that `word` probably misspells; nil if it is a path or resembles no command.
  private func mistypedCommand(_ word: String) -> String? {
    guard !word.contains("/"), access(word, F_OK) != 0 else { return nil }
    return NearestName.find(word, among: Usage.commands)
  }

  /// Warns if a folder argument is also a family name, as with a project's `sql` folder of scripts.
  /// A folder that holds Loupe's data needs no warning.
  private func warnOfAmbiguousFolder(_ options: Arguments) {
    guard let word = options.folderNamedLikeFamily,
      !families.contains(where: Workspace(path: word).hasData)
    else { return }
    errors.write(
      "loupe: data is kept in the existing folder '\(word)'; "
        + "to select the family instead, use --family \(word)\n")
    errors.flush()
  }

  // Setup.

  private func makeWorkbench(_ options: Arguments, isInteractive: Bool) -> Workbench {
    let disks = options.directory.map { DiskProvider(Workspace(path: $0)) } ?? .memory
    let clock =
      options.hasVirtualClock
      ? WorkbenchClock(virtual: VirtualClock()) : WorkbenchClock(SystemClock())
    // The undo journal of an on-disk workspace copies its files, so keep one only if the user can
    // type \undo.
    let keepsJournal = options.directory == nil || isInteractive
    // One student's answer must not exhaust the teacher's machine.
    let isGrading = options.command == .test && options.handInPath != nil
    let memoryBytes: Int? = options.memoryBytes ?? (isGrading ? 1 << 30 : nil)
    let memory = ProcessMemory(userLimitBytes: memoryBytes)
    var settings = Workbench.Options(
      seed: options.seed ?? (options.hasVirtualClock ? 0 : Self.randomSeed()),
      keepsJournal: keepsJournal, callDepthMax: StackLimit.callDepthMax(),
      servesClients: options.command == .serve)
    settings.expectsGoingBack =
      options.command == .pipe || isInteractive && options.command != .serve
    settings.realStopwatch = SystemClock()
    settings.systemMemory = ProcessMemory(userLimitBytes: nil)
    let workbench = Workbench(
      families: families, disks: disks, folderPath: options.directory.map(Workspace.expanded),
      clock: clock,
      budget: StatementBudget(
        interrupt: Signals.interrupt, memory: memory, timer: statementTimer,
        secondCore: SecondThread()),
      options: settings)
    memory.reclaim = { [weak workbench] in workbench?.time.releaseHistory(for: $0) ?? false }
    memory.isAddingData = { [weak workbench] in workbench?.isAddingData ?? false }
    CrashReport.install(showing: workbench.budget.statement)
    workbench.store.didChangeFolder = { [unowned workbench] in
      CrashReport.folder = workbench.store.folderPath.map { Array($0.utf8) }
    }
    workbench.store.didChangeFolder?()
    workbench.store.reportDamage = { [errors] notice in
      Renderer(Presentation()).render(noticesOf: .tag("", notices: [notice]), to: errors)
      errors.flush()
    }
    workbench.servers.findServer = { (address) throws(EngineError) in
      if let omitted = omittedFamilies.first(where: { $0.matches(address: address) }) {
        throw omitted.omissionError
      }
      let isNamed = address == options.serverAddress
      return try wireProtocols.family(
        at: address, among: families, over: SystemNetwork(),
        password: isNamed ? TerminalState.variable("LOUPE_PASSWORD") : nil)
    }
    if isatty(STDIN_FILENO) == 1, isatty(STDERR_FILENO) == 1, options.command != .pipe {
      workbench.servers.askPassword = TerminalState.readPassword
    }
    return workbench
  }

  /// A random seed, for runs without `--seed`. It fits the front matter of a lesson.
  private static func randomSeed() -> UInt64 {
    UInt64.random(in: 0...UInt64(Int.max))
  }

  func makeConsole(
    _ workbench: Workbench, _ options: Arguments, output: any TextOutput, errors: any TextOutput,
    files: any FileStore
  ) -> Console {
    let console = Console(
      workbench: workbench, presentation: TerminalState.presentation(of: STDOUT_FILENO),
      output: output, errors: errors, files: files,
      stopwatch: SystemClock(), timeLimit: Signals.timeLimit)
    console.printer.errorRenderer = Renderer(TerminalState.presentation(of: STDERR_FILENO))
    console.script.keepsGoing = options.keepsGoing
    console.script.keepsSeed = options.seed != nil
    console.sittingLog.keepLines()
    console.sittingLog.lineCountMax = Self.scriptLineCountMax
    for variable in options.variables { console.script.variables[variable.name] = variable.value }
    console.hooks.glossary = { Glossary(markdown: BundledLessons.glossary) }
    console.hooks.library.articles = { Usage.articles }
    console.hooks.library.lessons = {
      BundledLessons.files.filter {
        $0.path.hasSuffix(".lesson.md") && $0.path.split(separator: "/").count == 2
      }.map(\.text.description)
    }
    console.hooks.library.paths = {
      BundledLessons.files.compactMap {
        $0.path.firstMatch(of: #//paths/(.+)\.md$/#).map { String($0.1) }
      }
    }
    console.hooks.finalizeDraft = { [unowned console, output, errors] (path) throws(EngineError) in
      try LessonRunner(with: SandboxConfiguration(of: console), output: output, errors: errors)
        .finalizeDraft(path)
    }
    console.hooks.sleep = { [budget = workbench.budget] milliseconds in
      let clock = SystemClock()
      let end = clock.monotonicNanoseconds + UInt64(max(1, milliseconds)) * 1_000_000
      // A signal ends the sleep early.
      while case let now = clock.monotonicNanoseconds, now < end {
        let left = Int32(clamping: (end - now + 999_999) / 1_000_000)
        let slice = budget.backgroundWork?.step() == true ? 1 : left
        guard poll(nil, 0, slice) == 0, !Signals.interrupt.isSet else { break }
      }
    }
    return console
  }

  private func makeInteractive(_ console: Console, _ options: Arguments) -> Interactive {
    console.sittingLog.lineCountMax = .max
    let runningLine = ProgressIndicator()
    for stream in [output, errors] {
      let shouldFlush = stream.shouldFlush
      stream.shouldFlush = {
        runningLine.hide()
        return shouldFlush()
      }
    }
    let interactive = Interactive(
      console, runningLine, streams: isatty(STDERR_FILENO) == 1 ? [output, errors] : [output],
      options: options)
    if options.opensPanes { console.showDefaultPanes() }
    return interactive
  }

  // Execution.

  private func playScripts(_ options: Arguments, _ console: Console) -> ExitStatus {
    let picture = ScriptPicture(console, options, output: output, errors: errors)
    if options.opensPanes { console.showDefaultPanes() }
    var status = play(options, console)
    if status == .ok { status = console.expectNoOpenRace() }
    // The picture's prompt and panes are those of the script's family.
    if picture != nil, let family = console.script.lastScriptFamilyIndex {
      console.workbench.current.switchTo(family: family)
    }
    return picture?.finish(status) ?? status
  }

  private func play(
    _ options: Arguments, _ console: Console, typedInto transcript: ScriptTranscript
  )
    -> ExitStatus
  {
    let target = options.castPath.flatMap(console.files.realPath)
    for case .file(let path) in options.inputs
    where target != nil && console.files.realPath(path) == target {
      console.report(.usage("--cast would overwrite the script '\(path)'"), in: "", at: nil)
      return .usage
    }
    transcript.follow(console, title: "loupe", typingTo: options.hasHumanPace ? output : nil)
    let status = playScripts(options, console)
    guard let path = options.castPath else { return status }
    do throws(EngineError) { try transcript.save(to: path, in: console.files) } catch {
      console.report(error, in: "", at: nil)
      return .cannotOpen
    }
    return status
  }

  func play(_ options: Arguments, _ console: Console) -> ExitStatus {
    var inputs = options.inputs
    if inputs.isEmpty, options.command != .serve { inputs = [.file("-")] }
    if let command = options.importCommand { inputs.insert(.text(command), at: 0) }
    console.printer.hints.familyHints = FamilyHints()
    console.script.picksFamilyByExtension = options.family == nil
    var worst = ExitStatus.ok
    var previous: Arguments.Input?
    for input in inputs where !console.isQuitting {
      // `-f schema.sql -c 'SELECT …'`: a text continues in the family of the script before it.
      if case .text = input, case .file? = previous,
        let family = console.script.lastScriptFamilyIndex
      {
        console.workbench.current.switchTo(family: family)
      }
      previous = input
      let status = play(input, options, console)
      if status != .ok {
        worst.record(status)
        guard options.keepsGoing, status.allowsContinuing else { return status }
      }
    }
    // The SVG shows blocked statements, so do not wait for them to finish.
    let waiting = !options.drawsScript ? console.awaitAll() : .ok
    worst.record(waiting)
    return worst
  }

  private func play(_ input: Arguments.Input, _ options: Arguments, _ console: Console)
    -> ExitStatus
  {
    switch input {
    case .text(let text): return console.runText(text)
    case .file(let path):
      if LessonPaths.isLesson(path) {
        return LessonRunner(
          with: SandboxConfiguration(of: console), output: console.printer.output, errors: errors
        ).transcribe(
          path, castPath: options.castPath, sleep: options.hasHumanPace ? console.hooks.sleep : nil)
      }
      do throws(EngineError) {
        if isatty(STDERR_FILENO) == 1, path != "-", !options.drawsScript, !options.typesScript {
          console.printer.progress = Progress(
            stopwatch: SystemClock(), width: TerminalState.size(of: STDERR_FILENO).width)
        }
        return try console.play(path)
      } catch {
        console.report(error, in: "", at: nil)
        return error.category == .unsupported ? .usage : .cannotOpen
      }
    }
  }

  private func test(_ options: Arguments, _ console: Console) -> ExitStatus {
    var runner = LessonRunner(
      with: SandboxConfiguration(of: console), output: output, errors: errors)
    runner.reportPresentation = console.printer.presentation
    runner.makeScriptFiles = { DirectoryFiles(interrupt: Signals.interrupt) }
    var testing = options.testing
    (testing.seed, testing.family) = (options.seed, options.family)
    for variable in options.variables { testing.variables[variable.name] = variable.value }
    if let target = options.handoutPath {
      return runner.publish(options.lessons[0], to: target, testing)
    }
    guard let path = options.handInPath else { return runner.test(options.lessons, testing) }
    let seconds = options.timeoutSeconds ?? runner.gradingSeconds(for: options.lessons[0])
    return runner.grade(path, against: options.lessons[0], testing) { work in
      Signals.startTimer(seconds: seconds)
      work()
      return Signals.stopTimer()
    }
  }

  private func learn(_ options: Arguments, _ console: Console) -> ExitStatus {
    do throws(EngineError) {
      if let path = options.progressReportPath {
        try Tutor(
          with: SandboxConfiguration(of: console), on: Page(output, width: 80, rowsMax: nil)
        )
        .report(options.lessons, to: path, or: output)
      } else {
        try makeInteractive(console, options).learn()
      }
      return .ok
    } catch {
      console.report(error, in: "", at: nil)
      return .cannotOpen
    }
  }

  private func servePipe(_ workbench: Workbench) -> Never {
    let input = DescriptorInput(STDIN_FILENO, interrupt: Signals.interrupt)
    let files = DirectoryFiles(interrupt: Signals.interrupt)
    let failure = PipeServer(workbench, input: input, output: output, files: files).run()
    if let failure { errors.write("loupe: \(failure.message)\n") }
    end(workbench, hasLostOutput() || failure != nil ? .cannotOpen : .ok)
  }

  func finish(_ console: Console, _ status: ExitStatus) -> Never {
    console.endRecording()
    let hasLostFile = !console.endRedirection() || console.sittingLog.hasLostRecording
    let hasLost = hasLostOutput() || hasLostFile
    end(console.workbench, status == .ok && hasLost ? .cannotOpen : status)
  }

  /// Finishes standard output, and reports an error and returns true if any of it could not be
  /// written.
  private func hasLostOutput() -> Bool {
    do throws(EngineError) { try output.finish() } catch {
      errors.write("loupe: \(error.message)\n")
      errors.flush()
      return true
    }
    return false
  }

  /// - Returns: false if the buffered results must be withheld, because they may report a change
  ///   that is not on the disk.
  private static func writeLogs(of workbench: Workbench, _ errors: DescriptorOutput) -> Bool {
    do throws(EngineError) { try workbench.engines.flushChanges() } catch {
      errors.write(
        "loupe: \(error.message)\n"
          + "loupe: the latest changes may not be saved, so their results are not shown\n")
      errors.flush()
      return false
    }
    return true
  }

  /// Closes the engines and exits immediately, without spending time on freeing millions of values.
  func end(_ workbench: Workbench, _ status: ExitStatus) -> Never {
    var status = status == .ok && output.hasWithheldText ? .statementFailed : status
    do throws(EngineError) { try workbench.close() } catch {
      errors.write("loupe: \(error.message)\n")
      if status == .ok { status = .statementFailed }
    }
    errors.flush()
    if status == .ok || status == .interrupted, Signals.interrupt.isSet {
      status = Signals.timeLimit.isSet ? .timeLimit : .interrupted
    }
    exit(Signals.terminationStatus ?? status.rawValue)
  }
}
