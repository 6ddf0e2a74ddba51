import Core
import SQLSyntax

/// ANALYZE.
extension SQLSession {
  /// Draws samples of the tables named, or of all.
  func analyze(_ statement: AnalyzeStatement) throws(EngineError) {
    guard !statement.tables.isEmpty else {
      for relation in catalog.relations
      where database.heaps[relation.heap] != nil && mayMaintain(relation, "analyze") {
        sample(relation, of: nil)
      }
      return
    }
    for target in statement.tables {
      let relation = try relation(named: target.table)
      guard mayMaintain(relation, "analyze") else { continue }
      var attributes: Set<Int>?
      for column in target.columns {
        guard let attribute = relation.attribute(named: column.text) else {
          throw .undefinedColumn(column.text, of: relation.name, at: column.span)
        }
        attributes = (attributes ?? []).union([attribute])
      }
      sample(relation, of: attributes)
    }
  }

  /// - Parameter attributes: the columns whose figures are replaced; nil for all.
  private func sample(_ relation: Relation, of attributes: Set<Int>?) {
    guard let heap = database.heaps[relation.heap] else { return }
    let fresh = TableSampler(
      relation: relation, heap: heap, visibility: visibility(), now: evaluation.statementTime
    ).statistics(rowCountMax: TableSampler.rowCountMax, isRequested: true)
    guard let attributes else { return keep(fresh, of: relation) }
    let before = database.statistics.known(heap.id)?.columns ?? [:]
    keep(
      fresh.replacingColumns(
        by: fresh.columns.filter { attributes.contains($0.key) }.merging(before) { new, _ in new }),
      of: relation)
  }

  private func keep(_ found: TableStatistics, of relation: Relation) {
    database.statistics.put(found)
    if !relation.isTemporary { database.log.statistics(found) }
  }
}
