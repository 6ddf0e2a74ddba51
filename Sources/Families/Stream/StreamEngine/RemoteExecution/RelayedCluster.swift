import EngineAPI

/// The brokers of a real Kafka, for one statement: leaders are looked up anew for each.
///
/// A request is three words: the broker as `host:port`, or nothing for any; the message's key and
/// version, two bytes each; its fields. The answer is the fields of the response. Both are written
/// and read by the schemas that serve Kafka's clients here, in the newest version that both sides
/// know and that is not flexible. The words `pause` and a count wait before a retry.
struct RelayedCluster {
  /// How long a broker may take for a change.
  static let timeout = Value.int32(30_000)

  /// A topic, and the leader of each of its partitions. A retry updates the leaders.
  final class Topic {
    let name: String
    var leaders: [String]

    init(name: String, leaders: [String]) { (self.name, self.leaders) = (name, leaders) }
  }

  let server: any RemoteServer
  /// By the keys of messages.
  private var versions: [Int64: ClosedRange<Int>] = [18: 0...0]

  init(_ server: any RemoteServer) throws(EngineError) {
    self.server = server
    for known in try ask("ApiVersions", [:]).list("keys") {
      let (least, most) = (Int(known.integer("min")), Int(known.integer("max")))
      if least <= most { versions[known.integer("key")] = least...most }
    }
  }

  /// - Parameter place: of a broker; empty for any.
  func ask(_ name: String, _ request: Value, at place: String = "") throws(EngineError)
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
    let answer = try server.askForBytes([Array(place.utf8), head, writer.bytes])
    var reader = MessageReader(answer[...], message.form(version))
    do throws(MessageReader.Fault) { return try reader.message(message.response) } catch {
      throw .unreadableAnswer("the \(name) response is truncated")
    }
  }

  /// - Throws: what the field `error` of a part of an answer says.
  func check(_ part: MessageFields, about subject: String) throws(EngineError) {
    let message = part.optionalText("message").flatMap { $0.isEmpty ? nil : $0 }
    if let error = DriverError.error(part.integer("error"), about: subject, message: message) {
      throw error
    }
  }

  // Who leads what.

  private static func place(of broker: MessageFields) -> String {
    "\(broker.text("host")):\(broker.integer("port"))"
  }

  /// - Parameter names: nil for all topics.
  private func metadata(_ names: [String]?, creates: Bool = false) throws(EngineError)
    -> (answer: MessageFields, places: [Int64: String])
  {
    let topics = names.map { Value.array($0.map(Value.text)) } ?? .null
    let answer = try ask("Metadata", ["topics": topics, "creates": .boolean(creates)])
    let places = answer.list("brokers").map { ($0.integer("node"), Self.place(of: $0)) }
    return (answer, Dictionary(places, uniquingKeysWith: { first, _ in first }))
  }

  func brokers() throws(EngineError) -> [String] { try metadata([]).places.values.sorted() }

  func controller() throws(EngineError) -> String {
    let (answer, places) = try metadata([])
    return places[answer.integer("controller")] ?? ""
  }

  /// Sends a request to a group's coordinator, and checks the errors of its response.
  /// - Parameter parts: the parts of the response that have an error code of their own.
  func askCoordinator(
    of group: String, _ name: String, _ request: Value, _ repetition: Repetition = .idempotent,
    parts: (MessageFields) -> [MessageFields]
  ) throws(EngineError) -> MessageFields {
    try retrying(repetition) { (_) throws(EngineError) in
      let coordinator = try ask("FindCoordinator", ["key": .text(group)])
      try check(coordinator, about: "group '\(group)'")
      let answer = try ask(name, request, at: Self.place(of: coordinator))
      for part in [answer] + parts(answer) { try check(part, about: "group '\(group)'") }
      return answer
    }
  }

  func topicNames() throws(EngineError) -> [String] {
    try metadata(nil).answer.list("topics").map { $0.text("name") }.sorted()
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
    let (answer, places) = try metadata([name], creates: creates)
    guard let topic = answer.list("topics").first else { throw .unreadableAnswer() }
    try check(topic, about: "topic '\(name)'")
    let partitions = topic.list("partitions").sorted { $0.partition < $1.partition }
    guard !partitions.isEmpty else { throw .unreadableAnswer("a topic has no partitions") }
    return partitions.map { places[$0.integer("leader")] ?? "" }
  }

  /// Asks the leader of one partition, and follows it when it changes.
  /// - Parameters:
  ///   - request: the message's own fields.
  ///   - fields: those of the partition.
  ///   - noteFailure: receives the error of each attempt that was sent.
  /// - Returns: what the answer says of the partition.
  func ask(
    _ name: String, _ request: [Value.Field], of topic: Topic, _ partition: Int,
    _ fields: [Value.Field], _ repetition: Repetition = .idempotent,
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
        let answer = try ask(name, message, at: topic.leaders[partition])
        try check(answer, about: "\(whose)")
        guard let part = answer.list("topics").first?.list("partitions").first else {
          throw .unreadableAnswer("\(name) has no result for \(whose)")
        }
        try check(part, about: "\(whose)")
        return part
      } catch {
        noteFailure(error)
        throw error
      }
    }
  }

  /// The offset that a person means.
  func offset(
    _ choice: OffsetChoice, in topic: Topic, _ partition: Int, isCommittedOnly: Bool = false
  ) throws(EngineError) -> Int64 {
    func listed(_ timestamp: Int64) throws(EngineError) -> Int64 {
      try ask(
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
      // A reader of its own stands at the end.
      let (start, end) = (try listed(-2), try listed(-1))
      return count < 0 ? max(start, end &+ count) : end
    }
  }
}
