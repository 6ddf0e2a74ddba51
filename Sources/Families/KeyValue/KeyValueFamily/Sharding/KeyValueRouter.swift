import Cluster
import Core

/// kv over several shards, as a client of Redis Cluster sees it: a command goes to the shard that
/// has its keys, and all of them have to be in one slot.
///
/// **Source:** Redis' documentation, "Redis cluster specification".
/// **Differs:** DBSIZE, KEYS and SCAN tell of all shards, not of the one that is asked.
final class KeyValueRouter: ShardRouter {
  /// Every shard does them.
  private static let broadcast: Set<String> = [
    "FLUSHALL", "FLUSHDB", "SCRIPT", "FUNCTION", "CONFIG", "ACL", "SAVE", "BGSAVE", "BGREWRITEAOF",
    "HELLO", "CLIENT", "AUTH", "RESET",
  ]
  /// They concern the connection, also that to a shard which it asks later.
  private static let settings: Set<String> = ["HELLO", "CLIENT", "AUTH"]
  private static let scripts: Set<String> = ["EVAL", "EVALSHA", "FCALL"]
  private static let countPerDeletion = 1000

  func prepare(_ cluster: ShardedEngine) throws(EngineError) {
    let answer = try cluster.keeper(at: try cluster.home()).execute("INFO keyspace")
    guard case .reply(let reply) = answer, let text = reply.words else { return }
    let others = text.split(whereSeparator: \.isNewline)
      .filter { $0.hasPrefix("db") && !$0.hasPrefix("db0:") }
    guard let other = others.first else { return }
    throw EngineError(
      "ERR", .unsupported,
      "a cluster has database 0 only, and there are keys in \(other.prefix { $0 != ":" })",
      hint: "MOVE KEY 0 takes a key there.")
  }

  // Statements.

  func execute(_ statement: ClientStatement, for client: ShardClient, on cluster: ShardedEngine)
    throws(EngineError) -> Outcome
  {
    let words = statement.words
    let name = words.first?.uppercased() ?? ""
    if let outcome = try queue(name, statement, client, cluster) { return outcome }
    if let outcome = try answer(name, statement, client, cluster) { return outcome }
    let keys = try keys(of: statement, cluster)
    let found = try node(of: keys, client, cluster)
    if found == nil { client.route.reason = "it names no key, so any shard will do" }
    let node = if let found { found } else { try cluster.home() }
    let before = cluster.changes
    let outcome = try run(statement, at: node, client, cluster)
    // A script may touch keys that it has not named.
    if found == nil || Self.scripts.contains(name), cluster.changes != before,
      try removeForeignRows(at: node, of: cluster)
    {
      throw EngineError(
        "ERR", .constraint, "Script attempted to access a non local key in a cluster node",
        hint:
          "What it wrote to other shards' keys is gone. Name all keys behind the number of keys.")
    }
    return outcome
  }

  func run(
    _ statement: ClientStatement, at node: Int, _ client: ShardClient, _ cluster: ShardedEngine
  ) throws(EngineError) -> Outcome {
    let answers = cluster.ask([node], statement.label, for: client) {
      (node) throws(EngineError) in try cluster.run(statement, at: node, for: client)
    }
    return try cluster.results(answers)[0]
  }

  /// Commands that name no key, and are for all shards.
  /// - Returns: nil for any other command.
  private func answer(
    _ name: String, _ statement: ClientStatement, _ client: ShardClient, _ cluster: ShardedEngine
  ) throws(EngineError) -> Outcome? {
    let words = statement.words
    switch name {
    case "DBSIZE":
      let counts = try replies(statement, client, cluster)
      return .reply(.integer(counts.reduce(0) { $0 + ($1.count ?? 0) }))
    case "KEYS": return .reply(.array(try replies(statement, client, cluster).flatMap(\.elements)))
    case "RANDOMKEY":
      return .reply(try replies(statement, client, cluster).first { $0 != .null } ?? .null)
    case "SCAN": return .reply(try scan(statement, client, cluster))
    case "CLUSTER": return .reply(try tellOfCluster(words, cluster))
    case "SELECT" where words.count == 2 && words[1] != "0": throw Self.notInCluster(name)
    case "MOVE", "SWAPDB": throw Self.notInCluster(name)
    case _ where Self.broadcast.contains(name):
      let reply = try replies(statement, client, cluster)[0]
      if Self.settings.contains(name) {
        client.note(setting: statement, of: words.prefix(2).joined(separator: " ").uppercased())
      }
      return .reply(reply)
    default: return nil
    }
  }

  private static func notInCluster(_ name: String) -> EngineError {
    EngineError("ERR", .unsupported, "\(name) is not allowed in cluster mode")
  }

  /// What all shards say to a command.
  private func replies(
    _ statement: ClientStatement, _ client: ShardClient, _ cluster: ShardedEngine
  ) throws(EngineError) -> [Reply] {
    client.route.reason = "it names no key, so all shards are asked"
    let answers = cluster.ask(cluster.serving, statement.label, for: client) {
      (node) throws(EngineError) -> Reply in
      guard case .reply(let reply) = try cluster.run(statement, at: node, for: client) else {
        return .ok
      }
      return reply
    }
    return try cluster.results(answers)
  }

  /// Goes from shard to shard. Which one it is stands in the last two digits of the cursor.
  private func scan(
    _ statement: ClientStatement, _ client: ShardClient, _ cluster: ShardedEngine
  ) throws(EngineError) -> Reply {
    let words = statement.words
    guard words.count > 1, let cursor = UInt64(words[1]) else {
      throw EngineError("ERR", .usage, "invalid cursor")
    }
    let (place, node) = cursor.quotientAndRemainder(dividingBy: 100)
    guard cluster.serving.contains(Int(node)) else {
      throw EngineError("ERR", .usage, "invalid cursor")
    }
    client.route.reason = "SCAN goes from shard to shard"
    let own = Self.replacingCursor(of: statement, with: Array("\(place)".utf8))
    guard case .reply(.array(let parts)) = try run(own, at: Int(node), client, cluster),
      parts.count == 2, let next = parts[0].words.flatMap({ UInt64($0) })
    else { throw EngineError("ERR", .usage, "invalid cursor") }
    let after = cluster.serving.first { $0 > Int(node) }
    let new = next == 0 ? UInt64(after ?? 0) : next * 100 + node
    return .array([.text("\(new)"), parts[1]])
  }

  private static func replacingCursor(of statement: ClientStatement, with cursor: [UInt8])
    -> ClientStatement
  {
    guard let text = statement.text else {
      var words = statement.allWords
      words[1] = cursor
      return ClientStatement(words: words)
    }
    let name = text.drop(while: ASCII.isSpace).drop { !ASCII.isSpace($0) }
    let rest = name.drop(while: ASCII.isSpace).drop { !ASCII.isSpace($0) }
    return statement.replacingText(with: Array("SCAN ".utf8) + cursor + rest)
  }

  private func tellOfCluster(_ words: [String], _ cluster: ShardedEngine) throws(EngineError)
    -> Reply
  {
    switch (words.dropFirst().first?.uppercased(), words.count) {
    case ("KEYSLOT", 3): return .integer(Int64(ShardKey(words[2]).slot))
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

  // Keys.

  /// The keys that a command names, as the engine itself finds them.
  func keys(of statement: ClientStatement, _ cluster: ShardedEngine) throws(EngineError)
    -> [ShardKey]
  {
    let others = Self.otherKeys(in: statement.words).map { key(of: $0, cluster) }
    let keeper = try cluster.keeper(at: try cluster.home())
    let question = "COMMAND GETKEYS "
    do throws(EngineError) {
      let outcome: Outcome
      if let text = statement.text {
        outcome = try keeper.execute((Array(question.utf8) + text).span, parameters: .none)
      } else {
        let prefix = question.split(separator: " ").map { Array($0.utf8) }
        outcome = try keeper.execute(words: prefix + statement.allWords)
      }
      guard case .reply(let reply) = outcome else { return others }
      return reply.elements.compactMap(\.words).map { key(of: $0, cluster) } + others
    } catch { return others }
  }

  /// Keys that GETKEYS says nothing of: behind subcommands and options.
  private static func otherKeys(in typed: [String]) -> [String] {
    let words = typed.map { $0.trimmingPrefix("\"").prefix { $0 != "\"" } }.map(String.init)
    switch words.first?.uppercased() ?? "" {
    case "XREAD", "XREADGROUP":
      guard let start = words.firstIndex(where: { $0.uppercased() == "STREAMS" }) else { return [] }
      let rest = words[(start + 1)...]
      return Array(rest.prefix(rest.count / 2))
    case "XGROUP", "XINFO", "MEMORY", "DEBUG": return Array(words.dropFirst(2).prefix(1))
    case "ZUNIONSTORE", "ZINTERSTORE", "ZDIFFSTORE": return Array(words.dropFirst().prefix(1))
    case "SORT", "GEORADIUS", "GEORADIUSBYMEMBER":
      let option = words.firstIndex { ["STORE", "STOREDIST"].contains($0.uppercased()) }
      return option.map { Array(words.dropFirst($0 + 1).prefix(1)) } ?? []
    default: return []
    }
  }

  /// Lists are of what stands before the first colon: `eu` of `eu:cart:7`.
  private func key(of name: String, _ cluster: ShardedEngine) -> ShardKey {
    ShardKey(cluster.map.spread == .list ? String(name.prefix { $0 != ":" }) : name)
  }

  /// The shard that has some keys; nil if there are none.
  func node(of keys: [ShardKey], _ client: ShardClient, _ cluster: ShardedEngine)
    throws(EngineError) -> Int?
  {
    guard let first = keys.first else { return nil }
    let (map, node) = (cluster.map, cluster.map.shard(of: first))
    let isTogether = keys.allSatisfy { key in
      map.spread == .hash ? key.slot == first.slot : map.shard(of: key) == node
    }
    guard isTogether else { throw Self.crossSlot() }
    cluster.load.note(first, at: map.point(of: first), on: node)
    client.route.reason =
      map.spread == .hash
      ? "'\(first.words)' is in slot \(first.slot), which n\(node + 1) has"
      : "n\(node + 1) has '\(first.words)'"
    return node
  }

  static func crossSlot() -> EngineError {
    EngineError(
      "CROSSSLOT", .constraint, "Keys in request don't hash to the same slot",
      hint: "Keys with the same word in braces are together: {ann}:cart {ann}:orders.")
  }

  func checkDirect(_ statement: ClientStatement, at node: Int, of cluster: ShardedEngine)
    throws(EngineError)
  {
    for key in try keys(of: statement, cluster) {
      let owner = cluster.map.shard(of: key)
      if owner != node {
        throw EngineError(
          "MOVED", .reference, "\(key.slot) n\(owner + 1)",
          hint: "A client that follows asks n\(owner + 1): `kv` without a node does.")
      }
    }
  }

  func keys(at node: Int, of cluster: ShardedEngine) throws(EngineError) -> [ShardKey] {
    try names(at: node, cluster).map { key(of: $0, cluster) }
  }

  private func names(at node: Int, _ cluster: ShardedEngine) throws(EngineError) -> [[UInt8]] {
    guard case .reply(let reply) = try cluster.keeper(at: node).execute("KEYS *") else { return [] }
    return reply.elements.compactMap { if case .bulk(let name) = $0 { name } else { nil } }
  }

  private func key(of name: [UInt8], _ cluster: ShardedEngine) -> ShardKey {
    key(of: String(decoding: name, as: UTF8.self), cluster)
  }

  func rowCount(at node: Int, of cluster: ShardedEngine) throws(EngineError) -> Int {
    guard case .reply(let reply) = try cluster.keeper(at: node).execute("DBSIZE") else { return 0 }
    return Int(reply.count ?? 0)
  }

  func removeForeignRows(at node: Int, of cluster: ShardedEngine) throws(EngineError) -> Bool {
    let foreign = try names(at: node, cluster).filter {
      cluster.map.shard(of: key(of: $0, cluster)) != node
    }
    let keeper = try cluster.keeper(at: node)
    for start in stride(from: 0, to: foreign.count, by: Self.countPerDeletion) {
      let names = foreign[start..<min(foreign.count, start + Self.countPerDeletion)]
      _ = try keeper.execute(words: [Array("DEL".utf8)] + names)
    }
    return !foreign.isEmpty
  }

  func addRows(of source: Int, to target: Int, of cluster: ShardedEngine) throws(EngineError) {
    let (old, new) = (try cluster.keeper(at: source), try cluster.keeper(at: target))
    for name in try names(at: source, cluster) {
      guard case .reply(.bulk(let value)) = try old.execute(words: [Array("DUMP".utf8), name]),
        case .reply(let end) = try old.execute(words: [Array("PEXPIRETIME".utf8), name])
      else { continue }
      // 0 is for ever.
      let milliseconds = Array("\(max(0, end.count ?? 0))".utf8)
      _ = try new.execute(
        words: [
          Array("RESTORE".utf8), name, milliseconds, value, Array("REPLACE".utf8),
          Array("ABSTTL".utf8),
        ])
    }
  }
}
