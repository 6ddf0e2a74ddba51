import EngineAPI
import RemoteClient
import SQLEngine
import Server

/// PostgreSQL's frontend/backend protocol, for the sql family.
public let postgresWire: WireProtocol = {
  let service = Service(
    family: "sql", protocolName: "PostgreSQL", port: PostgreSQLSettings.defaultPort,
    makeHandler: { PostgreSQLHandler($0) }, handleEarly: StartupRequest.handleEarly,
    primaryURL: { "postgresql://postgres@\($0)/postgres" },
    variables: { host, port in
      [
        ("PGHOST", host), ("PGPORT", "\(port)"), ("PGUSER", "postgres"), ("PGDATABASE", "postgres"),
        ("DATABASE_URL", "postgresql://postgres@\(Service.address(host, port))/postgres"),
        ("JDBC_DATABASE_URL", jdbcURL(Service.address(host, port))),
      ]
    },
    clusterVariables: { cluster in
      let url = "postgresql://postgres@\(cluster.list)/postgres?target_session_attrs=read-write"
      return [
        ("LOUPE_SQL_NODES_URL", url),
        ("JDBC_DATABASE_URL", jdbcURL(cluster.list) + "&targetServerType=primary"),
      ]
    })
  var wire = WireProtocol(
    service: service, schemes: sqlNames.schemes, makeClient: PostgreSQLClient.init,
    readOptions: PostgreSQLSettings.read)
  wire.passwordVariable = "PGPASSWORD"
  wire.harmlessOptions = PostgreSQLSettings.harmlessOptions
  wire.tlsNegotiation = Encryption.Negotiation(
    sslmode: "PGSSLMODE", requiressl: "PGREQUIRESSL", sslrootcert: "PGSSLROOTCERT",
    complete: LibpqFiles.completeTLS)
  wire.ending = PostgreSQLSessionTracker.ending
  wire.startsNewSession = PostgreSQLClient.isConnect
  // A notification names the process that sent it.
  wire.comparable = { lines in
    lines.map { $0.replacing(/(\{"channel": .*), "process": \d+\}$/) { $0.1 + "}" } }
  }
  wire.readsKeywordAddresses = true
  wire.unrestoredState =
    "settings that functions made, temporary tables, prepared statements, cursors, advisory locks "
    + "and LISTEN channels"
  wire.hidesSessionState = true
  (wire.scratchRules, wire.loadRules) = (.postgreSQL, PostgreSQLLoadRules())
  wire.importsFiles = true
  wire.importNeedsCatalog = true
  wire.catalog = CatalogQuery.all
  return wire
}()

private func jdbcURL(_ addresses: String) -> String {
  "jdbc:postgresql://\(addresses)/postgres?user=postgres"
}

extension CatalogQuery {
  fileprivate static let all = [
    CatalogQuery(
      "SELECT quote_ident(nspname) FROM pg_namespace WHERE nspname !~ '^pg_'",
      each: { "CREATE SCHEMA \($0)" }),
    CatalogQuery(
      """
      SELECT format('CREATE TABLE %s (%s)', c.oid::regclass, string_agg(format('%I %s', a.attname,
        CASE WHEN t.typname IN ('bool', 'int2', 'int4', 'int8', 'numeric', 'float4', 'float8',
          'date', 'time', 'timestamp', 'timestamptz', 'json', 'jsonb')
        THEN t.typname::text ELSE 'text' END), ', ' ORDER BY a.attnum))
      FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
        JOIN pg_attribute a ON a.attrelid = c.oid JOIN pg_type t ON t.oid = a.atttypid
      WHERE c.relkind IN ('r', 'p', 'v', 'm', 'f') AND a.attnum > 0 AND NOT a.attisdropped
        AND n.nspname NOT IN ('pg_catalog', 'information_schema')
      GROUP BY c.oid ORDER BY pg_table_is_visible(c.oid) DESC, c.oid LIMIT 2000
      """, each: { $0 }),
  ]
}
