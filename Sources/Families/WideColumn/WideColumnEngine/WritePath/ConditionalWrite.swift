import EngineAPI

/// A lightweight transaction: modifications of one partition that are applied only if all of their
/// conditions hold.
///
/// **Source:** Cassandra 4.0, `CQL3CasRequest` and `ModificationStatement.buildCasResultSet`.
/// **Differs:** a single node decides immediately. Paxos rounds run only in a cluster.
struct ConditionalWrite {
  let plans: [ModificationPlan]
  let isBatch: Bool
  let partitionReader: PartitionReader
  let now: Int64

  private static let appliedColumn = SelectionPlan.Output(name: "[applied]", type: .boolean)

  /// The result of a write that was applied.
  static let applied = TypedRows(columns: [appliedColumn], rows: [[[1]]])

  private var table: TableSchema { plans[0].table }

  /// The single partition that all of the modifications must target.
  func partition() throws(EngineError) -> PartitionKey {
    var found: PartitionKey?
    for plan in plans {
      guard plan.table.id == table.id else {
        throw .invalidRequest("Batch with conditions cannot span multiple tables")
      }
      guard !plan.restrictions.partitionIsOneOf else {
        throw .invalidRequest(
          "IN on the partition key is not supported with conditional "
            + (plan.kind == .delete ? "deletions" : "updates"))
      }
      for key in try plan.restrictions.partitionKeys() ?? [] {
        guard found ?? key == key else {
          throw .invalidRequest("Batch with conditions cannot span multiple partitions")
        }
        found = key
      }
      guard
        !plan.restrictions.clustering.all.contains(where: \.isOneOf)
      else {
        throw .invalidRequest(
          "IN on the clustering key columns is not supported with conditional "
            + (plan.kind == .delete ? "deletions" : "updates"))
      }
    }
    guard let found else { throw .invalidRequest("Some partition key parts are missing") }
    return found
  }

  /// A condition on one row.
  private struct Check {
    /// The row's clustering values; nil for the static row.
    var clustering: [[UInt8]]?
    var condition: ConditionPlan
  }

  /// A condition on a static column applies to the partition, whichever row its statement changes.
  private func checks() throws(EngineError) -> [Check] {
    var checks: [Check] = []
    for plan in plans where plan.condition.isPresent {
      let isOnRow = table.clusteringCount == 0 || !plan.restrictions.clustering.isEmpty
      let clustering = isOnRow ? try plan.restrictions.clusteringKeys().first : nil
      var own = [Check(clustering: clustering, condition: plan.condition)]
      if case .ifAll = plan.condition {
        own = [
          Check(clustering: clustering, condition: plan.condition.part(isStatic: false, in: table)),
          Check(clustering: nil, condition: plan.condition.part(isStatic: true, in: table)),
        ]
      }
      for check in own where check.condition.isPresent {
        if let other = checks.first(where: { $0.clustering == check.clustering }) {
          try check.condition.checkMixing(with: other.condition)
        }
        checks.append(check)
      }
    }
    return checks
  }

  /// The result of a write that is not applied; nil if all conditions hold.
  func notAppliedResult(in partition: PartitionKey) throws(EngineError) -> TypedRows? {
    let (checks, prefix) = (try checks(), partition.prefix)
    let staticRow = try partitionReader.staticRow(of: table, in: prefix, now: now)
    var rows: [[UInt8]: Row] = [:]
    var holds = true
    for check in checks {
      var row: Row?
      if let clustering = check.clustering {
        row = try partitionReader.row(of: table, in: prefix, clustering: clustering, now: now)
        rows[table.rowPrefix(in: [], clustering: clustering)] = row
      }
      let view = RowView(table: table, partition: partition, staticRow: staticRow, row: row)
      let exists = (check.clustering == nil ? staticRow : row) != nil
      if try !check.condition.holds(for: view, exists: exists) { holds = false }
    }
    if holds { return nil }
    var found = rows.sorted { $0.key.lexicographicallyPrecedes($1.key) }.map(\.value)
    // Read the first row to distinguish a partition without static values from a missing partition.
    if checks.allSatisfy({ $0.clustering == nil }), let first = try firstRow(of: partition) {
      found = [first]
    }
    return notAppliedResult(partition, staticRow, found)
  }

  private func firstRow(of partition: PartitionKey) throws(EngineError) -> Row? {
    let prefix = partition.prefix
    let reader = RowReader(
      table, try partitionReader.partitionCursor(table, prefix, limit: 1), partition: prefix,
      ranges: [KeyRange(prefix: StorageKey.rows(in: prefix))], isReversed: false, now: now)
    return try reader.next()
  }

  /// The result with `[applied]` false and the current values.
  private func notAppliedResult(_ partition: PartitionKey, _ staticRow: Row?, _ found: [Row])
    -> TypedRows
  {
    let compared = plans.filter(\.condition.isPresent).map { $0.condition.slots(in: table) }
    let comparedSlots = compared.flatMap { $0 ?? [] }
    var slots = Array(table.columns.indices)
    if !compared.contains(nil) {
      slots = isBatch ? Array(0..<table.firstValueSlot) : []
      for slot in comparedSlots where !slots.contains(slot) { slots.append(slot) }
    }
    // Cassandra reads only the columns that are compared and the kinds of column that are changed.
    let readsStatic = plans.contains(where: \.changesStatic)
    let readsRegular =
      table.clusteringCount == 0 || plans.contains { !$0.restrictions.clustering.isEmpty }
    func value(_ slot: Int, _ row: Row?) -> [UInt8]? {
      let column = table.columns[slot]
      let isRead =
        column.isPrimaryKey || comparedSlots.contains(slot)
        || (column.isStatic ? readsStatic : readsRegular)
      let view = RowView(table: table, partition: partition, staticRow: staticRow, row: row)
      return isRead ? view.value(ofSlot: slot) : nil
    }
    let hasStatic = table.columns.indices.contains {
      table.columns[$0].isStatic && value($0, nil) != nil
    }
    guard hasStatic || !found.isEmpty else {
      return TypedRows(columns: [Self.appliedColumn], rows: [[[0]]])
    }
    let columns = slots.map {
      SelectionPlan.Output(name: table.columns[$0].name, type: table.columns[$0].type)
    }
    let rows: [Row?] = found.isEmpty ? [nil] : found
    return TypedRows(
      columns: [Self.appliedColumn] + columns,
      rows: rows.map { row in [[0]] + slots.map { value($0, row) } })
  }
}
