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
    /// Whether the view combines several others, and so takes the room of all of them.
    var isCombined = false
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

  public private(set) var console: Console
  public private(set) var isOpen = false
  /// Called after the screen has opened or closed.
  public var didToggle: () -> Void = {}
  public private(set) var size: Area

  let transcript = ScreenTranscript()
  var frame = ScreenFrame()
  var focus = ScreenFocus()
  var playing = ScreenPlayback()
  var data = DataBrowser()

  /// A lesson's goal and commands, which stay above the prompt; nil outside of lessons.
  public var lessonLines: [String]? { didSet { fitPresentation() } }
  /// The panes that a lesson has named; nil for the defaults.
  var lessonPanes: LessonPanes?
  /// Whether the panes mark the changes of external clients, too.
  public var followsClients = false
  /// Whether the screen is drawn for a picture, which has a transcript even while no panes are
  /// open.
  var isPicture = false
  /// The names of the sessions that have columns, and their family.
  var sessions: (familyIndex: Int, names: [String])?

  // The state captured by `refresh()`.
  var slots: [Slot] = []
  var verdict: Pane?
  var changeCounts: [Int?] = []
  /// A statement has run since the last refresh, so the highlights must be recomputed.
  var startsStep = false

  /// The text of the transcript. The terminal redirects its output here.
  public var scrollback: Scrollback { transcript.scrollback }

  public init(_ console: Console, rows: Int, columns: Int) {
    self.console = console
    size = Area(rows: rows, columns: columns)
    console.screen = self
  }

  /// Shows another console, such as that of a lesson's step.
  public func attach(_ other: Console) {
    guard other !== console else { return }
    console.screen = nil
    console.itemRecorders.detachAll()
    // A lesson's stopwatch is virtual, but its animations run in real time.
    other.player.stopwatch = console.player.stopwatch
    (console, other.screen) = (other, self)
    (slots, sessions, lessonPanes, playing, data) = ([], nil, nil, ScreenPlayback(), DataBrowser())
    focus.reset()
    fitPresentation()
  }

  /// Opens the screen, unless it is open.
  public func open() {
    playing.script?.hidesPanes = false
    data.layout = nil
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
    (focus.pane, focus.isZoomed, focus.closesScreen) = (0, true, !wasOpen)
  }

  /// Returns to the scrolling prompt.
  public func close() {
    guard isOpen else { return }
    (isOpen, playing.script) = (false, nil)
    removePanes()
    fit(to: size)
    didToggle()
  }

  func removePanes() {
    (slots, sessions) = ([], nil)
    (data.focus, data.isCurrent, data.statement, data.layout) = (nil, false, "", nil)
    focus.reset()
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
    let isMaximized = focus.isZoomed && focus.pane == nil
    var area = layout(currentMode, need: isMaximized ? .everything : nil).textArea
    guard currentMode == .panes || currentMode == .data else {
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
    // A lesson's passwords are examples. A picture's lines arrive hidden, with their own prompt.
    transcript.hidesTypedLine = lessonLines == nil && console.workbench.passwords.isIn(typed)
    let shown =
      transcript.hidesTypedLine && !isPicture ? [console.prompt + PasswordText.placeholder] : lines
    transcript.begin(typed, shownAs: shown, in: console.workbench.current.label)
    let name = typed.hasPrefix("\\") ? typed.dropFirst().prefix { !$0.isWhitespace } : ""
    let command = MetaCommand.named(String(name))?.name ?? ""
    transcript.runsClusterCommand =
      Self.timeCommands.contains(command) || command == "topology" && typed.contains(" ")
      || MetaCommand.named(command)?.group == .faults
    data.isCurrent = typed == "\\last"
    data.statement =
      transcript.hidesTypedLine || !name.isEmpty
      ? "" : typed.prefix(200).split(whereSeparator: \.isWhitespace).joined(separator: " ")
    guard !typed.isEmpty, !Self.screenCommands.contains(command), PlainWord(typed) != .quit else {
      return
    }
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
    if case .blocked(let holder) = outcome { transcript.blockers[scrollback.session] = holder }
    transcript.showsStatement = !data.statement.isEmpty && playing.script == nil
    switch outcome {
    case .plan, .view: transcript.showsStatement = false
    case .rows(let source) where source.isQueryPlan: transcript.showsStatement = false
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
      showsNodeStates
      || console.watch.views.isEmpty
        && workbench.engines.isReplicated(workbench.current.familyIndex)
    if name == "nodes", currentMode != .data, transcript.runsClusterCommand, showsNodes, showsPanes,
      !needsFigure
    {
      return true
    }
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
    let topic = "\(console.workbench.current.family?.name ?? "").cluster"
    return slots.first { $0.side == nil && $0.view?.topic == topic }?.pane
  }

  /// Whether a pane shows the state of each node, and so what a fault or the clock has done.
  var showsNodeStates: Bool {
    clusterPane != nil || slots.contains { $0.side == nil && $0.isCombined }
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
