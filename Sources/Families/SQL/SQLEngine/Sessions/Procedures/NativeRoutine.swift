import EngineAPI
import SQLSyntax

/// A catalog routine in `LANGUAGE internal`. Its source is a symbol that selects Swift code.
///
/// Unlike a built-in function, it has an object ID and privileges, and may run statements. If
/// CREATE TYPE or CREATE EXTENSION defined it, it is dropped with that type or extension.
final class NativeRoutine: CompiledRoutine {
  private let routine: Routine
  private let largeObjects = LargeObjectStore.Plans()

  init(_ routine: Routine) { self.routine = routine }

  func value(_ arguments: [SQLValue], _ session: SQLSession, _ visibility: Visibility?)
    throws(EngineError) -> SQLValue
  {
    if routine.isStrict, arguments.contains(where: \.isNull) { return .null }
    switch routine.source {
    case "range_constructor2", "range_constructor3":
      return try RangeType(routine.result.id, session.access).range(arguments)
    case "multirange_constructor0", "multirange_constructor1", "multirange_constructor2":
      return try RangeType.multirange(arguments)
    case "lo_oid": return arguments[0]
    case "lo_manage":
      throw .sql(.featureNotSupported, "trigger functions can only be called as triggers")
    default:
      let store = LargeObjectStore(session: session, plans: largeObjects)
      return try LargeObjectFunctions(store: store, statementSnapshot: visibility)
        .call(routine.source, arguments)
    }
  }

  func rows(_ arguments: [SQLValue], _ session: SQLSession, _ visibility: Visibility?)
    throws(EngineError) -> [SQLValue]
  { [try value(arguments, session, visibility)] }
}

extension Routine {
  /// A function whose body is a ``NativeRoutine``.
  static func native(
    _ id: ObjectID, _ name: String, in schema: ObjectID, _ arguments: [TypeID], result: TypeID,
    symbol: String
  ) -> Routine {
    Routine(
      id: id, schema: schema, name: name, kind: .function,
      parameters: arguments.map { Parameter(name: "", mode: .input, type: SQLType($0)) },
      result: SQLType(result), language: .internal, body: .statements([]), source: symbol,
      isStrict: true)
  }
}
