import EngineAPI
import StreamEngine
import Topologies

/// Routes stream commands and Kafka requests over several brokers.
///
/// Every broker knows all topics, and one broker owns each partition and stores its records. A
/// consumer at the prompt is a member of its group at every broker, and reads from each.
///
/// **Source:** Apache Kafka's documentation, "Distribution".
/// **Differs:** no controller moves the partitions of a failed broker (`\topology stream cluster`
/// has replicas), and there are no transactions.
final class StreamRouter: ShardRouter {
  /// Commands whose first argument is a partition, by the first part of their names.
  private static let partitionCommands: Set<String> = ["fetch", "offsets-for-times", "log"]
  private static let anyBrokerCommands: Set<String> = ["murmur2", "partition"]
  /// Commands that return records from every broker.
  private static let readCommands: Set<String> = ["consume", "poll"]
  private static let broadcast: Set<String> = [
    "topic", "subscribe", "unsubscribe", "commit", "committed", "seek", "position", "pause",
    "resume", "consumer", "group", "assign", "set", "broker", "flush",
  ]

  var hasEqualSeeds: Bool { true }

  func execute(_ statement: ClientStatement, for client: ShardClient, on cluster: ShardedCluster)
    throws(EngineError) -> Outcome
  {
    if let request = try Self.request(in: statement) {
      let home = try keeper(at: try cluster.homeShard(), cluster)
      return try KafkaRoute(
        request: request, router: self, client: client, cluster: cluster, directory: home
      ).run()
    }
    let command = try describe(statement, cluster)
    let kind = String((command.name ?? "").prefix { $0 != "." })
    if kind == "restore-views" { return .tag("", notices: []) }
    if kind == "produce" { return try produce(command, statement, client, cluster) }
    if kind == "produce-rows", statement.text == nil {
      return try produceRows(statement, to: command.subject, client, cluster)
    }
    if Self.partitionCommands.contains(kind) || Self.anyBrokerCommands.contains(kind)
      || kind == "consume" && command.optionNames.contains("partition")
    {
      client.route.reason =
        command.partition.map { "\($0) is on one broker" } ?? "the command reads no records"
      return try run(statement, atOwnerOf: command.partition, client, cluster)
    }
    if Self.readCommands.contains(kind) { return try read(statement, client, cluster) }
    guard Self.broadcast.contains(kind) else {
      throw Self.unsupported(command.name == nil ? statement.words.first ?? "" : kind)
    }
    client.route.reason = "it applies to every broker"
    let results = try run(statement, at: cluster.serving, client, cluster)
    if kind == "set" {
      let names = [command.subject] + command.optionNames
      client.record(setting: statement, of: names.joined(separator: " "))
    }
    if kind == "topic" { try prepare(cluster) }
    return try merged(results, topic: command.subject, cluster)
  }

  static func unsupported(_ name: String) -> EngineError {
    EngineError(
      "UnsupportedVersionException", .unsupported,
      "'\(name)' is not supported with several brokers",
      hint: "`\\topology stream standalone` puts all partitions back on one broker.")
  }

  /// The undo journal replays a request as its stored words.
  private static func request(in statement: ClientStatement) throws(EngineError) -> KafkaRequest? {
    if let request = statement.request as? KafkaRequest { return request }
    return try KafkaRequest(storedWords: statement.allWords)
  }

  private func describe(_ statement: ClientStatement, _ cluster: ShardedCluster) throws(EngineError)
    -> CommandDescription
  {
    let session = try keeper(at: try cluster.homeShard(), cluster)
    guard let text = statement.text else { return try session.describe(words: statement.allWords) }
    return try session.describe(text: text)
  }

  private func keeper(at node: Int, _ cluster: ShardedCluster) throws(EngineError)
    -> any BrokerSession
  {
    guard let session = try cluster.maintenanceSession(at: node) as? any BrokerSession else {
      throw Self.unsupported("sharding")
    }
    return session
  }

  /// Runs a statement at several brokers, with the same time at each.
  func run(
    _ statement: ClientStatement, at nodes: [Int], _ client: ShardClient, _ cluster: ShardedCluster
  ) throws(EngineError) -> [(node: Int, outcome: Outcome)] {
    let time = try cluster.running(at: try cluster.homeShard()).clock.nowMilliseconds
    // Each statement draws a seed, on which the partitions of later keyless records depend.
    _ = cluster.nextSeed()
    // A stopped broker must fail the statement before any other broker has run it.
    for node in nodes { _ = try cluster.running(at: node) }
    var recordCount = 0
    let results = cluster.dispatch(nodes, statement.label, for: client) {
      (node) throws(EngineError) -> Outcome in
      let session = try cluster.session(of: client, at: node) as? any BrokerSession
      session?.recordCountFromOtherBrokers = recordCount
      let outcome = try cluster.run(statement, at: node, for: client, atMilliseconds: time)
        .materialized()
      if case .records(let records) = outcome { recordCount += records.count }
      guard case .rows(let source) = outcome, let batch = try source.nextBatch() else {
        return outcome
      }
      recordCount += batch.rowCount
      return Outcome.rows(RowList(columns: source.columns, batch: batch, tag: source.tag))
        .addingNotices(
          source.notices)
    }
    return zip(results.map(\.node), try cluster.results(results)).map { ($0, $1) }
  }

  /// - Parameter partition: nil runs the statement at the home broker, which reports any missing
  ///   partition.
  private func run(
    _ statement: ClientStatement, atOwnerOf partition: String?, _ client: ShardClient,
    _ cluster: ShardedCluster
  ) throws(EngineError) -> Outcome {
    let node =
      if let partition { try owner(of: partition, cluster) } else { try cluster.homeShard() }
    return try run(statement, at: [node], client, cluster)[0].outcome
  }

  // Results.

  /// Reads from all brokers. The read does not wait if any broker returned records.
  private func read(
    _ statement: ClientStatement, _ client: ShardClient, _ cluster: ShardedCluster
  ) throws(EngineError) -> Outcome {
    client.route.reason = "the partitions are spread over the brokers"
    let results = try run(statement, at: cluster.serving, client, cluster)
    var (rows, records) = ([any RowSource](), [Record]())
    var blocked: Outcome?
    for result in results {
      switch result.outcome {
      case .blocked: blocked = result.outcome
      case .records(let some): records += some
      case .rows(let source): rows.append(source)
      default: break
      }
    }
    if let blocked, records.isEmpty, rows.isEmpty { return blocked }
    if blocked != nil { cluster.cancelWaits(of: client.name) }
    // A broker without records omits the column of the headers.
    guard let columns = rows.map(\.columns).max(by: { $0.count < $1.count }) else {
      return .records(records)
    }
    var (batch, notices) = (RowBatch(columnCount: columns.count), [Notice]())
    for source in rows {
      while let next = try source.nextBatch() {
        for row in 0..<next.rowCount {
          for column in columns.indices {
            let cell = column < next.columnCount ? next.cell(row: row, column: column) : nil
            batch.append(cell.map { [UInt8]($0) })
          }
        }
      }
      notices += source.notices.filter { !notices.contains($0) }
    }
    return Outcome.rows(RowList(columns: columns, batch: batch)).addingNotices(notices)
  }

  /// Merges the brokers' results. Rows about a partition come from its owner, and all other rows
  /// are the same on every broker.
  /// - Parameter topic: the topic of offsets that are listed by partition number alone.
  private func merged(
    _ results: [(node: Int, outcome: Outcome)], topic: String, _ cluster: ShardedCluster
  ) throws(EngineError) -> Outcome {
    guard case .records(var records)? = results.first?.outcome else { return results[0].outcome }
    var offsets: [(partition: (String, Int), field: Value.Field)] = []
    for (node, outcome) in results {
      guard case .records(let own) = outcome, own.count == records.count else { continue }
      for (index, record) in own.enumerated() {
        if let name = record.partitionName {
          if try owner(of: name, cluster) == node { records[index] = record }
        } else if case .document(let fields)? = record["offsets"] {
          for field in fields {
            let name = Record.partitionName(field.name) ?? "\(topic)/\(field.name)"
            guard try owner(of: name, cluster) == node else { continue }
            let parts = name.split(separator: "/").map(String.init)
            offsets.append(((parts[0], Int(parts[parts.count - 1]) ?? 0), field))
          }
          let sorted = offsets.sorted { $0.partition < $1.partition }
          records[index] = ["offsets": .document(sorted.map(\.field))]
        }
      }
    }
    return .records(records)
  }

  // Producing.

  private func produce(
    _ command: CommandDescription, _ statement: ClientStatement, _ client: ShardClient,
    _ cluster: ShardedCluster
  ) throws(EngineError) -> Outcome {
    let (home, topic) = (try keeper(at: try cluster.homeShard(), cluster), command.subject)
    var command = command
    if home.createsMissingTopics, !topic.isEmpty,
      !home.partitions.contains(where: { $0.topic == topic })
    {
      let create = ClientStatement(words: ["topic", "create", topic].map { Array($0.utf8) })
      _ = try run(create, at: cluster.serving, client, cluster)
      command = try describe(statement, cluster)
    }
    let count = home.partitions.count { $0.topic == topic }
    guard count > 0, !command.optionNames.contains("partition") else {
      return try run(statement, atOwnerOf: command.partition, client, cluster)
    }
    let number = Int(cluster.nextSeed() % UInt64(count))
    if let bytes = command.key, let partition = command.partition {
      let (key, partitionKey) = (String(decoding: bytes, as: UTF8.self), ShardKey(partition))
      client.route.reason =
        "the key '\(key)' is in partition \(partition.dropFirst(topic.count + 1))"
      cluster.load.record(
        ShardKey(key), at: partitionKey.point, on: try owner(of: partition, cluster))
      return try run(statement, atOwnerOf: partition, client, cluster)
    }
    client.route.reason = "a record without a key can go to any partition: \(number)"
    let option = Array("partition=\(number)".utf8)
    var own = ClientStatement(words: statement.allWords + [option])
    if var text = command.text {
      text.insert(contentsOf: [0x20] + option, at: command.subjectEnd)
      own = ClientStatement(text)
    }
    return try run(own, atOwnerOf: "\(topic)/\(number)", client, cluster)
  }

  /// Divides a batch of `\import`, which alternates keys and values, among the brokers.
  private func produceRows(
    _ statement: ClientStatement, to topic: String, _ client: ShardClient, _ cluster: ShardedCluster
  ) throws(EngineError) -> Outcome {
    let (home, words) = (try cluster.homeShard(), statement.allWords)
    let count = try keeper(at: home, cluster).partitions.count { $0.topic == topic }
    guard count > 0, words.count.isMultiple(of: 2) else {
      return try run(statement, atOwnerOf: nil, client, cluster)
    }
    try prepare(cluster)
    client.route.reason = "each record goes to the broker of its partition"
    let (broker, keyless) = (try broker(at: home, cluster), Int(cluster.nextSeed() % UInt64(count)))
    var batches: [Int: [[UInt8]]] = [:]
    for index in stride(from: 2, to: words.count, by: 2) {
      let key = words[index]
      let number = key.isEmpty ? keyless : broker.partitionNumber(ofKey: key, among: count)
      batches[try owner(of: "\(topic)/\(number)", cluster), default: []] += [key, words[index + 1]]
    }
    for node in batches.keys.sorted() { _ = try cluster.running(at: node) }
    for (node, batch) in batches.sorted(by: { $0.key < $1.key }) {
      _ = try run(ClientStatement(words: words[..<2] + batch), at: [node], client, cluster)
    }
    return .tag("", notices: [])
  }

  // Partitions.

  /// The broker of a partition. On first use, it goes to the broker with the fewest partitions.
  func owner(of name: String, _ cluster: ShardedCluster) throws(EngineError) -> Int {
    if let node = cluster.map.shardsByValue[name] { return node }
    let counts = cluster.serving.map { node in
      (count: cluster.map.shardsByValue.values.count { $0 == node }, node: node)
    }
    let node = counts.min { ($0.count, $0.node) < ($1.count, $1.node) }?.node ?? 0
    cluster.map.assign(name, to: node)
    try cluster.saveState()
    return node
  }

  /// Assigns a broker to each partition that has none.
  func prepare(_ cluster: ShardedCluster) throws(EngineError) {
    for (topic, number, _) in try keeper(at: try cluster.homeShard(), cluster).partitions {
      _ = try owner(of: "\(topic)/\(number)", cluster)
    }
  }

  func checkDirect(_ statement: ClientStatement, at node: Int, of cluster: ShardedCluster)
    throws(EngineError)
  {
    let command = try describe(statement, cluster)
    let parts = (command.name ?? "").split(separator: ".")
    guard ["produce", "produce-rows", "topic", "group"].contains(parts.first),
      parts.last != "describe"
    else { return }
    throw EngineError(
      "NotLeaderOrFollowerException", .conflict,
      "n\(node + 1) does not accept writes that are addressed to it directly",
      hint: "`stream` without a node routes to the broker that owns the partition.")
  }

  func keys(at node: Int, of cluster: ShardedCluster) throws(EngineError) -> [ShardKey] {
    cluster.map.shardsByValue.filter { $0.value == node }.keys.sorted().map { ShardKey($0) }
  }

  func rowCount(at node: Int, of cluster: ShardedCluster) throws(EngineError) -> Int {
    try keeper(at: node, cluster).partitions.reduce(0) { $0 + $1.offsets.count }
  }

  func didStart(_ engine: any Engine, at node: Int, of cluster: ShardedCluster) {
    (engine as? any ShardBroker)?.ownsPartition = { [weak cluster] in
      cluster?.map.shardsByValue[$0] ?? node == node
    }
  }

  func broker(at node: Int, _ cluster: ShardedCluster) throws(EngineError) -> any ShardBroker {
    guard let broker = try cluster.running(at: node).engine as? any ShardBroker else {
      throw Self.unsupported("sharding")
    }
    return broker
  }

  func addRows(of source: Int, to target: Int, of cluster: ShardedCluster) throws(EngineError) {
    try broker(at: target, cluster).takePartitions(of: broker(at: source, cluster))
  }

  func removeForeignRows(at node: Int, of cluster: ShardedCluster) throws(EngineError) -> Bool {
    let keeper = try keeper(at: node, cluster)
    var hasFound = false
    for (topic, number, offsets) in keeper.partitions
    where !offsets.isEmpty && cluster.map.shardsByValue["\(topic)/\(number)"] ?? node != node {
      hasFound = true
      _ = try keeper.execute("log delete-records \(topic)/\(number) before=\(offsets.upperBound)")
    }
    return hasFound
  }
}

extension Record {
  fileprivate subscript(name: String) -> Value? { fields.first { $0.name == name }?.value }

  /// The partition that this record describes, such as `orders/0`; nil if it describes none.
  fileprivate var partitionName: String? {
    switch self["partition"] {
    case .text(let name)?: Self.partitionName(name)
    case .int64(let number)?:
      if case .text(let topic)? = self["topic"] { "\(topic)/\(number)" } else { nil }
    default: nil
    }
  }

  /// Converts `orders-0` to `orders/0`.
  fileprivate static func partitionName(_ text: String) -> String? {
    guard let dash = text.lastIndex(of: "-") else { return nil }
    return "\(text[..<dash])/\(text[text.index(after: dash)...])"
  }
}
