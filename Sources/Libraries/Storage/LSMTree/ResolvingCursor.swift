import EngineAPI

/// Resolves the merged versions of each key to the one that a reader sees. It implements
/// ``LSMIterator``.
///
///     merge      a·9 put  a·4 put  b·7 delete  b·2 put  c·5 put
///     reader     a·9 ───────────── (b skipped) ───────── c·5
///
/// The winner of a key is its newest version under ``MergeRule/newest``, and the cell with the
/// highest timestamp under ``MergeRule/cell``. The key is skipped if a range tombstone covers the
/// winner, or if the winner is deleted or expired and the reader did not ask for tombstones.
///
/// When moving forward under ``MergeRule/newest``, the first visible version wins, and is returned
/// without copying. Otherwise the cursor compares the key's versions, copies the winner into
/// buffers, and leaves the merge past the key in the direction of travel.
///
/// Invariants:
/// 1. A scan in one direction returns each key at most once, in order and within the bounds.
///    `LSMTreeTests` checks this against a model.
/// 2. A version that is newer than the read's sequence number never wins. Asserted in `resolve`.
/// 3. The cursor is invalid while it searches, so an error leaves it invalid. Asserted in
///    `findForward` and `findBackward`.
///
/// ``LSMIterator`` owns this struct and calls ``free()``, which also frees the merge.
///
/// **Source:** LevelDB's `DBIter`. **Differs:** it also applies range tombstones, expiry and
/// Cassandra's timestamp rule.
struct ResolvingCursor {
  /// The visibility rules and key bounds of a read.
  struct Scope {
    var rule: MergeRule
    /// The read's snapshot: versions with a higher sequence number are invisible.
    var sequence: UInt64
    /// The memtable's ``Memtable/ascendingSequence``.
    var ascendingSequence: UInt64
    var nowMilliseconds: Int64
    var lowerBound: [UInt8]?
    var upperBound: [UInt8]?
    var includesTombstones: Bool
    /// The range tombstones of each source that has any.
    var rangeTombstones: [RangeTombstones]
    var interrupt: InterruptFlag?
  }

  /// The number of entries skipped between checks for an interrupt.
  static let pollEntryCount: UInt32 = 1024

  /// After this many versions of one key, a seek past the others is cheaper than reading them.
  private static let sequentialSkipCountMax = 16

  /// Where the current key and value are stored.
  enum EntryLocation {
    case invalid
    /// The current entry is the merge's current entry.
    case inMerge
    /// The current entry is in the buffers, and the merge is at the next key in its direction.
    case buffered
  }

  var merge: MergingCursor
  let scope: Scope
  let meter: ReadMeter
  var entryLocation = EntryLocation.invalid
  var isForward = true
  /// The buffered entry's key, or the key whose versions are being compared or skipped.
  var keyBuffer = RawBuffer(capacity: 64)
  /// The value of ``winner``.
  var valueBuffer = RawBuffer(capacity: 256)
  /// The best version so far of the key in ``keyBuffer``.
  var winner: (trailer: UInt64, source: EntrySource) = (0, .memtable)
  var isTombstone = false
  private var skippedCount: UInt32 = 0

  init(_ merge: MergingCursor, scope: Scope, meter: ReadMeter) {
    self.merge = merge
    self.scope = scope
    self.meter = meter
  }

  func free() {
    merge.free()
    keyBuffer.free()
    valueBuffer.free()
  }

  var isValid: Bool { entryLocation != .invalid }

  var key: UnsafeRawBufferPointer {
    guard entryLocation == .inMerge else { return keyBuffer.bytes }
    return UnsafeRawBufferPointer(
      start: merge.entry.pointee.key, count: merge.entry.pointee.keyCount)
  }

  var value: UnsafeRawBufferPointer {
    guard entryLocation == .inMerge else {
      return Self.payload(valueBuffer.bytes, winner.trailer, scope.rule)
    }
    let entry = merge.entry.pointee
    let bytes = UnsafeRawBufferPointer(start: entry.value, count: entry.valueCount)
    return Self.payload(bytes, entry.trailer, scope.rule)
  }

  var trailer: UInt64 { entryLocation == .inMerge ? merge.entry.pointee.trailer : winner.trailer }

  var source: EntrySource { entryLocation == .inMerge ? merge.source : winner.source }

  var tableNumbers: [UInt64] {
    merge.sources.flatMap { $0.tableNumbers }
  }

  /// The user's value, without the expiry prefix of an expiring put.
  static func payload(
    _ value: UnsafeRawBufferPointer, _ trailer: UInt64, _ rule: MergeRule
  ) -> UnsafeRawBufferPointer {
    guard trailer & 0xFF == UInt64(EntryKind.expiringPut.rawValue), value.count >= 8 else {
      return value
    }
    return UnsafeRawBufferPointer(rebasing: value[8...])
  }

  mutating func seekToFirst() throws(StorageError) {
    if let lower = scope.lowerBound { return try seekForward(to: lower) }
    beginSearch(isForward: true)
    try merge.seekToFirst()
    try findForward(skippingKey: false)
  }

  mutating func seek(to key: [UInt8]) throws(StorageError) {
    if let lower = scope.lowerBound, compareBytes(key, lower) < 0 {
      return try seekForward(to: lower)
    }
    try seekForward(to: key)
  }

  mutating func seekToLast() throws(StorageError) {
    if let upper = scope.upperBound { return try seekBackward(before: upper, inclusive: false) }
    beginSearch(isForward: false)
    try merge.seekToLast()
    try findBackward()
  }

  mutating func seek(toLastAtOrBefore key: [UInt8]) throws(StorageError) {
    if let upper = scope.upperBound, compareBytes(key, upper) >= 0 {
      return try seekBackward(before: upper, inclusive: false)
    }
    try seekBackward(before: key, inclusive: true)
  }

  private mutating func beginSearch(isForward: Bool) {
    entryLocation = .invalid
    self.isForward = isForward
  }

  private mutating func seekForward(to key: [UInt8]) throws(StorageError) {
    beginSearch(isForward: true)
    try withTarget(key, trailer: .max) { (merge, target) throws(StorageError) in
      try merge.seek(target)
    }
    // Allow one byte beyond the lower bound: it separates static cells from rows, and a seek to the
    // first of them still starts at the beginning.
    let isFromStart = key.count <= (scope.lowerBound?.count ?? 0) + 1
    for source in merge.sources { source.recordFilterResult(isFromStart: isFromStart, meter) }
    try findForward(skippingKey: false)
  }

  private mutating func seekBackward(
    before key: [UInt8], inclusive: Bool
  ) throws(StorageError) {
    beginSearch(isForward: false)
    // Trailers sort in descending order, so 0 comes after all versions of the key.
    try withTarget(key, trailer: inclusive ? 0 : .max) { (merge, target) throws(StorageError) in
      try merge.seek(before: target)
    }
    try findBackward()
  }

  private mutating func withTarget(
    _ key: [UInt8], trailer: UInt64,
    _ body: (inout MergingCursor, MemtableTarget) throws(StorageError) -> Void
  ) throws(StorageError) {
    // Copy the key so that even an empty one has an address.
    var copy = RawBuffer(capacity: key.count)
    defer { copy.free() }
    copy.append(key)
    try body(&merge, MemtableTarget(copy.base, copy.count, trailer: trailer))
  }

  @inline(__always)
  mutating func next() throws(StorageError) {
    if isForward, entryLocation == .inMerge {
      // The merge is still on the current key, whose older versions must be skipped.
      let entry = merge.entry
      keyBuffer.removeAll()
      keyBuffer.append(entry.pointee.key, entry.pointee.keyCount)
      entryLocation = .invalid
      try merge.next()
      return try findForward(skippingKey: true)
    }
    // The entry is buffered, so the merge has already left its key.
    let wasForward = isForward
    beginSearch(isForward: true)
    if !wasForward { try reverseDirection() }
    try findForward(skippingKey: false)
  }

  mutating func previous() throws(StorageError) {
    if isForward {
      if entryLocation == .inMerge {
        let entry = merge.entry.pointee
        keyBuffer.removeAll()
        keyBuffer.append(entry.key, entry.keyCount)
      }
      // Reverse direction by moving the merge before the newest version of the current key.
      beginSearch(isForward: false)
      try merge.seek(
        before: MemtableTarget(keyBuffer.base, keyBuffer.count, trailer: .max))
    } else {
      entryLocation = .invalid
    }
    try findBackward()
  }

  /// Reverses direction by moving the merge from before the current key to after it.
  private mutating func reverseDirection() throws(StorageError) {
    try merge.seek(MemtableTarget(keyBuffer.base, keyBuffer.count, trailer: 0))
  }

  /// Counts a skipped entry, and checks for an interrupt at regular intervals.
  @inline(__always)
  private mutating func countSkipped() throws(StorageError) {
    skippedCount &+= 1
    if skippedCount % Self.pollEntryCount == 0, scope.interrupt?.isSet == true {
      entryLocation = .invalid
      throw .interrupted
    }
  }

  /// Advances to the next key that the reader sees, starting at the merge's current entry.
  /// - Parameter skippingKey: whether to skip the remaining versions of the key in ``keyBuffer``.
  private mutating func findForward(skippingKey: Bool) throws(StorageError) {
    assert(!isValid, "the cursor is invalid while it searches")
    var isSkipping = skippingKey
    while merge.isValid {
      let entry = merge.entry
      if isSkipping {
        if isCurrentKey(entry) {
          meter.counters.pointee.versionsSteppedOver &+= 1
          try countSkipped()
          try merge.next()
          continue
        }
        isSkipping = false
      }
      if isBeyondUpper(entry) { return }
      if entry.pointee.trailer >> 8 > scope.sequence {
        // This version was written after the read began.
        try countSkipped()
        try merge.next()
        continue
      }
      if scope.rule == .cell {
        if try collectForward() { return }
        try countSkipped()
        continue
      }
      // Versions come newest first, so this one is the winner.
      if resolve(
        entry.pointee.trailer, entry.pointee.key, entry.pointee.keyCount, entry.pointee.value,
        entry.pointee.valueCount)
      {
        entryLocation = .inMerge
        return
      }
      // The winner is deleted or expired, which also hides the key's older versions.
      keyBuffer.removeAll()
      keyBuffer.append(entry.pointee.key, entry.pointee.keyCount)
      isSkipping = true
      try countSkipped()
      try merge.next()
    }
  }

  /// Finds the winner among the versions of the merge's current key, and advances past them.
  /// - Returns: whether the key is visible to the reader.
  private mutating func collectForward() throws(StorageError) -> Bool {
    keyBuffer.removeAll()
    keyBuffer.append(merge.entry.pointee.key, merge.entry.pointee.keyCount)
    try collectWinner()
    return resolveBuffered()
  }

  /// Reads the versions of the buffered key, starting from the visible one at the merge's position.
  private mutating func collectWinner() throws(StorageError) {
    takeWinner()
    try merge.next()
    var count = 0
    while merge.isValid, isCurrentKey(merge.entry) {
      let sequence = merge.entry.pointee.trailer >> 8
      if sequence <= scope.sequence {
        meter.counters.pointee.versionsSteppedOver &+= 1
        if isGreaterThanWinner(merge.entry) { takeWinner() }
        count &+= 1
        if count >= Self.sequentialSkipCountMax, sequence > scope.ascendingSequence,
          isOlderThanWinner(merge.entry)
        {
          // The versions down to that sequence number are no newer than this one.
          let trailer = (scope.ascendingSequence << 8) &- 1
          try merge.seek(MemtableTarget(keyBuffer.base, keyBuffer.count, trailer: trailer))
          continue
        }
      }
      try merge.next()
    }
  }

  /// Finds the winner of the buffered key by reading its versions newest first, which can skip most
  /// of them. The merge is then positioned before the key.
  private mutating func collectWinnerFromNewest() throws(StorageError) {
    let newest = scope.sequence << 8 | 0xFF
    try merge.seek(MemtableTarget(keyBuffer.base, keyBuffer.count, trailer: newest))
    isForward = true
    defer { isForward = false }
    try collectWinner()
    try merge.seek(before: MemtableTarget(keyBuffer.base, keyBuffer.count, trailer: .max))
  }

  /// Moves back to the previous key that the reader sees, starting at the merge's current entry.
  private mutating func findBackward() throws(StorageError) {
    assert(!isValid, "the cursor is invalid while it searches")
    while merge.isValid {
      let entry = merge.entry
      if isBeyondLower(entry) { return }
      keyBuffer.removeAll()
      keyBuffer.append(entry.pointee.key, entry.pointee.keyCount)
      var (hasWinner, count) = (false, 0)
      // When moving backward, versions arrive oldest first.
      while merge.isValid, isCurrentKey(merge.entry) {
        if merge.entry.pointee.trailer >> 8 <= scope.sequence {
          if hasWinner { meter.counters.pointee.versionsSteppedOver &+= 1 }
          if !hasWinner || scope.rule == .newest || isGreaterThanWinner(merge.entry) {
            takeWinner()
          }
          (hasWinner, count) = (true, count &+ 1)
          if count > Self.sequentialSkipCountMax, scope.rule == .cell {
            try collectWinnerFromNewest()
            break
          }
        }
        try merge.previous()
      }
      if hasWinner, resolveBuffered() { return }
      try countSkipped()
    }
  }
}
