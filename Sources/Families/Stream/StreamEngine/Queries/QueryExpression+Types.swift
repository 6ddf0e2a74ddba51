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
  /// - Parameter written: the expression before its names were bound.
  func withConversions(of written: QueryExpression, _ type: TypeOf) throws(EngineError)
    -> QueryExpression
  {
    switch self {
    case .binary("+", _, _), .binary("-", _, _), .binary("*", _, _):
      guard type(self) == .integer else { return self }
      // Wrapping once is enough for a chain of these operators.
      let chain = try mapped { if case .unary(Self.wrapSign, let inner) = $0 { inner } else { $0 } }
      return .unary(Self.wrapSign, chain)
    case .cast(let inner, let target, _):
      if target == .text, let text = inner.decimalText { return .literal(.text(text)) }
      return .cast(inner, target, from: type(inner))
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
    case .call("MAP", var parts):
      let indices = stride(from: 1, to: parts.count, by: 2)
      for (index, value) in zip(indices, Self.widened(indices.map { parts[$0] }, type)) {
        parts[index] = value
      }
      return .call("MAP", parts)
    case .isIn(let value, let list, let isNegated) where value != .literal(.null):
      let target = type(value)
      var all = [value] + list.map { $0.coerced(to: target) }
      switch target {
      case .array, .map, .structure: all = Self.widened(all, type)
      default: break
      }
      return try Self.isIn(all[0], Array(all.dropFirst()), isNegated: isNegated).withTimes(
        of: written, type)
    default: return try withTimes(of: written, type)
    }
  }

  /// Converts the strings that are compared with a time, which may be a BIGINT such as ROWTIME.
  private func withTimes(of written: QueryExpression, _ type: TypeOf) throws(EngineError)
    -> QueryExpression
  {
    let types = comparedOperands.map(type)
    guard types.contains(.timestamp) || types.contains(.bigint) else { return self }
    let isTime =
      types.contains(.timestamp)
      || written.children.contains {
        ["ROWTIME", "WINDOWSTART", "WINDOWEND"].contains($0.defaultName ?? "")
      }
    return try mapped { operand in
      guard case .literal(let value) = operand else {
        return types.contains(.timestamp) && type(operand) == .text
          ? .cast(operand, .timestamp) : operand
      }
      guard case .text(let text) = value, isTime || Int(text) == nil else { return operand }
      return operand.coerced(to: .timestamp)
    }
  }

  /// The digits of a decimal literal, with its trailing zeros.
  private var decimalText: String? {
    switch self {
    case .decimal(_, let digits):
      let text = String(digits.drop { $0 == "0" })
      return (text.hasPrefix(".") ? "0" : "") + text.dropLast(text.hasSuffix(".") ? 1 : 0)
    case .unary("-", .decimal(let number, _)):
      return children[0].decimalText.map { number == 0 ? $0 : "-" + $0 }
    default: return nil
    }
  }

  /// Converts a literal from or to a string, if it is a valid value of the target type.
  private func coerced(to target: QueryType) -> QueryExpression {
    if target == .text, let decimalText { return .literal(.text(decimalText)) }
    guard case .literal(let value) = self else { return self }
    if target == .text { return .literal(target.convert(value)) }
    guard case .text(let text) = value, !text.isEmpty else { return self }
    switch target {
    case .timestamp:
      let time = QueryValue.timestamp(text)
      return time.isNull ? self : .literal(time)
    case .integer, .bigint, .double:
      if let number = Int64(text.trimmed) { return .literal(.integer(number)) }
      return Double(text.trimmed).map { .literal(.double($0)) } ?? self
    case .boolean:
      let index = ["true", "yes", "false", "no"].firstIndex { $0.hasPrefix(text.lowercased()) }
      return index.map { .literal(.boolean($0 < 2)) } ?? self
    default: return self
    }
  }

  /// Casts alternative values to a type that holds all of them.
  private static func widened(_ values: [QueryExpression], _ type: TypeOf) -> [QueryExpression] {
    guard let first = values.first(where: { $0 != .literal(.null) }).map(type) else {
      return values
    }
    let coerced = values.map { $0.coerced(to: first) }
    let types = coerced.filter { $0 != .literal(.null) }.map(type)
    let common = types.contains(.text) ? .text : types.reduce(first) { $0.widened(for: $1) }
    if common == .text {
      return values.map { type($0) == .text ? $0 : .cast($0.coerced(to: .text), .text) }
    }
    return coerced.map { type($0) == common ? $0 : .cast($0, common, from: type($0)) }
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
