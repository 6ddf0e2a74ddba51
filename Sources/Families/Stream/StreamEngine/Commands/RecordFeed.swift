import EngineAPI

/// Lazily reads the records of several partitions, one partition after another.
final class RecordFeed {
  /// A range of a partition that remains to be read.
  struct PartitionRange {
    var log: PartitionLog
    var offset: Int64
    /// The exclusive end offset.
    var end: Int64
  }

  static let countPerBatch = 1_000

  private var ranges: ArraySlice<PartitionRange>
  private let isCommittedOnly: Bool
  private var countLeft: Int
  private let recorder: ItemRecorder?
  /// Records that have been read but not yet returned.
  private var ready: [StreamEngine.PolledRecord] = []

  /// - Parameter countMax: the maximum number of records to return.
  init(_ ranges: [PartitionRange], isCommittedOnly: Bool, countMax: Int, recorder: ItemRecorder?) {
    self.recorder = recorder
    self.ranges = ranges[...]
    self.isCommittedOnly = isCommittedOnly
    countLeft = countMax
  }

  /// Creates a feed over records that have already been read.
  init(_ polled: [StreamEngine.PolledRecord]) {
    ranges = []
    recorder = nil
    isCommittedOnly = false
    countLeft = polled.count
    ready = polled
  }

  /// Whether more records may remain to be read from the logs.
  var isOpen: Bool { !ranges.isEmpty && countLeft > 0 }

  /// Returns the next batch of records without consuming it.
  func peek() throws(EngineError) -> [StreamEngine.PolledRecord] {
    if ready.isEmpty { ready = try read() }
    return ready
  }

  /// Returns the next batch of records; empty at the end.
  func next() throws(EngineError) -> [StreamEngine.PolledRecord] {
    let polled = ready.isEmpty ? try read() : ready
    ready = []
    countLeft -= polled.count
    return polled
  }

  private func read() throws(EngineError) -> [StreamEngine.PolledRecord] {
    var polled: [StreamEngine.PolledRecord] = []
    let wanted = min(countLeft, Self.countPerBatch)
    while polled.count < wanted, var stretch = ranges.popFirst() {
      // Retention may have advanced the log start offset since the last read.
      stretch.offset = max(stretch.offset, stretch.log.startOffset)
      let fetched = try stretch.log.fetch(
        from: min(stretch.offset, stretch.log.endOffset), isCommittedOnly: isCommittedOnly,
        limit: .init(recordCount: wanted - polled.count, sizeBytes: 1 << 20))
      for message in fetched.messages where message.offset < stretch.end {
        polled.append(.init(partition: stretch.log.name, message: message))
      }
      recorder?.noteReads(of: fetched.messages, in: stretch.log, before: stretch.end)
      let isAtEnd = fetched.nextOffset >= stretch.end || fetched.nextOffset == stretch.offset
      stretch.offset = fetched.nextOffset
      if !isAtEnd { ranges.insert(stretch, at: ranges.startIndex) }
    }
    return polled
  }
}
