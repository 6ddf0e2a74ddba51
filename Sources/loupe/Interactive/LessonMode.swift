import BundledLessons
import EngineAPI
import Lessons
import LineEditor
import POSIX
import Rendering
import Shell
import Workbench

/// A lesson, or the list of lessons, on a terminal or a pipe. It takes every entry of the prompt,
/// and its tutor runs the statements on the console of the lesson's sandbox.
///
/// A footer above the prompt shows the current task and the commands that are always available. It
/// is erased after each entry, so the page contains only the lesson and its results.
final class LessonMode: PromptingMode {
  /// The rows reserved for a three-line footer, the prompt, and one line of the preceding text.
  private static let reservedRowCount = 5

  let name = "lesson"
  let narration: Narration? = Narration(title: "lesson")

  private let printer: ResultPrinter
  private let source: any LineSource
  private let terminal: ScreenTerminal?
  private let page: Page
  private let tutor: Tutor
  private let assistant: TutorAssistant
  /// The user's own transcript, which returns afterward. Each step starts with an empty one.
  private var earlierLines: [String] = []
  /// What has been printed for the current entry, on a window of some size.
  private var shown = (footerCount: 0, prompt: "", size: (width: 1, height: 0))

  /// Whether the cursor can be moved. If not, output is only appended.
  private var isTerminal: Bool { terminal != nil }

  init(
    at console: Console, _ source: any LineSource, _ terminal: ScreenTerminal?, options: Arguments
  ) throws(EngineError) {
    printer = console.printer
    self.source = source
    self.terminal = terminal
    let output = printer.output
    page = Page(output, width: printer.presentation.width, rowsMax: nil) {
      output.flush()
      terminal?.screen.scrollback.take()
      if terminal != nil { output.write(controls: "\u{1B}[H\u{1B}[2J") }
    }
    var presentation = printer.presentation
    presentation.format = .aligned
    presentation.isTerminal = true
    presentation.hasPrompt = false
    tutor = try Tutor(with: SandboxConfiguration(of: console, presentation), on: page)
    tutor.seed = options.seed
    tutor.handInPath = options.handInPath
    assistant = TutorAssistant(tutor)
    page.attach = { terminal?.screen.attach($0) }
    page.usePanes = paneSwitch(isAllowed: options.allowsLessonPanes)
    page.refit = { [unowned self] in fitToWindow() }
  }

  /// Pushes the mode, and shows the first page of a lesson or the list of lessons.
  func begin(_ arguments: [String], at console: Console) throws(EngineError) {
    console.modes.push(self)
    terminal?.firstLines = { [page] in page.shownLines }
    terminal?.screen.fitPresentation()
    printer.output.flush()
    earlierLines = terminal?.screen.scrollback.take() ?? []
    fitToWindow()
    do { try tutor.begin(arguments) } catch {
      leave(console)
      throw error
    }
  }

  func leave(_ console: Console) {
    tutor.finish()
    page.usePanes(false)
    for line in earlierLines { printer.output.write(line + "\n") }
    terminal?.firstLines = { [] }
    terminal?.screen.attach(console)
    console.modes.remove(self)
    terminal?.screen.fitPresentation()
  }

  // Input.

  func prompt(at console: Console) -> String? { tutor.prompt }

  func preparePrompt(at console: Console) -> PromptRequest {
    terminal?.screen.attach(tutor.console ?? console)
    let size = fitToWindow()
    let footerCount = showFooter(width: size.width)
    assistant.followConsole()
    let continuation = String(repeating: ".", count: tutor.prompt.count - 2) + "> "
    shown = (footerCount, assistant.draft.isEmpty ? tutor.prompt : continuation, size)
    return PromptRequest(
      prompt: shown.prompt, continuation: continuation, assistant: assistant, idle: idleWork)
  }

  func receive(entry: String, at console: Console) -> Receipt {
    if shown.footerCount > 0 { eraseFooter(above: entry) }
    if (source as? LineEditor)?.isEntryFromKey == true {
      tutor.receive(entry)
    } else if let text = assistant.take(entry) {
      if !tutor.isCommand(text) {
        source.addHistory(text, isSensitive: assistant.isSensitive(text))
      }
      tutor.receive(text)
    }
    if tutor.isOver { leave(console) }
    return .taken(.ok)
  }

  func interrupt(at console: Console) -> Receipt {
    assistant.discardDraft()
    tutor.cancelWait()
    return .taken(.ok)
  }

  /// A lesson's clock is virtual, so only `\play` and a lab's file need attention between keys.
  private var idleWork: IdleWork? {
    let tutor = tutor
    var work = terminal?.extending(
      IdleWork(
        delayMilliseconds: { tutor.watchesFile ? 250 : nil },
        lines: { tutor.console?.takeIdleLines() ?? [] }))
    work?.command = { tutor.dueCommand }
    return work
  }

  // The window.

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

  /// - Returns: the number of lines that were printed; none if the screen shows them.
  private func showFooter(width: Int) -> Int {
    defer { printer.output.flush() }
    guard let terminal else { return 0 }
    let lines = tutor.footer
    let footer = lines.enumerated().map { index, line in
      printer.presentation.palette.painted(
        TextWidth.fitting(line, columns: width), as: index < lines.count - 1 ? .accent : .dim)
    }
    if terminal.isOpen {
      narration?.footer = footer
      terminal.refresh()
      return 0
    }
    for line in footer { printer.output.write(line + "\n") }
    return footer.count
  }

  @discardableResult
  private func fitToWindow() -> (width: Int, height: Int) {
    var size = TerminalState.size(of: STDOUT_FILENO)
    if let terminal, terminal.isOpen {
      size = (terminal.promptSize.columns, terminal.promptSize.rows)
    }
    if isTerminal {
      tutor.resize(width: size.width, rowsMax: max(1, size.height - Self.reservedRowCount))
    }
    return size
  }

  /// Erases the footer, and also the prompt if the entry was blank.
  private func eraseFooter(above text: String) {
    let (footerCount, prompt, size) = shown
    let rows = text.split(separator: "\n", omittingEmptySubsequences: false).reduce(0) {
      $0 + 1 + TextWidth.columns(of: prompt + $1) / size.width
    }
    guard rows + footerCount < size.height else { return }
    let isBlank = text.allSatisfy(\.isWhitespace)
    printer.output.write(controls: "\u{1B}[\(rows + footerCount)A")
    printer.output.write(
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
    console = tutor.console
    rewriter = tutor.console.map(InputRewriter.init)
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
