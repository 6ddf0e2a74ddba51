import EngineAPI

/// A session's ``WritePlan`` and ``PartitionIndex`` per table, valid until the catalog changes.
final class WritePlanCache {
  private var plans: [ObjectID: WritePlan] = [:]
  /// The most recent hit, which saves a hash lookup per statement.
  private var last: WritePlan?
  private var partitionIndexes: [ObjectID: PartitionIndex] = [:]
  private var triggers: [ObjectID: (context: PlanContext, compiled: [CompiledTrigger])] = [:]

  func plan(_ id: ObjectID, _ session: any RunContext) throws(EngineError) -> WritePlan? {
    // Catalog versions are unique, even across a recovery.
    let version = session.catalogVersion
    if let last, last.relationID == id, last.catalogVersion == version { return last }
    if let known = plans[id], known.catalogVersion == version {
      last = known
      return known
    }
    guard let relation = session.catalog.relation(id), session.database.heaps[relation.heap] != nil
    else { return nil }
    let plan = try WritePlan(relation, session)
    plans[id] = plan
    last = nil
    return plan
  }

  func partitionIndex(
    of relation: Relation, _ partitioning: Partitioning, _ session: any PlanningContext
  )
    -> PartitionIndex
  {
    if let known = partitionIndexes[relation.id],
      known.update(to: session.catalog, table: relation.id)
    {
      return known
    }
    let index = PartitionIndex(partitioning)
    _ = index.update(to: session.catalog, table: relation.id)
    partitionIndexes[relation.id] = index
    return index
  }

  /// A table's enabled triggers. They depend on the settings, and on the role's privileges.
  func triggers(of table: Relation, _ session: any RunContext) throws(EngineError)
    -> [CompiledTrigger]
  {
    let context = session.planContext
    if let known = triggers[table.id], known.context == context { return known.compiled }
    let compiled = try session.triggers.compile(table)
    triggers[table.id] = (context, compiled)
    return compiled
  }

  func removeAll() { (plans, last, partitionIndexes, triggers) = ([:], nil, [:], [:]) }
}
