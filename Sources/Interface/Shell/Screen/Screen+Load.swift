import EngineAPI
import EngineHost
import Rendering
import Topologies
import Workbench

/// The panes that show a load.
extension Screen {
  /// The height of the load's pane. It is fixed, so that the pane under it stays still.
  private static let loadRows = 12
  /// The least heights at which a cluster's picture and any other pane are shown under the load.
  private static let companionRowsMin = (picture: 14, other: 8)

  /// Whether the default panes are shown, with the load first.
  var leadsWithLoad: Bool {
    frame.mode == .panes && console.watch.views.isEmpty && slots.first?.view?.shared == .load
  }

  /// The load, fitted to its pane.
  func loadFigure(inPane index: Int) -> Figure? {
    guard slots[index].view?.shared == .load else { return nil }
    let room = layout(frame.mode, need: transcriptNeed)
    var box = room.panes ?? size
    if zoomedPane == index {
      box = room.body
    } else if frame.mode == .split {
      // The most that `layOut()` gives the sides: half of the rows above the verdict.
      let verdictRows = frame.verdict?.layOut(in: room.body, usesASCII: false) ?? 0
      let most = ScreenLayout(
        size, mode: .split, cardRows: cardRowCount, verdictRows: verdictRows)
      let side = (most.panes ?? size).divided(into: slots.count)[index]
      return split?.loadPanel(index, side.inner)
    } else if leadsWithLoad {
      box.rows = min(box.rows, Self.loadRows + playing.history.rows.count)
    } else if index < frame.layout.boxes.count, let last = frame.layout.boxes[index] {
      box = last
    }
    return (slots[index].side?.workbench ?? console.workbench).loads.viewModel()?
      .fitting(
        columns: box.inner.columns, rows: box.inner.rows,
        gauges: leadsWithLoad ? playing.history.rows : []
      ).figure()
  }

  /// Gives each storage pane its history, unless the load's chart above them draws it.
  func refreshHistories() {
    guard frame.mode != .split, console.player.playback == nil else { return }
    playing.history.record(console.workbench, isChanged: startsStep)
    for slot in slots {
      let name = gaugedName(of: slot)
      slot.pane.sparklines =
        leadsWithLoad ? [] : playing.history.sparklines { $0.panes.contains(name) }
    }
  }

  /// The gauges follow a view's default object, so a pane with arguments has no history.
  private func gaugedName(of slot: PaneSlot) -> String {
    ViewCatalog.shortName(
      slot.view?.name ?? "", family: console.workbench.current.family?.name ?? "")
  }

  /// Puts the load on top, and one other pane under it if there is room.
  func boxesUnderLoad(in room: Area, usesASCII: Bool) -> [Area?] {
    var boxes = [Area?](repeating: nil, count: slots.count)
    guard room.rows >= 3 else { return boxes }
    let chosen = min(focusedPane ?? focus.lastPane, slots.count - 1)
    let other = min(max(1, chosen), slots.count - 1)
    let name = gaugedName(of: slots[other])
    let least = name == "cluster" ? Self.companionRowsMin.picture : Self.companionRowsMin.other
    // One node has no latencies and no failovers to draw.
    let isReplicated = console.workbench.engines.isReplicated(console.workbench.current.familyIndex)
    let rows = Self.loadRows - (isReplicated ? 0 : 2) + playing.history.rows.count
    if other > 0, room.rows >= rows + least {
      let (upper, lower) = room.split(rows: rows)
      (boxes[0], boxes[other]) = (upper, lower)
    } else {
      boxes[chosen] = room
    }
    for case (let slot, let box?) in zip(slots, boxes) {
      slot.pane.layOut(in: box, usesASCII: usesASCII)
    }
    return boxes
  }
}
