import EngineAPI

/// Records of some partitions, one after the other, read from the logs while they are asked for.
final class RecordFeed {
  /// A part of a partition that is still to be read.
  struct Stretch {
    var log: PartitionLog
    var offset: Int64
    /// The first offset that is not wanted.
    var end: Int64
  }

  static let countPerBatch = 1_000

  private var stretches: ArraySlice<Stretch>
  private let isCommittedOnly: Bool
  private var countLeft: Int
  /// Records that are there already.
  private var ready: [StreamEngine.Polled] = []

  /// - Parameter countMax: how many records at most.
  init(_ stretches: [Stretch], isCommittedOnly: Bool, countMax: Int) {
    self.stretches = stretches[...]
    self.isCommittedOnly = isCommittedOnly
    countLeft = countMax
  }

  /// Records that have been read.
  init(_ polled: [StreamEngine.Polled]) {
    stretches = []
    isCommittedOnly = false
    countLeft = polled.count
    ready = polled
  }

  /// More may have to be read.
  var isOpen: Bool { !stretches.isEmpty && countLeft > 0 }

  /// Looks at the first records; they are given out all the same.
  func peek() throws(EngineError) -> [StreamEngine.Polled] {
    if ready.isEmpty { ready = try read() }
    return ready
  }

  /// The next records; none at the end.
  func next() throws(EngineError) -> [StreamEngine.Polled] {
    let polled = ready.isEmpty ? try read() : ready
    ready = []
    countLeft -= polled.count
    return polled
  }

  private func read() throws(EngineError) -> [StreamEngine.Polled] {
    var polled: [StreamEngine.Polled] = []
    let wanted = min(countLeft, Self.countPerBatch)
    while polled.count < wanted, var stretch = stretches.popFirst() {
      // Retention may have gone on meanwhile.
      stretch.offset = max(stretch.offset, stretch.log.startOffset)
      let fetched = try stretch.log.fetch(
        from: min(stretch.offset, stretch.log.endOffset), isCommittedOnly: isCommittedOnly,
        limit: .init(recordCount: wanted - polled.count, sizeBytes: 1 << 20))
      for message in fetched.messages where message.offset < stretch.end {
        polled.append(.init(partition: stretch.log.name, message: message))
      }
      let isAtEnd = fetched.nextOffset >= stretch.end || fetched.nextOffset == stretch.offset
      stretch.offset = fetched.nextOffset
      if !isAtEnd { stretches.insert(stretch, at: stretches.startIndex) }
    }
    return polled
  }
}
