import EngineAPI
import SQLSyntax

/// The pages of one part of a statement: a scan, a spill, a foreign key, a trigger or a function.
struct WorkShare: Equatable, Sendable {
  var label: String
  var pageCount: Int
  /// Why it needs so many, if the plan does not show that.
  var cause: String?

  /// The parts that have used pages, the largest first.
  static func all(of last: LastPlan, _ tree: PlanTree, _ session: SQLSession) -> [WorkShare] {
    var shares = last.parts.map { part in
      WorkShare(label: part.label, pageCount: part.pageCount, cause: cause(of: part, session))
    }
    // A node's buffers include those of its subplans, and of the functions that it calls.
    let calledCount = last.parts.filter { $0.kind == .function }.reduce(0) { $0 + $1.pageCount }
    for node in tree.all {
      if node.temporaryPageCount > 0 {
        shares.append(
          WorkShare(
            label: "the spill of '\(node.label())'", pageCount: 2 * node.temporaryPageCount,
            cause: "its rows exceed work_mem, so PostgreSQL would write and read temporary files"))
      }
      guard node.schema != nil, node.name.hasSuffix(" Scan"), node.name != "Bitmap Index Scan",
        var count = node.actual?.buffers.accessCount
      else { continue }
      for child in node.children where child.relationship.name.hasSuffix("Plan") {
        count -= child.actual?.buffers.accessCount ?? 0
      }
      if count > calledCount { count -= calledCount }
      shares.append(WorkShare(label: "'\(node.label())'", pageCount: count))
    }
    return shares.enumerated().filter { $0.element.pageCount > 0 }.sorted {
      ($1.element.pageCount, $0.offset) < ($0.element.pageCount, $1.offset)
    }.map(\.element)
  }

  private static func cause(of part: IndirectWork.Part, _ session: SQLSession) -> String? {
    guard let key = part.scannedKeys.first, let table = session.catalog.relation(key.table) else {
      return nil
    }
    let columns = key.attributes.map { Deparser.quoted(table.columns[$0].name) }
    return "it scans \(table.name), which has no index on \(columns.joined(separator: ", "))"
  }
}
