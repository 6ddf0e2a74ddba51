import EngineAPI
import SQLSyntax

/// Type modifiers: the numbers in parentheses after a type name.
enum TypeModifiers {
  /// Encodes the numbers as a PostgreSQL typmod.
  static func encode(_ numbers: [Int], _ type: TypeID, typeName: String, at span: SyntaxSpan)
    throws(EngineError) -> Int32
  {
    guard let first = numbers.first else { return SQLType.noModifier }
    switch type {
    case .varchar, .bpchar:
      guard first >= 1 else {
        throw .sql(
          .invalidParameterValue,
          "length for type \(type == .varchar ? "varchar" : "char") must be at least 1",
          at: span)
      }
      guard first <= 10_485_760 else {
        throw .sql(
          .invalidParameterValue,
          "length for type \(type == .varchar ? "varchar" : "char") cannot exceed 10485760",
          at: span)
      }
      return Int32(first) + 4
    case .numeric:
      let scale = numbers.count > 1 ? numbers[1] : 0
      guard first >= 1, first <= 1000 else {
        throw .sql(
          .invalidParameterValue, "NUMERIC precision \(first) must be between 1 and 1000", at: span)
      }
      guard scale >= -1000, scale <= 1000 else {
        throw .sql(
          .invalidParameterValue, "NUMERIC scale \(scale) must be between -1000 and 1000", at: span)
      }
      return SQLType.numeric(precision: first, scale: scale).modifier
    case .time, .timetz, .timestamp, .timestamptz: return Int32(max(0, min(first, 6)))
    case .interval: return Int32(0x7FFF << 16 | max(0, min(first, 6)))
    case .bit, .varbit:
      guard first >= 1 else {
        throw .sql(
          .invalidParameterValue, "length for type \(typeName) must be at least 1", at: span)
      }
      guard first <= 83_886_080 else {
        throw .sql(
          .invalidParameterValue, "length for type \(typeName) cannot exceed 83886080", at: span)
      }
      return Int32(first)
    case .vector:
      guard numbers.count == 1 else {
        throw .sql(.invalidParameterValue, "invalid type modifier", at: span)
      }
      guard (1...StoredVector.dimensionCountMax).contains(first) else {
        let rule =
          first < 1 ? "must be at least 1" : "cannot exceed \(StoredVector.dimensionCountMax)"
        throw .sql(.invalidParameterValue, "dimensions for type vector \(rule)", at: span)
      }
      return Int32(first)
    default:
      throw .sql(.syntaxError, "type modifier is not allowed for type \"\(typeName)\"", at: span)
    }
  }
}
