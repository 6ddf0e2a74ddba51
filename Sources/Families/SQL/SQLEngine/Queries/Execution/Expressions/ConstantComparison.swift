import EngineAPI

/// Compares a column with a constant in a tight loop over its storage, as in `x < 24`, `day >= DATE
/// '1995-01-01' + INTERVAL '1 year'` or `name = 'abc'`.
///
/// Cases without a specialized loop fall back to the general call evaluator.
final class ConstantComparison: Evaluator {
  private let general: CallEvaluator
  private let operand: any Evaluator
  private let constant: any Evaluator
  private let loops: ComparisonLoops

  /// - Returns: nil if the call is not a supported comparison with a constant.
  init?(_ call: BoundCall, _ general: CallEvaluator) {
    guard call.isOperator, call.arguments.count == 2, let test = ComparisonTest(call.name) else {
      return nil
    }
    let isMirrored = call.arguments[0].isFixed
    guard isMirrored != call.arguments[1].isFixed else { return nil }
    let operandIndex = isMirrored ? 1 : 0
    operand = general.arguments[operandIndex]
    constant = general.arguments[1 - operandIndex]
    loops = ComparisonLoops(
      test: isMirrored ? test.mirrored : test, operandType: call.arguments[operandIndex].type.id,
      constantType: call.arguments[1 - operandIndex].type.id)
    self.general = general
    // The operand may be evaluated twice, so it must not be volatile.
    guard !call.arguments[operandIndex].isVolatile else { return nil }
    let isDay = loops.operandType == .date && loops.constantType == .timestamp
    guard isDay || call.vectorBody != nil else { return nil }
  }

  func value(_ row: [SQLValue], _ context: ExecutionContext) throws(EngineError) -> SQLValue {
    try general.value(row, context)
  }

  func evaluate(_ batch: Batch, _ context: ExecutionContext) throws(EngineError)
    -> ColumnVector
  {
    guard batch.count > 4 else { return try general.evaluate(batch, context) }
    let value = try value(of: constant, context)
    let column = try operand.evaluate(batch, context)
    guard let result = loops.compare(column, value) else {
      return try general.evaluate(batch, context)
    }
    return ColumnVector(.bools(result), nulls: column.nulls)
  }

  private func value(of constant: any Evaluator, _ context: ExecutionContext) throws(EngineError)
    -> SQLValue
  {
    let key = ObjectIdentifier(self)
    if let known = context.operatorState.constants[key] { return known[0] }
    let value = try constant.value([], context)
    context.operatorState.constants[key] = ColumnVector(.values([value]))
    return value
  }

  func trueRows(_ batch: Batch, _ context: ExecutionContext) throws(EngineError) -> [Int] {
    guard batch.count > 4, let found = try test(context)?.rows(batch, nil) else {
      return try evaluate(batch, context).trueRows
    }
    return found
  }

  func test(_ context: ExecutionContext) throws(EngineError) -> RowTest? {
    guard let columnIndex = operand.columnIndex else { return nil }
    let value = try value(of: constant, context)
    let unpacked = RowTest(ofColumnAt: columnIndex) { [loops] in
      loops.rows(in: $0, among: $1, value)
    }
    return RowTest { [loops] page, rows in
      page.packedColumn(columnIndex).flatMap { loops.rows(in: $0, among: rows, value) }
        ?? unpacked.rowsOfPage(&page, rows)
    }
  }
}
