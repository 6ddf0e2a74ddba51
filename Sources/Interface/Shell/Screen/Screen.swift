import EngineAPI
import EngineHost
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
/// 3. A ``ScreenMode`` is only on the shown console's stack, and only while the screen is open.
public final class Screen {
  /// The user's own console.
  let home: Console
  /// The console that is shown.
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

  /// Set if the panes mark the changes of external clients, too: each family's last change count.
  var clientChangeCounts: [Int?]?
  /// Whether the screen is drawn for a picture, which has a transcript even while no panes are
  /// open.
  var isPicture = false

  // The state captured by `refresh()`.
  var slots: [PaneSlot] = []
  /// A statement has run since the last refresh, so the highlights must be recomputed.
  var startsStep = false

  /// The text of the transcript. The terminal redirects its output here.
  public var scrollback: Scrollback { transcript.scrollback }

  var followsClients: Bool { clientChangeCounts != nil }
  var usesASCII: Bool { console.printer.presentation.usesASCII }
  var showsPanes: Bool { isOpen && playedScript?.hidesPanes != true }

  public init(_ console: Console, rows: Int, columns: Int) {
    home = console
    self.console = console
    size = Area(rows: rows, columns: columns)
    console.screen = self
  }

  /// Shows another console, such as that of a lesson's step.
  public func attach(_ other: Console) {
    guard other !== console else { return }
    removeModes()
    console.screen = nil
    console.itemRecorders.detachAll()
    // A lesson's stopwatch is virtual, but its animations run in real time.
    other.player.stopwatch = console.player.stopwatch
    console = other
    other.screen = self
    slots = []
    frame.layout = ScreenLayout()
    transcript.sessions = nil
    narration?.panes = nil
    playing = ScreenPlayback()
    data = DataBrowser()
    fitPresentation()
  }

  /// Makes the panes mark the changes of external clients, too.
  public func followClients() { clientChangeCounts = [] }

  /// Opens the screen, unless it is open.
  public func open() {
    playedScript?.hidesPanes = false
    remove(dataMode)
    if !isOpen {
      isOpen = true
      // An earlier result can be browsed, but must not cover the panes.
      refreshResult()
      data.isCurrent = false
      didToggle()
    }
    fitPresentation()
  }

  /// Opens the screen for a command that is best seen there, unless a script or a lesson runs it.
  func offer() {
    if narration?.panes == nil, console.script.runDepth == 0 || isPicture { open() }
  }

  /// Opens the screen with its panes, beside the prompt or beside the columns of some sessions.
  func showPanes(beside sessions: (familyIndex: Int, names: [String])?) {
    transcript.sessions = sessions
    console.player.unloadPlayback()
    open()
  }

  /// `\view --live`: adds a pane and zooms it.
  func showLive(_ view: Watch.View) {
    let others = showsPanes ? views.filter { $0.name != view.name } : []
    let mode = showsPanes ? PaneMode(0, isZoomed: true) : LiveViewMode(0, isZoomed: true)
    console.watch = Watch(views: [view] + others, runDepth: console.script.runDepth)
    console.player.unloadPlayback()
    open()
    refresh()
    remove(focusMode)
    focus.isPromptMaximized = false
    push(mode)
  }

  /// Returns to the scrolling prompt.
  public func close() {
    guard isOpen else { return }
    removePanes()
    isOpen = false
    fit(to: size)
    didToggle()
  }

  /// `\panes off`. A played script keeps the screen open.
  func closePanes() {
    guard let playedScript else { return close() }
    playedScript.hidesPanes = true
    removePanes(keeping: playedScript)
  }

  private func removePanes(keeping mode: (any ScreenMode)? = nil) {
    removeModes(except: mode)
    slots = []
    transcript.sessions = nil
    data.isCurrent = false
    data.statement = ""
    console.itemRecorders.detachAll()
    console.watch = Watch()
  }

  /// Adapts the screen to a new window size.
  public func resize(rows: Int, columns: Int) {
    guard rows != size.rows || columns != size.columns else { return }
    size = Area(rows: rows, columns: columns)
    fitPresentation()
  }

  /// The area that results and the prompt have in the last frame.
  public var textArea: Area {
    guard isOpen else { return size }
    return frame.layout.body == emptyLayout.body
      ? frame.layout.textArea : usualTextArea(currentMode)
  }

  /// Sets the size for which output is printed. Tables are laid out for the whole window, where the
  /// maximized prompt shows them. They, figures and help are wrapped again for their final box.
  package func fitPresentation() {
    // Output stays in the transcript, so it keeps the last legible layout for a larger window.
    guard isOpen, size.columns >= Self.legibleColumnsMin else { return }
    let (mode, whole) = (currentMode, emptyLayout.textArea)
    var area = usualTextArea(mode)
    guard mode == .panes || mode == .data else {
      fit(to: area)
      // With this limit, long values wrap instead of being truncated.
      if mode == .lesson { console.printer.presentation.tableWidthMax = area.columns }
      return
    }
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
    transcript.hidesTypedLine = narration == nil && console.workbench.passwords.isIn(typed)
    // A picture's lines arrive hidden, with their own prompt.
    let shown =
      transcript.hidesTypedLine && !isPicture ? [console.prompt + PasswordText.placeholder] : lines
    frame.isHeld = false
    transcript.begin(typed, shownAs: shown, in: console.workbench.current.label)
    let use = use(of: typed)
    transcript.runsClusterCommand = use == .clusterStep || use == .timeControl
    data.isCurrent = false
    data.statement =
      transcript.hidesTypedLine || typed.hasPrefix("\\")
      ? "" : typed.prefix(200).split(whereSeparator: \.isWhitespace).joined(separator: " ")
    guard !typed.isEmpty, use != .display, use != .unseen, PlainWord(typed) != .quit else { return }
    beginStep(keepsPlayback: use == .timeControl)
  }

  /// That of the command with which a typed text begins.
  func use(of typed: String) -> ScreenUse {
    guard typed.hasPrefix("\\") else { return .step }
    return console.action(ofCommand: String(typed.prefix { !$0.isNewline }))?.screenUse ?? .step
  }

  /// Clears the marks of the previous statement.
  package func beginStep(keepsPlayback: Bool = false) {
    narration?.panes?.revealed = []
    focus.hasChosenPane = false
    frame.isHeld = false
    startsStep = true
    console.itemRecorders.clearMarks()
    if !keepsPlayback { console.player.unloadPlayback() }
  }

  /// Inspects a result before it is written.
  /// - Returns: whether the screen shows it instead of the transcript.
  func intercepts(_ outcome: Outcome) -> Bool {
    guard isOpen else { return false }
    if case .blocked(let holder) = outcome { transcript.blockers[scrollback.session] = holder }
    transcript.showsStatement = !data.statement.isEmpty && playedScript == nil
    switch outcome {
    case .plan, .view: transcript.showsStatement = false
    case .rows(let source) where source.isQueryPlan: transcript.showsStatement = false
    case .value(.array), .response:
      // A thousand indented documents would push everything else out of the transcript.
      guard gridMode?.awaitsResult == true, console.recorder == nil,
        let table = ResultTable(outcome)
      else {
        break
      }
      _ = console.printer.last.retaining(outcome, nil)
      console.printer.output.write("(\(counted(table.rowCount, "row")) in the result grid)\n")
      return true
    default: break
    }
    guard case .view(let view, let viewModel) = outcome, console.printer.redirection == nil,
      ![.json, .jsonl].contains(console.printer.presentation.format)
    else { return false }
    // A lesson's text refers to the printed figure, and a recorded lesson must contain it.
    let needsFigure = narration != nil || console.recorder?.form == .lesson
    let workbench = console.workbench
    let showsNodes =
      showsNodeStates
      || console.watch.views.isEmpty
        && workbench.engines.isReplicated(workbench.current.familyIndex)
    if view == "nodes", currentMode != .data, transcript.runsClusterCommand, showsNodes, showsPanes,
      !needsFigure
    {
      return true
    }
    guard let playback = viewModel.playback, playback.frames.count > 1 else { return false }
    show(playback)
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
    clusterPane != nil
      || slots.contains { $0.side == nil && ($0.isCombined || $0.shortName == "ring") }
  }

  /// The players that the time keys control.
  var timedPlayers: [Player] {
    let sides = console.player.playback == nil ? split?.sides.map(\.console.player) : nil
    return sides ?? [console.player]
  }

  /// Whether time is playing under a load.
  public var isPlayingLoad: Bool { timedPlayers.playsLoad }

  /// Starts or pauses the clock of a load. Called before each prompt.
  public func followLoads() {
    playing.load.follow(
      timedPlayers, mayStart: playedScript == nil, isInPlayback: console.player.playback != nil)
    resumeLoad()
  }

  /// Called before a typed statement, during which the clock follows the system time.
  public func suspendLoad() { console.workbench.clock.release() }

  /// Called after a typed statement.
  public func resumeLoad() {
    let players = timedPlayers
    playing.load.resume(players, at: console.player.stopwatch.monotonicNanoseconds)
  }

  /// The real time until ``tick()`` is due; nil while paused.
  public var millisecondsToTick: Int? { isSearching ? 0 : millisecondsToPlay }

  private var millisecondsToPlay: Int? {
    isPlayingLoad
      ? playing.load.millisecondsToSlice(at: console.player.stopwatch.monotonicNanoseconds)
      : timedPlayers.compactMap(\.millisecondsToTick).min()
  }

  /// Continues a filter, and advances cluster time or a playback if that is due.
  public func tick() {
    if isSearching { continueSearch() }
    guard millisecondsToPlay == 0 else { return }
    frame.isHeld = !startsStep || frame.isHeld
    for slot in slots { slot.items.noteChange() }
    let players = timedPlayers
    if players.playsLoad {
      playing.load.runSlice(players, shown: console.player)
    } else {
      for player in players { player.tick() }
    }
    // Timers change in every tick, and marking them would hide the changes that matter.
    if console.player.playback == nil {
      slots.forEach { $0.pane.clearChangeMarks() }
    } else {
      startsStep = true
    }
  }
}
