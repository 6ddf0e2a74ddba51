import Cluster
import Core

/// stream over several brokers: each partition of a topic is one broker's, which has its records.
/// All brokers know all topics and groups, so a consumer is told of its partitions by any of them,
/// and gets records from each.
///
/// **Source:** Apache Kafka's documentation, "Distribution". **Differs:** there is no controller
/// that moves partitions when a broker fails: `\topology stream raft` has replicas.
final class StreamRouter: ShardRouter {
  /// Their first word behind the name is a partition.
  private static let ofPartition: Set<String> = ["fetch", "offsets-for-times", "log"]
  private static let anywhere: Set<String> = ["murmur2", "partition"]
  /// Records come from every broker.
  private static let reading: Set<String> = ["consume", "poll"]
  private static let broadcast: Set<String> = [
    "topic", "subscribe", "unsubscribe", "commit", "committed", "seek", "position", "pause",
    "resume", "consumer", "group", "assign", "set", "broker", "flush",
  ]
  private static let settings: Set<String> = ["set"]

  var hasEqualSeeds: Bool { true }

  func execute(_ statement: ClientStatement, for client: ShardClient, on cluster: ShardedEngine)
    throws(EngineError) -> Outcome
  {
    let words = statement.words.flatMap { $0.split(separator: ".", maxSplits: 1).map(String.init) }
    let name = statement.words.first?.lowercased() ?? ""
    let command = words.first?.lowercased() ?? ""
    if name == "produce" { return try produce(statement, client, cluster) }
    if Self.ofPartition.contains(command) {
      let place = statement.words.dropFirst(command == "log" && name == "log" ? 2 : 1).first ?? ""
      let partition = try partitions(at: try cluster.home(), cluster)
        .first { $0.name == place || $0.topic == place && $0.count == 1 }?.name
      let node = try partition.map { (name) throws(EngineError) in try owner(of: name, cluster) }
      client.route.reason =
        partition.map { "\($0) is on one broker" } ?? "there is none of the name"
      let home = if let node { node } else { try cluster.home() }
      return try run(statement, at: [home], client, cluster)[0].outcome
    }
    if Self.anywhere.contains(command) {
      client.route.reason = "it needs no records"
      return try run(statement, at: [try cluster.home()], client, cluster)[0].outcome
    }
    guard Self.reading.contains(command) || Self.broadcast.contains(command) else {
      throw EngineError(
        "UnsupportedVersionException", .unsupported,
        "'\(name)' is not there yet over several brokers",
        hint: "`\\topology stream standalone` has all partitions on one, as they were before.")
    }
    client.route.reason =
      Self.reading.contains(command)
      ? "each broker has other partitions" : "all brokers have to know it"
    let answers = try run(statement, at: cluster.serving, client, cluster)
    if Self.settings.contains(command) {
      client.note(setting: statement, of: words.prefix(2).joined(separator: " "))
    }
    if command == "topic" { try prepare(cluster) }
    return Self.reading.contains(command)
      ? try together(answers, client, cluster) : try merged(answers, cluster)
  }

  private func run(
    _ statement: ClientStatement, at nodes: [Int], _ client: ShardClient, _ cluster: ShardedEngine
  ) throws(EngineError) -> [(node: Int, outcome: Outcome)] {
    let moment = (
      try cluster.running(at: try cluster.home()).clock.nowMilliseconds, cluster.nextSeed()
    )
    let answers = cluster.ask(nodes, statement.label, for: client) {
      (node) throws(EngineError) in
      try cluster.run(statement, at: node, for: client, at: moment).whole()
    }
    return zip(answers.map(\.node), try cluster.results(answers)).map { ($0, $1) }
  }

  // Answers.

  /// Records of all brokers. Who waits for some waits no longer if another one had any.
  private func together(
    _ answers: [(node: Int, outcome: Outcome)], _ client: ShardClient, _ cluster: ShardedEngine
  ) throws(EngineError) -> Outcome {
    var (rows, records) = ([Outcome](), [Record]())
    var blocked: Outcome?
    for answer in answers {
      switch answer.outcome {
      case .blocked: blocked = answer.outcome
      case .records(let some): records += some
      default: rows.append(answer.outcome)
      }
    }
    if let blocked, records.isEmpty, rows.isEmpty { return blocked }
    if blocked != nil { cluster.stopWaits(of: client.name) }
    return rows.isEmpty ? .records(records) : Outcome.joined(rows)
  }

  /// What brokers say of partitions, each of its own; of all else they say the same.
  private func merged(_ answers: [(node: Int, outcome: Outcome)], _ cluster: ShardedEngine)
    throws(EngineError) -> Outcome
  {
    guard case .records(let first)? = answers.first?.outcome else { return answers[0].outcome }
    var records = first
    for (node, outcome) in answers {
      guard case .records(let own) = outcome, own.count == records.count else { continue }
      for (place, record) in own.enumerated() {
        if let name = record.partitionName {
          if try owner(of: name, cluster) == node { records[place] = record }
        } else if case .document(let offsets)? = record.fields.first?.value,
          case .document(var all)? = records[place].fields.first?.value
        {
          for offset in offsets {
            guard let name = Record.partitionName(offset.name), try owner(of: name, cluster) == node
            else { continue }
            all.removeAll { $0.name == offset.name }
            all.append(offset)
          }
          records[place].fields[0].value = .document(all.sorted { $0.name < $1.name })
        }
      }
    }
    return .records(records)
  }

  // Producing.

  private func produce(
    _ statement: ClientStatement, _ client: ShardClient, _ cluster: ShardedEngine
  ) throws(EngineError) -> Outcome {
    let words = statement.words
    guard words.count > 1, let text = statement.text else {
      throw EngineError(
        "UnsupportedVersionException", .unsupported,
        "over several brokers a record is typed, as in `produce orders key=a tea`")
    }
    let home = try cluster.home()
    var count = try partitions(at: home, cluster).first { $0.topic == words[1] }?.count
    if count == nil {
      let create = ClientStatement(Array("topic create \(words[1])".utf8))
      _ = try run(create, at: cluster.serving, client, cluster)
      count = try partitions(at: home, cluster).first { $0.topic == words[1] }?.count
    }
    guard let count, !words.contains(where: { $0.hasPrefix("partition=") }) else {
      let said = words.first { $0.hasPrefix("partition=") }?.dropFirst(10) ?? "0"
      let node = try owner(of: "\(words[1])/\(said)", cluster)
      return try run(statement, at: [node], client, cluster)[0].outcome
    }
    var number = client.route.shardCount == 0 ? 0 : Int(cluster.nextSeed() % UInt64(count))
    if let key = words.first(where: { $0.hasPrefix("key=") })?.dropFirst(4) {
      let question = "partition \(key) partitions=\(count)"
      if case .records(let found) = try cluster.keeper(at: home).execute(question),
        case .int64(let chosen)? = found.first?.fields.first?.value
      {
        number = Int(chosen)
      }
      client.route.reason = "the key '\(key)' is in partition \(number)"
      let point = ShardKey("\(words[1])/\(number)")
      cluster.load.note(ShardKey(String(key)), at: point.point, on: cluster.map.shard(of: point))
    } else {
      client.route.reason = "without a key any partition will do: \(number)"
    }
    // Behind the topic's name, where options stand.
    let name = text.drop(while: ASCII.isSpace).drop { !ASCII.isSpace($0) }
    let rest = name.drop(while: ASCII.isSpace).drop { !ASCII.isSpace($0) }
    let own = Array(text[..<rest.startIndex]) + Array(" partition=\(number)".utf8) + rest
    let node = try owner(of: "\(words[1])/\(number)", cluster)
    return try run(statement.replacingText(with: own), at: [node], client, cluster)[0].outcome
  }

  // Partitions.

  private struct Partition {
    var topic: String
    var number: Int
    /// Of its topic.
    var count: Int
    var recordCount: Int
    var end: Int64

    var name: String { "\(topic)/\(number)" }
  }

  private func partitions(at node: Int, _ cluster: ShardedEngine) throws(EngineError)
    -> [Partition]
  {
    guard case .records(let records) = try cluster.keeper(at: node).execute("topic describe") else {
      return []
    }
    let all = records.compactMap { record -> Partition? in
      guard case .text(let topic)? = record["topic"],
        case .int64(let number)? = record["partition"],
        case .int64(let start)? = record["start"], case .int64(let end)? = record["end"]
      else { return nil }
      // Every broker has the offsets of groups for itself.
      if topic.hasPrefix("__") { return nil }
      return Partition(
        topic: topic, number: Int(number), count: 0, recordCount: Int(end - start), end: end)
    }
    return all.map { partition in
      var partition = partition
      partition.count = all.count { $0.topic == partition.topic }
      return partition
    }
  }

  /// The broker of a partition: whoever has the fewest, when it is first asked for.
  private func owner(of name: String, _ cluster: ShardedEngine) throws(EngineError) -> Int {
    if let node = cluster.map.places[name] { return node }
    let counts = cluster.serving.map { node in
      (count: cluster.map.places.values.count { $0 == node }, node: node)
    }
    let node = counts.min { ($0.count, $0.node) < ($1.count, $1.node) }?.node ?? 0
    cluster.map.assign(name, to: node)
    try cluster.keepState()
    return node
  }

  func prepare(_ cluster: ShardedEngine) throws(EngineError) {
    for partition in try partitions(at: try cluster.home(), cluster) {
      _ = try owner(of: partition.name, cluster)
    }
  }

  func checkDirect(_ statement: ClientStatement, at node: Int, of cluster: ShardedEngine)
    throws(EngineError)
  {
    let name = statement.words.first?.lowercased() ?? ""
    guard ["produce", "topic", "group"].contains(name),
      statement.words.dropFirst().first != "describe"
    else { return }
    throw EngineError(
      "NotLeaderOrFollowerException", .conflict,
      "n\(node + 1) takes changes from clients of all brokers only",
      hint: "`stream` without a node asks the broker that has the partition.")
  }

  func keys(at node: Int, of cluster: ShardedEngine) throws(EngineError) -> [ShardKey] {
    cluster.map.places.filter { $0.value == node }.keys.sorted().map { ShardKey($0) }
  }

  func rowCount(at node: Int, of cluster: ShardedEngine) throws(EngineError) -> Int {
    try partitions(at: node, cluster).reduce(0) { $0 + $1.recordCount }
  }

  /// Records keep their offsets, and no client can write those.
  func checkMerge() throws(EngineError) {
    throw EngineError(
      "UnsupportedVersionException", .unsupported,
      "a broker can't take over the partitions of another one yet",
      hint: "`\\topology stream sharded nodes=2` begins anew with two.")
  }

  func addRows(of source: Int, to target: Int, of cluster: ShardedEngine) throws(EngineError) {
    try checkMerge()
  }

  func removeForeignRows(at node: Int, of cluster: ShardedEngine) throws(EngineError) -> Bool {
    var hasFound = false
    for partition in try partitions(at: node, cluster)
    where partition.recordCount > 0 && cluster.map.places[partition.name] ?? node != node {
      hasFound = true
      _ = try cluster.keeper(at: node)
        .execute("log delete-records \(partition.name) before=\(partition.end)")
    }
    return hasFound
  }
}

extension Record {
  fileprivate subscript(name: String) -> Value? { fields.first { $0.name == name }?.value }

  /// `orders/0`, of a record that tells of a partition; nil for others.
  fileprivate var partitionName: String? {
    switch self["partition"] {
    case .text(let name)?: Self.partitionName(name)
    case .int64(let number)?:
      if case .text(let topic)? = self["topic"] { "\(topic)/\(number)" } else { nil }
    default: nil
    }
  }

  /// `orders-0` as `orders/0`.
  fileprivate static func partitionName(_ text: String) -> String? {
    guard let dash = text.lastIndex(of: "-") else { return nil }
    return "\(text[..<dash])/\(text[text.index(after: dash)...])"
  }
}
