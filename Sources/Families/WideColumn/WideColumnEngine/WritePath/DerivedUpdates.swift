import EngineAPI

/// Derives index entries and materialized view updates from a mutation. It reads the base rows that
/// views need, and stores nothing.
struct DerivedUpdates {
  let schema: SchemaManager
  let partitionReader: PartitionReader
  let clock: WriteClock

  /// Adds the index entries and view updates for a mutation's own changes to it.
  func add(
    to mutation: inout Mutation, _ context: StatementContext
  ) throws(EngineError) {
    for part in mutation.parts {
      guard let table = schema.tablesByID[part.table] else { continue }
      if !table.indexes.isEmpty {
        let maintenance = IndexMaintenance(table)
        for change in part.changes {
          for entry in try maintenance.entries(for: change) {
            mutation.add(entry, to: table.id)
          }
        }
      }
      mutation.append(try viewChanges(of: table, part.changes, isReplica: false, context))
    }
  }

  func viewChanges(
    of table: TableSchema, _ changes: [Mutation.Change], isReplica: Bool,
    _ context: StatementContext
  ) throws(EngineError) -> Mutation {
    let views = try viewPlans(of: table, context)
    guard !views.isEmpty else { return Mutation() }
    return try viewMaintenance(context).changes(
      of: table, changes, views: views, isReplica: isReplica)
  }

  func viewMaintenance(_ context: StatementContext) -> ViewMaintenance {
    ViewMaintenance(partitionReader: partitionReader, clock: clock, context: context)
  }

  /// The plans for all materialized views of a table.
  private func viewPlans(
    of base: TableSchema, _ context: StatementContext
  ) throws(EngineError) -> [ViewPlan] {
    var plans: [ViewPlan] = []
    for view in schema.views(of: base) {
      plans.append(try ViewPlan(base: base, view: view, context: context))
    }
    return plans
  }
}
