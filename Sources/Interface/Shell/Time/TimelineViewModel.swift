import EngineAPI
import Workbench

/// The output of `\timeline`.
struct TimelineViewModel: ViewModel {
  static let entryCountMax = 16

  var subject: String
  var timeline: Timeline

  func figure() -> Figure {
    var rows = timeline.entries.enumerated().map { index, entry in
      let (symbol, role): (String, Figure.Role) =
        switch entry.kind {
        case .statement: ("●", .plain)
        case .fault: ("✗", .bad)
        case .clock: ("▸", .accent)
        }
      return FigureTable.Row(
        ["\(timeline.earlierCount + index + 1)", symbol, entry.text],
        role: index < timeline.position ? role : .dim)
    }
    if timeline.position < rows.count {
      rows.insert(
        .divider("now; \\forward applies the next step", role: .accent), at: timeline.position)
    }
    let table = FigureTable(
      [.init("step", alignsRight: true), .init(""), .init("event")], rows: rows,
      omittedCount: timeline.earlierCount + timeline.laterCount, omittedWhat: "more steps")
    let total = timeline.earlierCount + timeline.entries.count + timeline.laterCount
    return .panel(
      Figure.Panel(
        title: "timeline", subject: subject,
        facts: ["step \(timeline.earlierCount + timeline.position) of \(total)"],
        body: rows.isEmpty ? .text("No statements yet.") : .table(table), claim: nil))
  }
}
