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
      parameters: ["context", "database"], requiredCount: 1,
      columns: [("ttl", .integer), ("servers", .list)]
    ) { (arguments, frame, emit) throws(EngineError) in
      guard case .map(let context) = arguments[0] else {
        throw .type("Expected a Map as the routing context")
      }
      if context["policy"] != nil { throw .unsupported("a routing policy") }
      if let database = arguments.dropFirst().first, !database.isNull,
        !["neo4j", "system"].contains(ValueText.plain(database))
      {
        throw .databaseNotFound(ValueText.plain(database))
      }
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
