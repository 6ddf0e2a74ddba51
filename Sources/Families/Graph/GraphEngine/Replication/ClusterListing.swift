import EngineAPI

/// A SHOW command that returns one row for each server of a cluster. It runs as a procedure, so
/// that YIELD, WHERE and RETURN work as in a query.
///
/// **Source:** Neo4j 5 Operations Manual, "Monitor databases" and "Monitor servers".
struct ClusterListing: Sendable {
  struct Column: Sendable {
    let name: String
    /// Whether it is returned without YIELD.
    let isDefault: Bool
    let value: @Sendable (_ server: ServerStatus, _ all: [ServerStatus]) -> GraphValue

    init(
      _ name: String, isDefault: Bool = true,
      _ value: @escaping @Sendable (ServerStatus, [ServerStatus]) -> GraphValue
    ) { (self.name, self.isDefault, self.value) = (name, isDefault, value) }
  }

  static let all = [databases, servers]

  let name: String
  let columns: [Column]

  var procedure: GraphProcedure {
    GraphProcedure(
      name: name, summary: "", columns: columns.map { (name: $0.name, type: ValueType.any) }
    ) { (_, frame, emit) throws(EngineError) in
      let all = try frame.context.clusterServers(for: name)
      for server in all { guard try emit(columns.map { $0.value(server, all) }) else { return } }
    }
  }

  private static func text(_ text: String) -> GraphValue { .text(text) }

  private static func number(_ number: Int?) -> GraphValue {
    number.map { .integer(Int64($0)) } ?? .null
  }

  private static func address(of server: ServerStatus) -> GraphValue {
    server.isAvailable ? text(server.address) : .null
  }

  private static func count(_ name: String, _ matches: @escaping @Sendable (ServerStatus) -> Bool)
    -> Column
  { Column(name, isDefault: false) { _, all in number(all.count(where: matches)) } }

  static let databases = ClusterListing(
    name: "SHOW DATABASES",
    columns: [
      Column("name") { _, _ in text("neo4j") },
      Column("type") { _, _ in text("standard") },
      Column("aliases") { _, _ in .list([]) },
      Column("access") { _, _ in text("read-write") },
      Column("serverID", isDefault: false) { server, _ in text(server.name) },
      Column("address") { server, _ in address(of: server) },
      Column("role") { server, _ in
        text(!server.isAvailable ? "unknown" : server.isPrimary ? "primary" : "secondary")
      },
      Column("writer") { server, _ in .boolean(server.isWriter) },
      Column("requestedStatus") { _, _ in text("online") },
      Column("currentStatus") { server, _ in text(server.isAvailable ? "online" : "unknown") },
      Column("statusMessage") { server, _ in text(server.isAvailable ? "" : "Server is unavailable")
      },
      Column("default") { _, _ in .boolean(true) },
      Column("home") { _, _ in .boolean(true) },
      count("currentPrimariesCount") { $0.isPrimary && $0.isAvailable },
      count("currentSecondariesCount") { !$0.isPrimary && $0.isAvailable },
      count("requestedPrimariesCount") { $0.isPrimary },
      count("requestedSecondariesCount") { !$0.isPrimary },
      Column("lastCommittedTxn", isDefault: false) { server, _ in number(server.transactionID) },
      Column("replicationLag", isDefault: false) { server, all in
        guard let own = server.transactionID,
          let writer = all.first(where: \.isWriter)?.transactionID
        else { return .null }
        return number(min(0, own - writer))
      },
      Column("constituents") { _, _ in .list([]) },
    ])

  static let servers = ClusterListing(
    name: "SHOW SERVERS",
    columns: [
      Column("serverId", isDefault: false) { server, _ in text(server.name) },
      Column("name") { server, _ in text(server.name) },
      Column("address") { server, _ in address(of: server) },
      Column("state") { _, _ in text("Enabled") },
      Column("health") { server, _ in text(server.isAvailable ? "Available" : "Unavailable") },
      Column("hosting") { server, _ in .list(server.isAvailable ? [text("neo4j")] : []) },
      Column("requestedHosting", isDefault: false) { _, _ in .list([text("neo4j")]) },
      Column("modeConstraint", isDefault: false) { server, _ in
        text(server.isPrimary ? "PRIMARY" : "SECONDARY")
      },
    ])
}

extension QueryContext {
  func clusterServers(for name: String) throws(EngineError) -> [ServerStatus] {
    guard let servers else {
      throw .procedure(
        "\(name) works only in a cluster, and not inside another procedure",
        hint: "`\\topology cypher cluster` starts a cluster.")
    }
    return servers
  }
}
