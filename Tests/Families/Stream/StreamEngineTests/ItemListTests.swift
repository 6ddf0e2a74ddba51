import EngineAPI
import EngineHost
import TestKit
import Testing

@testable import StreamEngine

/// The list of a topic's records, and the marks that statements leave on it.
@Suite struct ItemListTests {
  private static let setup = [
    "topic create t partitions=2 segment.bytes=500 index.interval.bytes=150 retention.ms=5000",
    "topic create c cleanup.policy=compact segment.bytes=400 delete.retention.ms=1000",
    "topic create x retention.records=4 segment.bytes=200",
  ]

  private static func statement(_ random: inout SeededRandom) -> String {
    let (number, partition) = (random.below(6), random.below(2))
    return Gen.oneOf(
      &random,
      [
        "produce t key=k\(number) v", "produce t partition=\(partition) count=\(1 + number)",
        "produce t partition=0 compression.type=gzip count=4", "produce c key=k\(number % 3) v",
        "produce c key=k\(number % 3) w", "produce c key=k\(number % 3)", "produce x count=3",
        "produce x " + String(repeating: "y", count: number == 0 ? 70_000 : 1),
        "begin", Gen.oneOf(&random, ["commit", "abort"]), "log roll c/0", "log compact c/0",
        "log delete-records t/\(partition) before=\(number)", "\\advance \(number * 100_000)",
        "consume t group=g from=beginning max=3", number == 0 ? "topic delete x" : "\\checkpoint",
      ])
  }

  /// The records of each topic, read from the start of each log.
  private static func records(_ harness: FamilyHarness) throws -> [(ItemID, String)] {
    let broker = try #require(harness.host.engine as? StreamEngine).broker
    var records: [(ItemID, String)] = []
    for log in broker.sortedTopics.flatMap(\.partitions) {
      try log.visitBatches(from: 0) { (batch, header) throws(EngineError) in
        try RecordCursor.withRecords(of: batch, header) { (cursor) throws(EngineError) in
          while let record = try cursor.next() {
            guard record.offset >= log.startOffset else { continue }
            let id = ItemID("topic \(log.name.topic)", "\(log.id.partition)/\(record.offset)")
            records.append((id, "\(record.timestamp) \(record.value?.count ?? -1)"))
          }
        }
        return true
      }
    }
    return records
  }

  @Test func `the marked records are those that a statement added or removed`() throws {
    try FamilyHarness.checkMarks(streamEngineFamily, setup: Self.setup, statement: Self.statement) {
      Dictionary(uniqueKeysWithValues: try Self.records($0))
    }
  }

  @Test func `a topic's list has all of its records, in either direction`() throws {
    for seed in Effort.seeds(2, from: 1) {
      let harness = try FamilyHarness(streamEngineFamily)
      var random = SeededRandom(seed: seed)
      for line in Self.setup { _ = harness.run(line) }
      for _ in 0..<4 {
        for _ in 0..<30 { _ = harness.run(Self.statement(&random)) }
        let records = try Self.records(harness).map(\.0)
        for topic in ["t", "c", "__consumer_offsets"] {
          let list = try harness.itemList("stream.topic", [topic])
          let rows = try list.map { try FamilyHarness.checkedRows(of: $0) } ?? []
          let expected = records.filter { $0.collection == "topic \(topic)" }
          #expect(rows.map(\.key) == expected.map(\.key), "seed \(seed)")
        }
      }
    }
  }
}
