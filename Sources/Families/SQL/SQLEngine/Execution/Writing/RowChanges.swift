import EngineAPI

/// Executes INSERT, UPDATE, DELETE, or MERGE row by row. This is the general path that handles
/// every table and transaction.
struct RowChanges: PlanOperator {
  private let node: ModifyNode
  private let input: PlanNode
  /// Whether each row is written before the next is read, so that a function that runs queries sees
  /// the rows written before its call.
  let isInterleaved: Bool
  private let returnsEachRow: Bool
  private let operations: [Trigger.Operation]
  private let changedColumns: Set<Int>
  private let returning: [any Evaluator]
  private let conflict: CompiledConflict?
  private let merge: CompiledMerge?
  private let checks: CompiledChecks?
  private let policies: CompiledPolicies?

  init(_ node: ModifyNode, _ input: PlanNode, isInterleaved: Bool, _ planner: Planner)
    throws(EngineError)
  {
    self.node = node
    self.input = input
    self.isInterleaved = isInterleaved
    returnsEachRow = node.returnsEachRow
    operations = node.operations
    changedColumns = node.changedColumns
    returning = try ExpressionCompiler(
      node.rowColumns + node.systemColumns + input.outputs, planner
    )
    .compile(node.returning?.map(\.expression) ?? [])
    conflict = try CompiledConflict(node, planner)
    merge = try CompiledMerge(node, input.outputs, planner)
    checks = try CompiledChecks(node, planner)
    policies = try CompiledPolicies(node, planner)
  }

  /// True if the statement has no RETURNING, ON CONFLICT, MERGE actions, view checks, or row
  /// security policies.
  var isPlain: Bool {
    node.returning == nil && conflict == nil && merge == nil && checks == nil && policies == nil
  }

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    if let columns = node.viewRow { return try openView(columns, context) }
    let writer = try TableWriter(
      node.relation, operations, changed: changedColumns, policies, context)
    let stream = try input.open(context)
    let recheck = RowRecheck(input, context, node.otherVersions)
    let rows =
      isInterleaved
      ? stream : .over(try stream.collect(columnCount: input.outputs.count, context.budget))
    var touched: Set<Int> = []
    let (columns, none) = (
      node.rowColumns + node.systemColumns,
      WrittenRows(sources: .empty(columnCount: input.outputs.count))
    )
    var written = none
    var returned = Batch.empty(columnCount: returning.count)
    var earlierRowCount = 0
    while let batch = try rows.next() {
      try context.checkInterrupt()
      for row in 0..<batch.count {
        context.writtenRow = earlierRowCount + row
        let source = ModifiedRow(batch, row, recheck)
        guard let values = try change(source, writer, &touched) else { continue }
        if let checks, !values.isEmpty { try checks.run(values, writer) }
        if node.returning != nil {
          let system = node.systemColumns.isEmpty ? [] : writer.systemValues
          written.append(values + system, from: source)
        }
        if returnsEachRow {
          let row = try written.rows(under: columns).computing(returning, context)
          if returned.count == 0 { returned = row } else { returned.append(row) }
          written = none
        }
        if node.isCounted { context.affectedCount += 1 }
      }
      earlierRowCount += batch.count
      context.writtenRow = nil
    }
    try writer.finish()
    guard node.returning != nil else { return .empty }
    if returnsEachRow { return .over(returned) }
    return .over(try written.rows(under: columns).computing(returning, context))
  }

  /// Passes each row to a view's INSTEAD OF triggers.
  private func openView(_ columns: [ColumnID], _ context: ExecutionContext) throws(EngineError)
    -> BatchStream
  {
    guard let view = context.session.catalog.relation(node.relation),
      let triggers = try TriggerSet(view, context)
    else { throw .internalError("a view without triggers") }
    for operation in operations {
      try triggers.fireStatement(.before, operation, changed: changedColumns)
    }
    let stream = try input.open(context)
    let recheck = RowRecheck(input, context, node.otherVersions)
    let rows = BatchStream.over(
      try stream.collect(columnCount: input.outputs.count, context.budget))
    var written = WrittenRows(sources: .empty(columnCount: input.outputs.count))
    while let batch = try rows.next() {
      try context.checkInterrupt()
      for row in 0..<batch.count {
        let source = ModifiedRow(batch, row, recheck)
        let old = columns.isEmpty ? nil : columns.map { source[$0] }
        var new = old ?? [SQLValue](repeating: .null, count: view.columns.count)
        switch node.action {
        case .insert(let given, _): for item in given { new[item.attribute] = source[item.value] }
        case .update(_, let changes):
          for item in changes { new[item.attribute] = source[item.value] }
        case .delete: break
        case .merge: throw .unsupported("MERGE into a view with INSTEAD OF triggers")
        }
        guard
          let values = try triggers.fireRow(
            .insteadOf, operations[0], old: old, new: operations[0] == .delete ? nil : new,
            changed: changedColumns)
        else { continue }
        if node.returning != nil { written.append(values, from: source) }
        if node.isCounted { context.affectedCount += 1 }
      }
    }
    for operation in operations {
      try triggers.fireStatement(.after, operation, changed: changedColumns)
    }
    guard node.returning != nil else { return .empty }
    return .over(try written.rows(under: node.rowColumns).computing(returning, context))
  }

  /// - Parameter touched: the row versions that MERGE has already updated or deleted.
  /// - Returns: the resulting row, or nil if no action was taken.
  private func change(_ source: ModifiedRow, _ writer: TableWriter, _ touched: inout Set<Int>)
    throws(EngineError) -> [SQLValue]?
  {
    if let merge { return try merge.apply(source, writer, touched: &touched) }
    switch node.action {
    case .insert(let given, _):
      var values = [SQLValue](repeating: .null, count: writer.relation.columns.count)
      for item in given { values[item.attribute] = source[item.value] }
      return try writer.insert(values, conflict: conflict)
    case .update(let id, let changes):
      guard let version = source.version(id) else { return nil }
      return try writer.update(version, changes.map { ($0.attribute, source[$0.value]) }) {
        (newest) throws(EngineError) in
        guard try source.advance(to: newest, id) else { return nil }
        return changes.map { ($0.attribute, source[$0.value]) }
      }
    case .delete(let id):
      guard let version = source.version(id) else { return nil }
      return try writer.delete(version) { (newest) throws(EngineError) in
        try source.advance(to: newest, id)
      }
    case .merge: throw .internalError("a merge out of place")
    }
  }

  /// The written rows and their source rows, from which RETURNING is evaluated.
  private struct WrittenRows {
    /// The rows as written.
    var rows: [[SQLValue]] = []
    /// The input row that produced each written row.
    var sources: Batch

    mutating func append(_ row: [SQLValue], from source: ModifiedRow) {
      rows.append(row)
      sources.append(source.batch)
    }

    /// Returns each written row followed by the columns of its source row.
    /// - Parameter columns: the target's column IDs. A view may have fewer columns than the row.
    func rows(under columns: [ColumnID]) -> Batch {
      let own = columns.indices.map { index in
        ColumnVector(rows.map { index < $0.count ? $0[index] : .null }, type: SQLType.unknown)
      }
      return Batch(columns: own + sources.columns, count: rows.count)
    }
  }
}
