import EngineAPI

/// The commands that return one row for each server.
///
/// **Source:** Neo4j 5 Operations Manual, "Monitor databases" and "Monitor servers".
extension Listing {
  private typealias Server = (own: ServerStatus, all: [ServerStatus])

  private static func address(of server: ServerStatus) -> GraphValue {
    server.isAvailable && !server.address.isEmpty ? .text(server.address) : .null
  }

  private static func count(_ name: String, _ matches: @escaping @Sendable (ServerStatus) -> Bool)
    -> Column<Server>
  { Column(name, isDefault: false) { .count($0.all.count(where: matches)) } }

  static let databases = Listing(
    "SHOW DATABASES", .name, filters: ["DEFAULT", "HOME"],
    columns: [
      Column<Server>("name") { _ in .text("neo4j") },
      Column("type") { _ in .text("standard") },
      Column("aliases") { _ in .list([]) },
      Column("access") { _ in .text("read-write") },
      Column("serverID", isDefault: false) { .text($0.own.name) },
      Column("address") { address(of: $0.own) },
      Column("role") {
        .text(!$0.own.isAvailable ? "unknown" : $0.own.isPrimary ? "primary" : "secondary")
      },
      Column("writer") { .boolean($0.own.isWriter) },
      Column("requestedStatus") { _ in .text("online") },
      Column("currentStatus") { .text($0.own.isAvailable ? "online" : "unknown") },
      Column("statusMessage") { .text($0.own.isAvailable ? "" : "Server is unavailable") },
      Column("default") { _ in .boolean(true) },
      Column("home") { _ in .boolean(true) },
      count("currentPrimariesCount") { $0.isPrimary && $0.isAvailable },
      count("currentSecondariesCount") { !$0.isPrimary && $0.isAvailable },
      count("requestedPrimariesCount") { $0.isPrimary },
      count("requestedSecondariesCount") { !$0.isPrimary },
      Column("lastCommittedTxn", isDefault: false) {
        $0.own.address.isEmpty ? .null : $0.own.transactionID.map(GraphValue.count) ?? .null
      },
      Column("replicationLag", isDefault: false) { server in
        guard let own = server.own.transactionID,
          let writer = server.all.first(where: \.isWriter)?.transactionID
        else { return .null }
        return .count(min(0, own - writer))
      },
      Column("constituents") { _ in .list([]) },
    ]
  ) { (name, context) throws(EngineError) in
    guard name.isNull || ValueText.plain(name).lowercased() == "neo4j" else { return [] }
    // A standalone engine has no record of the address at which it is served.
    var single = ServerStatus(name: "loupe", address: "", isPrimary: true)
    (single.isWriter, single.transactionID) = (true, 0)
    let isSingle = context.session?.database.replication == nil
    let all = isSingle ? [single] : try context.clusterServers(for: "SHOW DATABASES")
    return all.map { ($0, all) }
  }

  static let servers = Listing(
    "SHOW SERVERS", .none,
    columns: [
      Column<ServerStatus>("serverId", isDefault: false) { .text($0.name) },
      Column("name") { .text($0.name) },
      Column("address") { address(of: $0) },
      Column("state") { _ in .text("Enabled") },
      Column("health") { .text($0.isAvailable ? "Available" : "Unavailable") },
      Column("hosting") { .texts($0.isAvailable ? ["neo4j"] : []) },
      Column("requestedHosting", isDefault: false) { _ in .texts(["neo4j"]) },
      Column("modeConstraint", isDefault: false) { .text($0.isPrimary ? "PRIMARY" : "SECONDARY") },
    ]
  ) { (_, context) throws(EngineError) in try context.clusterServers(for: "SHOW SERVERS") }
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
