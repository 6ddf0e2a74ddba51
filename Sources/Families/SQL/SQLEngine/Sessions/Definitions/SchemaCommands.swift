import EngineAPI
import SQLSyntax

/// Runs CREATE SCHEMA and the statements nested in it.
struct SchemaCommands {
  let session: SQLSession

  func createSchema(_ statement: CreateSchemaStatement, _ values: [SQLValue])
    throws(EngineError) -> Outcome
  {
    let owner = try statement.authorization.map { (role) throws(EngineError) in
      try session.owners.ownerID(role)
    }
    let name =
      statement.name?.text ?? owner.flatMap { session.roles.role($0)?.name }
      ?? session.roles.currentUser
    guard
      session.roles.isSuperuser
        || session.privileges.hasPrivilege(
          .create, session.databaseID, as: session.roles.current.id)
    else {
      throw .sql(.insufficientPrivilege, "permission denied for database \(session.databaseName)")
    }
    if session.names.schema(named: name) != nil {
      guard statement.ifNotExists else {
        throw .sql(.duplicateSchema, "schema \"\(name)\" already exists")
      }
      session.notice("schema \"\(name)\" already exists, skipping", code: .duplicateSchema)
      return session.tag("CREATE SCHEMA")
    }
    let id = session.database.newObjectID()
    session.catalogEditor.put(
      .schema(SchemaDefinition(id: id, name: name, database: session.databaseID)))
    if let owner { session.owners.setOwner(of: id, to: owner) }
    let before = session.settings
    let path = Deparser.quoted(name) + ", " + (session.setting("search_path") ?? "public")
    session.settings.put("search_path", path, isLocal: false)
    if let owner { session.security.definers.append(owner) }
    defer {
      if owner != nil { session.security.definers.removeLast() }
      session.settings = before
    }
    for element in statement.elements.sorted(by: { $0.definitionRank < $1.definitionRank }) {
      _ = try session.perform(element, values)
    }
    return session.tag("CREATE SCHEMA")
  }
}

extension Statement {
  /// The order in which CREATE SCHEMA runs its nested statements, dependencies first.
  fileprivate var definitionRank: Int {
    switch self {
    case .createSequence: 0
    case .createTable: 1
    case .createView: 2
    case .createIndex: 3
    case .createTrigger: 4
    default: 5
    }
  }
}
