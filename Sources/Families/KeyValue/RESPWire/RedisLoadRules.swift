import EngineAPI
import RemoteClient
import Storage

/// `\load there` on Redis, also on a cluster.
struct RedisLoadRules: LoadRules {
  /// Upper estimates of the memory for a key with its expiry, and for a connection's buffers.
  private static let sizeBytes = (key: 200, connection: 48 << 10)

  func freeConnectionCount(on server: OwnConnection) throws(EngineError) -> Int? {
    let counts = try server.information().map { node in
      node.number("maxclients").map { $0 - (node.number("connected_clients") ?? 1) + 1 }
    }
    return counts.contains(nil) ? nil : counts.compactMap(\.self).min()
  }

  func create(_ plan: LoadPlan, on server: OwnConnection) throws(EngineError) -> any LoadStore {
    let nodes = try server.information()
    let needed =
      plan.keyCount * Self.sizeBytes.key / max(1, nodes.count)
      + plan.connectionCount * Self.sizeBytes.connection
    for node in nodes { try node.expectFree(sizeBytes: needed) }
    let keys = LoadKeys(prefix: plan.name, evictedCount: nodes.evictedCount)
    // A user who may not write or delete these keys learns it before there are many.
    guard
      case .reply(.ok) = try server.execute("SET \(keys.name(of: 0)) 0 NX EX 60")
    else { throw EngineError("load", .conflict, "the name \(plan.name) is in use") }
    try keys.remove(keys: [0], on: server)
    return keys
  }
}

private struct LoadKeys: LoadStore {
  private static let batchKeyCount = 2000

  let prefix: String
  /// The server's count when the load began.
  let evictedCount: Int
  let expires = true

  func name(of key: Int) -> String { "\(prefix):\(key)" }

  var requests: (write: String, read: String) {
    ("SET \(prefix)::key v:{n} EX \(LoadPlan.lifetimeSeconds)", "GET \(prefix)::key")
  }

  func values(of keys: [Int], on server: OwnConnection) throws(EngineError) -> [Int: Int] {
    let replies = try server.withRedis { (client) throws(EngineError) in
      try client.pipeline(keys.map { ["GET", name(of: $0)] })
    }
    return zip(keys, replies).reduce(into: [:]) { $0[$1.0] = Int($1.1.bytes.text.dropFirst()) }
  }

  func hasEvicted(on server: OwnConnection) throws(EngineError) -> Bool {
    try server.information().evictedCount > evictedCount
  }

  func remove(keys: [Int], on server: OwnConnection) throws(EngineError) {
    for start in stride(from: 0, to: keys.count, by: Self.batchKeyCount) {
      _ = try server.withRedis { (client) throws(EngineError) in
        try client.pipeline(
          keys[start...].prefix(Self.batchKeyCount).map { ["DEL", name(of: $0)] })
      }
    }
  }
}

/// One primary's reply to `INFO`.
private struct NodeInformation {
  let endpoint: ServerAddress.ServerEndpoint
  /// Empty if the user may not run the command.
  let fields: [String: String]

  func number(_ name: String) -> Int? { fields[name].flatMap { Int($0) } }

  /// Beyond `maxmemory`, Redis evicts other clients' keys, or refuses their writes.
  func expectFree(sizeBytes needed: Int) throws(EngineError) {
    guard let limit = number("maxmemory"), let used = number("used_memory") else {
      throw EngineError(
        "load", .unsupported, "\(endpoint) does not show whether the load's keys fit its memory",
        hint: "The user needs the command INFO, or the load a statement of your own.")
    }
    guard limit > 0, used + needed > limit else { return }
    let harm =
      fields["maxmemory_policy"] == "noeviction"
      ? "other clients' writes could fail" : "it could evict other keys"
    throw EngineError(
      "load", .limit,
      "\(endpoint) has \(ByteText.size(max(0, limit - used))) free, and the load needs up to "
        + "\(ByteText.size(needed)), so \(harm)",
      hint: "`keys=` and `clients=` make the load smaller.")
  }
}

extension [NodeInformation] {
  fileprivate var evictedCount: Int { reduce(0) { $0 + ($1.number("evicted_keys") ?? 0) } }
}

extension OwnConnection {
  fileprivate func withRedis<Result>(_ work: (RESPClient) throws(EngineError) -> Result)
    throws(EngineError) -> Result
  {
    try withClient { (client) throws(EngineError) in
      guard let client = client as? RESPClient else { throw .builtInOnly("this load") }
      return try work(client)
    }
  }

  /// Leaves out the primaries that cannot be reached.
  fileprivate func information() throws(EngineError) -> [NodeInformation] {
    try withRedis { (client) throws(EngineError) in
      var nodes: [NodeInformation] = []
      for endpoint in client.primaries where (try? client.switchConnection(to: endpoint)) != nil {
        var text = ""
        do throws(EngineError) { text = try client.wire.run(["INFO"]).bytes.text } catch {
          if error.endsConnection { throw error }
        }
        nodes.append(NodeInformation(endpoint: endpoint, fields: RESPClient.fields(of: text)))
      }
      return nodes
    }
  }
}
