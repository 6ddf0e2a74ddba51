import EngineAPI
import GraphEngine
import RemoteClient
import Server

/// Neo4j's Bolt protocol, for the cypher family.
public let boltWire: WireProtocol = {
  let service = Service(
    family: "cypher", protocolName: "Bolt", port: 7687, makeHandler: { BoltHandler($0) },
    primaryURL: { "bolt://\($0)" },
    variables: { host, port in
      let address = "bolt://\(Service.address(host, port))"
      return [("NEO4J_URI", address), ("NEO4J_URL", address)]
    },
    clusterVariables: { cluster in
      // The driver fetches the routing table from this node.
      let address = "neo4j://\(cluster.all[0])"
      return [("NEO4J_URI", address), ("NEO4J_URL", address)]
    })
  var wire = WireProtocol(
    service: service, schemes: graphNames.schemes,
    makeClient: BoltClient.init,
    readOptions: ConnectionSettings.read)
  wire.passwordVariable = "NEO4J_PASSWORD"
  wire.tlsSchemes = ["bolt+s", "neo4j+s"]
  wire.unverifiedTLSSchemes = ["bolt+ssc", "neo4j+ssc"]
  wire.ending = BoltClient.ending
  wire.rollbackCommand = ":rollback"
  // LOAD CSV names a file on the server.
  wire.readsFilesOnServer = true
  wire.catalog = CatalogQuery.all
  return wire
}()

extension ConnectionSettings {
  fileprivate static let read: Reader = { (settings, options) throws(EngineError) in
    if settings.address.path.isEmpty, !options.has(["db"]) {
      options.fill("database", from: "NEO4J_DATABASE")
    }
    settings.address.path = try options.text("database", "db") ?? settings.address.path
    if settings.isRouted {
      settings.protocolSettings = try options.text("policy")
      // As in Neo4j's drivers. A cluster takes about 20 seconds to notice that its leader is gone.
      settings.retryMilliseconds = 30_000
    }
    guard settings.address.user == nil else { return }
    options.fill("user", from: "NEO4J_USERNAME")
    settings.address.user = try options.text("user")
  }

  /// Whether the scheme is `neo4j`, which asks for a routing table.
  var isRouted: Bool { address.scheme.hasPrefix("neo4j") }

  /// The `routing` field of HELLO and ROUTE. A single server returns this `address` as the leader,
  /// so it must be the host that responded, among those that the user listed.
  func routingContext(at endpoint: ServerAddress.ServerEndpoint) -> Value {
    let named = address.endpoints.contains(endpoint) ? endpoint : address.endpoints[0]
    var fields: [Value.Field] = [.init("address", .text("\(named)"))]
    if let policy = protocolSettings as? String { fields.append(.init("policy", .text(policy))) }
    return .document(fields)
  }
}

extension CatalogQuery {
  /// Result cells are single-quoted literals, so each query strips the quotes.
  fileprivate static let all = [
    CatalogQuery("CALL db.labels()", each: { "CREATE (:`\($0.dropFirst().dropLast())`)" }),
    CatalogQuery(
      "CALL db.relationshipTypes()", each: { "CREATE ()-[:`\($0.dropFirst().dropLast())`]->()" }),
    CatalogQuery(
      "CALL db.propertyKeys()", each: { "CREATE ({`\($0.dropFirst().dropLast())`: 0})" }),
  ]
}
