import EngineAPI
import TestKit
import Testing

@testable import StreamEngine

/// Kafka client requests, sent directly to the engine.
@Suite struct DriverTests {
  private let client: Client
  private let session: StreamSession

  init() throws {
    client = try Client()
    session = StreamSession(name: "driver", engine: client.engine)
  }

  private func call(_ name: String, _ version: Int, _ request: Value) throws -> MessageFields? {
    let message = try #require(DriverMessages.find(name))
    let form = message.form(version)
    var writer = MessageWriter(form)
    if form.isFlexible { writer.writeNoTags() }
    writer.write(request, message.request)
    let words = [Array("\(name)/\(version)".utf8), writer.bytes, Array("me".utf8)]
    guard case .reply(.bulk(let response)) = try session.execute(words: words) else { return nil }
    var reader = MessageReader(response[...], form)
    if form.isFlexible { try reader.skipTags() }
    return try reader.message(message.response)
  }

  private static func batch(
    _ keys: [String?], _ attributes: BatchAttributes = [], producer: Int64 = -1,
    sequence: Int32 = -1
  ) -> [UInt8] {
    var builder = BatchBuilder()
    for key in keys {
      builder.append(
        Message(
          timestamp: VirtualClock.defaultStartMilliseconds, key: key.map { Array($0.utf8) },
          value: [65]))
    }
    builder.finish(
      .init(
        baseOffset: 0, attributes: attributes, producerID: producer,
        producerEpoch: producer < 0 ? -1 : 0, baseSequence: sequence))
    return Array(builder.bytes)
  }

  /// - Returns: the response for partition 0.
  private func produce(_ records: [UInt8], to topic: String = "t", version: Int = 9) throws
    -> MessageFields?
  {
    let partition: Value = ["partition": 0, "records": .bytes(records)]
    let response = try call(
      "Produce", version,
      ["acks": -1, "topics": [["name": .text(topic), "partitions": [partition]]]])
    return response?.list("topics").first?.list("partitions").first
  }

  /// Batch validation cases: the defect, the batch and Kafka's error code.
  private static let refused: [(what: String, batch: [UInt8], code: Int64)] = [
    ("nothing", batch(["a", "b"]), 0), ("no batch", [], 87), ("a key is missing", batch([nil]), 87),
    ("cut off", Array(batch(["a"]).dropLast()), 2),
    ("two of them", batch(["a"]) + batch(["b"]), 87),
    ("an end of a transaction", batch(["a"], .control), 87),
    ("an unknown codec", batch(["a"], BatchAttributes(rawValue: 5)), 76),
    ("invalid zstd data", batch(["a"], BatchAttributes(.zstd)), 2),
    ("what is no gzip", batch(["a"], BatchAttributes(.gzip)), 2),
    ("a transaction of nobody", batch(["a"], .transactional, producer: 7, sequence: 0), 49),
    (
      "another checksum",
      batch(["a"]).enumerated().map { $0.offset == 17 ? ~$0.element : $0.element }, 2
    ),
    ("an old form", batch(["a"]).enumerated().map { $0.offset == 16 ? 1 : $0.element }, 87),
  ]

  @Test(arguments: refused.indices)
  func `a batch is validated before it is appended`(index: Int) throws {
    try client.run("topic create t cleanup.policy=compact")
    let row = Self.refused[index]
    let response = try #require(try produce(row.batch))
    #expect(response.integer("error") == row.code, "\(row.what): \(response.text("message"))")
    #expect(try client.values(of: "t")[0].isEmpty == (row.code != 0))
  }

  @Test func `a retry is recognized even if its records are more than a day old`() throws {
    try client.run("topic create t retention.ms=-1")
    client.clock.advance(byMilliseconds: 2 * ProducerTable.expirationMilliseconds)
    let producer = try #require(try call("InitProducerId", 4, [:])).integer("producer")
    func send(_ sequence: Int32) throws -> [Int64]? {
      _ = try client.engine.perform(.checkpoint)
      let response = try produce(Self.batch(["a"], producer: producer, sequence: sequence))
      return response.map { [$0.integer("error"), $0.integer("offset")] }
    }
    #expect(try [send(0), send(0), send(2), send(1)] == [[0, 0], [0, 0], [45, -1], [0, 1]])
  }

  @Test func `a retried batch is stored only once`() throws {
    try client.run("topic create t")
    let producer = try #require(try call("InitProducerId", 4, [:])).integer("producer")
    func send(_ sequence: Int32) throws -> [Int64]? {
      let response = try produce(Self.batch(["a"], producer: producer, sequence: sequence))
      return response.map { [$0.integer("error"), $0.integer("offset")] }
    }
    #expect(
      try send(0) == [0, 0] && send(1) == [0, 1] && send(0) == [0, 0] && send(3)?.first == 45)
    #expect(try client.values(of: "t")[0].count == 2)
  }

  @Test func `topic settings apply to batches from drivers`() throws {
    client.clock.advance(byMilliseconds: 5000)
    let now = client.clock.nowMilliseconds
    for compression in ["uncompressed", "gzip", "snappy", "lz4", "zstd"] {
      let topic = "t-\(compression)"
      try client.run(
        "topic create \(topic) compression.type=\(compression) message.timestamp.type=LogAppendTime"
      )
      #expect(try produce(Self.batch(["a", "b"]), to: topic)?.integer("append_time") == now)
      let log = try client.engine.broker.topic(topic).partitions[0]
      let found = try log.fetch(from: 0, isCommittedOnly: false).messages
      #expect(found.map(\.offset) == [0, 1] && found.allSatisfy { $0.timestamp == now })
    }
  }

  @Test func `zstd needs version 7 of Produce and version 10 of Fetch`() throws {
    try client.run("topic create t")
    try client.run("produce t x")
    try client.run("produce t compression.type=zstd y")
    let partition: Value = ["partition": 0, "offset": 0, "max_bytes": 1000]
    let request: Value = ["max_bytes": 1000, "topics": [["name": "t", "partitions": [partition]]]]
    let fetched = try [9, 10].map {
      try call("Fetch", $0, request)?.list("topics").first?.list("partitions").first
    }
    #expect(fetched.map { $0?.integer("error") } == [76, 0])
    var builder = BatchBuilder()
    builder.append(Message(timestamp: 0, key: nil, value: [65]))
    builder.compress(.zstd)
    builder.finish(.init(baseOffset: 0, attributes: BatchAttributes(.zstd)))
    let produced = try [6, 7].map { try produce(Array(builder.bytes), version: $0) }
    #expect(produced.map { $0?.integer("error") } == [76, 0])
  }

  private func fetch(_ version: Int, from topic: Value.Field) throws -> MessageFields {
    let partition: Value = ["partition": 0, "max_bytes": 1000]
    let topics: Value = [.document([topic, .init("partitions", [partition])])]
    let response = try call("Fetch", version, ["topics": topics])
    return try #require(response?.list("topics").first?.list("partitions").first)
  }

  @Test(arguments: [(fetch: 0, magic: 0), (fetch: 3, magic: 1)])
  func `old clients read and write message sets`(_ row: (fetch: Int, magic: Int)) throws {
    for line in ["produce t key=k a", "produce t compression.type=lz4 b", "topic create u"] {
      try client.run(line)
    }
    let set = try fetch(row.fetch, from: .init("name", "t")).bytes("records")
    // Each message has 26 bytes around its key and value, and magic 1 adds a timestamp.
    try #require(set.count == 2 * (26 + 8 * row.magic) + 3)
    #expect(Int(set[16]) == row.magic)
    #expect(try produce(set.dropLast() + [0], to: "u", version: 2)?.integer("error") == 2)
    #expect(try produce(set, to: "u", version: 2)?.integer("error") == 0)
    try client.advance(600_000)
    #expect(try client.values(of: "u") == [["a", "b"]])
    try client.run("topic alter t message.downconversion.enable=false")
    #expect(try fetch(row.fetch, from: .init("name", "t")).integer("error") == 35)
  }

  @Test func `records without a timestamp expire with the next segment`() throws {
    try client.run("topic create t retention.ms=1000")
    var builder = BatchBuilder()
    builder.append(Message(timestamp: -1, value: [65]))
    builder.finish(.init(baseOffset: 0))
    #expect(try produce(Array(builder.bytes))?.integer("error") == 0)
    try client.advance(600_000)
    #expect(try client.values(of: "t") == [["A"]])
    try client.run("produce t b")
    try client.advance(600_000)
    #expect(try client.values(of: "t") == [[]])
  }

  @Test func `a topic's ID survives a restart, but not a deletion`() throws {
    func id() throws -> Value {
      let topic = try call("Metadata", 12, ["topics": [["name": "t"]]])?.list("topics").first
      return try #require(topic?.topicID).value
    }
    try client.run("produce t a")
    let first = try id()
    #expect(try fetch(16, from: .init("id", first)).integer("end") == 1)
    _ = try call("DeleteTopics", 6, ["topics": [["id": first]]])
    try client.run("topic create t")
    let second = try id()
    #expect(try second != first && fetch(16, from: .init("id", first)).integer("error") == 100)
    var random = SeededRandom(seed: 1)
    try client.crash(&random)
    #expect(try client.engine.broker.topic("t").id.value == second)
  }

  @Test func `every version of every request has a response`() throws {
    for message in DriverMessages.all {
      for version in message.versions where message.name != "ApiVersions" {
        let response = try call(message.name, version, ["acks": 1])
        #expect(response != nil, "\(message.name) \(version)")
      }
    }
  }

  @Test func `a fetch omits an aborted transaction that compaction has removed`() throws {
    for statement in [
      "topic create t cleanup.policy=compact delete.retention.ms=0", "begin", "produce t key=a no",
      "abort", "begin", "produce t key=b yes", "commit", "log roll t/0", "log compact t/0",
      "log compact t/0", "log compact t/0", "log compact t/0",
    ] { try client.run(statement) }
    let partition: Value = ["partition": 0, "max_bytes": 10_000]
    let response = try call(
      "Fetch", 4,
      ["isolation": 1, "max_bytes": 10_000, "topics": [["name": "t", "partitions": [partition]]]])
    let fetched = try #require(response?.list("topics").first?.list("partitions").first)
    #expect(fetched.list("aborted").isEmpty)
    #expect(String(decoding: fetched.bytes("records"), as: UTF8.self).contains("yes"))
  }

  @Test func `a read_committed fetch reports aborted transactions`() throws {
    try client.run("topic create t")
    let id: Value = ["transactional_id": "T", "timeout": 1000]
    let producer = try #require(try call("InitProducerId", 4, id)).integer("producer")
    let own: [Value.Field] = [
      .init("transactional_id", "T"), .init("producer", .int64(producer)),
      .init("topics", [["name": "t", "partitions": [0]]]),
    ]
    func end(isCommitted: Bool) throws -> Int64? {
      try call("EndTxn", 2, .document(own + [.init("committed", .boolean(isCommitted))]))?
        .integer("error")
    }
    #expect(try end(isCommitted: true) == 48)
    for sequence in [Int32(0), 1] {
      #expect(try call("AddPartitionsToTxn", 2, .document(own)) != nil)
      let batch = Self.batch(["a"], .transactional, producer: producer, sequence: sequence)
      #expect(try produce(batch)?.integer("error") == 0)
      #expect(try end(isCommitted: sequence == 0) == 0)
    }
    let partition: Value = ["partition": 0, "max_bytes": 10_000]
    let response = try call(
      "Fetch", 4,
      [
        "isolation": 1, "max_bytes": 10_000, "topics": [["name": "t", "partitions": [partition]]],
      ])
    let fetched = try #require(response?.list("topics").first?.list("partitions").first)
    #expect(fetched.list("aborted").map { $0.integer("first") } == [2])
    #expect(fetched.integer("end") == 4 && fetched.integer("stable") == 4)
  }
}
