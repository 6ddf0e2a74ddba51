import EngineAPI

/// The `lo` extension: a domain over `oid`, and a trigger function that unlinks the large object
/// in a column when its row is deleted or refers to another one.
///
/// **Source:** PostgreSQL 15, manual, appendix "lo".
enum LargeObjectExtension {
  static let bundle = BundledExtension(
    name: "lo", version: "1.1", comment: "Large Object maintenance", types: [.largeObject])

  /// Triggers refer to their function by its object ID, so the functions are catalog objects.
  static func createFunctions(of bundle: ObjectID, in schema: ObjectID, _ session: SQLSession)
    throws(EngineError)
  {
    let signatures: [(name: String, arguments: [TypeID], result: TypeID)] = [
      ("lo_oid", [.largeObject], .oid), ("lo_manage", [], .trigger),
    ]
    for (name, arguments, result) in signatures {
      var routine = Routine.native(
        session.database.newObjectID(), name, in: schema, arguments, result: result, symbol: name)
      routine.referencedObjects = [bundle]
      if result == .oid { routine.volatility = .immutable }
      try session.types.put(companion: routine)
    }
  }

  /// `lo_manage`.
  static func fire(_ call: TriggerCall, _ session: SQLSession) throws(EngineError) -> SQLValue {
    let variables = Dictionary(uniqueKeysWithValues: zip(TriggerCall.names, call.values))
    let trigger = variables["tg_name"]?.string ?? ""
    guard variables["tg_level"]?.string == "ROW" else {
      throw .internalError("\(trigger): must be fired for row")
    }
    guard case .array(let arguments)? = variables["tg_argv"],
      let column = arguments.elements.first?.string
    else { throw .internalError("\(trigger): no column name provided in the trigger definition") }
    guard let index = call.fields.firstIndex(where: { $0.name == column }) else {
      throw .internalError("\(trigger): column \"\(column)\" does not exist")
    }
    func object(in row: String) -> Int64? {
      guard case .record(let record)? = variables[row], case .int(let id) = record.values[index]
      else { return nil }
      return id
    }
    if let old = object(in: "old"), old != object(in: "new") {
      try LargeObjectFunctions(store: LargeObjectStore(session: session)).unlink(old)
    }
    if case .record(let new)? = variables["new"] { return .record(new) }
    return variables["old"] ?? .null
  }
}
