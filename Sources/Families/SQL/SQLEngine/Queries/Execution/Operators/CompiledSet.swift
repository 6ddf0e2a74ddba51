import EngineAPI

/// A compiled set-returning function call, in FROM or a select list.
struct CompiledSet {
  private let call: BoundCall?
  private let arguments: [any Evaluator]
  private let type: SQLType

  init(_ expression: BoundExpression, _ compiler: ExpressionCompiler) throws(EngineError) {
    type = expression.type
    if case .call(let call) = expression, call.returnsSet {
      self.call = call
      arguments = try compiler.compile(call.arguments)
    } else {
      call = nil
      arguments = [try compiler.compile(expression)]
    }
  }

  /// Starts the call for one input row.
  func open(_ batch: Batch, _ row: Int, _ context: ExecutionContext) throws(EngineError) -> SetRun {
    let input = batch.count == 1 ? batch : batch.gathering([row])
    let values = try arguments.evaluate(input, context).map { $0[0] }
    guard let call else { return SetRun([values], type) }
    if call.isStrict, values.contains(where: \.isNull) { return SetRun([], type) }
    if case .routine(let id, _) = call.body {
      return SetRun(
        try context.session.routineCalls.rows(of: id, call.types, values, context), type)
    }
    guard case .set(let body) = call.body else { return SetRun([values], type) }
    var producer = try context.withEvaluation(toFunctionReturning: call.types.result.id) {
      (evaluation) throws(EngineError) in try body(values, call.types, &evaluation)
    }
    if let rows = try (producer as? QueryingRows)?.rows(in: context) {
      producer = ListProducer(rows)
    }
    return SetRun(producer, type, fields: call.outputs)
  }
}

/// One execution of a set-returning function, which produces rows on demand.
final class SetRun {
  private let type: SQLType
  /// The fields of the record formed when a multicolumn row is used as one value.
  private let fields: [TypeInfo.Field]
  private var producer: (any RowProducer)?
  /// Materialized result rows, and the number already returned.
  private var rows: [[SQLValue]]
  private var returnedCount = 0

  init(_ producer: any RowProducer, _ type: SQLType, fields: [TypeInfo.Field]) {
    self.producer = producer
    self.type = type
    self.fields = fields
    rows = []
  }

  init(_ rows: [[SQLValue]], _ type: SQLType) {
    self.rows = rows
    self.type = type
    fields = []
  }

  /// Returns up to `wanted` rows. Fewer are returned only at the end of the set.
  func next(_ wanted: Int, _ context: ExecutionContext) throws(EngineError) -> [[SQLValue]] {
    guard var producer else {
      let end = min(returnedCount + wanted, rows.count)
      defer { returnedCount = end }
      return returnedCount == 0 && end == rows.count ? rows : Array(rows[returnedCount..<end])
    }
    self.producer = nil
    var found: [[SQLValue]] = []
    while found.count < wanted {
      try context.checkInterrupt()
      let more = try context.withEvaluation(toFunctionReturning: fields.isEmpty ? type.id : .record)
      {
        (evaluation) throws(EngineError) in
        try producer.next(count: wanted - found.count, &evaluation)
      }
      if more.isEmpty { break }
      found = found.isEmpty ? more : found + more
    }
    self.producer = producer
    return found
  }

  /// Returns the next rows as one column. A multicolumn row becomes a record.
  /// - Parameter firstColumnOnly: whether to return only the first column instead of a record.
  func nextColumn(_ wanted: Int, _ context: ExecutionContext, firstColumnOnly: Bool = false)
    throws(EngineError) -> ColumnVector
  {
    if var producer {
      self.producer = nil
      let column = producer.nextColumn(count: wanted)
      self.producer = producer
      if let column { return column }
    }
    let values = try next(wanted, context).map { row in
      row.count == 1 || firstColumnOnly
        ? row[0] : .record(SQLRecord(type: .record, fields: fields, values: row))
    }
    return ColumnVector(values, type: type)
  }
}
