import EngineAPI
import SQLSyntax

/// Runs CREATE DATABASE, ALTER DATABASE and DROP DATABASE.
///
/// **Source:** PostgreSQL 15, manual, the reference pages of these statements.
struct DatabaseCommands {
  let session: SQLSession

  /// How long a statement waits for other sessions to leave a database.
  private static let disconnectTimeoutMilliseconds: Int64 = 5000

  func existing(_ name: Identifier) throws(EngineError) -> DatabaseDefinition {
    guard let found = session.catalog.database(named: name.text) else {
      throw .sql(.invalidCatalogName, "database \"\(name.text)\" does not exist", at: name.span)
    }
    return found
  }

  func databaseObject(named name: Identifier) throws(EngineError) -> CatalogObject {
    try existing(name).securedObject
  }

  // MARK: - CREATE DATABASE

  func createDatabase(_ statement: CreateDatabaseStatement) throws(EngineError) -> Outcome {
    try session.preventInTransactionBlock("CREATE DATABASE")
    let options = try DatabaseOptions(statement.options, isCreation: true)
    try requireCreateDatabasePrivilege("create database")
    var owner = session.roles.current.id
    if let name = options["owner"] { owner = try session.owners.ownerID(.named(Identifier(name))) }
    let template = try template(named: options["template"] ?? "template1")
    let builtIn = session.catalog.find(.entry(.database), statement.name.text, in: 0)?.id
    var new = DatabaseDefinition(
      oid: builtIn ?? session.database.newObjectID(), name: statement.name.text)
    if builtIn != nil { new.state = .recreated }
    try options.apply(to: &new)
    try options.applyInitial(to: &new, from: template)
    try rejectDuplicateName(statement.name)
    try awaitOtherSessions(from: template, called: "source database")
    for notice in options.notices { session.notices.append(notice) }
    let copy = DatabaseCopy(of: template.id, into: new.id, session)
    new.copiedOIDs = copy.oids.text
    session.catalogEditor.putCopy(.entry(new.entry))
    session.owners.setOwner(of: new.id, to: owner)
    try copy.run()
    if let schema = session.catalog.schema(named: "public", in: new.id),
      let original = session.catalog.schema(named: "public", in: template.id)
    {
      session.owners.setOwner(of: schema, to: session.privileges.owner(of: original))
    }
    return session.tag("CREATE DATABASE")
  }

  func requireCreateDatabasePrivilege(_ action: String) throws(EngineError) {
    guard session.roles.isSuperuser || session.roles.current.has(.createdb) else {
      throw .sql(.insufficientPrivilege, "permission denied to \(action)")
    }
  }

  private func template(named name: String) throws(EngineError) -> DatabaseDefinition {
    guard let template = session.catalog.database(named: name) else {
      throw .sql(.invalidCatalogName, "template database \"\(name)\" does not exist")
    }
    guard template.isTemplate || session.privileges.owns(template.securedObject) else {
      throw .sql(.insufficientPrivilege, "permission denied to copy database \"\(name)\"")
    }
    return template
  }

  private func rejectDuplicateName(_ name: Identifier) throws(EngineError) {
    guard session.catalog.database(named: name.text) != nil else { return }
    throw .sql(.duplicateDatabase, "database \"\(name.text)\" already exists", at: name.span)
  }

  // MARK: - ALTER DATABASE

  func alterDatabase(_ statement: AlterDatabaseStatement) throws(EngineError) -> Outcome {
    var database = try existing(statement.name)
    try DatabaseOptions(statement.options, isCreation: false).apply(to: &database)
    guard database.allowsConnections || database.id != session.databaseID else {
      throw .sql(.invalidParameterValue, "cannot disallow connections for current database")
    }
    if statement.refreshesCollationVersion { session.notice("version has not changed") }
    session.catalogEditor.put(.entry(database.entry))
    return session.tag("ALTER DATABASE")
  }

  func rename(_ name: Identifier, to newName: Identifier) throws(EngineError) {
    var database = try existing(name)
    try requireCreateDatabasePrivilege("rename database")
    try rejectDuplicateName(newName)
    guard database.id != session.databaseID else {
      throw .sql(.featureNotSupported, "current database cannot be renamed")
    }
    if database.isBuiltIn { throw .unsupported("renaming the database \(database.name)") }
    guard session.catalog.find(.entry(.database), newName.text, in: 0) == nil else {
      throw .unsupported("renaming a database to \(newName.text)")
    }
    try awaitOtherSessions(from: database)
    database.name = newName.text
    session.catalogEditor.put(.entry(database.entry))
  }

  func comment(on name: Identifier, _ text: String?) throws(EngineError) {
    var database = try existing(name)
    database.comment = text
    session.catalogEditor.put(.entry(database.entry))
  }

  // MARK: - DROP DATABASE

  func dropDatabase(_ statement: DropStatement) throws(EngineError) -> Outcome {
    try session.preventInTransactionBlock("DROP DATABASE")
    guard case .name(let name)? = statement.objects.first else {
      throw .internalError("DROP DATABASE without a name")
    }
    if statement.ifExists, session.catalog.database(named: name.name.text) == nil {
      session.notice("database \"\(name.name.text)\" does not exist, skipping")
      return session.tag("DROP DATABASE")
    }
    let database = try existing(name.name)
    if database.isTemplate { throw .sql(.wrongObjectType, "cannot drop a template database") }
    guard database.id != session.databaseID else {
      throw .sql(.objectInUse, "cannot drop the currently open database", at: name.span)
    }
    if statement.isForced { try terminateSessions(in: database) }
    try awaitOtherSessions(from: database)
    try remove(database)
    let slots = session.database.slots.values.filter { $0.database == database.id }
    for slot in slots.map(\.name).sorted() {
      session.database.slots[slot] = nil
      session.database.log.append(.dropped(slot))
    }
    return session.tag("DROP DATABASE")
  }

  private func remove(_ database: DatabaseDefinition) throws(EngineError) {
    let catalog = session.catalog
    let settings = catalog.storedSettings.filter { $0.scope.database == database.id }.map(\.id)
    let rules = session.privileges.accessRules(of: database.id).map { [$0.id] } ?? []
    for id in catalog.contents(ofDatabase: database.id).reversed().map(\.id) + settings + rules {
      session.catalogEditor.remove(id)
    }
    guard database.isBuiltIn else {
      return try session.dropper.dropQuietly([.object(database.oid)])
    }
    var dropped = DatabaseDefinition(oid: database.oid, name: database.name)
    dropped.state = .dropped
    session.catalogEditor.putCopy(.entry(dropped.entry))
  }

  /// A session at the prompt starts in the initial database, even if that has been dropped.
  /// - Throws: 3D000 if it has created an object there.
  func requireExistingDatabase(for changes: ArraySlice<CatalogChange>) throws(EngineError) {
    let catalog = session.catalog
    guard changes.contains(where: { $0.after.map(catalog.scope) == .database(0) }),
      catalog.database(0) == nil
    else { return }
    throw .sql(
      .invalidCatalogName, "database \"\(Catalog.defaultDatabaseName)\" does not exist",
      hint: "Create it again, or use \\connect to switch to another database.")
  }

  private func terminateSessions(in database: DatabaseDefinition) throws(EngineError) {
    let count = preparedCount(in: database)
    guard count == 0 else {
      throw .sql(
        .objectInUse, "database \"\(database.name)\" is being used by prepared transactions",
        detail: Self.users(sessionCount: 0, preparedCount: count))
    }
    let others = session.engine.sessions(in: database, besides: session)
    for other in others { try session.signals.requirePermission(to: .terminate, other) }
    for other in others { session.engine.terminate(other) }
  }

  // MARK: - Other sessions

  /// Waits until no other session or prepared transaction uses a database. Only a driver's
  /// statement waits, because no session can leave while a person waits at the prompt.
  /// - Throws: 55006.
  private func awaitOtherSessions(
    from database: DatabaseDefinition, called word: String = "database"
  )
    throws(EngineError)
  {
    let others = session.engine.sessions(in: database, besides: session)
    let preparedCount = preparedCount(in: database)
    guard !others.isEmpty || preparedCount > 0 else { return }
    if session.isDriver, !others.isEmpty, let run = session.run {
      let end = run.startMilliseconds + Self.disconnectTimeoutMilliseconds
      if session.engine.environment.time.nowMilliseconds < end {
        try session.wait(for: .disconnection(database: database.id, untilMilliseconds: end))
        try session.definitionRun?.requireCurrentCatalog()
        return try awaitOtherSessions(from: database, called: word)
      }
    }
    let atPrompt = others.first { !$0.isDriver }
    throw .sql(
      .objectInUse, "\(word) \"\(database.name)\" is being accessed by other users",
      hint: atPrompt.map { "Session \($0.name) at Loupe's prompt is connected to it." },
      detail: Self.users(sessionCount: others.count, preparedCount: preparedCount))
  }

  private func preparedCount(in database: DatabaseDefinition) -> Int {
    session.engine.prepared.count { $0.state.database == database.id }
  }

  private static func users(sessionCount: Int, preparedCount: Int) -> String {
    if sessionCount > 0, preparedCount > 0 {
      return "There are \(sessionCount) other session(s) and \(preparedCount) prepared "
        + "transaction(s) using the database."
    }
    let count = sessionCount + preparedCount
    let noun = sessionCount > 0 ? "other session" : "prepared transaction"
    return "There \(count == 1 ? "is 1 \(noun)" : "are \(count) \(noun)s") using the database."
  }
}

extension SQLEngine {
  func sessions(in database: DatabaseDefinition, besides excluded: SQLSession) -> [SQLSession] {
    connectedSessions.filter { $0 !== excluded && $0.databaseName == database.name }
  }
}
