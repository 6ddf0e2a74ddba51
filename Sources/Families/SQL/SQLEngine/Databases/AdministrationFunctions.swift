import EngineAPI
import SQLSyntax

/// Functions that inspect databases, and inspect or signal other sessions.
///
/// **Source:** PostgreSQL 15, manual, "System Administration Functions".
enum AdministrationFunctions {
  static let functions: [FunctionDefinition] = [
    signal("pg_cancel_backend(int4) bool", .cancel),
    signal("pg_terminate_backend(int4) bool", .terminate),
    signal("pg_terminate_backend(int4, int8) bool", .terminate),
    function("pg_blocking_pids(int4) _int4", .volatile) { a, context throws(EngineError) in
      let blockers = try session(context).signals.blockers(of: Int(a[0].integer))
      return .array(SQLArray(blockers.map { .int($0) }, of: .int4))
    },
    function("inet_client_addr() inet", .stable) { _, context throws(EngineError) in
      try session(context).activity.client?.host ?? .null
    },
    function("inet_client_port() int4", .stable) { _, context throws(EngineError) in
      try session(context).activity.client.map { .int($0.port) } ?? .null
    },
    function("inet_server_addr() inet", .stable) { _, context throws(EngineError) in
      try session(context).activity.server?.host ?? .null
    },
    function("inet_server_port() int4", .stable) { _, context throws(EngineError) in
      try session(context).activity.server.map { .int($0.port) } ?? .null
    },
    function("pg_database_size(oid) int8", .volatile) { a, context throws(EngineError) in
      let session = try session(context)
      guard a[0].integer != 0, let database = session.catalog.database(id(a[0])) else {
        return .null
      }
      return try size(of: database, session)
    },
    function("pg_database_size(name) int8", .volatile) { a, context throws(EngineError) in
      let session = try session(context)
      return try size(of: try session.databases.existing(Identifier(a[0].string)), session)
    },
    function("shobj_description(oid, name) text", .stable) { a, context throws(EngineError) in
      let kinds: [String: CatalogEntry.Kind] = ["pg_database": .database, "pg_authid": .role]
      guard case .entry(let entry)? = try session(context).catalog.objects[id(a[0])],
        entry.kind == kinds[a[1].string]
      else { return .null }
      return CatalogReader.optional(entry.comment)
    },
  ]

  private static func id(_ value: SQLValue) -> ObjectID {
    ObjectID(truncatingIfNeeded: value.integer)
  }

  private static func session(_ context: EvaluationContext) throws(EngineError) -> SQLSession {
    guard let access = context.catalog as? SessionAccess else {
      throw .unsupported("an administration function outside of a session")
    }
    return access.session
  }

  /// A session ends before the next statement runs, so there is never a reason to wait for it.
  private static func signal(_ signature: String, _ signal: SessionSignals.Signal)
    -> FunctionDefinition
  {
    function(signature, .volatile) { a, context throws(EngineError) in
      if a.count > 1, a[1].integer < 0 {
        throw .sql(.numericValueOutOfRange, "\"timeout\" must not be negative")
      }
      if try session(context).signals.send(signal, to: Int(a[0].integer)) { return .bool(true) }
      context.notices.append(.warning("PID \(a[0].integer) is not a PostgreSQL backend process"))
      return .bool(false)
    }
  }

  /// The size of a database's tables, computed as `pg_relation_size` does.
  private static func size(of database: DatabaseDefinition, _ session: SQLSession)
    throws(EngineError) -> SQLValue
  {
    if !session.roles.rolesHeld(by: session.roles.current.id).contains(Role.readAllStatsID) {
      try session.privileges.require(.connect, on: database.securedObject)
    }
    var sizeBytes = 0
    for case .relation(let relation) in session.catalog.contents(ofDatabase: database.id) {
      sizeBytes += RelationSizes(session: session).totalSize(of: relation.id) ?? 0
    }
    return .int(sizeBytes)
  }
}
