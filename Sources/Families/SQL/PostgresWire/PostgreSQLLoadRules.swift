import EngineAPI
import RemoteClient

/// `\load there` on PostgreSQL.
struct PostgreSQLLoadRules: LoadRules {
  /// A pooler sets these itself, for each client.
  private static let pooledSettings = ["DateStyle", "TimeZone", "standard_conforming_strings"]

  /// Asks the server, because a function may have changed a setting, or a rollback restored it.
  func settings(of client: any ProtocolClient) throws(EngineError) -> [[[UInt8]]] {
    guard let client = client as? PostgreSQLClient else { return [] }
    let temporary = try client.firstCells(
      "SELECT relname FROM pg_class WHERE relnamespace = pg_my_temp_schema() AND relkind <> 'i' "
        + "AND relname IN (SELECT relname FROM pg_class WHERE relpersistence <> 't')")
    if let name = temporary.first {
      throw EngineError(
        "usage", .usage,
        "the session has a temporary table \(name), but the load would use the permanent one",
        hint: "Start the load in another session.")
    }
    let typed = client.sessionState.setup
    // `pg_settings` omits custom settings, so every typed name with a dot is tried as one.
    let custom = typed.flatMap { $0[0].text.replacing("\"", with: "").matches(of: /\w+(?:\.\w+)+/) }
    let names = custom.map(\.output).joined(separator: ",")
    let changed = try client.rows(
      """
      SELECT name, format('set_config(%L, %L, false)', name, current_setting(name)) FROM (
        SELECT name FROM pg_settings WHERE source = 'session' AND name !~ '^transaction_'
          AND name NOT IN ('application_name', 'client_encoding')
        UNION SELECT name FROM unnest('{\(names)}'::text[]) name
          WHERE current_setting(name, true) IS NOT NULL
        UNION SELECT 'session_authorization' FROM pg_stat_activity
          WHERE pid = pg_backend_pid() AND usename <> session_user
        UNION SELECT 'role' WHERE current_setting('role') <> 'none') AS changed
      ORDER BY name = 'role', name = 'session_authorization', name
      """)
    let isShared = changed.contains { !Self.pooledSettings.contains($0[0]) }
    guard try !client.isPooled() || typed.isEmpty && !isShared else {
      throw EngineError(
        "usage", .usage,
        "behind a pooler, a load cannot copy the session's settings, because they would stay on "
          + "connections that other clients use",
        hint: "Run RESET ALL, and give the load a transaction with SET LOCAL.")
    }
    guard !changed.isEmpty else { return [] }
    // The role comes last, because it may lack the right to change the others.
    let calls = ["set_config('role', 'none', false)"] + changed.map { $0[1] }
    return [[Array("SELECT \(calls.joined(separator: ", "))".utf8)]]
  }

  /// The size of a pooler's pool is visible only to its administrator.
  func freeConnectionCount(on server: OwnConnection) throws(EngineError) -> Int? {
    try server.withPostgreSQL { (client) throws(EngineError) in
      guard try !client.isPooled() else { return nil }
      let used = "(SELECT count(*) FROM pg_stat_activity WHERE pid <> pg_backend_pid() AND"
      return try client.firstCells(
        """
        SELECT greatest(0, least(
          (SELECT sum(CASE name WHEN 'max_connections' THEN 1 ELSE -1 END * setting::int)
            FROM pg_settings WHERE name ~ '^(max|(superuser_)?reserved)_connections$')
            - \(used) datname IS NOT NULL),
          (SELECT rolconnlimit - \(used) usename = rolname) FROM pg_roles
            WHERE rolname = session_user AND rolconnlimit >= 0),
          (SELECT datconnlimit - \(used) datid = d.oid) FROM pg_database d
            WHERE datname = current_database() AND datconnlimit >= 0)))
        """
      ).first.flatMap { Int($0) }
    }
  }

  /// The table is committed only after the server has shown that no publication includes it. A
  /// subscriber that lacks a published table stops, even if the table is dropped again.
  func create(_ plan: LoadPlan, on server: OwnConnection) throws(EngineError) -> any LoadStore {
    try server.withPostgreSQL { (client) throws(EngineError) in
      let found = try client.rows(
        """
        BEGIN; CREATE TABLE \(plan.name) (id int PRIMARY KEY, n bigint);
        SELECT format('%I.%I', nspname, relname), (SELECT min(pubname::text)
          FROM pg_publication_tables WHERE schemaname = nspname AND tablename = relname)
        FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
        WHERE c.oid = '\(plan.name)'::regclass
        """
      ).first
      guard let found, found.count == 2 else { throw .malformedResponse("a table has no name") }
      guard found[1].isEmpty else {
        _ = try client.run("ROLLBACK")
        throw EngineError(
          "load", .conflict,
          "the publication \(found[1]) would include the load's table, and its subscribers would "
            + "stop",
          hint: "Use a database without such a publication, or give the load a statement.")
      }
      _ = try client.run("COMMIT")
      return LoadTable(name: found[0])
    }
  }
}

private struct LoadTable: LoadStore {
  /// With its schema, so that no search path can lead elsewhere.
  let name: String
  let expires = false

  var requests: (write: String, read: String) {
    (
      "INSERT INTO \(name) VALUES (:key, :n) ON CONFLICT (id) DO UPDATE SET n = :n;",
      "SELECT n FROM \(name) WHERE id = :key;"
    )
  }

  func values(of keys: [Int], on server: OwnConnection) throws(EngineError) -> [Int: Int] {
    let list = keys.map(String.init).joined(separator: ",")
    let rows = try server.withPostgreSQL { (client) throws(EngineError) in
      try client.rows("SELECT id, n FROM \(name) WHERE id = ANY ('{\(list)}')")
    }
    return rows.reduce(into: [:]) { values, row in
      if let key = Int(row[0]) { values[key] = Int(row[1]) }
    }
  }

  func remove(keys: [Int], on server: OwnConnection) throws(EngineError) {
    _ = try server.execute("SET LOCAL lock_timeout = 2000; DROP TABLE IF EXISTS \(name)")
  }
}

extension OwnConnection {
  fileprivate func withPostgreSQL<Result>(_ work: (PostgreSQLClient) throws(EngineError) -> Result)
    throws(EngineError) -> Result
  {
    try withClient { (client) throws(EngineError) in
      guard let client = client as? PostgreSQLClient else { throw .builtInOnly("this load") }
      return try work(client)
    }
  }
}
