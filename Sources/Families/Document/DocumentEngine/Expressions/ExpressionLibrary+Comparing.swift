import EngineAPI

/// Comparison, bitwise and type operators.
extension ExpressionLibrary {
  /// Compares two values. A missing value sorts as undefined, before null.
  @inline(__always)
  static func compare(_ a: BSONValue?, _ b: BSONValue?) -> Int {
    BSONOrder.compare(a ?? .undefined, b ?? .undefined)
  }

  /// Compares two values, using `collation` for strings.
  static func compare(_ a: BSONValue?, _ b: BSONValue?, _ collation: Collation?) -> Int {
    guard let collation else { return compare(a, b) }
    let keys = [a, b].map { KeyInterval.key($0 ?? .undefined, collation) }
    return keys[0].withUnsafeBytes { a in keys[1].withUnsafeBytes { BSONOrder.compare(a, $0) } }
  }

  static let comparisons: [String: ExpressionOperator] = [
    "$cmp": .two { (a, b) throws(EngineError) in .int32(Int32(compare(a, b).signum())) },
    "$eq": .two { (a, b) throws(EngineError) in .bool(compare(a, b) == 0) },
    "$ne": .two { (a, b) throws(EngineError) in .bool(compare(a, b) != 0) },
    "$gt": .two { (a, b) throws(EngineError) in .bool(compare(a, b) > 0) },
    "$gte": .two { (a, b) throws(EngineError) in .bool(compare(a, b) >= 0) },
    "$lt": .two { (a, b) throws(EngineError) in .bool(compare(a, b) < 0) },
    "$lte": .two { (a, b) throws(EngineError) in .bool(compare(a, b) <= 0) },
  ]

  /// Returns the collation-aware variant of an operator, or nil if the operator does not compare
  /// strings.
  static func collated(_ name: String, _ collation: Collation) -> ExpressionOperator? {
    @Sendable func order(_ a: BSONValue?, _ b: BSONValue?) -> Int { compare(a, b, collation) }
    func test(_ accepts: @escaping @Sendable (Int) -> Bool) -> ExpressionOperator {
      .two { (a, b) throws(EngineError) in .bool(accepts(order(a, b))) }
    }
    switch name {
    case "$cmp": return .two { (a, b) throws(EngineError) in .int32(Int32(order(a, b).signum())) }
    case "$eq": return test { $0 == 0 }
    case "$ne": return test { $0 != 0 }
    case "$gt": return test { $0 > 0 }
    case "$gte": return test { $0 >= 0 }
    case "$lt": return test { $0 < 0 }
    case "$lte": return test { $0 <= 0 }
    case "$in":
      return .two { (value, list) throws(EngineError) in
        guard let elements = list?.array else { return try isElement(value, list) }
        return .bool(elements.contains { order(value, $0) == 0 })
      }
    default: return nil
    }
  }

  static let conditions: [String: ExpressionOperator] = [
    "$not": .one { (value) throws(EngineError) in .bool(!(value?.isTrue ?? false)) },
    "$type": .one { (value) throws(EngineError) in .string(typeName(value)) },
    "$isNumber": .one { (value) throws(EngineError) in .bool(value?.isNumber ?? false) },
    "$isArray": .one { (value) throws(EngineError) in .bool(value?.array != nil) },
  ]

  static let bits: [String: ExpressionOperator] = [
    "$bitAnd": fold("$bitAnd", -1, &), "$bitOr": fold("$bitOr", 0, |),
    "$bitXor": fold("$bitXor", 0, ^),
    "$bitNot": .one { (value) throws(EngineError) in
      switch value {
      case .int32(let number)?: return .int32(~number)
      case .int64(let number)?: return .int64(~number)
      default:
        if try number(value, "$bitNot") == nil { return .null }
        throw .server(
          .typeMismatch, "$bitNot only supports int and long, not: \(typeName(value)).")
      }
    },
  ]

  private static func fold(
    _ name: String, _ start: Int64, _ body: @escaping @Sendable (Int64, Int64) -> Int64
  ) -> ExpressionOperator {
    ExpressionOperator(ExpressionOperator.anyCount) { (operands, _) throws(EngineError) in
      var (result, isLong, hasNull) = (start, false, false)
      for operand in operands {
        switch operand {
        case .int32(let number)?: result = body(result, Int64(number))
        case .int64(let number)?:
          isLong = true
          result = body(result, number)
        default:
          guard isNull(operand) else {
            throw .server(.typeMismatch, "\(name) only supports int and long operands.")
          }
          hasNull = true
        }
      }
      if hasNull { return .null }
      return isLong ? .int64(result) : .int32(Int32(truncatingIfNeeded: result))
    }
  }
}
