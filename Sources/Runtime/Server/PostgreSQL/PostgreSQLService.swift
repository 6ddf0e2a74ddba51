extension Service {
  /// The sql family, as PostgreSQL's drivers find it.
  static let postgreSQL = Service(
    family: "sql", protocolName: "PostgreSQL", port: 5432,
    makeDialogue: { PostgreSQLHandler($0) }
  ) {
    [
      ("PGHOST", $0), ("PGPORT", "\($1)"), ("PGUSER", "postgres"), ("PGDATABASE", "postgres"),
      ("DATABASE_URL", "postgresql://postgres@\($0):\($1)/postgres"),
    ]
  }
}
