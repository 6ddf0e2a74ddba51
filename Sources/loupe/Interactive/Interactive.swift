import Demos
import EngineAPI
import LineEditor
import POSIX
import Rendering
import Shell
import Workbench

/// The interactive prompt: reads and runs the user's statements, and shows output that arrives
/// between them. It has the only input loop. A mode, such as a lesson, can take the entries.
final class Interactive {
  private let console: Console
  private let progressIndicator: ProgressIndicator
  private let options: Arguments
  private let history: StatementHistory
  private let rewriter: InputRewriter
  /// The history file; nil if history is not saved.
  private let historyPath: String?
  private let source: any LineSource
  /// Nil if the terminal does not support cursor movement.
  private let terminal: ScreenTerminal?
  /// The arguments of each `\learn` in the last entry. A lesson begins once that entry has ended.
  private var requestedLessons: [[String]] = []
  /// Set by the start menu's entry for a file, until an `\import` has succeeded.
  private var showsNextImport = false

  /// - Parameter streams: the outputs that are connected to the terminal.
  init(
    _ console: Console, _ progressIndicator: ProgressIndicator, streams: [DescriptorOutput],
    options: Arguments
  ) {
    self.options = options
    self.console = console
    self.progressIndicator = progressIndicator
    historyPath = options.keepsHistory ? Self.historyPath : nil
    history = StatementHistory(path: historyPath)
    rewriter = InputRewriter(console)
    console.suggestsEquivalents = true
    let history = history
    console.hooks.history = { Array(history.entries.suffix($0)) }
    console.hooks.keyBindings = KeyBinding.all.map { ($0.keys, $0.summary) }
    source = Self.makeSource(history)
    let editor = source as? LineEditor
    terminal = editor == nil ? nil : ScreenTerminal(console, streams: streams)
    editor?.surface = terminal
    if console.printer.presentation.palette == .neutral, editor?.background ?? .unknown != .unknown
    {
      console.printer.presentation.palette = editor?.background == .dark ? .dark : .light
    }
  }

  /// `$LOUPE_HISTORY`, or a file in the home directory; nil if the variable is empty or there is no
  /// home directory.
  private static var historyPath: String? {
    if let path = TerminalState.variable("LOUPE_HISTORY") { return path.isEmpty ? nil : path }
    return TerminalState.variable("HOME").map { "\($0)/.loupe_history" }
  }

  /// Creates a line editor if the terminal supports one, and a plain line reader otherwise.
  private static func makeSource(_ history: StatementHistory) -> any LineSource {
    TerminalSignals.install()
    CrashReport.hasPrompt = TerminalState.isInteractive
    let isInterrupted = { Signals.interrupt.isSet }
    return LineEditor(history: history, isInterrupted: isInterrupted)
      ?? PlainLineReader(
        output: TerminalState.isInteractive ? STDOUT_FILENO : nil, history: history,
        isInterrupted: isInterrupted)
  }

  /// Runs `loupe learn`, which shows only lessons and no regular prompt.
  func learn() throws(EngineError) {
    defer { terminal?.screen.close() }
    try beginLesson(options.lessons, options)
    readEntries { nil }
  }

  /// - Parameter gateway: serves network clients while the prompt is open.
  func run(_ gateway: Gateway? = nil) -> ExitStatus {
    if gateway != nil { terminal?.screen.followClients() }
    defer {
      terminal?.screen.close()
      endSessionRecovery()
    }
    greet()
    for line in gateway?.summary ?? [] { console.printer.output.write(line + "\n") }
    for line in gateway?.otherAddresses ?? [] { console.printer.output.write(line + "\n") }
    installTerminalCallbacks()
    setUpSessionRecovery()
    let (console, terminal) = (console, terminal)
    console.hooks.learn = { [unowned self] in requestedLessons.append($0) }
    let assistant = AssistantBridge(rewriter, console) { [unowned self] in menuEntry(for: $0) != nil
    }
    let idle = idleWork(gateway)
    let sleep = console.hooks.sleep
    console.hooks.sleep = { milliseconds in
      gateway?.serve()
      console.hooks.recovery?.updateIfDue()
      if let terminal { terminal.wait(milliseconds, using: sleep) } else { sleep(milliseconds) }
    }
    console.hooks.repaint = { terminal?.repaintDuringCommand() }
    console.hooks.repaintServerPanes = { terminal?.repaintServerPanes() }
    gateway?.didServeBetweenSlices = { terminal?.repaintRequestsIfDue() }
    console.workbench.engines.scheduler?.mayWait = false
    if gateway == nil, let command = options.importCommand {
      if terminal?.isOpen != true { console.printer.output.write(console.prompt + command + "\n") }
      terminal.run(command) { run(command) }
    }
    readEntries {
      console.flushBeforeWaiting()
      gateway?.serve()
      guard !Signals.interrupt.isFinal else { return nil }
      console.hooks.recovery?.update()
      terminal?.screen.followLoads()
      terminal?.refresh()
      return PromptRequest(
        prompt: rewriter.prompt, continuation: console.continuationPrompt, assistant: assistant,
        idle: idle)
    }
    return .ok
  }

  /// The input loop. Entries go down the stack of modes, and run at the console if none takes them.
  /// - Parameter prepareOwnPrompt: called unless a mode has its own; returns nil to end the loop.
  private func readEntries(prepareOwnPrompt: () -> PromptRequest?) {
    // The input can end while a mode still has something to say.
    defer { promptingMode?.leave(console) }
    while !console.isQuitting, !console.printer.output.isClosed {
      Signals.interrupt.clear()
      if Signals.interrupt.isFinal, promptingMode != nil { return }
      beginRequestedLesson()
      guard let request = promptingMode?.preparePrompt(at: console) ?? prepareOwnPrompt() else {
        return
      }
      switch source.readStatement(
        prompt: request.prompt, continuationPrompt: request.continuation,
        assistant: request.assistant, idle: request.idle)
      {
      case .statement(let text):
        console.noteEntry(text)
        terminal.run(text) {
          if console.modes.offer({ $0.receive(entry: text, at: console) }) == .passed { run(text) }
        }
      case .interrupted: interrupt()
      case .endOfInput:
        var hasLeft = false
        // Ctrl-D is echoed as a blank entry is.
        if TerminalState.isInteractive { terminal.run("") { hasLeft = console.leaveMode() } }
        guard hasLeft else { return }
      }
    }
  }

  private var promptingMode: (any PromptingMode)? { console.modes.first() }

  private func beginLesson(_ arguments: [String], _ options: Arguments) throws(EngineError) {
    try LessonMode(at: console, source, terminal, options: options).begin(arguments, at: console)
  }

  private func beginRequestedLesson() {
    while promptingMode == nil, !requestedLessons.isEmpty {
      var options = options
      options.seed = nil
      console.flushBeforeWaiting()
      console.workbench.servers.background.settle()
      do { try beginLesson(requestedLessons.removeFirst(), options) } catch {
        console.report(error, in: "", at: nil)
      }
    }
  }

  /// What goes on while the prompt waits for input.
  private func idleWork(_ gateway: Gateway?) -> IdleWork {
    let (console, workbench) = (console, console.workbench)
    let idle = IdleWork(
      delayMilliseconds: {
        guard !workbench.time.hasIdleWork else { return 0 }
        let deadline =
          gateway?.millisecondsToDeadline ?? workbench.timekeeper.millisecondsToDeadline
        return [deadline, console.hooks.recovery?.millisecondsToUpdate].compactMap { $0 }.min()
      },
      lines: {
        gateway?.serve()
        workbench.time.doIdleWork()
        console.hooks.recovery?.updateIfDue()
        return console.takeIdleLines()
      })
    return terminal?.extending(idle) ?? idle
  }

  /// Ctrl-C at the prompt.
  private func interrupt() {
    Signals.interrupt.clear()
    console.noteEntry("")
    if let promptingMode { return terminal.run(nil) { _ = promptingMode.interrupt(at: console) } }
    let hadText = rewriter.hasDraft || (source as? LineEditor)?.hasDiscardedText == true
    terminal.run(nil) {
      rewriter.discardDraft()
      if !hadText { console.endTool() }
    }
    if !hadText { console.cancelCurrentWait() }
    showsNextImport = false
  }

  /// Installs the console callbacks that need a terminal: prompts, paging and the progress line.
  private func installTerminalCallbacks() {
    let runningLine = progressIndicator
    let output = console.printer.output
    console.printer.presentation.hasPrompt = true
    console.printer.runMeter = runningLine
    let (source, terminal, background) = (source, terminal, console.workbench.servers.background)
    let readReply = { (prompt: String, choices: [String]) -> String? in
      runningLine.hide()
      output.flush()
      background.settle()
      let entry = source.readStatement(
        prompt: prompt, continuationPrompt: prompt, assistant: ChoiceAssistant(choices))
      terminal.run(nil) {}
      if case .statement(let text) = entry { return text }
      return nil
    }
    console.hooks.readReply = readReply
    console.hooks.discardQueuedLines = source.discardQueuedLines
    console.hooks.refreshPanes = { terminal?.repaintDuringCommand() }
    console.hooks.confirm = { question in
      if terminal?.isOpen == true {
        return readReply(question + " [y/N] ", [])?.lowercased().hasPrefix("y") ?? false
      }
      background.settle()
      output.write(question + " [y/N] ")
      output.flush()
      return TerminalState.readInputLine().lowercased().hasPrefix("y")
    }
    installLendingCallbacks()
  }

  /// Installs the callbacks that give the terminal to another program, or turn its echo off.
  private func installLendingCallbacks() {
    let background = console.workbench.servers.background
    console.hooks.page = { [self] (write) throws(EngineError) in
      background.settle()
      try lendTerminal { () throws(EngineError) in try Pager().show(write) }
    }
    console.workbench.servers.askPassword = { [self] prompt in
      // Highlighting may open the current session, while the editor has the terminal.
      guard (source as? LineEditor)?.isEditing != true else { return nil }
      background.settle()
      var password: String?
      try? lendTerminal { password = TerminalState.readPassword(after: prompt) }
      return password
    }
    let program = ForegroundProgram(files: console.files, background: background)
    console.hooks.edit = { [self] (path) throws(EngineError) in
      try lendTerminal { () throws(EngineError) in
        if let path { return rewriter.editedText = try program.edit(file: path) }
        rewriter.editedText = try program.edit(text: rewriter.editableText)
      }
    }
    console.hooks.runShell = { [self] (command) throws(EngineError) in
      try lendTerminal { () throws(EngineError) in
        _ = try program.run(command.isEmpty ? "exec \"${SHELL:-/bin/sh}\"" : command)
        // The panes would hide the command's output at once.
        guard terminal?.isOpen == true, !command.isEmpty else { return }
        _ = try program.run("printf 'Press Enter to continue. '; read -r line")
      }
    }
  }

  /// Lets another program use the terminal.
  private func lendTerminal(_ work: () throws(EngineError) -> Void) throws(EngineError) {
    progressIndicator.hide()
    console.printer.output.flush()
    guard let terminal else { return try work() }
    try terminal.whileSuspended(work)
  }

  /// Starts keeping a copy of unsaved data, and offers that of a session that ended unexpectedly.
  private func setUpSessionRecovery() {
    guard let historyPath else { return }
    let recovery = SessionRecovery(
      of: console, in: SessionFolders(beside: historyPath, files: console.files))
    recovery.didUpdate = { CrashReport.isRecoverable = $0 }
    console.hooks.recovery = recovery
    if let offer = recovery.begin(), options.serverAddress == nil {
      console.printer.output.write(offer)
    }
  }

  /// Writes the last copy, and says what becomes of unsaved changes.
  private func endSessionRecovery() {
    let hasExited = Signals.terminationStatus == nil && TerminalState.isInteractive
    let remedy = console.hooks.recovery?.end(hasExited: hasExited)
    guard hasExited else { return }
    if console.workbench.folders.hasUnsavedChanges {
      let text = "Your changes were not saved. \(remedy ?? "\\save DIR would have kept them.")\n"
      console.printer.output.write(TerminalText.escaped(text, keepsColors: false))
    } else if console.workbench.folders.hasUnsavedForks {
      console.printer.output.write("Your forks were only in memory, and were not saved.\n")
    }
  }

  private func run(_ text: String, isEdited: Bool = false) {
    guard !text.utf8.allSatisfy({ $0 <= 0x20 }) else { return }
    // A command from a pane's key binding is not appended to a partial statement or added to the
    // history.
    let isFromKey = (source as? LineEditor)?.isEntryFromKey ?? false
    if !Console.importsFile(text) { showsNextImport = false }
    guard let text = isFromKey ? text : rewriter.take(menuCommand(for: text) ?? text) else {
      return
    }
    if !isFromKey { source.addHistory(text, isSensitive: rewriter.isSensitive(text)) }
    let size = TerminalState.size(of: STDOUT_FILENO)
    if terminal?.isOpen != true,
      size.width != console.printer.presentation.width
        || size.height != console.printer.presentation.height
    {
      console.printer.presentation.fit(width: size.width, height: size.height)
      console.printer.errorRenderer = Renderer(TerminalState.presentation(of: STDERR_FILENO))
    }
    // Run every statement of a pasted block even after an error, as if each had been typed
    // separately.
    console.workbench.engines.scheduler?.mayWait = true
    // The import's report belongs in the transcript beside the data.
    if showsNextImport, Console.importsFile(text), terminal?.isOpen == false,
      terminal?.screen.browseData() == true
    {
      terminal?.screen.begin(
        text, shownAs: [console.prompt + TerminalText.escaped(text, keepsColors: false)])
    }
    console.script.typedEntry = isFromKey || isEdited ? nil : text
    progressIndicator.showWhileRunning { _ = console.runText(text, keepsGoing: true) }
    console.script.typedEntry = nil
    if showsNextImport, let target = console.script.importedTarget.take() {
      showsNextImport = false
      terminal?.screen.browseData(in: target)
    } else if showsNextImport {
      (source as? LineEditor)?.setDraft("\\import ")
    }
    console.workbench.engines.scheduler?.mayWait = false
    guard let edited = rewriter.editedText.take() else { return }
    rewriter.discardDraft()
    console.printer.output.write(TerminalText.escaped(edited, keepsColors: false) + "\n")
    run(edited, isEdited: true)
  }

  /// Nil if the command line has already chosen what to do, or if the terminal cannot show panes.
  private var menu: StartMenu? {
    guard options.command == .shell, options.directory == nil, options.family == nil,
      options.serverAddress == nil, !options.opensPanes, terminal != nil
    else { return nil }
    return StartMenu(families: builtFamilies.map(\.name))
  }

  /// The command for a number of the start menu. In doc, a number is a statement too, so the menu
  /// yields once the user works there.
  private func menuCommand(for text: String) -> String? {
    guard let entry = menuEntry(for: text) else { return nil }
    guard let family = entry.draftFamily else { return entry.command }
    console.printer.output.write("Type the file's name. Tab completes it.\n")
    showsNextImport = true
    console.script.importedTarget = nil
    return family
  }

  private func menuEntry(for text: String) -> StartMenu.Entry? {
    guard text.utf8.count <= 3, !rewriter.hasDraft,
      !rewriter.hasTakenStatement
        || console.workbench.current.family?.shellSupport.runsExpressions != true
    else { return nil }
    return menu?.entry(numbered: text.trimmed)
  }

  private func greet() {
    let workbench = console.workbench
    let greeting = Greeting(
      families: builtFamilies, folder: workbench.store.folderPath,
      isBesidePanes: terminal?.isOpen == true,
      menu: menu,
      server: workbench.servers.chosen(of: workbench.current.familyIndex).map {
        ($0.engine.connection.summary, workbench.loginSummary)
      })
    let presentation: Presentation = console.printer.presentation
    let page = HelpPage(greeting.blocks, for: presentation)
    Renderer(presentation).render(page.figure(), to: console.printer.output)
    if let problem = history.problem {
      console.printer.errors.write("history: \(problem)\n")
      console.printer.errors.flush()
    }
  }
}

/// Adapts the shell to the line editor, so that neither module depends on the other.
private final class AssistantBridge: LineAssistant {
  private let rewriter: InputRewriter
  private let console: Console
  private let isMenuNumber: (String) -> Bool

  init(_ rewriter: InputRewriter, _ console: Console, isMenuNumber: @escaping (String) -> Bool) {
    self.console = console
    self.rewriter = rewriter
    self.isMenuNumber = isMenuNumber
  }

  var offer: String? { console.offeredLine }

  func isComplete(_ text: String) -> Bool { isMenuNumber(text) || rewriter.isComplete(text) }

  func suggestions(for text: String) -> [CompletionList.Candidate] {
    rewriter.suggestions(for: text)
  }

  func fits(historyEntry: String) -> Bool { rewriter.fits(historyEntry: historyEntry) }

  func tokens(in text: String) -> [Token] { rewriter.tokens(in: text) }

  func hint(after text: String) -> String? { rewriter.hint(after: text) }

  func completions(in text: String, at offset: Int) -> CompletionList {
    rewriter.completions(in: text, at: offset)
  }
}
