import EngineAPI

/// Evaluates the volatile operand of a simple CASE, NULLIF, IN or a row comparison once for each
/// row, and passes it to the rest of the expression as its first column.
///
/// **Source:** PostgreSQL 15, `CaseTestExpr`.
final class SharedOperandEvaluator: Evaluator {
  private let operand: any Evaluator
  private let body: any Evaluator

  init(operand: any Evaluator, body: any Evaluator) { (self.operand, self.body) = (operand, body) }

  func evaluate(_ batch: Batch, _ context: ExecutionContext) throws(EngineError) -> ColumnVector {
    let columns = [try operand.evaluate(batch, context)] + batch.columns
    return try body.evaluate(Batch(columns: columns, count: batch.count), context)
  }

  func value(_ row: [SQLValue], _ context: ExecutionContext) throws(EngineError) -> SQLValue {
    try body.value([operand.value(row, context)] + row, context)
  }
}

extension BoundExpression {
  /// Marks a volatile operand that several comparisons repeat. The mark is an implicit cast
  /// that changes nothing, so stored definitions keep their format.
  var asSharedOperand: BoundExpression {
    isVolatile ? .cast(self, to: type, isExplicit: false) : self
  }

  /// Replaces a repeated volatile operand with a column; nil if the expression has none.
  func extractingOperand(as id: ColumnID) -> (operand: BoundExpression, body: BoundExpression)? {
    switch self {
    case .nullIf(let value, .call(var equality), let type) where value.isVolatile:
      equality.arguments[0] = .column(id, value.type)
      return (value, .nullIf(equality.arguments[0], .call(equality), type))
    case .conditional(var branches, let otherwise, let type):
      var operands: [BoundExpression] = []
      for index in branches.indices {
        guard case .call(var equality) = branches[index].condition,
          let (operand, rest) = equality.arguments.first?.extractingMarked(as: id),
          operands.first?.matches(operand) != false
        else { return nil }
        operands.append(operand)
        equality.arguments[0] = rest
        branches[index].condition = .call(equality)
      }
      return operands.first.map { ($0, .conditional(branches, otherwise: otherwise, type)) }
    case .or(let arms) where arms.count == 2:
      // A row comparison: `a < x OR a = x AND …`.
      guard case .call(var order) = arms[0], case .and(let tie) = arms[1], tie.count == 2,
        case .call(var equality) = tie[0]
      else { return nil }
      for (side, pair) in zip(order.arguments, equality.arguments).enumerated() {
        guard let (operand, first) = pair.0.extractingMarked(as: id),
          let (other, second) = pair.1.extractingMarked(as: id), operand.matches(other)
        else { continue }
        (order.arguments[side], equality.arguments[side]) = (first, second)
        return (operand, .or([.call(order), .and([.call(equality), tie[1]])]))
      }
      return nil
    default: return nil
    }
  }

  /// Looks through the conversions that the comparison has added.
  private func extractingMarked(as id: ColumnID) -> (BoundExpression, BoundExpression)? {
    guard case .cast(let inner, let type, isExplicit: false) = self else { return nil }
    if inner.type == type, inner.type.collation == type.collation {
      return inner.isVolatile ? (inner, .column(id, type)) : nil
    }
    guard let (operand, rest) = inner.extractingMarked(as: id) else { return nil }
    return (operand, .cast(rest, to: type, isExplicit: false))
  }
}
