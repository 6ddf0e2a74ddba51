import BundledLessons
import EngineAPI
import Lessons
import LineEditor
import POSIX
import Rendering
import Shell
import Workbench

/// The input loop for lessons, on a terminal or a pipe.
///
/// A footer above the prompt shows the current task and the commands that are always available. It
/// is erased after each entry, so the page contains only the lesson and its results.
struct LessonLoop {
  /// The rows reserved for a three-line footer, the prompt, and one line of the preceding text.
  private static let reservedRowCount = 5

  private let console: Console
  private let source: any LineSource
  /// Whether the cursor can be moved. If not, output is only appended.
  private let isTerminal: Bool
  private let terminal: ScreenTerminal?

  init(_ console: Console, _ source: any LineSource, _ terminal: ScreenTerminal?) {
    self.terminal = terminal
    self.console = console
    self.source = source
    isTerminal = source is LineEditor
  }

  /// Plays a lesson, or shows the list of lessons, until the learner quits.
  func run(_ arguments: [String], _ options: Arguments) throws(EngineError) {
    let output = console.printer.output
    let isTerminal = isTerminal
    let page = Page(output, width: console.printer.presentation.width, rowsMax: nil) {
      output.flush()
      terminal?.screen.scrollback.take()
      if isTerminal { output.write(controls: "\u{1B}[H\u{1B}[2J") }
    }
    page.attach = { terminal?.screen.attach($0) }
    page.usePanes = paneSwitch(isAllowed: options.allowsLessonPanes)
    terminal?.firstLines = { page.shownLines }
    terminal?.screen.lessonLines = []
    // Each step starts with an empty transcript, so save the user's transcript first.
    output.flush()
    let earlierLines = terminal?.screen.scrollback.take() ?? []
    defer {
      page.usePanes(false)
      page.refit = {}
      for line in earlierLines { output.write(line + "\n") }
      terminal?.firstLines = { [] }
      terminal?.screen.attach(console)
      terminal?.screen.lessonLines = nil
    }
    var presentation = console.printer.presentation
    (presentation.format, presentation.isTerminal) = (.aligned, true)
    presentation.hasPrompt = false
    let tutor = try Tutor(with: SandboxConfiguration(of: console, presentation), on: page)
    (tutor.seed, tutor.handInPath) = (options.seed, options.handInPath)
    page.refit = { fitToWindow(tutor) }
    fitToWindow(tutor)
    try tutor.begin(arguments)
    defer { tutor.finish() }
    let assistant = TutorAssistant(tutor)
    while !tutor.isOver, !output.isClosed {
      Signals.interrupt.clear()
      if Signals.interrupt.isFinal { break }
      terminal?.screen.attach(tutor.console ?? console)
      let size = fitToWindow(tutor)
      let footer = showFooter(of: tutor, size.width)
      assistant.followConsole()
      let continuation = String(repeating: ".", count: tutor.prompt.count - 2) + "> "
      let prompt = assistant.draft.isEmpty ? tutor.prompt : continuation
      switch source.readStatement(
        prompt: prompt, continuationPrompt: continuation, assistant: assistant,
        idle: idle(of: tutor))
      {
      case .endOfInput: return
      case .interrupted:
        assistant.discardDraft()
        terminal.run(nil) { tutor.cancelWait() }
      case .statement(let text):
        if !footer.isEmpty { eraseFooter(footer.count, above: text, prompt, size) }
        if text.allSatisfy(\.isWhitespace) || terminal?.screen.controlsPlayback(text) == true {
          terminal?.dropEntry()
        }
        terminal.run(text) { receive(text, assistant, tutor) }
      }
    }
  }

  /// Opens the screen for a lesson and closes it afterward, until the learner turns the panes off.
  private func paneSwitch(isAllowed: Bool) -> (Bool) -> Void {
    guard let terminal else { return { _ in } }
    var (isAllowed, hasOpened) = (isAllowed, false)
    return { wantsPanes in
      if hasOpened, !terminal.isOpen { isAllowed = false }
      terminal.fitToWindow()
      if wantsPanes, isAllowed, !terminal.isOpen, terminal.screen.fitsLesson {
        hasOpened = true
        terminal.screen.open()
      } else if !wantsPanes, hasOpened {
        hasOpened = false
        terminal.screen.close()
      }
    }
  }

  private func receive(_ text: String, _ assistant: TutorAssistant, _ tutor: Tutor) {
    if (source as? LineEditor)?.isEntryFromKey == true { return tutor.receive(text) }
    guard let text = assistant.take(text) else { return }
    if !tutor.isCommand(text) { source.addHistory(text, isSensitive: assistant.isSensitive(text)) }
    tutor.receive(text)
  }

  /// A lesson's clock is virtual, so only `\play` and a lab's file need attention between keys.
  private func idle(of tutor: Tutor) -> IdleWork? {
    var work = terminal?.extending(
      IdleWork(
        delayMilliseconds: { tutor.watchesFile ? 250 : nil },
        lines: { tutor.console?.takeIdleLines() ?? [] }))
    work?.command = { tutor.dueCommand }
    return work
  }

  /// - Returns: the lines that were printed; none if the screen shows them.
  private func showFooter(of tutor: Tutor, _ width: Int) -> [String] {
    defer { console.printer.output.flush() }
    if let terminal, terminal.isOpen {
      terminal.screen.lessonLines = footer(of: tutor, width)
      terminal.refresh()
      return []
    }
    let footer = isTerminal ? footer(of: tutor, width) : []
    for line in footer { console.printer.output.write(line + "\n") }
    return footer
  }

  @discardableResult
  private func fitToWindow(_ tutor: Tutor) -> (width: Int, height: Int) {
    var size = TerminalState.size(of: STDOUT_FILENO)
    if let terminal, terminal.isOpen {
      size = (terminal.promptSize.columns, terminal.promptSize.rows)
    }
    if isTerminal {
      tutor.resize(width: size.width, rowsMax: max(1, size.height - Self.reservedRowCount))
    }
    return size
  }

  private func footer(of tutor: Tutor, _ width: Int) -> [String] {
    let palette = console.printer.presentation.palette
    let lines = tutor.footer
    return lines.enumerated().map { index, line in
      palette.painted(
        TextWidth.fitting(line, columns: width), as: index < lines.count - 1 ? .accent : .dim)
    }
  }

  /// Erases the footer, and also the prompt if the entry was blank.
  private func eraseFooter(
    _ footerCount: Int, above text: String, _ prompt: String, _ size: (width: Int, height: Int)
  ) {
    let rows = text.split(separator: "\n", omittingEmptySubsequences: false).reduce(0) {
      $0 + 1 + TextWidth.columns(of: prompt + $1) / size.width
    }
    guard rows + footerCount < size.height else { return }
    let isBlank = text.allSatisfy(\.isWhitespace)
    console.printer.output.write(controls: "\u{1B}[\(rows + footerCount)A")
    console.printer.output.write(
      controls: isBlank ? "\u{1B}[J" : "\u{1B}[\(footerCount)M\u{1B}[\(rows)B")
  }
}

/// Provides the line editor's hints and completions during a lesson.
private final class TutorAssistant: LineAssistant {
  private let tutor: Tutor
  /// Nil while the list of lessons is shown.
  private var rewriter: InputRewriter?
  private weak var console: Console?

  init(_ tutor: Tutor) { self.tutor = tutor }

  /// The lesson has a new console whenever it restores its data.
  func followConsole() {
    guard console !== tutor.console || console == nil else { return }
    (console, rewriter) = (tutor.console, tutor.console.map(InputRewriter.init))
  }

  /// The beginning of a statement that a backslash command has interrupted.
  var draft: String { rewriter?.hasDraft == true ? rewriter?.editableText ?? "" : "" }

  func discardDraft() { rewriter?.discardDraft() }

  func isComplete(_ text: String) -> Bool {
    tutor.isCommand(draft + text)
      || rewriter?.isComplete(tutor.copiedStatements(in: text)?.last ?? text) != false
  }

  /// Returns the text for the tutor; nil if there is nothing to run yet.
  func take(_ text: String) -> String? {
    let whole = draft + text
    guard
      tutor.isCommand(whole) || whole.allSatisfy(\.isWhitespace)
        || tutor.copiedStatements(in: whole) != nil
    else { return rewriter.map { $0.take(text) } ?? text }
    discardDraft()
    return whole
  }

  func tokens(in text: String) -> [Token] {
    tutor.isCommand(text) ? [] : rewriter?.tokens(in: text) ?? []
  }

  func hint(after text: String) -> String? {
    rewriter?.hint(after: tutor.copiedStatements(in: text)?.last ?? text)
  }

  func completions(in text: String, at offset: Int) -> CompletionList {
    rewriter?.completions(in: text, at: offset)
      ?? CompletionList(replaced: offset..<offset, candidates: [])
  }

  func isSensitive(_ text: String) -> Bool {
    (tutor.copiedStatements(in: text) ?? [text]).contains { rewriter?.isSensitive($0) == true }
  }
}

extension SandboxConfiguration {
  /// Creates a lesson configuration that shares the console's settings but not its data.
  init(of console: Console, _ presentation: Presentation = SandboxConfiguration.page) {
    self.init(
      families: console.workbench.families, budget: console.workbench.budget,
      callDepthMax: StackLimit.callDepthMax(), files: console.files, presentation: presentation)
    glossary = console.hooks.glossary
  }
}

extension Tutor {
  /// A tutor with the built-in course and the user's own progress.
  convenience init(with configuration: SandboxConfiguration, on page: Page) throws(EngineError) {
    try self.init(
      with: configuration, on: page, lessons: StaticFiles(BundledLessons.files),
      folder: BundledLessons.folder, progressPath: LessonPaths.progressPath)
  }
}
