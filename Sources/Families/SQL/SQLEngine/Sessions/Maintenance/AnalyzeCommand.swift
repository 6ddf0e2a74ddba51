import EngineAPI
import SQLSyntax

/// Runs ANALYZE, which samples tables for the planner's statistics.
struct AnalyzeCommand {
  let session: SQLSession

  /// Samples the named tables, or all tables if none is named.
  func analyze(_ statement: AnalyzeStatement) throws(EngineError) {
    let skipsLocked = try statement.options.last { $0.name.text == "skip_locked" }?.flag() ?? false
    func isWanted(_ relation: Relation) -> Bool {
      let (command, warns) = (VacuumCommand(session: session), !statement.tables.isEmpty)
      return command.mayMaintain(relation, "analyze")
        && !(skipsLocked && command.skips(relation, "analyze", .shareUpdateExclusive, warns: warns))
    }
    guard !statement.tables.isEmpty else {
      for relation in session.names.relations
      where session.database.heaps[relation.heap] != nil && isWanted(relation) {
        try analyze(relation, of: nil)
      }
      return
    }
    for target in statement.tables {
      let relation = try session.names.relation(named: target.table)
      guard isWanted(relation) else { continue }
      for column in target.columns { _ = try relation.existingAttribute(column) }
      for leaf in VacuumCommand(session: session).leaves(of: relation, target.columns) {
        try analyze(leaf.relation, of: leaf.attributes)
      }
    }
  }

  /// Samples a table wherever it is stored. For a sharded one, pg_stats shows the largest part.
  func analyze(_ relation: Relation, of attributes: Set<Int>?) throws(EngineError) {
    guard session.gateway?.layouts[relation.heap] == nil else { return }
    for store in [session] + (try session.shardSessions(of: relation)) {
      AnalyzeCommand(session: store).sample(relation, of: attributes)
    }
    session.estimatedDatabase(of: relation.heap).statistics.requested(relation.heap).map(
      session.database.statistics.put)
  }

  /// - Parameter attributes: the columns whose statistics are replaced; nil for all.
  func sample(_ relation: Relation, of attributes: Set<Int>?) {
    guard let heap = session.database.heaps[relation.heap] else { return }
    heap.usage.analyzeCount += 1
    heap.layout.noteAnalyzed(session.database.transactions, by: session.transaction?.id)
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
