import EngineAPI
import EngineHost
import Rendering
import Simulation
import Workbench

/// Reading the engines' state for the screen.
extension Screen {
  var currentMode: ScreenLayout.Mode {
    if console.player.playback != nil {
      return lessonLines == nil || showsOnlyText && !fitsLesson ? .playback : .lesson
    }
    if showsOnlyText { return .text }
    if console.comparison != nil { return .comparison }
    if let sessions { return .sessions(sessions.names.count) }
    return lessonLines != nil ? .lesson : data.layout != nil ? .data : .panes
  }

  /// Reads the state of the engines. Must not be called while a statement runs.
  public func refresh() {
    guard isOpen else { return }
    if followsClients { noteClientChanges() }
    if let player = playing.script?.player {
      playing.script?.card = ScriptCard(player, in: console)
    }
    if frame.mode != currentMode {
      (frame.mode, focus.pane, focus.isZoomed) = (currentMode, nil, false)
    }
    fitPresentation()
    refreshResult()
    // The sides' charts are fitted to the room that the verdict leaves.
    refreshVerdict()
    if !showsBusyFamily { refreshSlots() }
    // While one write is watched, a periodic sync must wait for the cluster's paused time.
    if slots.contains(where: \.isCombined), console.workbench.store.isInMemory {
      console.player.holdClock()
    }
    if console.comparison == nil, lessonPanes == nil, !followsClients, !isPicture {
      playing.pictures.record(console.workbench, isPlaying: console.player.isPlaying)
    }
    refreshRequests()
    if frame.mode == .data, startsStep { data.readCatalog(of: console.workbench) }
    if let index = focus.pane, index >= panes.count {
      (focus.pane, focus.isZoomed, focus.filterDraft) = (nil, false, nil)
    }
    startsStep = false
    let timed = timedConsoles.first ?? console
    (playing.timeline, playing.clock, frame.heading) = (
      timed.player.timeline, clockState(of: timed), currentHeading
    )
    transcript.columns = sessionColumns
  }

  private func refreshSlots() {
    guard frame.mode != .text, frame.mode != .data else { return slots = [] }
    let old = slots
    func slot(_ name: String, _ view: Watch.View?) -> Slot {
      old.first { $0.name == name }
        ?? Slot(
          name: name, pane: Pane(.text(""), title: ""), view: view, showsFigure: lessonPanes != nil)
    }
    func show(_ figure: Figure, title: String, in slot: Slot) {
      let isKnown = old.contains { $0.pane === slot.pane }
      slot.pane.update(figure, title: title, startsStep: startsStep && isKnown)
    }
    if let (playback, _) = console.player.playback, let figure = console.player.playbackFigure {
      slots = [slot("playback", nil)]
      return show(figure, title: playback.title, in: slots[0])
    }
    slots =
      console.comparison?.sides.enumerated().map { index, side in
        let view = view(ofSide: side.console.workbench)
        var slot = slot("\(index) \(side.setting) \(view?.name ?? "")", view)
        slot.side = (side.setting, side.console.workbench)
        return slot
      }
      ?? views.map { view in
        var slot = slot(view.name, view)
        if !old.contains(where: { $0.name == view.name }) {
          slot.isCombined =
            (try? console.workbench.views.findTopic(view.topic))?.topic.parts.isEmpty == false
        }
        return slot
      }
    if leadsWithLoad, old.first?.view?.shared != .load { focus.lastPane = 0 }
    refreshHistories()
    for (index, slot) in slots.enumerated() where slot.view?.shared != .requests {
      if startsStep { slots[index].browser.browser.beginStep() }
      // Clients' statements must not move the rows that the user is reading.
      let follows = startsStep && !(followsClients && focus.pane == index)
      guard !loadItems(follows ? .touched : .same, inPane: index), let view = slot.view else {
        continue
      }
      if old.map(\.name) == slots.map(\.name), isHiddenViewOfServer(view, index) { continue }
      var figure =
        loadFigure(inPane: index)
        ?? view.figure(
          in: slot.side?.workbench ?? console.workbench, isAwaited: lessonPanes != nil,
          mayWait: isPicture)
      if case .panel(let panel) = figure { figure = .panel(slot.titled(panel)) }
      show(figure, title: slot.side?.setting ?? view.topic, in: slot)
    }
    if followsClients {
      console.itemRecorders.clearMarksAtNextReport()
    } else if startsStep, frame.mode != .comparison, !leadsWithLoad {
      revealMarkedPane()
    }
  }

  /// Whether the current family is on a real server, which has no steps to go back to.
  var showsServer: Bool {
    console.workbench.servers.chosen(of: console.workbench.current.familyIndex) != nil
  }

  /// Reads the panes of real servers, which is safe while a statement waits for one.
  public func refreshServerPanes() {
    let workbench = console.workbench
    guard isOpen, frame.mode != .comparison, console.player.playback == nil else { return }
    for (index, slot) in slots.enumerated() {
      guard let view = slot.view, workbench.servers.chosen(of: view.familyIndex) != nil,
        view.shared == nil || view.shared == .load, !isHiddenViewOfServer(view, index)
      else { continue }
      var figure = loadFigure(inPane: index) ?? view.figure(in: workbench, mayWait: false)
      if case .panel(let panel) = figure { figure = .panel(slot.titled(panel)) }
      slot.pane.update(figure, title: view.topic, startsStep: false)
    }
  }

  /// A real server is asked only for the panes that can be seen.
  private func isHiddenViewOfServer(_ view: Watch.View, _ index: Int) -> Bool {
    console.workbench.servers.chosen(of: view.familyIndex) != nil && view.shared == nil
      && frame.layout.boxes.indices.contains(index) && frame.layout.boxes[index] == nil
  }

  /// Whether a pane's engine has a paused statement. The panes then keep their last picture.
  var showsBusyFamily: Bool {
    guard console.workbench.engines.hasPausedStatements, console.player.playback == nil,
      console.comparison == nil
    else { return false }
    guard console.watch.views.isEmpty else {
      return console.watch.views.contains { $0.shared != .requests && isBusy($0.familyIndex) }
    }
    let index = sessions?.familyIndex ?? console.workbench.current.familyIndex
    return isBusy(index) && (!showsRequests || console.workbench.engines.isReplicated(index))
  }

  private func isBusy(_ familyIndex: Int?) -> Bool {
    familyIndex.map { console.workbench.isBusy(family: console.workbench.families[$0].name) }
      == true
  }

  /// All panes that can have the focus.
  var panes: [Pane] { slots.map(\.pane) + [verdict].compactMap { $0 } }

  /// The views that the panes show: those that the user chose, or the defaults.
  var views: [Watch.View] { views(in: console.workbench) }

  private func views(in workbench: Workbench) -> [Watch.View] {
    guard console.watch.views.isEmpty else { return console.watch.views }
    if let lessonPanes, sessions == nil { return views(of: lessonPanes) }
    if showsRequests { return servingViews }
    return Watch.defaultViews(
      of: sessions?.familyIndex ?? workbench.current.familyIndex,
      sessions == nil ? .family : .sessions, in: workbench)
  }

  private func view(ofSide workbench: Workbench) -> Watch.View? {
    let index = workbench.current.familyIndex
    let kind: Watch.Defaults =
      workbench.engines.isReplicated(index) || workbench.loads.hasLoad ? .family : .sessions
    return console.watch.views.last ?? Watch.defaultViews(of: index, kind, in: workbench).first
  }

  /// A client's write begins a step, as a typed statement does, so that the panes mark it.
  private func noteClientChanges() {
    let workbench = console.workbench
    let counts = workbench.families.indices.map { index -> Int? in
      if isBusy(index) { return index < changeCounts.count ? changeCounts[index] : nil }
      return workbench.engines.isOpen(index)
        ? (try? workbench.engines.localHost(index))?.engine.changeCount : nil
    }
    defer { changeCounts = counts }
    guard !startsStep, counts.count == changeCounts.count else { return }
    startsStep = counts.indices.contains { counts[$0] ?? 0 != changeCounts[$0] ?? 0 }
  }

  private var currentHeading: FigureText {
    let workbench = console.workbench
    guard !workbench.families.isEmpty else { return "" }
    let index = workbench.current.familyIndex
    var parts = [FigureText(workbench.families[index].name, .accent)]
    let fork = workbench.engines.forks(of: index).current
    if let comparison = console.comparison {
      parts.append(FigureText(comparison.sides.map(\.setting).joined(separator: " vs ")))
    } else if let server = workbench.servers.chosen(of: index) {
      parts.append("server \(server.engine.connection.endpoint)")
    } else if fork.hasPrefix("@") {
      parts.append(FigureText(String(fork.dropFirst())))
      let count = workbench.engines.nodeNames(of: index).count
      if count > 0 { parts.append(FigureText(counted(count, "node"))) }
    } else {
      parts.append(FigureText(workbench.store.folderPath ?? "in memory"))
      if fork != Workbench.mainFork { parts.append("fork \(fork)") }
    }
    if followsClients { parts.append(FigureText(counted(workbench.hub.clients.count, "client"))) }
    if showsBusyFamily { parts.append(FigureText("panes wait for a statement", .warning)) }
    return FigureText(joining: parts, separator: " · ")
  }

  private func clockState(of console: Console) -> ScreenPlayback.ClockState {
    var milliseconds = console.player.playback == nil ? console.player.clusterTimeMilliseconds : nil
    let hasEvents = milliseconds != nil || console.player.playback != nil
    if !hasEvents, console.player.hasLoad {
      milliseconds = console.workbench.loads.time.map { Int64($0 / Ticks.millisecond) }
    }
    guard milliseconds != nil || console.player.playback != nil else { return .init() }
    let decimals = isPlayingLoad ? 1 : 3
    let time =
      milliseconds.map { "t=\(Math.format(Double($0) / 1000, decimals: decimals)) s  " } ?? ""
    let isPlaying = console.player.isPlaying
    var state: FigureText =
      isPlaying ? "\("▶ playing", .good) \(console.player.speedText)" : "\("‖ paused", .warning)"
    if isPlaying, let speed = playing.pacer?.reducedSpeed {
      state = FigureText("▶ slowed to \(Player.text(ofMeasuredSpeed: speed))", .warning)
    }
    return .init(
      isPresent: true, hasEvents: hasEvents, isPlaying: isPlaying, text: "\(time)\(state)")
  }

  private var sessionColumns: [ScreenTranscript.SessionColumn] {
    guard case .sessions = frame.mode, let (familyIndex, names) = sessions else { return [] }
    let workbench = console.workbench
    return names.map { name in
      let label = workbench.families[familyIndex].name + HostedSession.suffix(of: name)
      let session = (try? workbench.engines.activeHost(familyIndex))?.existingSession(named: name)
      let isWaiting = session?.isWaiting ?? false
      return ScreenTranscript.SessionColumn(
        name: name, label: label,
        prompt:
          "\(label)\(session?.session.promptSupport?.promptMark ?? "")\(isWaiting ? "…" : "")>",
        isCurrent: label == workbench.current.label, isWaiting: isWaiting)
    }
  }
}
