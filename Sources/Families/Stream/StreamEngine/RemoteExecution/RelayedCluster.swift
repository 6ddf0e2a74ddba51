import EngineAPI

/// A client of a real Kafka cluster for one statement. Each statement looks up the leaders again.
///
/// A request consists of three words: the broker as `host:port` (empty for any broker); the API key
/// and version, two bytes each; and the request fields. The result is the response fields. Both use
/// the schemas with which Loupe serves Kafka clients, in the newest non-flexible version that both
/// sides support. The word `pause` followed by a count backs off before a retry.
struct RelayedCluster {
  /// The timeout in milliseconds for requests that change state on a broker.
  static let timeout = Value.int32(30_000)

  /// A topic, and the leader of each of its partitions. A retry updates the leaders.
  final class Topic {
    let name: String
    var leaders: [String]

    init(name: String, leaders: [String]) { (self.name, self.leaders) = (name, leaders) }
  }

  let server: any RemoteServer
  /// The versions that the broker supports, keyed by API key.
  private var versions: [Int64: ClosedRange<Int>] = [18: 0...0]

  init(_ server: any RemoteServer) throws(EngineError) {
    self.server = server
    for known in try sendRequest("ApiVersions", [:]).list("keys") {
      let (least, most) = (Int(known.integer("min")), Int(known.integer("max")))
      if least <= most { versions[known.integer("key")] = least...most }
    }
  }

  /// - Parameter address: the broker's `host:port`; empty for any broker.
  func sendRequest(_ name: String, _ request: Value, at address: String = "") throws(EngineError)
    -> MessageFields
  {
    guard let message = DriverMessages.find(name), let spoken = versions[Int64(message.number)],
      let version = message.versions.last(where: {
        spoken.contains($0) && $0 < message.flexibleVersion
      })
    else {
      throw .kafka(
        "UnsupportedVersionException", .unsupported,
        "the broker and Loupe have no version of \(name) in common")
    }
    var writer = MessageWriter(message.form(version))
    writer.write(request, message.request)
    let head = BigEndian.bytes(message.number) + BigEndian.bytes(Int16(version))
    let response = try server.requestBytes([Array(address.utf8), head, writer.bytes])
    var reader = MessageReader(response[...], message.form(version))
    do throws(MessageReader.MalformedError) { return try reader.message(message.response) } catch {
      throw .malformedResponse("the \(name) response is truncated")
    }
  }

  /// - Throws: the error in the `error` field of a response part.
  func check(_ part: MessageFields, about subject: String) throws(EngineError) {
    let message = part.optionalText("message").flatMap { $0.isEmpty ? nil : $0 }
    if let error = DriverError.error(part.integer("error"), about: subject, message: message) {
      throw error
    }
  }

  // Metadata and leader discovery.

  private static func address(of broker: MessageFields) -> String {
    "\(broker.text("host")):\(broker.integer("port"))"
  }

  /// - Parameter names: nil for all topics.
  private func metadata(_ names: [String]?, creates: Bool = false) throws(EngineError)
    -> (response: MessageFields, addresses: [Int64: String])
  {
    let topics = names.map { Value.array($0.map(Value.text)) } ?? .null
    let response = try sendRequest("Metadata", ["topics": topics, "creates": .boolean(creates)])
    let addresses = response.list("brokers").map { ($0.integer("node"), Self.address(of: $0)) }
    return (response, Dictionary(addresses, uniquingKeysWith: { first, _ in first }))
  }

  func brokers() throws(EngineError) -> [String] { try metadata([]).addresses.values.sorted() }

  func controller() throws(EngineError) -> String {
    let (response, addresses) = try metadata([])
    return addresses[response.integer("controller")] ?? ""
  }

  /// Sends a request to a group's coordinator, and checks the errors of its response.
  /// - Parameter parts: returns the parts of the response that have their own error code.
  func sendToCoordinator(
    of group: String, _ name: String, _ request: Value, _ repetition: RetrySafety = .idempotent,
    parts: (MessageFields) -> [MessageFields]
  ) throws(EngineError) -> MessageFields {
    try retrying(repetition) { (_) throws(EngineError) in
      let coordinator = try sendRequest("FindCoordinator", ["key": .text(group)])
      try check(coordinator, about: "group '\(group)'")
      let response = try sendRequest(name, request, at: Self.address(of: coordinator))
      for part in [response] + parts(response) { try check(part, about: "group '\(group)'") }
      return response
    }
  }

  func topicNames() throws(EngineError) -> [String] {
    try metadata(nil).response.list("topics").map { $0.text("name") }.sorted()
  }

  /// - Parameter creates: the broker may create the topic, if it is configured to.
  func topic(_ name: String, creates: Bool = false) throws(EngineError) -> Topic {
    do throws(EngineError) {
      return try retrying(expectsTopic: creates) { (_) throws(EngineError) in
        Topic(name: name, leaders: try leaders(of: name, creates: creates))
      }
    } catch {
      guard error.code == Self.unknownTopicCode else { throw error }
      throw .unknownTopic(name, among: try topicNames())
    }
  }

  /// The leader of each partition; empty for a partition that has none.
  func leaders(of name: String, creates: Bool = false) throws(EngineError) -> [String] {
    let (response, addresses) = try metadata([name], creates: creates)
    guard let topic = response.list("topics").first else { throw .malformedResponse() }
    try check(topic, about: "topic '\(name)'")
    let partitions = topic.list("partitions").sorted { $0.partition < $1.partition }
    guard !partitions.isEmpty else { throw .malformedResponse("a topic has no partitions") }
    return partitions.map { addresses[$0.integer("leader")] ?? "" }
  }

  /// Sends a request to a partition's leader, and retries with the new leader if it changes.
  /// - Parameters:
  ///   - request: the request's top-level fields.
  ///   - fields: the fields of the partition entry.
  ///   - noteFailure: receives the error of each attempt that was sent.
  /// - Returns: the partition's entry in the response.
  func sendRequest(
    _ name: String, _ request: [Value.Field], of topic: Topic, _ partition: Int,
    _ fields: [Value.Field], _ repetition: RetrySafety = .idempotent,
    noteFailure: (EngineError) -> Void = { _ in }
  ) throws(EngineError) -> MessageFields {
    let whose = TopicPartition(topic.name, partition)
    guard topic.leaders.indices.contains(partition) else {
      throw .unknownPartition(whose, count: topic.leaders.count)
    }
    let own: [Value.Field] = [.init("partition", .number(partition)), .init("leader_epoch", -1)]
    let topics: Value = [["name": .text(topic.name), "partitions": [.document(own + fields)]]]
    let message = Value.document(request + [.init("replica", -1), .init("topics", topics)])
    return try retrying(repetition, expectsTopic: true) { (isRetry) throws(EngineError) in
      if isRetry {
        for (index, leader) in zip(topic.leaders.indices, try leaders(of: topic.name)) {
          topic.leaders[index] = leader
        }
      }
      guard !topic.leaders[partition].isEmpty else {
        throw .kafka("LeaderNotAvailableException", .usage, "\(whose) has no leader")
      }
      do throws(EngineError) {
        let response = try sendRequest(name, message, at: topic.leaders[partition])
        try check(response, about: "\(whose)")
        guard let part = response.list("topics").first?.list("partitions").first else {
          throw .malformedResponse("\(name) has no result for \(whose)")
        }
        try check(part, about: "\(whose)")
        return part
      } catch {
        noteFailure(error)
        throw error
      }
    }
  }

  /// Resolves a user-specified position to an offset.
  func offset(
    _ choice: OffsetChoice, in topic: Topic, _ partition: Int, isCommittedOnly: Bool = false
  ) throws(EngineError) -> Int64 {
    func listed(_ timestamp: Int64) throws(EngineError) -> Int64 {
      try sendRequest(
        "ListOffsets", [.init("isolation", isCommittedOnly ? 1 : 0)], of: topic, partition,
        [.init("timestamp", .int64(timestamp))]
      ).integer("offset")
    }
    switch choice {
    case .beginning: return try listed(-2)
    case .end: return try listed(-1)
    case .offset(let offset): return offset
    case .time(let time):
      let found = try listed(max(0, time))
      return found < 0 ? try listed(-1) : found
    case .shift(let count):
      // Without a group, a shift is relative to the end of the partition.
      let (start, end) = (try listed(-2), try listed(-1))
      return count < 0 ? max(start, end &+ count) : end
    }
  }
}
