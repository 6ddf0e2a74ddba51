import EngineAPI
import SQLSyntax

/// A vectorized expression, compiled for one input column layout.
protocol Evaluator: AnyObject {
  /// The expression's value for every row.
  func evaluate(_ batch: Batch, _ context: ExecutionContext) throws(EngineError) -> ColumnVector

  /// The rows for which the expression is true.
  func trueRows(_ batch: Batch, _ context: ExecutionContext) throws(EngineError) -> [Int]

  /// The subset of `rows` for which the expression is true, evaluated without copying.
  /// - Returns: nil if that is not supported, in which case the caller gathers the rows first.
  func trueRows(_ batch: Batch, among rows: [Int], _ context: ExecutionContext)
    throws(EngineError) -> [Int]?

  /// The condition as a self-contained test for this execution; nil if it needs more than a batch.
  func test(_ context: ExecutionContext) throws(EngineError) -> RowTest?

  /// The batch column that holds the expression's values; nil if they must be computed.
  var columnIndex: Int? { get }

  /// Evaluates the expression for a single row, for statements that touch only a few rows.
  func value(_ row: [SQLValue], _ context: ExecutionContext) throws(EngineError) -> SQLValue

  /// Tests a single row.
  func isTrue(_ row: [SQLValue], _ context: ExecutionContext) throws(EngineError) -> Bool
}

extension Evaluator {
  func trueRows(_ batch: Batch, _ context: ExecutionContext) throws(EngineError) -> [Int] {
    try evaluate(batch, context).trueRows
  }

  func trueRows(_ batch: Batch, among rows: [Int], _ context: ExecutionContext)
    throws(EngineError) -> [Int]?
  { try test(context)?.rows(batch, rows) }

  func test(_ context: ExecutionContext) throws(EngineError) -> RowTest? { nil }

  var columnIndex: Int? { nil }

  func value(_ row: [SQLValue], _ context: ExecutionContext) throws(EngineError) -> SQLValue {
    try evaluate(Batch(row: row), context)[0]
  }

  func isTrue(_ row: [SQLValue], _ context: ExecutionContext) throws(EngineError) -> Bool {
    if case .bool(true) = try value(row, context) { true } else { false }
  }
}

extension [any Evaluator] {
  /// Evaluates each expression for a single row.
  func values(_ row: [SQLValue], _ context: ExecutionContext) throws(EngineError) -> [SQLValue] {
    try map { (evaluator) throws(EngineError) in try evaluator.value(row, context) }
  }

  /// Evaluates each expression for a batch.
  func evaluate(_ batch: Batch, _ context: ExecutionContext) throws(EngineError) -> [ColumnVector] {
    try map { (evaluator) throws(EngineError) in try evaluator.evaluate(batch, context) }
  }
}

final class ConstantEvaluator: Evaluator {
  let value: SQLValue
  let type: SQLType
  /// The previous result, reused because most batches have the same row count.
  private var last: ColumnVector?

  init(_ value: SQLValue, _ type: SQLType) {
    self.value = value
    self.type = type
  }

  func evaluate(_ batch: Batch, _ context: ExecutionContext) throws(EngineError) -> ColumnVector {
    if let last, last.count == batch.count { return last }
    let column = try context.column(repeating: value, count: batch.count, type: type)
    last = column
    return column
  }

  func value(_ row: [SQLValue], _ context: ExecutionContext) -> SQLValue { value }
}

final class ColumnEvaluator: Evaluator {
  let index: Int

  init(_ index: Int) { self.index = index }

  var columnIndex: Int? { index }

  func evaluate(_ batch: Batch, _ context: ExecutionContext) -> ColumnVector {
    batch.columns[index]
  }

  func value(_ row: [SQLValue], _ context: ExecutionContext) -> SQLValue { row[index] }
}

/// An outer reference, which is constant for all rows of the batch.
final class OuterEvaluator: Evaluator {
  let id: ColumnID
  let type: SQLType

  init(_ id: ColumnID, _ type: SQLType) {
    self.id = id
    self.type = type
  }

  func evaluate(_ batch: Batch, _ context: ExecutionContext) throws(EngineError) -> ColumnVector {
    try context.column(repeating: value([], context), count: batch.count, type: type)
  }

  func value(_ row: [SQLValue], _ context: ExecutionContext) throws(EngineError) -> SQLValue {
    let value = context.outer.indices.contains(id) ? context.outer[id] : .null
    if value.isNull, let failure = context.outerFailures[id] { throw failure }
    return value
  }
}

final class ParameterEvaluator: Evaluator {
  let number: Int
  let type: SQLType

  init(_ number: Int, _ type: SQLType) {
    self.number = number
    self.type = type
  }

  func evaluate(_ batch: Batch, _ context: ExecutionContext) throws(EngineError) -> ColumnVector {
    try context.column(repeating: value([], context), count: batch.count, type: type)
  }

  func value(_ row: [SQLValue], _ context: ExecutionContext) -> SQLValue {
    number <= context.parameters.count ? context.parameters[number - 1] : .null
  }
}

/// Evaluates a function or operator with its vectorized kernel if possible, else row by row.
final class CallEvaluator: Evaluator {
  let call: BoundCall
  let arguments: [any Evaluator]

  init(_ call: BoundCall, _ arguments: [any Evaluator]) {
    self.call = call
    self.arguments = arguments
  }

  func evaluate(_ batch: Batch, _ context: ExecutionContext) throws(EngineError)
    -> ColumnVector
  {
    let columns = try arguments.evaluate(batch, context)
    // Thousands of calls may be nested, and a kernel does not poll.
    if batch.count >= StatementBudget.pollRowCount { try context.budget.check(taking: 0) }
    if batch.count > 4, let kernel = call.vectorBody,
      let result = try kernel(columns, &context.session.evaluation)
    {
      return call.isStrict ? result.withNulls(of: columns) : result
    }
    var results = ColumnVector(emptyFor: call.types.result.id)
    results.reserve(batch.count)
    var values = [SQLValue](repeating: .null, count: columns.count)
    for row in 0..<batch.count {
      try context.checkInterrupt(atRow: row)
      var hasNull = false
      for index in columns.indices {
        values[index] = columns[index][row]
        if values[index].isNull { hasNull = true }
      }
      if hasNull && call.isStrict {
        results.append(.null)
      } else {
        results.append(try call.value(values, context))
      }
    }
    // Appending to a text column copies it, and can double its memory.
    if results.textSizeBytes > StatementBudget.batchSizeBytes {
      try context.budget.check(taking: 2 * results.textSizeBytes)
    }
    return results
  }

  func value(_ row: [SQLValue], _ context: ExecutionContext) throws(EngineError) -> SQLValue {
    // Evaluate all arguments even if one is NULL, because another may raise an error.
    let values = try arguments.values(row, context)
    if call.isStrict, values.contains(where: \.isNull) { return .null }
    return try call.value(values, context)
  }

  /// A row test for LIKE and NOT LIKE with a simple constant pattern.
  func test(_ context: ExecutionContext) throws(EngineError) -> RowTest? {
    guard call.isOperator, call.vectorBody != nil, call.name == "~~" || call.name == "!~~",
      let columnIndex = arguments[0].columnIndex, call.arguments[1].isFixed,
      case .text(let text) = try arguments[1].evaluate(.single, context)[0],
      let pattern = SimplePattern(text[...])
    else { return nil }
    let wanted = call.name == "~~"
    return RowTest(ofColumnAt: columnIndex) { column, rows in
      guard case .texts(let arena) = column.storage else { return nil }
      return arena.rows(among: rows) { pattern.matches($0, $1) == wanted }
    }
  }
}

extension BoundCall {
  /// Calls the function. The caller has already handled NULL arguments of a strict function.
  func value(_ values: [SQLValue], _ context: ExecutionContext) throws(EngineError) -> SQLValue {
    let result = try run(values, context)
    // A part of a jsonb value is no larger than the whole.
    if case .jsonb = result, isOperator, name == "->" || name == "#>" { return result }
    try LargeValues.check(result, context.budget)
    return result
  }

  private func run(_ values: [SQLValue], _ context: ExecutionContext) throws(EngineError)
    -> SQLValue
  {
    switch body {
    case .scalar(let body): return try body(values, &context.session.evaluation)
    case .typed(let body):
      return try context.withEvaluation(toFunctionReturning: types.result.id) {
        (evaluation) throws(EngineError) in try body(values, types, &evaluation)
      }
    case .reentrant(let body):
      // Use a copy, because the body may run the binder, which uses the session's context.
      var evaluation = context.session.evaluation
      defer { context.session.evaluation.notices = evaluation.notices }
      return try body(values, &evaluation)
    case .routine(let id, returnsSet: false):
      return try context.session.routineCalls.value(of: id, types, values, context)
    case .set, .routine:
      throw .sql(
        .featureNotSupported, "set-valued function called in context that cannot accept a set")
    }
  }
}

extension ColumnVector {
  /// Sets the result of a strict kernel to NULL wherever an argument is NULL.
  func withNulls(of arguments: [ColumnVector]) -> ColumnVector {
    let rowCount = count
    var result = self
    for argument in arguments {
      let hasAny: Bool
      if case .values = argument.storage { hasAny = true } else { hasAny = argument.hasNulls }
      guard hasAny else { continue }
      for index in 0..<rowCount where argument.isNull(at: index) {
        if result.nulls.isEmpty { result.nulls = Array(repeating: false, count: rowCount) }
        result.nulls[index] = true
      }
    }
    return result
  }
}

final class CastEvaluator: Evaluator {
  let operand: any Evaluator
  let source: SQLType
  let target: SQLType
  let isExplicit: Bool
  private let kernel: CastKernel?

  init(_ operand: any Evaluator, from source: SQLType, to target: SQLType, isExplicit: Bool) {
    self.operand = operand
    self.source = source
    self.target = target
    self.isExplicit = isExplicit
    kernel = CastKernel(from: source, to: target)
  }

  var columnIndex: Int? { if case .same = kernel { operand.columnIndex } else { nil } }

  func evaluate(_ batch: Batch, _ context: ExecutionContext) throws(EngineError)
    -> ColumnVector
  {
    let column = try operand.evaluate(batch, context)
    if let result = kernel?.cast(column) { return result }
    var results = ColumnVector(emptyFor: target.id)
    results.reserve(batch.count)
    // Use a copy, because a domain's checks use the session's evaluation context.
    var evaluation = context.session.evaluation
    for row in 0..<batch.count {
      try context.checkInterrupt(atRow: row)
      results.append(try cast(column[row], &evaluation))
    }
    return results
  }

  private func cast(_ value: SQLValue, _ evaluation: inout EvaluationContext)
    throws(EngineError) -> SQLValue
  {
    if value.isNull { return .null }
    if let result = kernel?.cast(value) { return result }
    let result = try CastRegistry.cast(
      value, from: source, to: target, isExplicit: isExplicit, &evaluation)
    if case .text(let text) = result { try LargeValues.check(text.count, evaluation.budget) }
    return result
  }

  func value(_ row: [SQLValue], _ context: ExecutionContext) throws(EngineError) -> SQLValue {
    let value = try operand.value(row, context)
    if let result = kernel?.cast(value) { return result }
    var evaluation = context.session.evaluation
    return try cast(value, &evaluation)
  }
}

final class DomainEvaluator: Evaluator {
  let operand: any Evaluator
  let type: SQLType

  init(_ operand: any Evaluator, _ type: SQLType) {
    self.operand = operand
    self.type = type
  }

  func evaluate(_ batch: Batch, _ context: ExecutionContext) throws(EngineError)
    -> ColumnVector
  {
    let column = try operand.evaluate(batch, context)
    // Use a copy, because the check expressions use the session's evaluation context.
    var evaluation = context.session.evaluation
    for row in 0..<batch.count {
      try context.session.typeCatalog.checkDomain(column[row], type: type.id, &evaluation)
    }
    return column
  }
}
