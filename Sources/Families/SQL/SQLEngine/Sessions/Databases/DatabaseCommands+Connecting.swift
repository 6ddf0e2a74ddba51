import EngineAPI
import SQLSyntax

extension DatabaseCommands {
  /// Handles `\connect NAME ROLE` or a driver's login: resets the session and enters a database.
  func connect(to name: String?, as role: String?) throws(EngineError) -> Outcome {
    try session.preventInTransactionBlock("\\connect")
    let target = try existing(Identifier(name ?? session.databaseName))
    let name = role ?? session.roles.sessionUser
    guard let user = session.roles.role(named: name) else {
      throw .sql(.invalidAuthorizationSpecification, "role \"\(name)\" does not exist")
    }
    try admit(user, to: target)
    try enter(target, as: user)
    return .tag(
      "You are now connected to database \"\(target.name)\" as user \"\(user.name)\".", notices: [])
  }

  /// Discards the session's state and moves it to a database, without any checks.
  func enter(_ database: DatabaseDefinition, as user: Role) throws(EngineError) {
    try session.releaseResources()
    var fresh = Settings()
    if database.id != 0 { fresh.put("loupe.database", database.name, isLocal: false) }
    session.settings = fresh
    if user.id != Role.superuserID {
      session.settings.put("loupe.user", String(user.id), isLocal: false)
      session.roleSwitch.choose(user, "session_authorization", isLocal: false)
    }
    session.activity = SessionActivity(startMicroseconds: session.engine.microseconds)
  }

  private func admit(_ user: Role, to database: DatabaseDefinition) throws(EngineError) {
    // Sessions track their database by name, so reject one that is being dropped or renamed.
    let isLeaving = session.engine.loggedCatalog.database(database.id)?.name != database.name
    guard database.allowsConnections, !isLeaving else {
      throw .sql(
        .objectNotInPrerequisiteState,
        "database \"\(database.name)\" is not currently accepting connections")
    }
    guard database.connectionLimit >= 0, !user.has(.superuser) else { return }
    guard session.engine.sessions(in: database, besides: session).count < database.connectionLimit
    else {
      throw .sql(.tooManyConnections, "too many connections for database \"\(database.name)\"")
    }
  }
}

extension SQLSession {
  /// Whether a driver has opened the session, rather than the prompt or a script.
  var isDriver: Bool { settings.values[SettingNames.client] != nil }

  /// Releases everything that outlives a transaction but not a connection.
  /// - Parameter dropsTemporaryTables: false leaves them until the session is closed.
  func releaseResources(dropsTemporaryTables: Bool = true) throws(EngineError) {
    cursors.removeAll()
    prepared.removeAll()
    sequences = SessionSequences()
    database.locks.releaseAll(owner: number) { _, holder in holder.isSessionLevel }
    if dropsTemporaryTables { try temporaryTables.dropAll() }
  }

  /// Runs code as a new session of a database would: the bodies of functions resolve their names
  /// there.
  func within<Failure>(database id: ObjectID, _ body: () throws(Failure) -> Void) throws(Failure) {
    let before = settings
    defer { settings = before }
    settings = Settings()
    if id != 0 { settings.put("loupe.database", catalog.database(id)?.name, isLocal: false) }
    try body()
  }
}
