extension Service {
  static let cassandra = Service(
    family: "cql", protocolName: "CQL", port: 9042, makeDialogue: { CQLHandler($0) }
  ) { host, port in
    [
      ("CASSANDRA_HOST", host), ("CASSANDRA_PORT", "\(port)"),
      ("CASSANDRA_CONTACT_POINTS", host), ("CQLSH_HOST", host), ("CQLSH_PORT", "\(port)"),
    ]
  }
}
