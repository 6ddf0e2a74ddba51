import EngineAPI

/// Scans one or more functions in FROM and joins their results by position, as in ROWS FROM.
final class RowsFromFunctions: PlanOperator {
  let scan: FunctionScan
  let calls: [CompiledSet]
  /// Volatile calls that use no outer value run once, however often they are scanned.
  private let keepsRows: Bool

  init(scan: FunctionScan, calls: [CompiledSet]) {
    (self.scan, self.calls) = (scan, calls)
    keepsRows =
      scan.items.contains(where: \.call.isVolatile)
      && scan.items.allSatisfy { $0.call.columns.isEmpty && !$0.call.hasSubquery }
  }

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    guard keepsRows else {
      let run = try FunctionScanRun(scan, calls, context)
      return BatchStream { () throws(EngineError) in try run.next() }
    }
    var batches = try keptBatches(context)[...]
    return BatchStream { batches.popFirst() }
  }

  private func keptBatches(_ context: ExecutionContext) throws(EngineError) -> [Batch] {
    if let kept = context.operatorState.functionRows[ObjectIdentifier(self)] { return kept }
    let run = try FunctionScanRun(scan, calls, context)
    var batches: [Batch] = []
    while let batch = try run.next() { batches.append(batch) }
    context.operatorState.functionRows[ObjectIdentifier(self)] = batches
    return batches
  }
}

/// One execution of the functions in a FROM item. Shorter results are padded with NULL.
final class FunctionScanRun {
  private let scan: FunctionScan
  private let context: ExecutionContext
  private let runs: [SetRun]
  private var rowCount = 0

  init(_ scan: FunctionScan, _ calls: [CompiledSet], _ context: ExecutionContext)
    throws(EngineError)
  {
    self.scan = scan
    self.context = context
    var runs: [SetRun] = []
    for call in calls { runs.append(try call.open(.single, 0, context)) }
    self.runs = runs
  }

  func next() throws(EngineError) -> Batch? {
    try context.checkInterrupt()
    var columns: [ColumnVector] = []
    for (run, item) in zip(runs, scan.items) { columns += try self.columns(of: run, item) }
    guard let count = columns.map(\.count).max(), count > 0 else { return nil }
    for index in columns.indices where columns[index].count < count {
      columns[index].append(ColumnVector(nullCount: count - columns[index].count))
    }
    if scan.ordinality != nil {
      columns.append(ColumnVector(.ints((0..<count).map { Int64(rowCount + $0 + 1) })))
    }
    rowCount += count
    return Batch(columns: columns, count: count)
  }

  private func columns(of run: SetRun, _ item: FunctionScan.Item) throws(EngineError)
    -> [ColumnVector]
  {
    let wanted = ColumnVector.batchRowCountMax
    if !item.isComposite, item.outputs.count == 1 {
      return [try run.nextColumn(wanted, context, firstColumnOnly: true)]
    }
    var rows = try run.next(wanted, context)
    if case .call(let call) = item.call, !call.types.fields.isEmpty {
      let converter = AssignmentConverter(session: context.session)
      let isSQL: Bool = isSQLFunction(item.call)
      for index in rows.indices where rows[index].count == 1 {
        rows[index][0] = try converter.conformed(
          rows[index][0], to: call.types.fields, casts: isSQL)
      }
    }
    return item.outputs.indices.map { index in
      ColumnVector(
        .values(
          rows.map { row in
            if item.isComposite, row.count == 1 {
              guard case .record(let record) = row[0] else { return .null }
              return index < record.values.count ? record.values[index] : .null
            }
            if !item.isComposite, row.count > 1 { return row[0] }
            return index < row.count ? row[index] : .null
          }))
    }
  }

  private func isSQLFunction(_ expression: BoundExpression) -> Bool {
    guard case .call(let call) = expression, let id = call.routineID,
      case .statements? = context.session.catalog.routine(id)?.body
    else { return false }
    return true
  }
}
