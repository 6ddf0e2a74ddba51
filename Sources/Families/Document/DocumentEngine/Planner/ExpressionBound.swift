/// What an `$expr` says of one field, so that an index on it can be used: `{$gt: ["$a", 5]}`.
///
/// Expressions compare values of all types, and arrays as a whole. So the interval goes on to the
/// ends of the index, and fields that hold arrays are left out.
///
/// **Source:** MongoDB 7.0 manual, "$expr (aggregation), Behavior".
struct ExpressionBound {
  let path: String
  let comparison: Condition.Comparison
  let value: BSONValue

  /// What must hold wherever an expression does.
  static func all(in expression: BSONValue) -> [ExpressionBound] {
    guard let document = expression.document,
      let (name, operand) = document.first(where: { _ in true }),
      let operands = operand.array
    else { return [] }
    if name == "$and" { return operands.flatMap(all) }
    guard operands.count == 2, let comparison = comparisons[name] else { return [] }
    if let path = path(operands[0]), isBound(operands[1]) {
      return [ExpressionBound(path: path, comparison: comparison, value: operands[1])]
    }
    guard let path = path(operands[1]), isBound(operands[0]) else { return [] }
    return [ExpressionBound(path: path, comparison: comparison.mirrored, value: operands[0])]
  }

  private static let comparisons: [String: Condition.Comparison] = [
    "$eq": .equal, "$gt": .greater, "$gte": .greaterOrEqual, "$lt": .less, "$lte": .lessOrEqual,
  ]

  private static func path(_ operand: BSONValue) -> String? {
    guard case .string(let text) = operand, text.hasPrefix("$"), !text.hasPrefix("$$") else {
      return nil
    }
    // `a.0` is the first element to an index, and a field named 0 to an expression.
    let steps = text.utf8.dropFirst().split(separator: UInt8(ascii: "."))
    let hasNumber = steps.contains { $0.allSatisfy { UInt8(ascii: "0")...UInt8(ascii: "9") ~= $0 } }
    return hasNumber ? nil : String(text.dropFirst())
  }

  /// Missing fields have the keys of null, and are less than all that stands here.
  private static func isBound(_ operand: BSONValue) -> Bool {
    switch operand {
    case .int32, .int64, .double, .decimal128, .bool, .date, .objectID: true
    case .string(let text): !text.hasPrefix("$")
    default: false
    }
  }
}

extension Condition.Comparison {
  /// The same with both sides changed: `5 > a` is `a < 5`.
  fileprivate var mirrored: Condition.Comparison {
    switch self {
    case .equal: .equal
    case .less: .greater
    case .lessOrEqual: .greaterOrEqual
    case .greater: .less
    case .greaterOrEqual: .lessOrEqual
    }
  }
}
