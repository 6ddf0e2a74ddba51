import EngineAPI
import Rendering
import Topologies

/// The pane of one side of a comparison under a load. All sides have the same rows and scales.
struct SideChart {
  /// The lines of the chart in each form, and the most that it can use.
  private static let chartLines = (point: 4, context: 7, detail: 11, most: 18)
  /// A larger cluster leaves the rows to the chart.
  private static let nodeCountMax = 6

  let title: String
  let load: LoadViewModel
  let peers: [LoadViewModel]
  let nodes: FigureCluster?
  /// That of the largest side.
  let nodeCountMax: Int
  /// The inner width of the narrowest side. Another can have one column more.
  let sharedColumns: Int

  /// A line for each node, after a blank one.
  private var nodeLines: Int {
    (1...Self.nodeCountMax).contains(nodeCountMax) ? nodeCountMax + 1 : 0
  }

  var sized: SizedFigure {
    let lines = Self.chartLines
    let heights = [lines.point, lines.context, lines.detail + nodeLines]
    let forms = zip(Figure.Worth.allCases, heights).map {
      Form($0, rows: $1 + 2, spareRowCount: lines.most + nodeLines - $1)
    }
    return SizedFigure(forms: forms, figure: figure)
  }

  private func figure(in room: Area) -> Figure {
    let showsNodes = nodeLines > 0 && room.rows >= Self.chartLines.detail + nodeLines
    let rows = min(Self.chartLines.most, room.rows - (showsNodes ? nodeLines : 0))
    let columns = room.columns == sharedColumns + 1 ? sharedColumns : room.columns
    var parts = [load.strip(columns: columns, rows: rows, sharingScaleWith: peers)]
    if showsNodes, let nodes { parts += [.text(""), .cluster(FigureCluster(nodes: nodes.nodes))] }
    let scale = "same scale on \(peers.count == 2 ? "both" : "all") sides"
    return .panel(
      Figure.Panel(
        title: title, subject: "", facts: [scale, "\(load.rate)/s"], body: .stack(parts), claim: nil
      ))
  }
}
