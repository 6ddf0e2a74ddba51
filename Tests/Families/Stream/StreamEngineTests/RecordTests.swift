import EngineAPI
import Storage
import TestKit
import Testing

@testable import StreamEngine

/// Byte-level tests of record batches, indexes and typed input.
@Suite struct RecordTests {
  private static func message(_ random: inout SeededRandom) -> Message {
    Message(
      timestamp: Int64(random.below(1 << 40)),
      key: random.chance(1, in: 3) ? nil : Gen.bytes(&random, countMax: 20),
      value: random.chance(1, in: 5) ? nil : Gen.bytes(&random, countMax: 400),
      headers: Gen.array(&random, countMax: 2) { random in
        .init(name: Gen.text(&random, countMax: 5), value: Gen.bytes(&random, countMax: 9))
      })
  }

  @Test func `a batch round-trips and detects a flipped bit`() {
    forAll(seeds: 300) { random in
      let messages = (0..<1 + random.below(20)).map { _ in Self.message(&random) }
      var builder = BatchBuilder()
      for message in messages { builder.append(message) }
      let type = Gen.oneOf(&random, CompressionType.allCases)
      builder.compress(type)
      builder.finish(.init(baseOffset: 70, attributes: BatchAttributes(type), producerID: 5))
      var bytes = Array(builder.bytes)
      let read = try Self.read(bytes)
      let expected = messages.enumerated().map { index, message in
        var message = message
        message.offset = 70 + Int64(index)
        return message
      }
      guard read == expected else { return "\(String(describing: read)) instead of \(expected)" }
      let index = BatchHeader.checksumStart + random.below(bytes.count - 21)
      bytes[index] ^= 1 << UInt8(random.below(8))
      return try Self.read(bytes) == nil ? nil : "a flipped bit at \(index) was believed"
    }
  }

  /// `abcdefgh` repeated `count` times, as compressed by the libraries of the Python clients.
  private static let compressed: [(type: CompressionType, count: Int, text: String)] = [
    (
      .lz4, 9000,
      "BCJNGFxAQBkBAAAAAAAREgEAAI9hYmNkZWZnaAgA" + String(repeating: "/", count: 341)
        + "+BQZGVmZ2jBtIT4IwAAAA8IAP////////////////////////////////9BUGRlZmdoiR5drwAAAADj+a8S"
    ),
    (.lz4, 40, "BCJNGGhAQAEAAAAAAACbEwAAAI9hYmNkZWZnaAgA/yFQZGVmZ2gAAAAA"),
    (
      .gzip, 9000,
      "H4sICAAAAAAC/25hbWUA7cUxAQAgCACwrAgI/RP4mWJ7Fier72zY"
        + String(repeating: "tm3b", count: 34) + "tu3/A/m8mGlAGQEA"
    ), (.snappy, 40, "wAIcYWJjZGVmZ2j+CAD+CAD+CAD+CADeCAA="),
    (.snappy, 40, "glNOQVBQWQAAAAABAAAAAQAAABrAAhxhYmNkZWZnaP4IAP4IAP4IAP4IAN4IAA=="),
  ]

  @Test(arguments: compressed.indices)
  func `data compressed by other programs decompresses fully or is rejected`(index: Int) throws {
    let row = Self.compressed[index]
    let bytes = try #require(Base64.bytes(of: row.text))
    let expected = Array(repeatElement(Array("abcdefgh".utf8), count: row.count).joined())
    #expect(try bytes.withUnsafeBytes { try row.type.decompress($0) } == expected)
    forAll(seeds: 100) { random in
      var broken = bytes
      broken[random.below(bytes.count)] = UInt8(random.below(256))
      broken.removeLast(random.below(bytes.count))
      _ = broken.withUnsafeBytes { try? row.type.decompress($0) }
      return nil
    }
  }

  @Test func `a segment that was compressed without the libraries can be read`() throws {
    let segment =
      "AAAAAAAAAAAAAABbAAAAAALT++elAAEAAAAAAAABorOc0dcAAAGis5zR1wAAAAAAAAPoAAAAAAAAAAAAAR+LCA"
      + "AAAAAAAP/qY2VgYGBsYE1MSk5JTUvPGKXJCwcGwAACag0eSQEAAAAAAAAAAAABAAAAaQAAAAACd39JcQACAAAA"
      + "AAAAAaKznNHvAAABorOc0e8AAAAAAAAD6AAAAAAAAQAAAAGCU05BUFBZAAAAAAEAAAABAAAAJMkCPI4FAAAAAY"
      + "AFYWJjZGVmZ2j+CAD+QAD+QAD+QADeQAAAAAAAAAAAAAACAAAAXAAAAAAC/gSGugADAAAAAAAAAaKznNHzAAAB"
      + "orOc0fMAAAAAAAAD6AAAAAAAAgAAAAEEIk0YYECCHAAAAP8BjgUAAAABgAVhYmNkZWZnaAgA/yJQZWZnaAAAAA"
      + "AA"
    var rest = try #require(Base64.bytes(of: segment))
    for type in [CompressionType.gzip, .snappy, .lz4] {
      let header = try #require(rest.withUnsafeBytes { BatchHeader($0) })
      #expect(header.attributes.compression == type)
      let expected = Array(String(repeating: "abcdefgh", count: 40).utf8)
      #expect(try Self.read(rest)?.map(\.value) == [expected])
      rest.removeFirst(header.sizeBytes)
    }
    #expect(rest.isEmpty)
  }

  /// Decodes a batch. Returns nil if it is truncated or corrupt.
  private static func read(_ bytes: [UInt8]) throws -> [Message]? {
    try bytes.withUnsafeBytes { bytes in
      guard let header = BatchHeader(bytes), header.isIntact(in: bytes) else { return nil }
      return try RecordCursor.withRecords(of: bytes, header) { (cursor) throws(EngineError) in
        var messages: [Message] = []
        while let record = try cursor.next() { messages.append(record.message) }
        return messages
      }
    }
  }

  @Test func `lookups by offset and timestamp work across segments`() {
    forAll(seeds: 60) { random in
      let client = try Client()
      try client.run(
        "topic create t segment.bytes=\(200 + random.below(900)) index.interval.bytes=64")
      var times: [Int64] = []
      var time: Int64 = 0
      for _ in 0..<random.below(60) {
        time += Int64(random.below(4)) - (random.chance(1, in: 5) ? 3 : 0)
        times.append(max(0, time))
        try client.run("produce t timestamp=\(max(0, time)) x")
        if random.chance(1, in: 20) { try client.crash(&random) }
        if random.chance(1, in: 20) { _ = try client.engine.perform(.checkpoint) }
      }
      let log = try client.engine.broker.topic("t").partitions[0]
      for wanted in 0...(times.max() ?? 0) + 1 {
        let expected = times.firstIndex { $0 >= wanted }.map { Int64($0) }
        let found = try log.find(timestamp: wanted)?.offset
        if found != expected {
          return "time \(wanted) is at \(found ?? -1), not \(expected ?? -1) in \(times)"
        }
      }
      for offset in times.indices {
        let first = try log.fetch(from: Int64(offset), isCommittedOnly: false).messages.first
        if first?.offset != Int64(offset) { return "offset \(offset) is not found" }
      }
      return nil
    }
  }

  @Test func `sticky assignments are balanced and move few partitions`() {
    forAll(seeds: 300) { random in
      let count = 1 + random.below(12)
      var members = (0..<1 + random.below(5)).map {
        Assignor.Member(id: "m\($0)", topics: ["t"])
      }
      let first = Assignor.sticky.assignment(of: members, partitionCounts: ["t": count])
      for index in members.indices { members[index].owned = first[members[index].id] ?? [] }
      members.append(Assignor.Member(id: "new", topics: ["t"]))
      let second = Assignor.sticky.assignment(of: members, partitionCounts: ["t": count])
      let sizes = second.values.map(\.count)
      guard (sizes.max() ?? 0) - (sizes.min() ?? 0) <= 1 else { return "uneven: \(second)" }
      let moved = members.dropLast().reduce(0) { sum, member in
        sum + member.owned.count { second[member.id]?.contains($0) != true }
      }
      return moved <= second["new"]?.count ?? 0 ? nil : "\(moved) moved for \(second)"
    }
  }

  /// Feeds valid command words to the engine in random order.
  @Test func `no input crashes the process`() {
    let words = [
      "topic", "create", "t", "partitions=3", "partitions=99999999", "produce", "key=a", "{\"a\":",
      "consume", "from=-5", "from=@9", "group=g", "poll", "commit", "offsets={\"0\": 99}", "seek",
      "to=-9", "log", "dump", "t/0", "t/-1", "compact", "roll", "append", "count=3",
      "transactional",
      "producer_id=9223372036854775807", "producer_epoch=32767", "base_sequence=2147483647",
      "begin", "abort", "SELECT", "*", "FROM", "s", "CREATE", "STREAM", "(a INT KEY)", "WITH",
      "(KAFKA_TOPIC='t', PARTITIONS=1)", ";", "EMIT", "CHANGES", "WINDOW", "TUMBLING",
      "(SIZE 1 DAY)",
      "GROUP", "BY", "a", "COUNT(*)", "-", "9223372036854775807", "'", "\"", "\\", "kcat", "-P",
      "-t",
      "-o", "|", "echo", "kafka-topics.sh", "--create", "--topic", "<<EOF", "\n", "timestamp=-1",
      "timestamp=9223372036854775807", "segment.bytes=14", "retention.ms=-1", "before=-1", "range",
      "assign", "topics={\"t\": 3}", "members={\"a\": {\"topics\": [\"t\"]}}", "step", "perf",
      "records=10", "size=0", "set", "acks=0", "linger.ms=5", "restore-groups", "0a0b", "partition",
    ]
    Fuzzing.run("stream statements", seeds: 20) { random, count in
      let client = try Client()
      for _ in 0..<60 {
        let text = Gen.array(&random, countMax: 9) { Gen.oneOf(&$0, words) }.joined(separator: " ")
        count += 1
        _ = try? client.run(text, as: "s\(random.below(3))")
        if random.chance(1, in: 30) { try client.crash(&random) }
      }
      return nil
    }
  }
}
