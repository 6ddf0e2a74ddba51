import EngineAPI
import KeyValueEngine
import Topologies

/// Routes kv commands as a Redis Cluster proxy does. A command goes to the shard that owns its
/// keys, and all of its keys must be in one hash slot. The keys come from the engine's command
/// table, and each shard runs in ``ClusterMode``.
///
/// **Source:** Redis documentation, "Redis cluster specification".
/// **Differs:** DBSIZE, KEYS, RANDOMKEY and SCAN cover all shards instead of one node.
final class KeyValueRouter: ShardRouter {
  /// Commands that every shard runs.
  static let broadcast: Set<String> = [
    "flushall", "flushdb", "script", "function", "config", "acl", "save", "bgsave", "bgrewriteaof",
    "hello", "client", "auth", "reset",
  ]
  /// Commands whose result combines those of all shards.
  static let gathered: Set<String> = ["dbsize", "keys", "randomkey", "scan"]
  /// Subcommands of CLIENT that configure the connection.
  private static let clientSettings: Set<String> = ["setname", "tracking", "reply", "no-evict"]
  private static let countPerDeletion = 1000

  func prepare(_ cluster: ShardedCluster) throws(EngineError) {
    let outcome = try cluster.maintenanceSession(at: try cluster.homeShard()).execute(
      "INFO keyspace")
    guard case .reply(let reply) = outcome, let text = reply.stringValue else { return }
    let others = text.split(whereSeparator: \.isNewline)
      .filter { $0.hasPrefix("db") && !$0.hasPrefix("db0:") }
    guard let other = others.first else { return }
    throw EngineError(
      "ERR", .unsupported,
      "a cluster supports only database 0, but there are keys in \(other.prefix { $0 != ":" })",
      hint: "MOVE KEY 0 moves a key to database 0.")
  }

  // MARK: - Statements

  func execute(_ statement: ClientStatement, for client: ShardClient, on cluster: ShardedCluster)
    throws(EngineError) -> Outcome
  {
    let command = try describe(statement, cluster)
    let home = try cluster.homeShard()
    // Only the home shard knows that a client has subscribed, and which commands it must refuse.
    if !["reset", "ssubscribe", "sunsubscribe"].contains(command.name),
      (try cluster.session(of: client, at: home) as? any ClusterNodeSession)?.isSubscriber == true
    {
      client.route.reason = "subscribers are connected to the first shard"
      return try run(statement, at: home, client, cluster)
    }
    if let outcome = try transact(command, statement, client, cluster) { return outcome }
    if let outcome = try runAtAllShards(command, statement, client, cluster) { return outcome }
    let owner = try node(of: command.keys, client, cluster)
    if owner == nil { client.route.reason = "the command has no key, so any shard can run it" }
    return try run(statement, at: owner ?? home, client, cluster)
  }

  private func describe(_ statement: ClientStatement, _ cluster: ShardedCluster) throws(EngineError)
    -> CommandDescription
  {
    let session = try maintenanceSession(at: try cluster.homeShard(), cluster)
    return statement.text.map(session.describe(text:))
      ?? session.describe(words: statement.allWords)
  }

  private func maintenanceSession(at node: Int, _ cluster: ShardedCluster) throws(EngineError)
    -> any ClusterNodeSession
  {
    guard let session = try cluster.maintenanceSession(at: node) as? any ClusterNodeSession else {
      throw EngineError("ERR", .unsupported, "this engine has no cluster mode")
    }
    session.ignoresPause = true
    return session
  }

  /// Runs one of the router's own commands. A missing reply must not pass for an empty shard.
  private func reply(
    to name: String, _ arguments: [[UInt8]] = [], at node: Int, _ cluster: ShardedCluster
  ) throws(EngineError) -> Reply {
    let session = try maintenanceSession(at: node, cluster)
    guard case .reply(let reply) = try session.execute(words: [Array(name.utf8)] + arguments) else {
      throw EngineError("ERR", .conflict, "n\(node + 1) did not reply to \(name)")
    }
    return reply
  }

  /// Sets a shard's key ownership. Called again after a split, which changes it, and after a
  /// restart, which creates a new engine.
  private func enterClusterMode(at node: Int, _ cluster: ShardedCluster) throws(EngineError) {
    let mode = ClusterMode { [map = cluster.map] name in
      let key = map.key(of: name)
      return map.shard(of: key) == node ? map.slot(of: key) : nil
    }
    try maintenanceSession(at: node, cluster).enter(mode)
  }

  func run(
    _ statement: ClientStatement, at node: Int, _ client: ShardClient, _ cluster: ShardedCluster
  ) throws(EngineError) -> Outcome {
    let replies = cluster.dispatch([node], statement.label, for: client) {
      (node) throws(EngineError) in
      try enterClusterMode(at: node, cluster)
      return try cluster.run(statement, at: node, for: client)
    }
    return try cluster.results(replies)[0]
  }

  /// Subscribers are at the home shard. Any other shard relays its keyspace notifications, and the
  /// messages that its scripts and transactions publish.
  func didStart(_ engine: any Engine, at node: Int, of cluster: ShardedCluster) {
    KeyValueNode(wrapping: engine)?.mergeShards { [weak cluster] () throws(EngineError) in
      guard let cluster else { return nil }
      return try Self.mergedShards(of: cluster)
    }
    // A shard that a split adds has missed the CONFIG SET commands that all others ran.
    if !cluster.serving.contains(node), let home = try? cluster.running(at: cluster.homeShard()),
      let other = KeyValueNode(wrapping: home.engine)
    {
      KeyValueNode(wrapping: engine)?.copySettings(from: other)
    }
    guard let engine = engine as? any PublishingEngine else { return }
    engine.relay = { [weak cluster] message, channel in
      guard let cluster, let home = try? cluster.homeShard(), home != node else { return }
      Self.engine(at: home, cluster)?.deliver(message, to: channel)
    }
    // CONFIG SET is not persisted, so a restarted shard copies this setting from another one.
    let others = cluster.serving.lazy.filter { $0 != node }.compactMap {
      Self.engine(at: $0, cluster)
    }
    if let other = others.first { engine.notificationMask = other.notificationMask }
  }

  private static func mergedShards(of cluster: ShardedCluster) throws(EngineError) -> KeyValueNode?
  {
    let datasets = try cluster.serving.map { (node) throws(EngineError) in
      KeyValueNode(wrapping: try cluster.running(at: node).engine)?.dataset
    }
    guard var dataset = datasets[0] else { return nil }
    dataset.values = datasets.flatMap { $0?.values ?? [] }
    var clock = StatementClock()
    let merged = try KeyValueNode(cluster.routerEnvironment(&clock))
    try merged.load(dataset)
    return merged
  }

  /// A shard's engine, or nil if the shard is not running.
  private static func engine(at node: Int, _ cluster: ShardedCluster) -> (any PublishingEngine)? {
    (try? cluster.running(at: node))?.engine as? any PublishingEngine
  }

  /// Runs a command that moves keys. To clients they have not changed, so it sends no notification.
  private func move(
    with name: String, _ arguments: [[UInt8]], at node: Int, _ cluster: ShardedCluster
  ) throws(EngineError) {
    let engine = Self.engine(at: node, cluster)
    let mask = engine?.notificationMask ?? 0
    engine?.notificationMask = 0
    defer { engine?.notificationMask = mask }
    _ = try reply(to: name, arguments, at: node, cluster)
  }

  /// - Returns: nil for a command that one shard runs.
  private func runAtAllShards(
    _ command: CommandDescription, _ statement: ClientStatement, _ client: ShardClient,
    _ cluster: ShardedCluster
  ) throws(EngineError) -> Outcome? {
    func outcomes() throws(EngineError) -> [Outcome] {
      client.route.reason = "the command has no key, so it runs on all shards"
      // A stopped shard must fail the command before any other shard has run it.
      for node in cluster.serving { _ = try cluster.running(at: node) }
      let replies = cluster.dispatch(cluster.serving, statement.label, for: client) {
        (node) throws(EngineError) in try cluster.run(statement, at: node, for: client)
      }
      return try cluster.results(replies)
    }
    func replies() throws(EngineError) -> [Reply] {
      try outcomes().compactMap { if case .reply(let reply) = $0 { reply } else { nil } }
    }
    let words = command.words.prefix(3).map { String(decoding: $0, as: UTF8.self).lowercased() }
    switch command.name {
    case "dbsize": return .reply(.integer(try replies().reduce(0) { $0 + ($1.count ?? 0) }))
    case "keys": return .reply(.array(try replies().flatMap(\.elements)))
    case "randomkey":
      let replies = try replies()
      return .reply(replies.first { $0.stringValue != nil } ?? replies.first ?? .null)
    case "scan": return .reply(try scan(command.words, client, cluster))
    case _ where words.first == "cluster": return .reply(try clusterReply(command.words, cluster))
    case "client" where words[1] == "tracking" && Self.hasRedirect(command.words):
      throw EngineError(
        "ERR", .unsupported,
        "ERR REDIRECT is not supported on shards, because a client ID belongs to one shard",
        hint: "Run HELLO 3 and CLIENT TRACKING ON to get invalidations on the same connection.")
    case let name? where Self.broadcast.contains(name):
      let outcome = try outcomes()[0]
      // A shard that is added or restarted later needs the connection's settings, too.
      if ["hello", "auth", "reset"].contains(name)
        || name == "client" && Self.clientSettings.contains(words[1])
      {
        client.record(setting: statement, of: words.prefix(2).joined(separator: " "))
      }
      return outcome
    default: return nil
    }
  }

  private static func hasRedirect(_ command: [[UInt8]]) -> Bool {
    let words = command.map { String(decoding: $0, as: UTF8.self).lowercased() }
    return zip(words, words.dropFirst()).contains { $0 != "prefix" && $1 == "redirect" }
  }

  /// Scans one shard after the other. The last two digits of the cursor are the shard's number.
  private func scan(_ words: [[UInt8]], _ client: ShardClient, _ cluster: ShardedCluster)
    throws(EngineError) -> Reply
  {
    let invalid = EngineError("ERR", .usage, "invalid cursor")
    guard let cursor = UInt64(String(decoding: words[1], as: UTF8.self)) else { throw invalid }
    // After a merge, the first shard's number may not be 0.
    let node = cursor == 0 ? cluster.serving[0] : Int(cursor % 100)
    guard cluster.serving.contains(node) else { throw invalid }
    client.route.reason = "SCAN visits the shards one after another"
    var words = words
    words[1] = Array("\(cursor / 100)".utf8)
    guard case .reply(.array(let parts)) = try run(.init(words: words), at: node, client, cluster),
      parts.count == 2, let next = parts[0].stringValue.flatMap({ UInt64($0) })
    else { throw invalid }
    let after = cluster.serving.first { $0 > node }
    let new = next == 0 ? UInt64(after ?? 0) : next * 100 + UInt64(node)
    return .array([.text("\(new)"), parts[1]])
  }

  private func clusterReply(_ command: [[UInt8]], _ cluster: ShardedCluster) throws(EngineError)
    -> Reply
  {
    let words = command.map { String(decoding: $0, as: UTF8.self) }
    switch (words.dropFirst().first?.uppercased(), words.count) {
    case ("KEYSLOT", 3): return .integer(Int64(cluster.map.wholeKey(command[2]).slot))
    case ("INFO", 2):
      return .text(
        "cluster_state:ok\r\ncluster_slots_assigned:\(ShardMap.slotCount)\r\n"
          + "cluster_known_nodes:\(cluster.serving.count)\r\n"
          + "cluster_current_epoch:\(cluster.map.epoch)\r\n")
    default:
      throw EngineError(
        "ERR", .unsupported, "of CLUSTER there are KEYSLOT key and INFO here",
        hint: "\\nodes shows the slots of each shard.")
    }
  }

  // MARK: - Keys

  /// The shard that owns some keys; nil if there are none.
  /// - Throws: `CROSSSLOT`.
  func node(of keys: [[UInt8]], _ client: ShardClient, _ cluster: ShardedCluster)
    throws(EngineError) -> Int?
  {
    let map = cluster.map
    guard let first = keys.first.map(map.key(of:)) else { return nil }
    let (node, slot) = (map.shard(of: first), map.slot(of: first))
    guard keys.allSatisfy({ map.slot(of: map.key(of: $0)) == slot }) else { throw Self.crossSlot() }
    cluster.load.record(first, at: map.point(of: first), on: node)
    client.route.reason =
      map.partitioning == .hash
      ? "'\(first.displayText)' is in slot \(first.slot), which n\(node + 1) owns"
      : "n\(node + 1) has '\(first.displayText)'"
    return node
  }

  static func crossSlot() -> EngineError {
    EngineError(
      "CROSSSLOT", .constraint, "CROSSSLOT Keys in request don't hash to the same slot",
      hint: "Keys with the same hash tag share a slot: {ann}:cart {ann}:orders.")
  }

  func checkDirect(_ statement: ClientStatement, at node: Int, of cluster: ShardedCluster)
    throws(EngineError)
  {
    try enterClusterMode(at: node, cluster)
    for key in try describe(statement, cluster).keys.map(cluster.map.key(of:)) {
      let owner = cluster.map.shard(of: key)
      if owner != node {
        throw EngineError(
          "MOVED", .reference, "\(key.slot) n\(owner + 1)",
          hint:
            "A cluster client would retry on n\(owner + 1). `kv` without a node follows redirects.")
      }
    }
  }

  func keys(at node: Int, of cluster: ShardedCluster) throws(EngineError) -> [ShardKey] {
    try keyNames(at: node, cluster).map(cluster.map.key(of:))
  }

  private func keyNames(at node: Int, _ cluster: ShardedCluster) throws(EngineError) -> [[UInt8]] {
    try reply(to: "KEYS", [Array("*".utf8)], at: node, cluster).elements
      .compactMap { if case .bulk(let name) = $0 { name } else { nil } }
  }

  func rowCount(at node: Int, of cluster: ShardedCluster) throws(EngineError) -> Int {
    Int(try reply(to: "DBSIZE", at: node, cluster).count ?? 0)
  }

  func removeForeignRows(at node: Int, of cluster: ShardedCluster) throws(EngineError) -> Bool {
    let foreign = try keyNames(at: node, cluster).filter {
      cluster.map.shard(of: cluster.map.key(of: $0)) != node
    }
    for start in stride(from: 0, to: foreign.count, by: Self.countPerDeletion) {
      let names = foreign[start..<min(foreign.count, start + Self.countPerDeletion)]
      try move(with: "DEL", Array(names), at: node, cluster)
    }
    return !foreign.isEmpty
  }

  func addRows(of source: Int, to target: Int, of cluster: ShardedCluster) throws(EngineError) {
    for name in try keyNames(at: source, cluster) {
      guard case .bulk(let value) = try reply(to: "DUMP", [name], at: source, cluster) else {
        continue
      }
      let end = try reply(to: "PEXPIRETIME", [name], at: source, cluster)
      // A TTL of 0 means no expiry.
      let milliseconds = Array("\(max(0, end.count ?? 0))".utf8)
      try move(
        with: "RESTORE", [name, milliseconds, value, Array("REPLACE".utf8), Array("ABSTTL".utf8)],
        at: target, cluster)
    }
  }
}

extension ShardMap {
  /// With `list=`, the shard key is the prefix up to the first colon: `eu` for `eu:cart:7`.
  fileprivate func key(of name: [UInt8]) -> ShardKey {
    wholeKey(partitioning == .list ? Array(name.prefix { $0 != UInt8(ascii: ":") }) : name)
  }

  fileprivate func wholeKey(_ name: [UInt8]) -> ShardKey {
    hashesBytes ? ShardKey(bytes: name) : ShardKey(String(decoding: name, as: UTF8.self))
  }

  /// The unit that the keys of one command must share. Without hashing, that is the whole shard.
  fileprivate func slot(of key: ShardKey) -> Int {
    partitioning == .hash ? key.slot : shard(of: key)
  }
}
