import EngineAPI

/// The identity of a record in the list of its topic: `0/17` is offset 17 of partition 0.
enum RecordKey {
  static func collection(of topic: String) -> String { "topic \(topic)" }

  static func text(partition: Int, offset: Int64) -> String { "\(partition)/\(offset)" }

  static func id(_ name: TopicPartition, _ offset: Int64) -> ItemID {
    ItemID(collection(of: name.topic), text(partition: name.partition, offset: offset))
  }

  /// Also accepts `0-17`, and a partition number without an offset.
  static func parse(_ key: String) -> (partition: Int, offset: Int64?)? {
    let parts = key.split(omittingEmptySubsequences: false) { $0 == "/" || $0 == "-" }
    guard parts.count <= 2, let partition = Int(parts[0]) else { return nil }
    guard parts.count == 2 else { return (partition, nil) }
    return Int64(parts[1]).map { (partition, $0) }
  }
}

/// Reports the records that statements touch. None of these functions reads the disk.
extension ItemRecorder {
  /// Records never change. The fingerprints differ so that an offset that is removed and then used
  /// again, after a truncation or in a recreated topic, is marked as changed.
  private static let (removedFingerprint, appendedFingerprint): (UInt64, UInt64) = (0, 1)

  @inline(never)
  func noteAppend(_ header: BatchHeader, to log: PartitionLog) {
    // A follower can receive a compacted batch, whose header does not say which offsets remain.
    guard Int64(header.recordCount) == header.nextOffset - header.baseOffset else {
      return noteUnrecordedWrites()
    }
    for offset in header.baseOffset..<header.nextOffset {
      guard acceptsWrites else { return noteUnrecordedWrites() }
      noteWrite(RecordKey.id(log.name, offset), before: nil, after: Self.appendedFingerprint)
    }
  }

  @inline(never)
  func noteReads(of messages: [Message], in log: PartitionLog, before end: Int64 = .max) {
    for message in messages where message.offset < end {
      guard acceptsReads else { return }
      noteRead(RecordKey.id(log.name, message.offset))
    }
  }

  @inline(never)
  func noteReads(from start: Int64, to end: Int64, in log: PartitionLog) {
    for offset in start..<max(start, end) {
      guard acceptsReads else { return }
      noteRead(RecordKey.id(log.name, offset))
    }
  }

  /// Reports a range of offsets that is about to be deleted. Deletion does not read the records,
  /// so their rows have no key or value, and those of a segment with gaps are not reported.
  @inline(never)
  func noteDeletion(from start: Int64 = 0, to end: Int64 = .max, in log: PartitionLog) {
    for summary in log.segments.lazy.map(\.summary) {
      let (low, high) = (
        max(start, log.startOffset, summary.baseOffset), min(end, summary.endOffset)
      )
      guard low < high else { continue }
      guard !summary.hasGaps else {
        noteUnrecordedWrites()
        continue
      }
      for offset in low..<high {
        guard acceptsWrites else { return noteUnrecordedWrites() }
        noteWrite(
          RecordKey.id(log.name, offset), before: Self.removedFingerprint, after: nil,
          removedCells: ["\(log.id.partition)", "\(offset)", "", "(deleted)"])
      }
    }
  }

  /// Reports the records that a completed compaction has dropped.
  @inline(never)
  func noteCompaction(dropping records: [ListedRecord], in log: PartitionLog) {
    if records.count >= LogCleaner.droppedCountMax { noteUnrecordedWrites() }
    for record in records {
      noteWrite(
        RecordKey.id(log.name, record.offset), before: Self.removedFingerprint, after: nil,
        removedCells: record.row.content.cells)
    }
  }
}

extension SegmentSummary {
  /// Whether some offsets of the segment have no record.
  var hasGaps: Bool { Int64(recordCount) != endOffset - baseOffset }
}
