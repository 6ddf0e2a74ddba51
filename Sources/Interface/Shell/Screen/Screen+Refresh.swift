import EngineAPI
import EngineHost
import Rendering
import Workbench

/// Reading the engines' state for the screen.
extension Screen {
  var currentMode: ScreenLayout.Mode {
    if console.player.playback != nil {
      return narration == nil || showsOnlyText && !fitsLesson ? .playback : .lesson
    }
    if showsOnlyText { return .text }
    if split != nil { return .split }
    if let sessions = transcript.sessions { return .sessions(sessions.names.count) }
    return narration != nil ? .lesson : dataMode != nil ? .data : .panes
  }

  /// Reads the state of the engines. Must not be called while a statement runs.
  public func refresh() {
    guard isOpen else { return }
    noteClientChanges()
    if let playedScript { playedScript.card = ScriptCard(playedScript.player, in: console) }
    if frame.mode != currentMode {
      frame.mode = currentMode
      leavePane()
    }
    fitPresentation()
    refreshResult()
    refreshVerdict()
    if !showsBusyFamily { refreshSlots() }
    // While one write is watched, a periodic sync must wait for the cluster's paused time.
    if slots.contains(where: \.isCombined), console.workbench.store.isInMemory {
      console.player.holdClock()
    }
    if split == nil, narration?.panes == nil, !followsClients, !isPicture {
      playing.pictures.record(console.workbench, isPlaying: console.player.isPlaying)
    }
    refreshRequests()
    if frame.mode == .data, startsStep { data.readCatalog(of: console.workbench) }
    if let index = focusedPane, index >= panes.count { leavePane() }
    startsStep = false
    playing.read(timedPlayers.first ?? console.player, isPlayingLoad: isPlayingLoad)
    frame.heading = currentHeading
    if case .sessions = frame.mode {
      transcript.readColumns(in: console.workbench)
    } else {
      transcript.columns = []
    }
  }

  private func refreshSlots() {
    guard frame.mode != .text, frame.mode != .data else { return slots = [] }
    let old = slots
    func slot(_ name: String, _ view: Watch.View?) -> PaneSlot {
      old.first { $0.name == name }
        ?? PaneSlot(
          name: name, pane: Pane(.text(""), title: ""), view: view,
          showsFigure: narration?.panes != nil)
    }
    func show(_ figure: Figure, title: String, in slot: PaneSlot) {
      let isKnown = old.contains { $0.pane === slot.pane }
      slot.pane.update(figure, title: title, startsStep: startsStep && isKnown)
    }
    if let (playback, _) = console.player.playback, let figure = console.player.playbackFigure {
      slots = [slot("playback", nil)]
      return show(figure, title: playback.title, in: slots[0])
    }
    let split = split
    slots =
      split?.sides.enumerated().map { index, side in
        let view = split?.view(ofSide: index, chosen: console.watch.views)
        var slot = slot("\(index) \(side.title) \(view?.name ?? "")", view)
        slot.side = (side.title, side.console.workbench)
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
      if startsStep { slots[index].items.beginStep() }
      // Clients' statements must not move the rows that the user is reading.
      let follows = startsStep && !(followsClients && focusedPane == index)
      guard !loadItems(follows ? .touched : .same, inPane: index), let view = slot.view else {
        continue
      }
      if old.map(\.name) == slots.map(\.name), isHiddenViewOfServer(view, index) { continue }
      if showLoad(inPane: index) { continue }
      let workbench = slot.side?.workbench ?? console.workbench
      if view.shared == nil { slots[index].browser.noteNoItems(in: view, of: workbench) }
      let figure = view.figure(
        in: workbench, isAwaited: narration?.panes != nil, mayWait: isPicture)
      show(slot.titled(figure), title: slot.side?.title ?? view.topic, in: slot)
    }
    if followsClients { console.itemRecorders.clearMarksAtNextReport() }
  }

  /// Whether the current family is on a real server, which has no steps to go back to.
  var showsServer: Bool {
    console.workbench.servers.chosen(of: console.workbench.current.familyIndex) != nil
  }

  /// Reads the panes of real servers, which is safe while a statement waits for one.
  public func refreshServerPanes() {
    let workbench = console.workbench
    guard isOpen, frame.mode != .split, console.player.playback == nil else { return }
    for (index, slot) in slots.enumerated() {
      guard let view = slot.view, workbench.servers.chosen(of: view.familyIndex) != nil,
        view.shared == nil || view.shared == .load, !isHiddenViewOfServer(view, index),
        !showLoad(inPane: index)
      else { continue }
      let figure = view.figure(in: workbench, mayWait: false)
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
      split == nil
    else { return false }
    guard console.watch.views.isEmpty else {
      return console.watch.views.contains { $0.shared != .requests && isBusy($0.familyIndex) }
    }
    let index = transcript.sessions?.familyIndex ?? console.workbench.current.familyIndex
    return isBusy(index) && (!showsRequests || console.workbench.engines.isReplicated(index))
  }

  private func isBusy(_ familyIndex: Int?) -> Bool {
    familyIndex.map { console.workbench.isBusy(family: console.workbench.families[$0].name) }
      == true
  }

  /// All panes that can have the focus.
  var panes: [Pane] { slots.map(\.pane) + [frame.verdict].compactMap { $0 } }

  /// The views that the panes show: those that the user chose, or the defaults.
  var views: [Watch.View] {
    let (workbench, sessions) = (console.workbench, transcript.sessions)
    guard console.watch.views.isEmpty else { return console.watch.views }
    if let named = narration?.panes, sessions == nil { return named.views(in: workbench) }
    if showsRequests { return servingViews }
    return Watch.defaultViews(
      of: sessions?.familyIndex ?? workbench.current.familyIndex,
      sessions == nil ? .family : .sessions, in: workbench)
  }

  /// A client's write begins a step, as a typed statement does, so that the panes mark it.
  private func noteClientChanges() {
    guard let changeCounts = clientChangeCounts else { return }
    let workbench = console.workbench
    let counts = workbench.families.indices.map { index -> Int? in
      if isBusy(index) { return index < changeCounts.count ? changeCounts[index] : nil }
      return workbench.engines.isOpen(index)
        ? (try? workbench.engines.localHost(index))?.engine.changeCount : nil
    }
    clientChangeCounts = counts
    guard !startsStep, counts.count == changeCounts.count else { return }
    startsStep = counts.indices.contains { counts[$0] ?? 0 != changeCounts[$0] ?? 0 }
  }

  private var currentHeading: FigureText {
    let workbench = console.workbench
    guard !workbench.families.isEmpty else { return "" }
    let index = workbench.current.familyIndex
    var parts = [FigureText(workbench.families[index].name, .accent)]
    let fork = workbench.engines.forks(of: index).current
    if let split {
      parts.append(FigureText(split.sides.map(\.title).joined(separator: " vs ")))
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
}
