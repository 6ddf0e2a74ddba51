import EngineAPI

/// Implicit conversions and type checks of bound expressions.
extension QueryExpression {
  typealias TypeOf = (QueryExpression) -> QueryType

  /// The unary operator that wraps the result of INTEGER arithmetic at 32 bits, as Java does.
  static let wrapSign = "WRAP"

  /// The operands of a comparison, except NULL.
  private var comparedOperands: [QueryExpression] {
    switch self {
    case .isIn, .between: break
    case .binary(let sign, _, _) where ["=", "<>", "<", "<=", ">", ">="].contains(sign): break
    default: return []
    }
    return children.filter { $0 != .literal(.null) }
  }

  /// Adds the conversions that this expression needs. Its operands already have theirs.
  func withConversions(_ type: TypeOf) throws(EngineError) -> QueryExpression {
    switch self {
    case .binary("+", _, _), .binary("-", _, _), .binary("*", _, _):
      guard type(self) == .integer else { return self }
      // Wrapping once is enough for a chain of these operators.
      let chain = try mapped { if case .unary(Self.wrapSign, let inner) = $0 { inner } else { $0 } }
      return .unary(Self.wrapSign, chain)
    case .element(let inner, .literal(.text(let name))):
      // Field names ignore case, unlike the keys of a map.
      guard case .structure = type(inner) else { return self }
      return .field(inner, name)
    case .choice(let cases, let otherwise):
      let values = Self.widened(cases.map(\.value) + [otherwise ?? .literal(.null)], type)
      return .choice(zip(cases, values).map { ($0.condition, $1) }, otherwise: values.last)
    case .call(let name, let arguments)
    where ["ARRAY", "COALESCE", "IFNULL", "GREATEST", "LEAST"].contains(name):
      return .call(name, Self.widened(arguments, type))
    default:
      // A time, which may be a BIGINT such as ROWTIME, can be compared with a date in a string.
      guard comparedOperands.contains(where: { [.timestamp, .bigint].contains(type($0)) }) else {
        return self
      }
      return try mapped {
        guard case .literal(.text(let text)) = $0, let time = OffsetChoice.timestamp(text) else {
          return $0
        }
        return .literal(.integer(time))
      }
    }
  }

  /// Casts alternative values to a type that holds all of them.
  private static func widened(_ values: [QueryExpression], _ type: TypeOf) -> [QueryExpression] {
    let types = values.filter { $0 != .literal(.null) }.map(type)
    let widest = [QueryType.text, .double, .timestamp, .bigint].first(where: types.contains)
    guard let common = widest ?? types.first else { return values }
    return values.map { type($0) == common ? $0 : .cast($0, common) }
  }

  /// Describes the comparisons of types that are never equal.
  func mistakes(_ type: TypeOf) -> [String] {
    let types = comparedOperands.map(type)
    let other = types.first {
      $0.isNumber != types[0].isNumber || ($0 == .text) != (types[0] == .text)
    }
    if let other {
      return ["Cannot compare \(types[0].name) to \(other.name). Convert one with CAST."]
    }
    return children.flatMap { $0.mistakes(type) }
  }
}
