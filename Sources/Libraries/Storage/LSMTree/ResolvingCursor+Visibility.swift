extension ResolvingCursor {
  /// Copies the merge's current entry as the best version so far.
  mutating func takeWinner() {
    let entry = merge.entry.pointee
    valueBuffer.removeAll()
    valueBuffer.append(entry.value, entry.valueCount)
    winner = (entry.trailer, merge.source)
  }

  /// Under ``MergeRule/cell``, the cell with the greater bytes wins. On a tie, the newer write
  /// wins.
  func isGreaterThanWinner(_ entry: UnsafeMutablePointer<SourceCursor.Entry>) -> Bool {
    compareBytes(
      entry.pointee.value, entry.pointee.valueCount, UnsafeRawPointer(valueBuffer.base),
      valueBuffer.count) > (isForward ? 0 : -1)
  }

  /// Under ``MergeRule/cell``: whether a cell has a lower timestamp than the winner.
  func isOlderThanWinner(_ entry: UnsafeMutablePointer<SourceCursor.Entry>) -> Bool {
    let cell = UnsafeRawBufferPointer(start: entry.pointee.value, count: entry.pointee.valueCount)
    guard let header = StoredCell.Header(cell), let winner = StoredCell.Header(valueBuffer.bytes)
    else { return false }
    return header.timestamp < winner.timestamp
  }

  /// Makes the buffered winner the current entry if it is visible, and returns whether it is.
  mutating func resolveBuffered() -> Bool {
    let isVisible = resolve(
      winner.trailer, UnsafeRawPointer(keyBuffer.base), keyBuffer.count,
      UnsafeRawPointer(valueBuffer.base), valueBuffer.count)
    entryLocation = isVisible ? .buffered : .invalid
    return isVisible
  }

  /// Decides whether a key's winning version is visible, and whether it is a tombstone.
  @inline(__always)
  mutating func resolve(
    _ trailer: UInt64, _ key: UnsafeRawPointer, _ keyCount: Int, _ value: UnsafeRawPointer,
    _ valueCount: Int
  ) -> Bool {
    assert(trailer >> 8 <= scope.sequence, "a read never sees a write after its snapshot")
    if !scope.rangeTombstones.isEmpty,
      isCovered(trailer, UnsafeRawBufferPointer(start: key, count: keyCount), value, valueCount)
    {
      meter.counters.pointee.coveredSteppedOver &+= 1
      return false
    }
    isTombstone = EntryVisibility.isDead(
      trailer, UnsafeRawBufferPointer(start: value, count: valueCount), scope.rule,
      scope.nowMilliseconds)
    guard isTombstone else { return true }
    meter.counters.pointee.tombstonesSteppedOver &+= 1
    return scope.includesTombstones
  }

  /// Whether a range tombstone that the reader sees deletes this version.
  func isCovered(
    _ trailer: UInt64, _ key: UnsafeRawBufferPointer, _ value: UnsafeRawPointer, _ valueCount: Int
  ) -> Bool {
    let rank = EntryVisibility.rank(
      trailer, UnsafeRawBufferPointer(start: value, count: valueCount), scope.rule)
    return scope.rangeTombstones.contains { tombstones in
      guard let cover = tombstones.rank(over: key, visibleAt: scope.sequence, scope.rule) else {
        return false
      }
      return EntryVisibility.isCovered(rank, by: cover, scope.rule)
    }
  }

  @inline(__always)
  func isCurrentKey(_ entry: UnsafeMutablePointer<SourceCursor.Entry>) -> Bool {
    entry.pointee.keyCount == keyBuffer.count
      && compareBytes(
        entry.pointee.key, entry.pointee.keyCount, UnsafeRawPointer(keyBuffer.base),
        keyBuffer.count) == 0
  }

  @inline(__always)
  func isBeyondUpper(_ entry: UnsafeMutablePointer<SourceCursor.Entry>) -> Bool {
    guard let upper = scope.upperBound else { return false }
    return upper.withUnsafeBytes {
      compareBytes(
        UnsafeRawBufferPointer(start: entry.pointee.key, count: entry.pointee.keyCount), $0) >= 0
    }
  }

  func isBeyondLower(_ entry: UnsafeMutablePointer<SourceCursor.Entry>) -> Bool {
    guard let lower = scope.lowerBound else { return false }
    return lower.withUnsafeBytes {
      compareBytes(
        UnsafeRawBufferPointer(start: entry.pointee.key, count: entry.pointee.keyCount), $0) < 0
    }
  }
}
