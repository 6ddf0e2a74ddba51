import EngineAPI

/// A session's ``WritePlan`` and ``PartitionIndex`` per table, valid until the catalog changes.
final class WritePlanCache {
  private var plans: [ObjectID: WritePlan] = [:]
  /// The most recent hit, which saves a hash lookup per statement.
  private var last: WritePlan?
  private var partitionIndexes: [ObjectID: PartitionIndex] = [:]
  private var conditions:
    [SIMD2<ObjectID>: (catalogVersion: Int, role: ObjectID, compiled: any Evaluator)] = [:]

  func plan(_ id: ObjectID, _ session: SQLSession) throws(EngineError) -> WritePlan? {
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

  func partitionIndex(of relation: Relation, _ partitioning: Partitioning, _ session: SQLSession)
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

  /// A trigger's WHEN condition. Binding checks the role's privileges on its functions.
  func condition(
    of trigger: ObjectID, on table: ObjectID, _ session: SQLSession,
    compile: () throws(EngineError) -> any Evaluator
  )
    throws(EngineError) -> any Evaluator
  {
    let (version, role) = (session.catalogVersion, session.roles.current.id)
    if let known = conditions[[table, trigger]],
      (known.catalogVersion, known.role) == (version, role)
    {
      return known.compiled
    }
    let compiled = try compile()
    conditions[[table, trigger]] = (version, role, compiled)
    return compiled
  }

  func removeAll() { (plans, last, partitionIndexes, conditions) = ([:], nil, [:], [:]) }
}
