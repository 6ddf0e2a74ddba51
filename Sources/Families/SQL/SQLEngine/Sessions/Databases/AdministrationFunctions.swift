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
    systemFunction("pg_blocking_pids(int4) _int4", .volatile) { a, session, _ throws(EngineError) in
      let blockers = session.signals.blockers(of: Int(a[0].integer))
      return .array(SQLArray(blockers.map { .int($0) }, of: .int4))
    },
    systemFunction("inet_client_addr() inet", .stable) { _, session, _ throws(EngineError) in
      session.activity.client?.host ?? .null
    },
    systemFunction("inet_client_port() int4", .stable) { _, session, _ throws(EngineError) in
      session.activity.client.map { .int($0.port) } ?? .null
    },
    systemFunction("inet_server_addr() inet", .stable) { _, session, _ throws(EngineError) in
      session.activity.server?.host ?? .null
    },
    systemFunction("inet_server_port() int4", .stable) { _, session, _ throws(EngineError) in
      session.activity.server.map { .int($0.port) } ?? .null
    },
    systemFunction("pg_database_size(oid) int8", .volatile) { a, session, _ throws(EngineError) in
      guard a[0].integer != 0, let database = session.catalog.database(id(a[0])) else {
        return .null
      }
      return try size(of: database, session)
    },
    systemFunction("pg_database_size(name) int8", .volatile) { a, session, _ throws(EngineError) in
      return try size(of: try session.databases.existing(Identifier(a[0].string)), session)
    },
    systemFunction("shobj_description(oid, name) text", .stable) {
      a, session, _ throws(EngineError) in
      let kinds: [String: CatalogEntry.Kind] = ["pg_database": .database, "pg_authid": .role]
      guard case .entry(let entry)? = session.catalog.objects[id(a[0])],
        entry.kind == kinds[a[1].string]
      else { return .null }
      return CatalogReader.optional(entry.comment)
    },
  ]

  private static func id(_ value: SQLValue) -> ObjectID {
    ObjectID(truncatingIfNeeded: value.integer)
  }

  /// A session ends before the next statement runs, so there is never a reason to wait for it.
  private static func signal(_ signature: String, _ signal: SessionSignals.Signal)
    -> FunctionDefinition
  {
    systemFunction(signature, .volatile) { a, session, context throws(EngineError) in
      if a.count > 1, a[1].integer < 0 {
        throw .sql(.numericValueOutOfRange, "\"timeout\" must not be negative")
      }
      if try session.signals.send(signal, to: Int(a[0].integer)) { return .bool(true) }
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
