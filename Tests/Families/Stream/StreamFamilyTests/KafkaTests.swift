import EngineAPI
import EngineHost
import ServerKit
import StreamFamily
import TestKit
import Testing
import Topologies

@testable import KafkaWire
@testable import Server
@testable import StreamEngine
@testable import Workbench

/// Byte-level tests of Kafka's wire protocol.
@Suite struct KafkaTests {
  private let harness = Harness([streamFamily])

  private static func frame(_ number: Int16, _ version: Int, _ fields: [UInt8]) -> [UInt8] {
    var head: [UInt8] = []
    head.append(bigEndian: number)
    head.append(bigEndian: Int16(version))
    head += [0, 0, 0, 7, 0, 2] + Array("me".utf8)
    return BigEndian.bytes(Int32(head.count + fields.count)) + head + fields
  }

  /// Encodes and sends a request, and returns the raw response.
  private func send(_ name: String, _ version: Int, _ request: Value, from socket: Int) throws
    -> [UInt8]
  {
    let message = try #require(DriverMessages.find(name))
    var writer = MessageWriter(message.form(version))
    if message.form(version).isFlexible { writer.writeNoTags() }
    writer.write(request, message.request)
    return harness.send(Self.frame(message.number, version, writer.bytes), from: socket)
  }

  private static func read(_ response: [UInt8], _ name: String, _ version: Int) throws
    -> MessageFields
  {
    let message = try #require(DriverMessages.find(name))
    try #require(response.count >= 8)
    var reader = MessageReader(response[8...], message.form(version))
    if message.form(version).isFlexible, name != "ApiVersions" { try reader.skipTags() }
    return try reader.message(message.response)
  }

  private func call(
    _ name: String, _ version: Int, _ request: Value = [:], from socket: Int
  ) throws -> MessageFields {
    try Self.read(try send(name, version, request, from: socket), name, version)
  }

  /// Runs a statement in the prompt's session and returns its records as text.
  private func run(_ statement: String) throws -> String {
    let host = try harness.workbench.engines.host(0)
    let session = try host.hostedSession(named: "main")
    guard
      case .records(let records) = try host.execute(Array(statement.utf8).span, in: session)
    else { return "" }
    return records.map { record in
      record.fields.map { "\($0.name) \(Self.text($0.value))" }.joined(separator: ", ")
    }.joined(separator: "\n")
  }

  private static func text(_ value: Value) -> String {
    switch value {
    case .text(let text): text
    case .int64(let number): "\(number)"
    case .int32(let number): "\(number)"
    case .null: "null"
    default: "…"
    }
  }

  private func produce(_ texts: [String], to topic: String, from socket: Int) throws
    -> MessageFields
  {
    var builder = BatchBuilder()
    for text in texts { builder.append(Message(timestamp: 1, value: Array(text.utf8))) }
    builder.finish(.init(baseOffset: 0))
    let partition: Value = ["partition": 0, "records": .bytes(Array(builder.bytes))]
    let response = try call(
      "Produce", 7,
      ["acks": -1, "topics": [["name": .text(topic), "partitions": [partition]]]], from: socket)
    return try #require(response.list("topics").first?.list("partitions").first)
  }

  // MARK: - Recorded clients

  /// Replays a recording. Member IDs all have the same length, so the recorded one is replaced with
  /// the assigned one.
  private func replay(_ recording: [String], from socket: Int) -> [[UInt8]] {
    var (recorded, given) = ([UInt8](), [UInt8]())
    return recording.map { text in
      var frame = Recordings.bytes(of: text)
      if frame[5] == 14, let id = Self.memberID(frame, after: "billing", skipping: 4) {
        recorded = id
      }
      if !recorded.isEmpty, !given.isEmpty {
        for start in frame.indices where frame[start...].starts(with: recorded) {
          frame.replaceSubrange(start..<start + recorded.count, with: given)
        }
      }
      let response = harness.send(frame, from: socket)
      if frame[5] == 11, let id = Self.memberID(response, after: "range", skipping: 0) {
        given = id
      }
      return response
    }
  }

  /// Returns the length-prefixed string that starts `count` bytes after `name`.
  private static func memberID(_ bytes: [UInt8], after name: String, skipping count: Int)
    -> [UInt8]?
  {
    let name = Array(name.utf8)
    guard let start = bytes.indices.first(where: { bytes[$0...].starts(with: name) }) else {
      return nil
    }
    let offset = start + name.count + count
    guard offset + 2 < bytes.count else { return nil }
    return Array(bytes[(offset + 2)...].prefix(Int(bytes[offset]) << 8 | Int(bytes[offset + 1])))
  }

  @Test(arguments: [false, true])
  func `a recorded consumer reads a recorded producer's records`(isSharded: Bool) throws {
    if isSharded { try harness.shard() }
    _ = replay(Recordings.kafkaProducer, from: harness.connect())
    #expect(
      try run("poll orders group=here reset=earliest") == """
        partition 0, offset 0, key ann, value tea, timestamp 1700000000000, headers …
        partition 0, offset 1, key null, value milk, timestamp 1700000000001
        """)
    let responses = replay(Recordings.kafkaConsumer, from: harness.connect())
    #expect(responses.allSatisfy { !$0.isEmpty })
    #expect(
      try run("group describe billing")
        == "topic orders, partition 0, committed 2, end 2, lag 0, consumer null")
    let groups = try run("group list")
    #expect(groups.hasPrefix("group billing, state Empty, generation 3, members 0\n"))
  }

  @Test func `an invalid frame closes only its own connection`() throws {
    let other = harness.connect()
    for bytes in [
      Array("GET / HTTP/1.1\r\n".utf8), [0x7F, 0xFF, 0xFF, 0xFF], [0xFF, 0, 0, 0],
      [0, 0, 0, 4, 0, 1, 0, 4], Self.frame(99, 0, []),
      Self.frame(1, 11, [1, 2]),
    ] {
      let socket = harness.connect()
      #expect(harness.send(bytes, from: socket).isEmpty)
      #expect(harness.closedClients.contains(socket))
    }
    #expect(try call("Metadata", 1, from: other).list("brokers").first?.integer("port") == 9092)
  }

  // MARK: - Shards

  private func partitions(_ name: String, _ version: Int, _ request: Value, from socket: Int) throws
    -> [MessageFields]
  {
    try call(name, version, request, from: socket).list("topics").flatMap { $0.list("partitions") }
  }

  /// A `topics` field with the same fields for each of the partitions 0 to 3 of `t`.
  private static func topics(_ fields: Value.Field...) -> Value {
    [
      [
        "name": "t",
        "partitions": .array((0..<4).map { .document([.init("partition", .number($0))] + fields) }),
      ]
    ]
  }

  @Test func `requests to a sharded stream are routed by partition`() throws {
    try harness.shard()
    let socket = harness.connect()
    let topic: Value = ["name": "t", "partition_count": 4, "replication": 1]
    _ = try call("CreateTopics", 5, ["topics": [topic]], from: socket)
    var builder = BatchBuilder()
    builder.append(Message(timestamp: 1, value: [0x78]))
    builder.finish(.init(baseOffset: 0))
    let batch = Array(builder.bytes)
    let produce: Value = ["acks": -1, "topics": Self.topics(.init("records", .bytes(batch)))]
    let produced = try partitions("Produce", 9, produce, from: socket)
    #expect(
      produced.map(\.partition) == [0, 1, 2, 3] && produced.allSatisfy { $0.integer("offset") == 0 }
    )
    _ = try run("produce t partition=2 typed")
    let latest: Value = ["topics": Self.topics(.init("timestamp", -1))]
    #expect(
      try partitions("ListOffsets", 7, latest, from: socket).map { $0.integer("offset") } == [
        1, 1, 2, 1,
      ])
    func fetched(sizeBytesMax: Int) throws -> [Bool] {
      let fetch: Value = [
        "max_bytes": .number(sizeBytesMax), "topics": Self.topics(.init("max_bytes", 1000)),
      ]
      return try partitions("Fetch", 11, fetch, from: socket).map { !$0.bytes("records").isEmpty }
    }
    #expect(try fetched(sizeBytesMax: 1000) == [true, true, true, true])
    #expect(try fetched(sizeBytesMax: batch.count) == [true, false, false, false])
    let commit: Value = ["group": "g", "generation": -1, "topics": Self.topics(.init("offset", 1))]
    _ = try call("OffsetCommit", 7, commit, from: socket)
    #expect(
      try partitions("OffsetFetch", 7, ["group": "g"], from: socket).map { $0.integer("offset") }
        == [1, 1, 1, 1])
    let groups = try call("OffsetFetch", 9, ["groups": [["group": "g"]]], from: socket).list(
      "groups")
    let committed = groups.flatMap { $0.list("topics") }.flatMap { $0.list("partitions") }
    #expect(committed.map { $0.integer("offset") } == [1, 1, 1, 1])
    #expect(try run("poll t group=g").hasPrefix("partition 2, offset 1, key null, value typed"))
    let transactional: Value = ["transactional_id": "x", "timeout": 1000]
    #expect(try call("InitProducerId", 1, transactional, from: socket).integer("error") == 35)
    _ = try harness.workbench.clusters.run(ClusterCommand(line: "stop n2"))
    #expect(
      try partitions("Produce", 9, produce, from: socket).map { $0.integer("error") } == [
        0, 5, 0, 0,
      ])
  }

  // MARK: - Behavior that clients rely on

  @Test func `every request keeps its stored form`() throws {
    for message in DriverMessages.all {
      let version = message.versions.lowerBound
      var writer = MessageWriter(message.form(version))
      if message.form(version).isFlexible { writer.writeNoTags() }
      writer.write([:], message.request)
      let frame = Array(Self.frame(message.number, version, writer.bytes).dropFirst(4))
      let decoded = try KafkaRequest.decode(frame, clientHost: "h", serverAddress: "s:1")
      let words = [
        Array("\(message.name)/\(version)".utf8), writer.bytes, Array("me\0h\0s:1".utf8),
      ]
      #expect(decoded.correlationID == 7 && decoded.request.storedWords == words)
      #expect(try KafkaRequest(storedWords: words)?.storedWords == words)
    }
  }

  @Test func `a client that is too new gets the supported API versions`() throws {
    let response = harness.send(Self.frame(18, 9, [0, 1, 2]), from: harness.connect())
    let versions = try Self.read(response, "ApiVersions", 0)
    #expect(versions.integer("error") == 35)
    let own = versions.list("keys").first { $0.integer("key") == 18 }
    #expect(own?.integer("max") == 3)
  }

  @Test func `an unknown version is rejected, and the connection stays open`() throws {
    let socket = harness.connect()
    let response = harness.send(Self.frame(1, 99, []), from: socket)
    #expect(try Self.read(response, "Fetch", 16).integer("error") == 35)
    #expect(try call("Metadata", 0, from: socket).list("brokers").count == 1)
  }

  @Test func `a waiting fetch does not block other clients`() throws {
    let (reader, writer) = (harness.connect(), harness.connect())
    _ = try run("topic create t")
    func fetch(_ offset: Int64) throws -> [UInt8] {
      let partition: Value = ["partition": 0, "offset": .int64(offset), "max_bytes": 1000]
      return try send(
        "Fetch", 11,
        [
          "max_wait": 500, "min_bytes": 1, "max_bytes": 1000,
          "topics": [["name": "t", "partitions": [partition]]],
        ], from: reader)
    }
    #expect(try fetch(0).isEmpty)
    #expect(try produce(["a"], to: "t", from: writer).integer("offset") == 0)
    let news = try Self.read(harness.take(reader), "Fetch", 11)
    let partition = news.list("topics").first?.list("partitions").first
    #expect(partition?.integer("end") == 1 && partition?.bytes("records").isEmpty == false)
    #expect(try fetch(1).isEmpty)
    harness.wait(milliseconds: 499)
    #expect(harness.take(reader).isEmpty)
    harness.wait(milliseconds: 1)
    #expect(!harness.take(reader).isEmpty)
    // Read-only requests are not recorded in the undo journal.
    #expect(try harness.workbench.time.undo(in: nil).map(\.description) == ["Produce/7"])
  }

  @Test func `drivers and the prompt are members of one group`() throws {
    let driver = harness.connect()
    _ = try run("topic create t partitions=4")
    _ = try run("subscribe t group=g")
    let subscription = ConsumerProtocol.subscription(to: ["t"], owning: [])
    let joined = try call(
      "JoinGroup", 5,
      [
        "group": "g", "session_timeout": 10_000, "rebalance_timeout": 10_000, "type": "consumer",
        "protocols": [["name": "range", "metadata": .bytes(subscription)]],
      ], from: driver)
    let id = joined.text("member")
    #expect(joined.text("leader") == id && joined.list("members").count == 2)
    let session = try #require(joined.list("members").map { $0.text("member") }.first { $0 != id })
    func share(_ numbers: [Int], _ member: String) -> Value {
      let share = ConsumerProtocol.assignment(of: numbers.map { TopicPartition("t", $0) })
      return ["member": .text(member), "assignment": .bytes(share)]
    }
    let generation = Value.int64(joined.integer("generation"))
    let synced = try call(
      "SyncGroup", 3,
      [
        "group": "g", "generation": generation, "member": .text(id),
        "assignments": [share([0], id), share([1, 2, 3], session)],
      ], from: driver)
    #expect(ConsumerProtocol.partitions(in: synced.bytes("assignment")).count == 1)
    #expect(
      try run("group members g").contains("session me, member \(id), partitions t-0"))
    #expect(try run("group members g").contains("partitions t-1 t-2 t-3"))
    let beat: Value = ["group": "g", "generation": generation, "member": .text(id)]
    #expect(try call("Heartbeat", 3, beat, from: driver).integer("error") == 0)
    // A member that stops sending heartbeats is removed from the group.
    harness.wait(milliseconds: 10_000)
    #expect(try call("Heartbeat", 3, beat, from: driver).integer("error") == 25)
    #expect(try run("group members g").contains("partitions t-0 t-1 t-2 t-3"))
  }

  @Test func `an injected fault returns Kafka's error code`() throws {
    _ = try run("topic create t")
    harness.workbench.hub.injection.faults = [
      ClientFault(
        familyIndex: 0, event: "produce", number: 1,
        action: .error(code: "NOT_LEADER_OR_FOLLOWER", message: ""))
    ]
    let socket = harness.connect()
    #expect(try produce(["a"], to: "t", from: socket).integer("error") == 6)
    #expect(try produce(["a"], to: "t", from: socket).integer("offset") == 0)
  }

  @Test func `a user name with @ selects a copy`() throws {
    let (copy, other) = (harness.connect(), harness.connect())
    _ = try run("topic create t")
    let token: Value = ["token": .bytes([0] + Array("anyone@x".utf8) + [0, 1])]
    #expect(try call("SaslHandshake", 1, ["mechanism": "PLAIN"], from: copy).integer("error") == 0)
    #expect(try call("SaslAuthenticate", 1, token, from: copy).integer("error") == 0)
    #expect(try produce(["a"], to: "t", from: copy).integer("offset") == 0)
    #expect(try produce(["a"], to: "t", from: copy).integer("offset") == 1)
    #expect(try produce(["a"], to: "t", from: other).integer("offset") == 0)
    let byEmail = harness.connect()
    let email: Value = ["token": .bytes([0] + Array("ann@example.com".utf8) + [0, 1])]
    #expect(try call("SaslAuthenticate", 1, email, from: byEmail).integer("error") == 0)
    #expect(try produce(["a"], to: "t", from: byEmail).integer("offset") == 1)
    #expect(try produce(["a"], to: "t", from: other).integer("offset") == 2)
  }
}
