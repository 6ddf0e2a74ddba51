import EngineAPI
#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif
import LineEditor
import Rendering
import Shell
import Workbench

/// The prompt: reads statements from a person, runs them, and shows what comes in meanwhile.
struct Interactive {
  private let console: Console
  private let runningLine: RunningLine
  private let history: StatementHistory
  private let typing: InputRewriter
  /// Nil where nothing is to be written.
  private let historyPath: String?

  init(_ console: Console, _ runningLine: RunningLine, keepsHistory: Bool) {
    self.console = console
    self.runningLine = runningLine
    historyPath = keepsHistory ? Self.historyPath : nil
    history = StatementHistory(path: historyPath)
    typing = InputRewriter(console)
    console.suggestsEquivalents = true
    let history = history
    console.history = { Array(history.entries.suffix($0)) }
    console.keyBindings = KeyBinding.all.map { ($0.keys, $0.summary) }
    console.showLive = { LiveView(console).run(frame: $0) }
  }

  /// `$LOUPE_HISTORY`, or a file in the home folder; nil where there is no home.
  private static var historyPath: String? {
    if let path = TerminalState.variable("LOUPE_HISTORY") { return path.isEmpty ? nil : path }
    return TerminalState.variable("HOME").map { "\($0)/.loupe_history" }
  }

  /// What is typed: edited where that is possible, else as it comes.
  private func makeSource() -> any LineSource {
    TerminalSignals.install()
    CrashReport.hasPrompt = TerminalState.isUsed
    let isInterrupted = { Signals.interrupt.isSet }
    return LineEditor(history: history, isInterrupted: isInterrupted)
      ?? PlainLineReader(
        output: TerminalState.isUsed ? STDOUT_FILENO : nil, history: history,
        isInterrupted: isInterrupted)
  }

  /// `loupe learn`: lessons, and nothing else.
  func learn(_ lesson: String?) throws(EngineError) {
    try LessonLoop(console, makeSource()).run(lesson)
  }

  /// - Parameter gateway: lets programs in meanwhile.
  func run(_ gateway: Gateway? = nil) -> ExitStatus {
    let source = makeSource()
    greet()
    for line in gateway?.summary ?? [] { console.output.write(line + "\n") }
    offerTerminal()
    followSession()
    defer {
      // A closed terminal is no end that somebody meant.
      if Signals.endingStatus == nil, TerminalState.isUsed { console.statementLog?.end() }
    }
    let console = console
    console.learn = { (lesson) throws(EngineError) in
      try LessonLoop(console, source).run(lesson)
    }
    let runningLine = runningLine
    console.readAnswer = { prompt, choices in
      runningLine.giveWay()
      console.output.flush()
      let entry = source.readStatement(
        prompt: prompt, continuationPrompt: prompt, assistant: ChoiceAssistant(choices))
      if case .statement(let text) = entry { return text }
      return nil
    }
    let assistant = AssistantBridge(typing)
    let idle = IdleWork(
      delayMilliseconds: {
        gateway?.millisecondsToDeadline ?? console.workbench.millisecondsToDeadline
      },
      lines: {
        gateway?.serve()
        return console.takeIdleLines()
      })
    let sleep = console.sleep
    if let gateway {
      console.sleep = { milliseconds in
        gateway.serve()
        sleep(milliseconds)
      }
    }
    while !console.isQuitting, !console.output.isClosed {
      Signals.interrupt.clear()
      console.flushBeforeWaiting()
      gateway?.serve()
      if Signals.interrupt.isFinal { break }
      let entry = source.readStatement(
        prompt: typing.prompt, continuationPrompt: console.continuationPrompt,
        assistant: assistant, idle: idle)
      switch entry {
      case .statement(let text): run(text, source)
      case .interrupted:
        typing.drop()
        console.cancelCurrentWait()
      case .endOfInput: return .ok
      }
    }
    return .ok
  }

  /// What only a terminal can do, for the commands that need it.
  private func offerTerminal() {
    let runningLine = runningLine
    let output = console.output
    console.presentation.hasPrompt = true
    console.runMeter = runningLine
    console.ask = { question in
      output.write(question + " [y/N] ")
      output.flush()
      return TerminalState.readAnswer().lowercased().hasPrefix("y")
    }
    console.page = { (write) throws(EngineError) in
      runningLine.giveWay()
      try Pager().show(write)
    }
  }

  /// Offers what was lost, and writes down what would be.
  private func followSession() {
    guard let historyPath else { return }
    let (console, files) = (console, console.files)
    if console.workbench.isInMemory {
      if let lost = LostSession.newest(beside: historyPath, files: files) {
        console.output.write(
          "\\recover takes up the \(lost.summary) of a session that ended unexpectedly.\n")
      }
      console.statementLog = SessionFile(beside: historyPath)
      CrashReport.isRecoverable = true
    }
    console.recover = { (isDropped) throws(EngineError) in
      guard let lost = LostSession.newest(beside: historyPath, files: files) else {
        throw EngineError("reference", .reference, "no session was lost")
      }
      defer { lost.remove() }
      if isDropped { return .tag("forgot \(lost.summary)", notices: []) }
      if let log = console.statementLog {
        // From here on the new file holds them.
        log.append(lost.entries)
        lost.remove()
      }
      let isWhole = console.takeUp(lost.entries)
      return .tag("took up \(isWhole ? "" : "a part of ")\(lost.summary)", notices: [])
    }
  }

  private func run(_ text: String, _ source: any LineSource) {
    guard !text.utf8.allSatisfy({ $0 <= 0x20 }), let text = typing.take(text) else { return }
    source.addHistory(text, isSensitive: typing.isSensitive(text))
    let size = TerminalState.size(of: STDOUT_FILENO)
    if size.width != console.presentation.width || size.height != console.presentation.height {
      console.presentation.fit(width: size.width, height: size.height)
      console.errorRenderer = Renderer(TerminalState.presentation(of: STDERR_FILENO))
    }
    // Of a pasted block every statement runs, as if each had been typed.
    runningLine.accompany { _ = console.runText(text, keepsGoing: true) }
    if let problem = console.statementLog?.takeProblem() {
      console.errors.write(problem + "\n")
      console.errors.flush()
    }
  }

  private func greet() {
    let workbench = console.workbench
    let greeting = Greeting(families: builtFamilies, folder: workbench.folderPath)
    for line in greeting.lines { console.output.write(line + "\n") }
    if let problem = history.problem {
      console.errors.write("history: \(problem)\n")
      console.errors.flush()
    }
  }
}

/// Joins the editor, which knows no shell, with the shell, which knows no editor.
private final class AssistantBridge: LineAssistant {
  private let typing: InputRewriter

  init(_ typing: InputRewriter) { self.typing = typing }

  func isComplete(_ text: String) -> Bool { typing.isComplete(text) }

  func tokens(in text: String) -> [Token] { typing.tokens(in: text) }

  func hint(after text: String) -> String? { typing.hint(after: text) }

  func completions(in text: String, at offset: Int) -> CompletionList {
    typing.completions(in: text, at: offset)
  }
}
