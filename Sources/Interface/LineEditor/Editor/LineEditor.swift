import CEdit
import POSIX

/// A multiline statement editor for terminals. libedit holds the text, and Swift code draws it.
///
///     terminal ─► InputDecoder ─► libedit: key maps, text, modes ─► our commands on EditBuffer
///        ▲                                                                   │
///        └────────── Painter ◄── Layout ◄── EditorView ◄─────────────────────┘
///
/// libedit requests a character after every command (`EL_GETCFN`). If no input is pending then, the
/// whole statement is painted in one `write(2)`. libedit's own output goes to the null device.
///
/// Invariants:
/// 1. Ctrl-C and Ctrl-Z generate signals only while no statement is being read.
/// 2. libedit runs only inside ``readStatement(prompt:continuationPrompt:assistant:idle:)``.
/// 3. There is one editor per terminal, used by one thread.
///
/// **Source:** editline(3), libedit 3.1-20221030.
/// **Differs from the source:** drawing, undo, history navigation and search, and word and line
/// kills are implemented here.
public final class LineEditor: LineSource {
  let input: Int32
  let output: Int32
  let editLine: OpaquePointer
  let history: StatementHistory
  var decoder: InputDecoder
  var painter: Painter
  var editing: EditState
  /// The most recently killed text, which yank inserts.
  var killBuffer: [Unicode.Scalar] = []
  /// Takes over the display while it is open.
  public weak var surface: (any EditorSurface)?
  /// Whether the last Ctrl-C has discarded typed text.
  public internal(set) var hasDiscardedText = false
  /// Whether a surface key produced the last entry, which then does not belong in the history.
  public internal(set) var isEntryFromKey = false
  /// Whether a statement is being read, so that nothing else can use the terminal.
  public private(set) var isEditing = false
  /// The draft that was being typed when a surface key ended the entry. The next entry starts with
  /// it.
  var keptDraft: EditBuffer?
  /// The terminal's background; unknown unless it has 256 colors and they may be used.
  public private(set) var background = Palette.Background.unknown
  var seenResizeCount = 0
  var seenContinuationCount = 0

  /// The smallest size that libedit's screen buffer can handle. Smaller terminals get plain input.
  static let sizeMin = TerminalSize(columns: 8, rows: 3)

  /// Whether the process was interrupted by a signal, as opposed to a key.
  let isInterrupted: () -> Bool
  private let nullFile: UnsafeMutablePointer<FILE>
  private let libeditHistory: OpaquePointer
  /// The number of recent entries available to libedit's own history commands.
  private static let libeditHistoryCount = 500

  /// - Parameters:
  ///   - history: the source for Up, Ctrl-R and suggestions. `addHistory` adds entries.
  ///   - palette: the colors; nil to choose them by querying the terminal's background.
  ///   - input: the terminal to read.
  ///   - output: the terminal to write.
  ///   - environment: the terminal's environment variables.
  ///   - isInterrupted: called after a signal ends the wait for a key; returns whether to abandon
  ///     the statement.
  /// - Returns: nil if the input or output is not a terminal with cursor movement. Use a
  ///   ``PlainLineReader`` in that case.
  public init?(
    history: StatementHistory, palette: Palette? = nil, input: Int32 = 0, output: Int32 = 1,
    environment: TerminalEnvironment = .current, isInterrupted: @escaping () -> Bool = { false }
  ) {
    guard environment.canEdit, TerminalDevice.isTerminal(input), TerminalDevice.isTerminal(output),
      // Without /dev, a buffer serves as well: once it is full, it discards what libedit paints.
      let file = fopen("/dev/null", "r+") ?? fmemopen(nil, 64, "w+")
    else { return nil }
    Self.chooseEncoding()
    guard let editLine = el_init_fd("loupe", file, file, file, input, output, output),
      let libeditHistory = history_winit()
    else {
      fclose(file)
      return nil
    }
    self.input = input
    self.output = output
    self.editLine = editLine
    self.history = history
    self.libeditHistory = libeditHistory
    nullFile = file
    self.isInterrupted = isInterrupted
    decoder = InputDecoder()
    editing = EditState(
      prompt: "", continuationPrompt: "", assistant: NoAssistant(), idle: nil, entries: [])
    painter = Painter(palette: palette ?? .neutral)
    TerminalSignals.install()
    if palette == nil { choosePalette(environment) }
    connectHistory()
    bindKeys()
  }

  deinit {
    el_end(editLine)
    history_wend(libeditHistory)
    fclose(nullFile)
  }

  public func readStatement(
    prompt: String, continuationPrompt: String, assistant: any LineAssistant, idle: IdleWork?
  ) -> LineEntry {
    // Plain input cannot repaint a surface, so it starts only once a line has been typed.
    while !hasRoomToEdit, openSurface != nil {
      let delay: Int? = idle?.delayMilliseconds().map { max(0, $0) }
      if TerminalDevice.wait(for: input, milliseconds: delay) == .input { break }
      TerminalSignals.acknowledge()
      if isInterrupted() { return .interrupted }
      // An open surface takes the lines itself.
      _ = idle?.lines()
    }
    guard hasRoomToEdit else {
      return PlainLineReader(input: input, output: output, isInterrupted: isInterrupted)
        .readStatement(
          prompt: prompt, continuationPrompt: continuationPrompt, assistant: assistant, idle: idle)
    }
    editing = EditState(
      prompt: prompt, continuationPrompt: continuationPrompt, assistant: assistant, idle: idle,
      entries: history.entries)
    painter.invalidate()
    editing.pending = keptDraft.map { .replacement($0) }
    (keptDraft, isEntryFromKey) = (nil, false)
    seenResizeCount = TerminalSignals.resizeCount
    seenContinuationCount = TerminalSignals.continuationCount
    cedit_set_client_data(editLine, Unmanaged.passUnretained(self).toOpaque())
    cedit_prepare_terminal(editLine, 1)
    bindControlKeys()
    setBracketedPaste(true)
    var count: Int32 = 0
    isEditing = true
    _ = el_wgets(editLine, &count)
    isEditing = false
    setBracketedPaste(false)
    defer { editing.pending = nil }
    return editing.outcome ?? .endOfInput
  }

  public func discardQueuedLines() -> Bool {
    // In line mode, the terminal would hold back a last line that has no end.
    cedit_prepare_terminal(editLine, 1)
    defer { cedit_prepare_terminal(editLine, 0) }
    decoder.feed(TerminalDevice.readQueued(input))
    return decoder.discardLines()
  }

  public func addHistory(_ statement: String, isSensitive: Bool) {
    history.add(statement, isSensitive: isSensitive)
    enterLibeditHistory(statement)
  }

  private var hasRoomToEdit: Bool {
    size.columns >= Self.sizeMin.columns && size.rows >= Self.sizeMin.rows
  }

  /// The size of the terminal; 80 by 24 if it is unknown.
  var size: TerminalSize {
    TerminalDevice.size(of: output) ?? TerminalSize(columns: 80, rows: 24)
  }

  func write(_ bytes: [UInt8]) { TerminalDevice.write(bytes, to: output) }

  /// Turns bracketed paste mode on or off.
  func setBracketedPaste(_ isOn: Bool) { write(Array("\u{1B}[?2004\(isOn ? "h" : "l")".utf8)) }

  /// Selects a UTF-8 locale, which libedit needs to classify non-ASCII characters.
  ///
  /// The code set is checked by name, because a test conversion to an 8-bit encoding crashes a
  /// statically linked program, which would load the converters of a different C library.
  private static func chooseEncoding() {
    setlocale(LC_CTYPE, "")
    guard String(cString: nl_langinfo(nl_item(CODESET))) != "UTF-8" else { return }
    if setlocale(LC_CTYPE, "C.UTF-8") == nil { setlocale(LC_CTYPE, "C") }
  }

  private func choosePalette(_ environment: TerminalEnvironment) {
    guard !environment.forbidsColor, environment.supports256Colors else {
      painter.palette = Palette(for: environment)
      return
    }
    let response = BackgroundQuery.run(input: input, output: output)
    decoder.feed(response.typed)
    painter.palette = Palette(for: environment, background: response.background)
    background = response.background ?? environment.background
  }

  private func connectHistory() {
    _ = cedit_history_set_size(libeditHistory, Int32(Self.libeditHistoryCount))
    cedit_set_history(editLine, libeditHistory)
    for entry in history.entries.suffix(Self.libeditHistoryCount) { enterLibeditHistory(entry) }
  }

  private func enterLibeditHistory(_ statement: String) {
    _ = cedit_history_enter(libeditHistory, statement.wideCharacters)
  }
}

extension String {
  /// The text as a null-terminated wide string for libedit.
  var wideCharacters: [wchar_t] {
    unicodeScalars.filter { $0.value != 0 }.map { wchar_t($0.value) } + [0]
  }
}
