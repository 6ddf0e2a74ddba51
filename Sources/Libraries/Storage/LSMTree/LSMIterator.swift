/// A bidirectional iterator over a tree's keys in order, yielding the winning version of each.
///
///     let iterator = try tree.iterator(ReadOptions(from: lower, to: upper))
///     try iterator.seekToFirst()
///     while iterator.isValid { use(iterator.keyBytes, iterator.valueBytes); try iterator.next() }
///
/// It sees the tree as of its creation (or of its read view), regardless of later writes, flushes
/// and compactions. An error invalidates it, but a seek may be retried.
public final class LSMIterator {
  private let state: UnsafeMutablePointer<ResolvingCursor>
  private let meter: ReadMeter
  /// The tree's read meter, to which this iterator's counters are added when it is released.
  private let total: ReadMeter
  /// Pins the table files, while `view` keeps compactions from dropping visible entries.
  private let version: Version
  private let view: ReadView

  init(
    _ cursor: ResolvingCursor, meter: ReadMeter, total: ReadMeter, version: Version, view: ReadView
  ) {
    state = .allocate(capacity: 1)
    state.initialize(to: cursor)
    self.meter = meter
    self.total = total
    self.version = version
    self.view = view
  }

  deinit {
    total.counters.pointee.add(meter.counters.pointee)
    state.pointee.free()
    state.deinitialize(count: 1)
    state.deallocate()
  }

  /// The read statistics of this iterator so far.
  public var counters: ReadCounters { meter.counters.pointee }

  /// The numbers of the tables that it may read from.
  public var tableNumbers: [UInt64] { state.pointee.tableNumbers }

  /// The tables with a range tombstone within its bounds. Bloom filters do not cover those.
  public var rangeTombstoneTableNumbers: [UInt64] {
    guard version.hasRangeTombstones else { return [] }
    let scope = state.pointee.scope
    let (lower, upper) = (scope.lowerBound ?? [], scope.upperBound ?? [0xFF])
    return version.tables.filter { $0.rangeTombstones.pieceCount(from: lower, to: upper) > 0 }
      .map(\.number)
  }

  /// The number of range tombstones in a key range, by default within its bounds.
  public func rangeTombstoneCount(from lower: [UInt8]? = nil, to upper: [UInt8]? = nil) -> Int {
    let scope = state.pointee.scope
    return scope.rangeTombstones.reduce(0) {
      $0
        + $1.pieceCount(
          from: lower ?? scope.lowerBound ?? [], to: upper ?? scope.upperBound ?? [0xFF])
    }
  }

  /// Whether the iterator is positioned on an entry.
  public var isValid: Bool { state.pointee.isValid }

  /// The current key. Requires ``isValid``, and is valid only until the iterator moves.
  public var keyBytes: UnsafeRawBufferPointer { state.pointee.key }

  /// The current value (a whole cell under ``MergeRule/cell``). Requires ``isValid``, and is valid
  /// only until the iterator moves.
  public var valueBytes: UnsafeRawBufferPointer { state.pointee.value }

  public var key: [UInt8] { Array(keyBytes) }
  public var value: [UInt8] { Array(valueBytes) }

  /// The sequence number of the current version.
  public var sequence: UInt64 { state.pointee.trailer >> 8 }

  /// Whether the current key is deleted or expired; possible only with
  /// ``ReadOptions/includesTombstones``.
  public var isTombstone: Bool { state.pointee.isTombstone }

  /// The memtable or SSTable that holds the current version.
  public var source: EntrySource { state.pointee.source }

  public func seekToFirst() throws(StorageError) { try state.pointee.seekToFirst() }

  public func seekToLast() throws(StorageError) { try state.pointee.seekToLast() }

  /// Seeks to the first key `>= key`.
  public func seek(to key: [UInt8]) throws(StorageError) { try state.pointee.seek(to: key) }

  /// Seeks to the last key `<= key`.
  public func seek(toLastAtOrBefore key: [UInt8]) throws(StorageError) {
    try state.pointee.seek(toLastAtOrBefore: key)
  }

  /// Moves to the next key. Requires ``isValid``.
  public func next() throws(StorageError) {
    precondition(isValid, "next() requires a valid iterator")
    try state.pointee.next()
  }

  /// Moves to the previous key. Requires ``isValid``.
  public func previous() throws(StorageError) {
    precondition(isValid, "previous() requires a valid iterator")
    try state.pointee.previous()
  }
}

extension ReadCounters {
  mutating func add(_ other: ReadCounters) {
    tombstonesSteppedOver += other.tombstonesSteppedOver
    versionsSteppedOver += other.versionsSteppedOver
    coveredSteppedOver += other.coveredSteppedOver
    blocksFromCache += other.blocksFromCache
    blocksFromDisk += other.blocksFromDisk
    bloomNegatives += other.bloomNegatives
    bloomTruePositives += other.bloomTruePositives
    bloomFalsePositives += other.bloomFalsePositives
  }
}
