import EngineAPI
import SQLSyntax

/// Runs ANALYZE, which samples tables for the planner's statistics.
struct AnalyzeCommand {
  let session: SQLSession

  /// Samples the named tables, or all tables if none is named.
  func analyze(_ statement: AnalyzeStatement) throws(EngineError) {
    guard !statement.tables.isEmpty else {
      for relation in session.names.relations
      where session.database.heaps[relation.heap] != nil
        && VacuumCommand(session: session).mayMaintain(relation, "analyze")
      {
        sample(relation, of: nil)
      }
      return
    }
    for target in statement.tables {
      let relation = try session.names.relation(named: target.table)
      guard VacuumCommand(session: session).mayMaintain(relation, "analyze") else { continue }
      var attributes: Set<Int>?
      for column in target.columns {
        let attribute = try relation.existingAttribute(column)
        attributes = (attributes ?? []).union([attribute])
      }
      sample(relation, of: attributes)
    }
  }

  /// - Parameter attributes: the columns whose statistics are replaced; nil for all.
  func sample(_ relation: Relation, of attributes: Set<Int>?) {
    guard let heap = session.database.heaps[relation.heap] else { return }
    heap.usage.analyzeCount += 1
    heap.layout.noteAnalyzed(session.database.transactions)
    session.database.storeIndexStatistics(of: relation, in: session.catalog, session.engine)
    let fresh = TableSampler(
      relation: relation, heap: heap, visibility: session.visibility(),
      now: session.evaluation.statementTime
    ).statistics(rowCountMax: TableSampler.rowCountMax, isRequested: true)
    guard let attributes else { return store(fresh, of: relation) }
    let before = session.database.statistics.cached(heap.id)?.columns ?? [:]
    store(
      fresh.replacingColumns(
        by: fresh.columns.filter { attributes.contains($0.key) }.merging(before) { new, _ in new }),
      of: relation)
  }

  private func store(_ found: TableStatistics, of relation: Relation) {
    session.database.statistics.put(found)
    if !relation.isTemporary { session.database.log.statistics(found) }
  }
}
