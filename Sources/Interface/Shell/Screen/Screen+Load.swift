import EngineAPI
import EngineHost
import Rendering
import Topologies
import Workbench

/// The panes that show a load.
extension Screen {
  /// Whether the default panes are shown, with the load first.
  var leadsWithLoad: Bool {
    frame.mode == .panes && console.watch.views.isEmpty && slots.first?.view?.shared == .load
  }

  var showsLoad: Bool { slots.contains { $0.view?.shared == .load } }

  /// Puts a load's chart in its pane.
  /// - Returns: false if the pane has another view, or there is no load.
  func showLoad(inPane index: Int) -> Bool {
    let slot = slots[index]
    guard slot.view?.shared == .load else { return false }
    let chart = slot.side == nil ? ownChart : sideChart(of: index)
    if let chart { slot.pane.show(chart, title: slot.side?.title ?? "load") }
    return chart != nil
  }

  private var ownChart: SizedFigure? {
    guard let load = console.workbench.loads.viewModel() else { return nil }
    let gauges = leadsWithLoad ? playing.history.rows : []
    // Each form has a border and two lines for the conclusion.
    let forms = Form.ofList(point: 8, context: 11 + gauges.count, whole: 18 + gauges.count)
    return SizedFigure(forms: forms) {
      load.fitting(columns: $0.columns, rows: $0.rows, gauges: gauges).figure()
    }
  }

  private func sideChart(of index: Int) -> SizedFigure? {
    let sides = slots.compactMap(\.side)
    let loads = sides.map { $0.workbench.loads.viewModel() }
    let workbench = sides[index].workbench
    let topic = "\(workbench.current.family?.name ?? "").cluster"
    var nodes: FigureCluster?
    if workbench.engines.isReplicated(workbench.current.familyIndex),
      case .panel(let panel)? = try? workbench.views.viewModel(
        of: topic, arguments: [], family: workbench.current.familyIndex
      ).figure()
    {
      nodes = panel.body.cluster
    }
    return loads[index].map { load in
      SideChart(
        title: sides[index].title, load: load, peers: loads.compactMap(\.self), nodes: nodes,
        nodeCountMax: sides.map(\.workbench).map {
          $0.engines.nodeNames(of: $0.current.familyIndex).count
        }.max() ?? 0,
        sharedColumns: Area(rows: 0, columns: size.columns / slots.count).inner.columns
      ).sized
    }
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
}
