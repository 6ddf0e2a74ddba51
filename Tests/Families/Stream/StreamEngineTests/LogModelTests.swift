import EngineAPI
import TestKit
import Testing

@testable import StreamEngine

@Suite struct LogModelTests {
  @Test(arguments: ["delete", "compact"])
  func `a partition matches its model through growth, deletes, restarts and undo`(policy: String) {
    FamilyHarness.checkModel(streamEngineFamily, LogModel(policy: policy), seeds: 1, steps: 50)
  }
}

/// One partition with small segments. Records range from one byte to more than a direct write.
private struct LogModel: UndoableModel {
  let policy: String
  /// Records indexed by offset, including those before ``start`` and those that compaction may
  /// remove.
  private var records: [Message] = []
  private var start = 0

  init(policy: String) { self.policy = policy }

  var setup: [String] {
    ["topic create t segment.bytes=100000 index.interval.bytes=200 cleanup.policy=\(policy)"]
  }
  var maintenance: [[String]] {
    [["\\restart"], ["\\crash"], ["\\checkpoint"], ["\\checkpoint", "\\crash"], ["\\compact"]]
  }

  mutating func change(_ random: inout SeededRandom) -> String {
    switch random.below(12) {
    case 0, 1: return "log roll t/0"
    case 2:
      start += random.below(records.count - start + 1)
      return "log delete-records t/0 before=\(start)"
    default:
      let size = Gen.oneOf(&random, [1, 1, 10, 60, 130, 1000, 5000, 17_000, 70_000])
      let count = Gen.oneOf(&random, size > 1000 ? [1, 2] : [1, 4, 70])
      let (key, value) = ("k\(random.below(6))", String(repeating: "v", count: size))
      let time = VirtualClock.defaultStartMilliseconds + Int64(random.below(1000))
      for _ in 0..<count {
        records.append(
          Message(
            offset: Int64(records.count), timestamp: time, key: Array(key.utf8),
            value: Array(value.utf8)))
      }
      return "produce t key=\(key) timestamp=\(time) count=\(count) \(value)"
    }
  }

  func violation(in harness: FamilyHarness) throws -> String? {
    let log = try #require(harness.runningEngine as? StreamEngine).broker.topic("t").partitions[0]
    guard log.startOffset == start, log.endOffset == records.count else {
      return
        "the offsets are \(log.startOffset)..<\(log.endOffset), not \(start)..<\(records.count)"
    }
    let found = try log.fetch(from: log.startOffset, isCommittedOnly: false).messages
    if found.contains(where: { $0 != records[Int($0.offset)] }) { return "a record has changed" }
    let newest = Dictionary(records[start...].map { ($0.key, $0.offset) }, uniquingKeysWith: max)
    let needed = policy == "compact" ? Array(newest.values) : records[start...].map(\.offset)
    if !Set(found.map(\.offset)).isSuperset(of: needed) { return "a record is missing" }
    for record in [found.first, found.dropFirst(found.count / 2).first, found.last].compactMap(
      \.self)
    {
      let one = try log.fetch(
        from: record.offset, isCommittedOnly: false, limit: .init(recordCount: 1))
      if one.messages != [record] { return "offset \(record.offset) is not found" }
      let first = found.first { $0.timestamp >= record.timestamp }
      if try log.find(timestamp: record.timestamp)?.offset != first?.offset {
        return "timestamp \(record.timestamp) is not found"
      }
    }
    return try Self.brokenInvariant(of: log)
  }

  /// Reads each segment, and compares its summary and its index with what it holds.
  private static func brokenInvariant(of log: PartitionLog) throws -> String? {
    var next: Int64 = 0
    for (number, segment) in log.segments.enumerated() {
      let known = segment.summary
      var (summary, index) = (SegmentSummary(baseOffset: known.baseOffset), SegmentIndex())
      guard known.baseOffset >= next else { return "segment \(number) overlaps the one before it" }
      next = known.baseOffset
      let isSound = try log.visitBatches(of: number, from: 0) { batch, header in
        defer { next = header.nextOffset }
        summary.add(header)
        index.add(header, baseOffset: known.baseOffset, intervalBytes: 200)
        return header.baseOffset >= next && header.isIntact(in: batch)
      }
      guard isSound else { return "segment \(number) has a damaged or misplaced batch" }
      guard summary.sizeBytes == known.sizeBytes, summary.recordCount == known.recordCount,
        summary.maxTimestamp == known.maxTimestamp, summary.endOffset <= known.endOffset
      else { return "segment \(number) holds \(summary), but says \(known)" }
      guard try log.index(of: segment) == index else { return "index \(number) differs" }
      let buffered = segment === log.active ? log.buffer.count : 0
      guard segment.writtenSizeBytes + buffered == known.sizeBytes else {
        return "file and buffer of segment \(number) do not add up"
      }
      guard segment === log.active || segment.syncedSizeBytes == known.sizeBytes else {
        return "closed segment \(number) is not durable"
      }
      next = known.endOffset
    }
    return nil
  }
}
