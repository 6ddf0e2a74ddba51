import EngineAPI
import Rendering
import Workbench

/// The pane of the request monitor, which needs the full width and changes without statements.
extension Screen {
  var showsRequests: Bool {
    guard currentMode == .panes, console.workbench.hub.monitorsRequests else { return false }
    return console.watch.views.isEmpty || console.watch.views.contains { $0.shared == .requests }
  }

  /// The default panes of `loupe serve`: the requests, and the current family's cluster, if any.
  var servingViews: [Watch.View] {
    let (workbench, index) = (console.workbench, console.workbench.current.familyIndex)
    let topic = WorkbenchView.requests.rawValue
    let others =
      workbench.engines.isReplicated(index)
      ? Watch.defaultViews(of: index, .family, in: workbench) : []
    return [Watch.View(familyIndex: index, topic: topic, arguments: [])] + others.prefix(1)
  }

  /// The time between frames while the requests are the only pane. More frames would slow the
  /// clients down, and make the numbers unreadable.
  public var requestFrameMilliseconds: Int? { showsRequests && slots.count == 1 ? 250 : nil }

  /// The real time until rates and ages must be drawn again; nil if none are changing.
  public var millisecondsToRefresh: Int? {
    if isOpen, console.workbench.servers.connected.contains(where: \.isChosen) { return 250 }
    return isOpen && showsRequests && console.workbench.hub.hasRecentRequests ? 500 : nil
  }

  func width(ofPane index: Int) -> Int {
    let box = slots.count > 1 && index < frame.layout.boxes.count ? frame.layout.boxes[index] : nil
    return (box ?? size).inner.columns
  }

  /// Reads the requests, even while the other panes wait for a statement.
  public func refreshRequests() {
    guard let index = slots.firstIndex(where: { $0.view?.shared == .requests }) else { return }
    if transcript.showsGreeting, console.workbench.hub.hasMonitoredRequests {
      // An application has found the server, so its addresses give up their room.
      scrollback.beginEntry()
      transcript.showsGreeting = false
    }
    let isBeingRead = focusedPane == index || isNested(index) || slots[index].isScrolledByWheel
    if !loadItems(isBeingRead ? .same : .start, inPane: index), let view = slots[index].view {
      slots[index].pane.update(
        view.figure(in: console.workbench), title: view.topic, startsStep: false)
    }
    // The details of an unfinished request close when it ends.
    if focusedPane == index, !isNested(index) { paneMode?.endItemZoom() }
  }
}
