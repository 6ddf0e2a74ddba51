import EngineAPI
import SQLSyntax

/// Defines the functions that inspect the page model. As in PostgreSQL, they need a superuser.
enum PageFunction {
  typealias Rows = @Sendable ([SQLValue], SQLSession) throws(EngineError) -> [[SQLValue]]

  /// - Parameter columns: names and types, such as `lp int2, lp_off int2`.
  static func rows(_ signature: String, _ columns: String, _ body: @escaping Rows)
    -> FunctionDefinition
  {
    let outputs = columns.split(separator: ",").map { column in
      let words = column.split(separator: " ").map(String.init)
      return FunctionDefinition.Output(name: words[0], type: BuiltinTypes.byName[words[1]] ?? .text)
    }
    return systemSetFunction("\(signature) setof record", outputs: outputs, .volatile) {
      a, session, _ throws(EngineError) in
      try requireSuperuser(session, signature)
      return ListProducer(try body(a, session))
    }
  }

  static func scalar(
    _ signature: String,
    _ body: @escaping @Sendable ([SQLValue], SQLSession) throws(EngineError) -> SQLValue
  ) -> FunctionDefinition {
    sessionFunction(signature, .volatile) { a, session throws(EngineError) in
      try requireSuperuser(session, signature)
      return try body(a, session)
    }
  }

  private static func requireSuperuser(_ session: SQLSession, _ signature: String)
    throws(EngineError)
  {
    guard !session.roles.isSuperuser else { return }
    throw .sql(
      .insufficientPrivilege, "permission denied for function \(signature.prefix { $0 != "(" })")
  }

  /// The relation that a `regclass` or a name identifies.
  static func object(_ argument: SQLValue, _ session: SQLSession) throws(EngineError)
    -> CatalogObject
  {
    var id = argument.objectIDIfNumber
    if id == nil { id = try session.access.relationID(named: argument.string) }
    if let id, let object = session.catalog.objects[id] {
      guard session.onShards(of: id, \.number) != nil else { return object }
      throw .sql(
        .featureNotSupported,
        "reading the pages of \"\(object.name)\" is not supported in the router",
        hint: "They are on the shards. Use one of them, as in sql@n1.")
    }
    guard let id else { throw .undefinedTable(argument.string, at: .none) }
    throw .sql(.featureNotSupported, "the pages of relation \(id) are not modeled")
  }

  static func table(_ argument: SQLValue, _ session: SQLSession) throws(EngineError)
    -> (relation: Relation, heap: Heap)
  {
    let object = try object(argument, session)
    if case .relation(let relation) = object, !relation.isPartitioned,
      let heap = session.database.heaps[relation.heap]
    {
      return (relation, heap)
    }
    var hint: String?
    if case .index = object { hint = "Use bt_page_items with the name of the index." }
    throw .sql(.wrongObjectType, "\"\(object.name)\" is not a table with heap pages", hint: hint)
  }

  static func btree(_ argument: SQLValue, _ session: SQLSession) throws(EngineError)
    -> IndexPageReader
  {
    let object = try object(argument, session)
    guard case .index(let index) = object, let reader = IndexPageReader(index, session) else {
      throw .sql(.wrongObjectType, "\"\(object.name)\" is not a btree index")
    }
    return reader
  }

  static func block(_ argument: SQLValue, below count: Int, of name: String) throws(EngineError)
    -> Int
  {
    guard argument.integer >= 0 else { throw .sql(.invalidParameterValue, "invalid block number") }
    guard argument.integer < count else {
      throw .sql(
        .invalidParameterValue,
        "block number \(argument.integer) is out of range for relation \"\(name)\"")
    }
    return Int(argument.integer)
  }
}

extension SQLValue {
  fileprivate var objectIDIfNumber: ObjectID? { if case .int = self { objectID } else { nil } }
}
