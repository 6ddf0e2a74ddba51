import EngineAPI

/// Converts a value to a target type and applies its type modifier.
/// - Parameter isExplicit: an explicit cast truncates an overlong value; an implicit cast rejects
///   it.
typealias CastBody =
  @Sendable (
    SQLValue, _ source: SQLType, _ target: SQLType, _ isExplicit: Bool,
    inout EvaluationContext
  ) throws(EngineError) -> SQLValue

/// A cast: either a row of pg_cast or an automatic I/O conversion through text.
struct CastDefinition: Sendable {
  enum Method: Sendable {
    /// The types are binary coercible, so the value is unchanged.
    case relabel
    case convert(CastBody)
    /// An I/O conversion: the value is formatted as text and parsed as the target type.
    case throughText
    /// The cast calls a user-defined function.
    case routine(UInt32)
  }

  var source: TypeID
  var target: TypeID
  var context: CoercionContext
  var method: Method
}
