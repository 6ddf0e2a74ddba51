import EngineAPI

/// Executes modifications and batches, with or without conditions.
///
/// Invariant: a statement or batch becomes one mutation, which is committed only after all of its
/// parts have been validated.
final class ModificationExecutor {
  private let time: any TimeSource
  private let clock: WriteClock
  private let schema: SchemaManager
  private let node: NodeContext
  private let planner: StatementPlanner
  private let partitionReader: PartitionReader
  private let mutationWriter: MutationWriter
  private let settings: SettingsTable

  init(
    time: any TimeSource, clock: WriteClock, schema: SchemaManager, node: NodeContext,
    planner: StatementPlanner, partitionReader: PartitionReader, mutationWriter: MutationWriter,
    settings: SettingsTable
  ) {
    self.time = time
    self.clock = clock
    self.schema = schema
    self.node = node
    self.planner = planner
    self.partitionReader = partitionReader
    self.mutationWriter = mutationWriter
    self.settings = settings
  }

  /// Runs one modification.
  /// - Returns: the `[applied]` result of a lightweight transaction; nil for any other write.
  func execute(_ plan: ModificationPlan, requiring replicas: ReplicaRequirement? = nil)
    throws(EngineError) -> TypedRows?
  {
    let context = plan.context
    if try settings.update(plan) { return nil }
    try checkWritable(plan.table)
    try replicas?.check(plan.table, isConditional: plan.condition.isPresent)
    guard !plan.condition.isPresent else {
      return try executeConditionally([plan], isBatch: false, context)
    }
    let timestamp = timestamp(for: context)
    var writer = RowWriter(partitionReader, clock)
    try write(plan, timestamp, to: &writer)
    try mutationWriter.commit(writer.mutation, context)
    return nil
  }

  /// The timestamp of a write without USING TIMESTAMP: the client's default, or else the clock's
  /// next.
  private func timestamp(for context: StatementContext) -> Int64 {
    let now = time.nowMilliseconds
    guard let timestamp = context.timestamp else { return clock.next(nowMilliseconds: now) }
    clock.observe(timestamp, nowMilliseconds: now)
    return timestamp
  }

  private func checkWritable(_ table: TableSchema) throws(EngineError) {
    guard !VirtualTables.isSystem(table.keyspace) else {
      throw .unauthorized(
        "Cannot modify \(table.qualifiedName): the system keyspaces are not user-modifiable.")
    }
  }

  private func write(
    _ plan: ModificationPlan, _ timestamp: Int64, to writer: inout RowWriter
  ) throws(EngineError) {
    let writeTime = try WriteTime(
      plan.attributes, table: plan.table, timestamp: timestamp, context: plan.context)
    for key in try plan.restrictions.partitionKeys() ?? [] {
      try writer.write(plan, to: key, at: writeTime)
    }
  }

  // MARK: - Batches

  /// Executes a batch.
  /// - Parameters:
  ///   - contexts: one context per modification, if the driver sent them as separate statements.
  /// - Returns: the `[applied]` result of a lightweight transaction, or another batch's warnings.
  func execute(
    _ batch: BatchStatement, context: StatementContext, contexts: [StatementContext]? = nil,
    requiring replicas: ReplicaRequirement? = nil
  ) throws(EngineError) -> (rows: TypedRows?, warnings: [Notice]) {
    var plans: [ModificationPlan] = []
    for (index, modification) in batch.modifications.enumerated() {
      let plan = try planner.plan(modification, context: contexts?[index] ?? context)
      try checkWritable(plan.table)
      try replicas?.check(plan.table, isConditional: plan.condition.isPresent)
      plans.append(plan)
    }
    try check(batch, plans)
    if plans.contains(where: \.condition.isPresent) {
      return (try executeConditionally(plans, isBatch: true, context), [])
    }
    var timestamp = timestamp(for: context)
    if let term = batch.attributes.timestamp {
      timestamp = try WriteTime.timestamp(term, context) ?? timestamp
    }
    var writer = RowWriter(partitionReader, clock)
    for plan in plans { try write(plan, timestamp, to: &writer) }
    let warning = try BatchSize.check(writer.mutation, schema.tablesByID, settings.store.thresholds)
    try mutationWriter.commit(writer.mutation, isLogged: batch.kind == .logged, context)
    return (nil, warning.map { [$0] } ?? [])
  }

  /// Writes the rows of an import as one unlogged batch, without the limit on a batch's size.
  func execute(
    _ batch: ImportBatch, into table: TableSchema, slots: [Int], _ context: StatementContext
  )
    throws(EngineError)
  {
    try checkWritable(table)
    let time = try WriteTime(
      Attributes(), table: table, timestamp: timestamp(for: context), context: context)
    let mutation = try batch.mutation(of: table, slots: slots, at: time)
    try partitionReader.budget.checkLimits(taking: 4 * mutation.sizeBytes)
    try mutationWriter.commit(mutation, context)
  }

  private func check(
    _ batch: BatchStatement, _ plans: [ModificationPlan]
  ) throws(EngineError) {
    let hasConditions = plans.contains(where: \.condition.isPresent)
    guard batch.attributes.timeToLive == nil else {
      throw .invalidRequest(
        "Global TTL on the BATCH statement is not supported.")
    }
    if batch.attributes.timestamp != nil {
      if hasConditions {
        throw .invalidRequest("Cannot provide custom timestamp for conditional BATCH")
      }
      if batch.kind == .counter {
        throw .invalidRequest("Cannot provide custom timestamp for counter BATCH")
      }
      if plans.contains(where: { $0.attributes.timestamp != nil }) {
        throw .invalidRequest(
          "Timestamp must be set either on BATCH or individual statements")
      }
    }
    let counterCount = plans.count(where: \.table.isCounter)
    if counterCount > 0, batch.attributes.timestamp != nil {
      throw .invalidRequest("Cannot provide custom timestamp for a BATCH containing counters")
    }
    if batch.kind == .counter, counterCount < plans.count {
      throw .invalidRequest("Cannot include non-counter statement in a counter batch")
    }
    guard counterCount > 0 else { return }
    if counterCount < plans.count {
      throw .invalidRequest("Counter and non-counter mutations cannot exist in the same batch")
    }
    if batch.kind == .logged {
      throw .invalidRequest(
        "Cannot include a counter statement in a logged batch", hint: "Write BEGIN COUNTER BATCH.")
    }
  }

  // MARK: - Conditions

  /// Reads first, and writes if all conditions hold. One engine runs one statement at a time, so
  /// nothing can come between the two steps. A cluster needs Paxos for that.
  private func executeConditionally(
    _ plans: [ModificationPlan], isBatch: Bool, _ context: StatementContext
  ) throws(EngineError) -> TypedRows {
    let conditional = ConditionalWrite(
      plans: plans, isBatch: isBatch, partitionReader: partitionReader, now: context.nowMilliseconds
    )
    let partition = try conditional.partition()
    func evaluate(at timestamp: Int64) throws(EngineError) -> ConditionalResult {
      if let refused = try conditional.notAppliedResult(in: partition) {
        return ConditionalResult(rows: refused)
      }
      var writer = RowWriter(partitionReader, clock)
      for plan in plans { try write(plan, timestamp, to: &writer) }
      if node.coordinator != nil { try mutationWriter.validate(writer.mutation, context) }
      return ConditionalResult(mutation: writer.mutation, rows: ConditionalWrite.applied)
    }
    if let coordinator = node.coordinator {
      let table = plans[0].table.id
      return try coordinator.compareAndSet(
        table: table, partition: partition.prefix, evaluate: evaluate
      )
      .rows
    }
    // The client's timestamp is ignored, so that a transaction is later than those before it.
    let result = try evaluate(at: clock.next(nowMilliseconds: time.nowMilliseconds))
    try mutationWriter.commit(result.mutation, context)
    return result.rows
  }
}
