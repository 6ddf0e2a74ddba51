import EngineAPI

/// **Source:** Neo4j 5 Operations Manual, "Leadership, routing, and load balancing".
extension GraphProcedure {
  /// The default of `dbms.routing_ttl`.
  private static let routingTableSeconds: Int64 = 300

  static let routingProcedures = ["dbms.routing", "dbms.cluster.routing"].map {
    routingProcedure(named: "\($0).getRoutingTable")
  }

  private static func routingProcedure(named name: String) -> GraphProcedure {
    GraphProcedure(
      name: name, summary: "lists the servers that accept writes, reads and routing requests",
      parameters: [.init("context", .map), .init("database", .text, or: .text("neo4j"))],
      columns: [("ttl", .integer), ("servers", .list)]
    ) { (arguments, frame, emit) throws(EngineError) in
      // A routing context may hold any key; only the policy affects the table.
      if GraphMap(arguments[0])["policy"] != nil { throw .unsupported("a routing policy") }
      let database = ValueText.plain(arguments[1])
      guard ["neo4j", "system"].contains(database) else { throw .databaseNotFound(database) }
      let servers = try frame.context.clusterServers(for: name).filter(\.isAvailable)
      _ = try emit([.integer(routingTableSeconds), .list(routingTable(of: servers))])
    }
  }

  private static func routingTable(of servers: [ServerStatus]) -> [GraphValue] {
    let (writers, others) = (servers.filter(\.isWriter), servers.filter { !$0.isWriter })
    let roles = [
      ("WRITE", writers), ("READ", others.isEmpty ? writers : others), ("ROUTE", servers),
    ]
    return roles.filter { !$0.1.isEmpty }.map { role, servers in
      var entry = GraphMap()
      entry.set("addresses", .list(servers.map { .text($0.address) }))
      entry.set("role", .text(role))
      return .map(entry)
    }
  }
}
