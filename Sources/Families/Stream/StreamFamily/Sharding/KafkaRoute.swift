import EngineAPI
import StreamEngine
import Topologies

/// Routes a Kafka client's request to the brokers. The client sees a single broker.
///
/// | requests | go to |
/// | --- | --- |
/// | records and offsets of partitions | the owner of each partition; the responses are merged |
/// | changes to topics, settings and committed offsets | every broker |
/// | group membership, metadata | the home broker |
/// | transactions | no broker: they are refused |
struct KafkaRoute {
  let request: KafkaRequest
  let router: StreamRouter
  let client: ShardClient
  let cluster: ShardedCluster
  let directory: any TopicDirectory

  func run() throws(EngineError) -> Outcome {
    let fields = request.fields
    guard fields.optionalText("transactional_id") == nil, fields.list("transactions").isEmpty else {
      return request.errorResponse(StreamRouter.unsupported("transaction"))
    }
    switch request.name {
    case "Fetch": return try fetch()
    case "OffsetFetch" where fields.optionalList("groups") != nil: return try fetchOffsets()
    case "Produce", "ListOffsets", "OffsetForLeaderEpoch", "DeleteRecords", "OffsetFetch",
      "DescribeProducers":
      return outcome(try scatter(request))
    case "OffsetCommit", "OffsetDelete": return try changeOffsets()
    case "DescribeLogDirs": return try describeLogDirectories()
    case "InitProducerId": return try allocateProducerID()
    case "Metadata":
      // A peek cannot serve the request if the broker has to create a topic.
      let home = try cluster.session(of: client, at: try cluster.homeShard())
      if let outcome = try home.peek(request: request) { return outcome }
      return try broadcast()
    case "CreateTopics", "DeleteTopics", "CreatePartitions", "AlterConfigs",
      "IncrementalAlterConfigs":
      return try broadcast()
    case "DeleteGroups": return try deleteGroups()
    default:
      client.route.reason = "the first broker coordinates groups"
      return try run(request, at: try cluster.homeShard())
    }
  }

  private func run(_ request: KafkaRequest, at node: Int) throws(EngineError) -> Outcome {
    try router.run(ClientStatement(request: request), at: [node], client, cluster)[0].outcome
  }

  private func broadcast() throws(EngineError) -> Outcome {
    client.route.reason = "it applies to every broker"
    let responses = try router.run(
      ClientStatement(request: request), at: cluster.serving, client, cluster)
    try router.prepare(cluster)
    return responses[0].outcome
  }

  private func response(_ outcome: Outcome, to other: KafkaRequest? = nil) throws(EngineError)
    -> MessageFields
  {
    guard case .reply(.bulk(let bytes)) = outcome else { return MessageFields(.null) }
    return try (other ?? request).decoded(response: bytes)
  }

  private func outcome(_ response: MessageFields) -> Outcome {
    .reply(request.expectsResponse ? .bulk(request.encoded(response.value)) : .nothing)
  }

  // Requests by partition.

  private typealias Part = (topic: String, id: TopicID?, fields: MessageFields)

  /// An unknown topic ID serves as its topic's name.
  private func parts(of message: MessageFields) -> [Part] {
    message.list("topics").flatMap { topic in
      let id = topic.topicID
      let name = id.map { directory.topicName(withID: $0) ?? $0.description } ?? topic.text("name")
      return topic.list("partitions").map { (name, id, $0) }
    }
  }

  /// The `topics` field of a request or a response.
  private static func topics(of parts: [Part]) -> Value.Field {
    var firsts: [Part] = []
    var partitions: [String: [Value]] = [:]
    for part in parts {
      if partitions[part.topic] == nil { firsts.append(part) }
      partitions[part.topic, default: []].append(part.fields.value)
    }
    let topics = firsts.map { part -> Value in
      [
        "name": .text(part.topic), "id": part.id?.value ?? .null,
        "partitions": .array(partitions[part.topic] ?? []),
      ]
    }
    return Value.Field("topics", .array(topics))
  }

  /// The broker that owns a partition, or the home broker if the partition does not exist.
  private func owner(of part: Part, home: Int) -> Int {
    cluster.map.shardsByValue["\(part.topic)/\(part.fields.partition)"] ?? home
  }

  /// Sends each partition of a request to its owner, and merges the responses. A broker that is
  /// down fails only its own partitions.
  private func scatter(_ request: KafkaRequest) throws(EngineError) -> MessageFields {
    client.route.reason = "each partition is on one broker"
    let home = try cluster.homeShard()
    let wanted = parts(of: request.fields)
    let namesAll = request.fields.optionalList("topics") == nil
    var (merged, found) = (MessageFields(.null), [Part]())
    for node in cluster.serving {
      let own = wanted.filter { owner(of: $0, home: home) == node }
      guard namesAll || !own.isEmpty else { continue }
      let part = namesAll ? request : request.replacing([Self.topics(of: own)])
      let outcome: Outcome
      do throws(EngineError) { outcome = try run(part, at: node) } catch {
        if namesAll || error.category == .interrupted { throw error }
        outcome = part.errorResponse(
          EngineError("LeaderNotAvailableException", .conflict, error.message))
      }
      let response = try response(outcome, to: request)
      if merged.value == .null || merged.integer("error") != 0 { merged = response }
      found += parts(of: response).filter { owner(of: $0, home: home) == node }
    }
    // Clients expect the order of the request.
    let names = wanted.enumerated().map { ("\($1.topic)/\($1.fields.partition)", $0) }
    let order = Dictionary(names, uniquingKeysWith: min)
    func rank(_ part: Part) -> (Int, String, Int) {
      (order["\(part.topic)/\(part.fields.partition)"] ?? 0, part.topic, part.fields.partition)
    }
    return merged.replacing([Self.topics(of: found.sorted { rank($0) < rank($1) })])
  }

  /// A request for several groups is sent as one version 7 request for each.
  private func fetchOffsets() throws(EngineError) -> Outcome {
    let groups = try request.fields.list("groups").map { (group) throws(EngineError) -> Value in
      let name = Value.Field("group", .text(group.text("group")))
      let topics = Value.Field("topics", group.value["topics"] ?? .null)
      return try scatter(request.replacing([name, topics], version: 7)).replacing([name]).value
    }
    return outcome(MessageFields(["groups": .array(groups)]))
  }

  /// The size limits and the wait apply to the whole response, so the router applies them.
  private func fetch() throws(EngineError) -> Outcome {
    let fields = request.fields
    var parts = self.parts(of: try scatter(request.replacing([.init("max_wait", .int64(0))])))
    var sizeBytes: Int64 = 0
    for index in parts.indices {
      let size = Int64(parts[index].fields.bytes("records").count)
      if sizeBytes > 0, sizeBytes + size > fields.integer("max_bytes") {
        parts[index].fields = parts[index].fields.replacing([.init("records", .bytes([]))])
      } else {
        sizeBytes += size
      }
    }
    let bytes = request.encoded(.document([Self.topics(of: parts)]))
    guard sizeBytes < fields.integer("min_bytes"), fields.integer("max_wait") > 0,
      parts.allSatisfy({ $0.fields.integer("error") == 0 })
    else { return .reply(.bulk(bytes)) }
    return .reply(.array([.integer(fields.integer("max_wait")), .bulk(bytes)]))
  }

  /// Only the home broker knows a group's members, so it checks the change. The other brokers then
  /// store what it accepted.
  private func changeOffsets() throws(EngineError) -> Outcome {
    let (home, others) = try homeAndOthers()
    let outcome = try run(request, at: home)
    let accepted = zip(parts(of: try response(outcome)), parts(of: request.fields))
      .filter { $0.0.fields.integer("error") == 0 }.map(\.1)
    let copy = request.replacing([
      .init("generation", .int64(-1)), .init("member", .text("")), .init("instance", .null),
      Self.topics(of: accepted),
    ])
    for node in others where !accepted.isEmpty {
      let parts = self.parts(of: try response(try run(copy, at: node)))
      if let code = parts.map({ $0.fields.integer("error") }).first(where: { $0 != 0 }) {
        return request.errorResponse(EngineError("\(code)", .conflict, ""))
      }
    }
    return outcome
  }

  private func deleteGroups() throws(EngineError) -> Outcome {
    let (home, others) = try homeAndOthers()
    let outcome = try run(request, at: home)
    let deleted = try response(outcome).list("groups").filter { $0.integer("error") == 0 }
    let copy = request.replacing([.init("groups", .array(deleted.map { .text($0.text("group")) }))])
    for node in others { _ = try run(copy, at: node) }
    return outcome
  }

  /// The home broker and the other brokers that are running.
  private func homeAndOthers() throws(EngineError) -> (home: Int, others: [Int]) {
    let home = try cluster.homeShard()
    return (home, cluster.serving.filter { $0 != home && (try? cluster.running(at: $0)) != nil })
  }

  /// Each broker appears as one directory.
  private func describeLogDirectories() throws(EngineError) -> Outcome {
    let home = try cluster.homeShard()
    var folders: [Value] = []
    for node in cluster.serving {
      for folder in try response(try run(request, at: node)).list("folders") {
        let own = parts(of: folder).filter { owner(of: $0, home: home) == node }
        let name = Value.Field("folder", .text("n\(node + 1)"))
        folders.append(folder.replacing([name, Self.topics(of: own)]).value)
      }
    }
    return outcome(MessageFields(["folders": .array(folders)]))
  }

  /// Each broker counts producer IDs by itself, so all of them advance to one that none has used.
  private func allocateProducerID() throws(EngineError) -> Outcome {
    client.route.reason = "it applies to every broker"
    var responses: [MessageFields] = []
    for node in cluster.serving { responses.append(try response(try run(request, at: node))) }
    if let failed = responses.first(where: { $0.integer("error") != 0 }) { return outcome(failed) }
    let id = responses.map { $0.integer("producer") }.max() ?? 0
    for (index, node) in cluster.serving.enumerated() {
      while (0..<id).contains(responses[index].integer("producer")) {
        responses[index] = try response(try run(request, at: node))
      }
    }
    return outcome(responses[0])
  }
}
