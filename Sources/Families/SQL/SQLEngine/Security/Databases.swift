import Core
import SQLSyntax

/// CREATE DATABASE, and going from one to another.
///
/// All databases lie in one catalog. A schema belongs to the database in which it was made, and a
/// session finds those of its own only: names in two databases have nothing to do with each other.
/// The system's schemas are everybody's.
///
///     postgres   public (2200) · app (16390)
///     shop       public (16401)
///
/// Differs from PostgreSQL: a transaction may go on in another database, and a template is not
/// copied.
extension SQLSession {
  /// The one that is there before others are made.
  static let databaseName = "postgres"
  private static let templates = ["template0", "template1"]

  /// The database that the session is connected to; 0 for the first one.
  var databaseID: ObjectID {
    guard let name = settings.values["loupe.database"] else { return 0 }
    return catalog.find(.entry(.database), name, in: 0)?.id ?? 0
  }

  var databaseName: String { settings.values["loupe.database"] ?? Self.databaseName }

  /// Whether an object is in the database that the session is connected to, or in none: databases
  /// and roles are everybody's, and so is 0, which stands for the first database.
  func isHere(_ id: ObjectID) -> Bool {
    guard let object = catalog.objects[id] else { return id == 0 }
    switch object {
    case .schema where Catalog.isTemporary(id):
      return engine.sessions.contains {
        $0.temporarySchema == id && $0.databaseName == databaseName
      }
    case .schema, .extension: return object.schemaID == databaseID
    default: return object.schemaID == 0 || isHere(object.schemaID)
    }
  }

  /// The first one, and the templates that are the same, have the number 0: they are no entries.
  func databaseObject(named name: Identifier) throws(EngineError) -> CatalogObject {
    if name.text == Self.databaseName || Self.templates.contains(name.text) {
      return .entry(CatalogEntry(id: 0, kind: .database, name: name.text))
    }
    guard let found = catalog.find(.entry(.database), name.text, in: 0) else {
      throw .sql("3D000", "database \"\(name.text)\" does not exist", at: name.span)
    }
    return found
  }

  func createDatabase(_ statement: CreateDatabaseStatement) throws(EngineError) -> Outcome {
    try refuseBlock("CREATE DATABASE")
    let name = statement.name
    guard isSuperuser || currentRole.has(.createdb) else {
      throw .sql("42501", "permission denied to create database")
    }
    let isTaken =
      name.text == Self.databaseName || Self.templates.contains(name.text)
      || catalog.find(.entry(.database), name.text, in: 0) != nil
    if isTaken { throw .sql("42P04", "database \"\(name.text)\" already exists", at: name.span) }
    var owner: ObjectID?
    for option in statement.options {
      let value = option.value?.text ?? ""
      switch option.name.text {
      case "owner": owner = try ownerID(.named(Identifier(value)))
      case "encoding" where !["utf8", "utf-8", "unicode", "default"].contains(value.lowercased()):
        notices.append("texts are kept in UTF-8, whatever encoding a database asks for")
      case "template" where !Self.templates.contains(value) && value != "default":
        throw .unsupported("a database as a copy of another", at: option.name.span)
      default: break
      }
    }
    let id = database.newObjectID()
    put(.entry(CatalogEntry(id: id, kind: .database, name: name.text)))
    let schema = SchemaDefinition(id: database.newObjectID(), name: "public", database: id)
    put(.schema(schema))
    if let owner {
      setOwner(of: id, to: owner)
      setOwner(of: schema.id, to: owner)
    }
    return tag("CREATE DATABASE")
  }

  func dropDatabases(_ statement: DropStatement) throws(EngineError) -> Outcome {
    try refuseBlock("DROP DATABASE")
    for case .name(let name) in statement.objects {
      if [Self.databaseName, databaseName].contains(name.name.text) {
        throw .sql("55006", "cannot drop the currently open database", at: name.span)
      }
      guard let found = catalog.find(.entry(.database), name.name.text, in: 0) else {
        let message = "database \"\(name.name.text)\" does not exist"
        guard statement.ifExists else { throw .sql("3D000", message, at: name.span) }
        notices.append(message + ", skipping")
        continue
      }
      for other in engine.sessions where other !== self && other.databaseName == found.name {
        throw .sql(
          "55006", "database \"\(found.name)\" is being accessed by other users",
          detail: "Session \(other.name) is using the database.")
      }
      let preparedCount = engine.prepared.count { $0.state.database == found.id }
      if preparedCount > 0 {
        throw .sql(
          "55006", "database \"\(found.name)\" is being accessed by other users",
          detail: preparedCount == 1
            ? "There is 1 prepared transaction using the database."
            : "There are \(preparedCount) prepared transactions using the database.")
      }
      let before = notices
      let schemas = catalog.sorted.filter {
        if case .schema(let schema) = $0 { schema.database == found.id } else { false }
      }
      let extensions = catalog.sorted.filter { object in
        if case .extension(let item) = object {
          schemas.contains { $0.id == item.schema }
        } else {
          false
        }
      }
      try drop((schemas + extensions).map { .object($0.id) }, isCascade: true)
      notices = before
      for slot in database.slots.values.filter({ $0.database == found.id }).map(\.name).sorted() {
        database.slots[slot] = nil
        database.log.append(.dropped(slot))
      }
      try drop([.object(found.id)], isCascade: true)
    }
    return tag("DROP DATABASE")
  }

  /// `\connect NAME ROLE`: the session is as a new one there.
  func connect(to name: String?, as role: String?) throws(EngineError) -> Outcome {
    try refuseBlock("\\connect")
    let target = name ?? databaseName
    if target != Self.databaseName, !Self.templates.contains(target),
      catalog.find(.entry(.database), target, in: 0) == nil
    {
      throw .sql("3D000", "database \"\(target)\" does not exist")
    }
    let name = role ?? sessionUser
    guard let user = self.role(named: name) else {
      throw .sql("28000", "role \"\(name)\" does not exist")
    }
    cursors = [:]
    prepared = [:]
    sequenceValues = [:]
    lastSequence = nil
    try dropTemporaries()
    var fresh = Settings()
    if target != Self.databaseName, !Self.templates.contains(target) {
      fresh.put("loupe.database", target, isLocal: false)
    }
    settings = fresh
    if user.id != Role.superuserID {
      settings.put("loupe.user", String(user.id), isLocal: false)
      choose(user, "session_authorization", isLocal: false)
    }
    return .tag(
      "You are now connected to database \"\(target)\" as user \"\(user.name)\".", notices: [])
  }
}
