import EngineAPI
import Rendering
import Workbench

/// The full-screen workbench: a transcript with the prompt, panes, a timeline and a key line.
///
///     engines ──refresh()──► figures, timeline ──draw(_:)──► Canvas ──► terminal or SVG
///                                  ▲
///     keys ──respond(to:)──────────┴──► a command for the prompt
///
/// It does not depend on a terminal, so `--svg` and tests use it the same way as the prompt.
///
/// Invariants:
/// 1. Drawing never reads an engine, so the screen can be drawn in the middle of a statement.
///    ``refresh()`` and the keys that browse read one window of rows, however large the data is.
/// 2. A key never changes an engine. It returns a command, which runs as if it had been typed.
public final class Screen {
  /// A pane with the view that it shows.
  struct Slot {
    var name: String
    var pane: Pane
    /// Nil for a playback.
    var view: Watch.View?
    /// The side of a comparison that the view is of.
    var side: (setting: String, workbench: Workbench)?
    var browser = ViewBrowser()
    /// Whether the pane shows the figure that `\view` prints, although the view can list items.
    var showsFigure = false
    /// Whether the mouse wheel has scrolled the pane away from its first row.
    var isScrolledByWheel = false

    /// A side's panel is titled with its setting.
    func titled(_ panel: Figure.Panel) -> Figure.Panel {
      guard let side else { return panel }
      var panel = panel
      (panel.title, panel.subject) = (side.setting, panel.title)
      return panel
    }
  }

  /// A session that has its own column.
  struct SessionColumn {
    var name: String
    var label: String
    var prompt = ""
    var isCurrent = false
    var isWaiting = false
  }

  public let scrollback = Scrollback()
  public private(set) var console: Console
  public private(set) var isOpen = false
  /// Called after the screen has opened or closed.
  public var didToggle: () -> Void = {}
  /// A lesson's goal and commands, which stay above the prompt; nil outside of lessons.
  public var lessonLines: [String]? { didSet { fitPresentation() } }
  /// The panes that a lesson has named; nil for the defaults.
  var lessonPanes: LessonPanes?
  /// Set while `\play FILE` steps through a script.
  var script: PlayedScript?
  /// Whether the panes mark the changes of external clients, too.
  public var followsClients = false
  /// Whether the screen is drawn for a picture, which has a transcript even while no panes are
  /// open.
  var isPicture = false
  /// Whether the current line has a password.
  private(set) var hidesTypedLine = false
  public private(set) var size: Area

  // The state captured by `refresh()`.
  var slots: [Slot] = []
  var verdict: Pane?
  var heading: FigureText = ""
  var timeline = Timeline()
  var clock = ClockState()
  var columns: [SessionColumn] = []
  var mode = ScreenLayout.Mode.panes

  /// The index of the pane that has the focus; nil for the prompt. The verdict is the last one.
  var focus: Int?
  var lastFocus = 0
  /// Whether the part that has the focus fills the window.
  var isZoomed = false
  /// Whether opening an item zoomed the pane, so that closing it restores the layout.
  var isZoomedForItem = false
  /// The filter that is being typed for the focused pane.
  var filterDraft: String?
  var data = DataBrowser()
  /// The transcript's lines that have the same result as the grid.
  var resultLines: Range<Int>?
  /// Text to copy with the next frame.
  var clipboard: [UInt8]?
  /// The list of views, while it is open.
  var picker: Pane?
  /// The columns of each tab in the last frame, with the key that selects it.
  var tabs: [(columns: Range<Int>, key: Character)] = []
  var showsKeys = false
  /// `\view --live` opened the screen, so leaving the pane closes it.
  var closesWithFocus = false
  /// A message that replaces the key line until the next key press.
  var notice: String?
  /// The names of the sessions that have columns, and their family.
  var sessions: (familyIndex: Int, names: [String])?
  /// For each session's label, the session that last blocked it.
  var blockers: [String: String] = [:]
  var changeCounts: [Int?] = []
  /// Whether the transcript still ends with the greeting and the server's addresses.
  var showsGreeting = true
  /// A statement has run since the last refresh, so the highlights must be recomputed.
  var startsStep = false
  /// Whether the typed command changes a cluster or its time, which the default panes show.
  private var runsClusterCommand = false
  /// Whether the last entry is a statement that has succeeded, and not a command.
  private var showsStatement = false
  /// The layout of the last frame, for mouse handling.
  var drawn = ScreenLayout()
  var timelineBar = TimelineBar()
  var promptRowCount = 1
  var isTyping = false
  /// Set while time plays under a load.
  var pacer: LoadPacer?
  var history = StorageHistory()

  public init(_ console: Console, rows: Int, columns: Int) {
    self.console = console
    size = Area(rows: rows, columns: columns)
    console.screen = self
  }

  /// Shows another console, such as that of a lesson's step.
  public func attach(_ other: Console) {
    guard other !== console else { return }
    (console.screen, script) = (nil, nil)
    console.itemRecorders.detachAll()
    // A lesson's stopwatch is virtual, but its animations run in real time.
    other.player.stopwatch = console.player.stopwatch
    (console, other.screen) = (other, self)
    (slots, sessions, focus, isZoomed, lessonPanes) = ([], nil, nil, false, nil)
    (pacer, history, data) = (nil, StorageHistory(), DataBrowser())
    fitPresentation()
  }

  /// Opens the screen, unless it is open.
  public func open() {
    script?.hidesPanes = false
    if !isOpen {
      isOpen = true
      // An earlier result can be browsed, but must not cover the panes.
      refreshResult()
      data.isCurrent = false
      didToggle()
    }
    fitPresentation()
  }

  /// `\view --live`: adds a pane and zooms it.
  func showLive(_ view: Watch.View) {
    let others = showsPanes ? views.filter { $0.name != view.name } : []
    let wasOpen = showsPanes
    console.watch = Watch(views: [view] + others, runDepth: console.script.runDepth)
    console.player.unloadPlayback()
    open()
    refresh()
    (focus, isZoomed, closesWithFocus) = (0, true, !wasOpen)
  }

  /// Returns to the scrolling prompt.
  public func close() {
    guard isOpen else { return }
    (isOpen, script) = (false, nil)
    removePanes()
    fit(to: size)
    didToggle()
  }

  func removePanes() {
    (slots, sessions, focus) = ([], nil, nil)
    (data.focus, data.isCurrent, data.statement) = (nil, false, "")
    (isZoomed, showsKeys, closesWithFocus, filterDraft, picker) = (false, false, false, nil, nil)
    console.itemRecorders.detachAll()
    console.player.unloadPlayback()
    console.watch = Watch()
  }

  /// Adapts the screen to a new window size.
  public func resize(rows: Int, columns: Int) {
    guard rows != size.rows || columns != size.columns else { return }
    size = Area(rows: rows, columns: columns)
    fitPresentation()
  }

  /// The area available for results and the prompt.
  public var textArea: Area {
    isOpen ? layout(currentMode, need: transcriptNeed).textArea : size
  }

  /// Makes text as wide as the transcript usually is. Tables are laid out for the whole window,
  /// where the maximized prompt shows them.
  func fitPresentation() {
    guard isOpen else { return }
    // Output stays in the transcript, so it keeps the last legible layout for a larger window.
    guard size.columns >= Self.legibleColumnsMin else { return }
    let isMaximized = isZoomed && focus == nil
    var area = layout(currentMode, need: isMaximized ? .everything : nil).textArea
    guard currentMode == .panes else {
      fit(to: area)
      // With this limit, long values wrap instead of being truncated.
      if currentMode == .lesson { console.printer.presentation.tableWidthMax = area.columns }
      return
    }
    let whole = ScreenLayout(size, mode: .panes, need: .everything, cardRows: cardRowCount).textArea
    // Beside the panes, the notes under a shortened table wrap.
    area.rows = whole.rows - (area.columns < whole.columns ? 2 : 0)
    fit(to: area)
    console.printer.presentation.tableWidthMax = whole.columns
  }

  /// The room that the prompt asks for when it is under the panes. A statement's result asks for
  /// none, because the grid shows it. A pane that has the focus comes first.
  var transcriptNeed: ScreenLayout.Need? {
    guard focus == nil else { return nil }
    if isZoomed { return .everything }
    if mode == .lesson { return lessonNeed }
    // The picture shows the events that these commands list.
    if runsClusterCommand, clusterPane != nil, !showsRequests { return nil }
    let columns: Int = size.inner.columns
    let rows: Int = showsStatement ? 1 : scrollback.entryRowCount(columns: columns)
    return ScreenLayout.Need(columns: columns, rows: rows + (script == nil ? promptRowCount : 0))
  }

  /// Nothing is legible in a narrower window.
  private static let legibleColumnsMin: Int = 20

  private func fit(to area: Area) {
    console.printer.presentation.fit(width: max(1, area.columns), height: area.rows)
    console.printer.errorRenderer = Renderer(console.printer.presentation)
  }

  // Statement execution.

  /// Called before typed text runs, with its lines as the prompt has shown them.
  public func begin(_ text: String, shownAs lines: [String]) {
    console.printer.output.flush()
    let typed = text.trimmed
    scrollback.session =
      scrollback.sessions.first { typed.hasPrefix($0 + " ") } ?? console.workbench.currentLabel
    scrollback.beginEntry()
    (showsGreeting, resultLines) = (false, nil)
    // A lesson's passwords are examples. A picture's lines arrive hidden, with their own prompt.
    hidesTypedLine = lessonLines == nil && console.workbench.hasPassword(in: typed)
    let shown = hidesTypedLine && !isPicture ? [console.prompt + PasswordText.placeholder] : lines
    for line in shown { scrollback.append(line) }
    let name = typed.hasPrefix("\\") ? typed.dropFirst().prefix { !$0.isWhitespace } : ""
    let command = MetaCommand.named(String(name))?.name ?? ""
    runsClusterCommand =
      Self.timeCommands.contains(command) || command == "topology" && typed.contains(" ")
      || MetaCommand.named(command)?.group == .faults
    (data.isCurrent, showsStatement) = (typed == "\\last", false)
    data.statement =
      hidesTypedLine || !name.isEmpty
      ? "" : typed.prefix(200).split(whereSeparator: \.isWhitespace).joined(separator: " ")
    guard !typed.isEmpty, !Self.screenCommands.contains(command) else { return }
    beginStep(keepsPlayback: Self.timeCommands.contains(command))
  }

  /// Clears the marks of the previous statement.
  package func beginStep(keepsPlayback: Bool = false) {
    lessonPanes?.revealed = []
    lessonPanes?.enlarged = nil
    startsStep = true
    console.itemRecorders.clearMarks()
    if !keepsPlayback { console.player.unloadPlayback() }
  }

  /// These commands change only the display, so the last statement's changes stay highlighted.
  private static let screenCommands: Set = [
    "pane", "panes", "screenshot", "session", "speed", "timeline", "help",
  ]
  static let timeCommands: Set = ["back", "forward", "step", "play"]

  /// Inspects a result before it is written.
  /// - Returns: whether the screen shows it instead of the transcript.
  func intercepts(_ outcome: Outcome) -> Bool {
    guard isOpen else { return false }
    if case .blocked(let holder) = outcome { blockers[scrollback.session] = holder }
    showsStatement = !data.statement.isEmpty && script == nil
    switch outcome {
    case .plan, .view: showsStatement = false
    case .value(.array), .response:
      // A thousand indented documents would push everything else out of the transcript.
      guard data.awaitsResult, console.recorder == nil, let table = ResultTable(outcome) else {
        break
      }
      _ = console.printer.last.retaining(outcome, nil)
      console.printer.output.write("(\(counted(table.rowCount, "row")) in the result grid)\n")
      return true
    default: break
    }
    guard case .view(let name, let viewModel) = outcome, console.printer.redirection == nil,
      ![.json, .jsonl].contains(console.printer.presentation.format)
    else { return false }
    // A lesson's text refers to the printed figure, and a recorded lesson must contain it.
    let needsFigure = lessonLines != nil || console.recorder?.form == .lesson
    let workbench = console.workbench
    let showsNodes =
      clusterPane != nil
      || console.watch.views.isEmpty && workbench.isReplicated(workbench.currentFamilyIndex)
    if name == "nodes", runsClusterCommand, showsNodes, showsPanes, !needsFigure { return true }
    guard let playback = viewModel.playback, playback.frames.count > 1 else { return false }
    console.player.load(playback)
    console.player.show(frame: 0, isAnimated: console.printer.presentation.hasPrompt)
    guard !needsFigure else { return false }
    console.printer.output.write(
      "\(playback.title): \(playback.frames.count) steps. Space plays them, and the arrow keys "
        + "go back and forward.\n")
    return true
  }

  // Cluster time and playback.

  /// The pane with the picture of the current family's cluster.
  var clusterPane: Pane? {
    let topic = "\(console.workbench.currentFamily?.name ?? "").cluster"
    return slots.first { $0.side == nil && $0.view?.topic == topic }?.pane
  }

  /// The consoles whose time the keys control.
  var timedConsoles: [Console] {
    console.player.playback == nil
      ? console.comparison?.sides.map(\.console) ?? [console] : [console]
  }

  /// The real time until ``tick()`` is due; nil while paused.
  public var millisecondsToTick: Int? { isSearching ? 0 : millisecondsToPlay }

  private var millisecondsToPlay: Int? {
    isPlayingLoad
      ? millisecondsToSlice : timedConsoles.compactMap(\.player.millisecondsToTick).min()
  }

  /// Continues a filter, and advances cluster time or a playback if that is due.
  public func tick() {
    if isSearching { continueSearch() }
    guard millisecondsToPlay == 0 else { return }
    for slot in slots { slot.browser.browser.noteChange() }
    if isPlayingLoad {
      runLoadSlice()
    } else {
      for console in timedConsoles { console.player.tick() }
    }
    // Timers change in every tick, and marking them would hide the changes that matter.
    if console.player.playback == nil {
      slots.forEach { $0.pane.clearChangeMarks() }
    } else {
      startsStep = true
    }
  }
}
