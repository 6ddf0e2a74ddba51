/// The sorted in-memory buffer of an LSM tree's newest entries. After a crash it is rebuilt from
/// the WAL.
///
///     inner node                [ c·8 ]                key·sequence number
///                          ┌───────┴───────┐
///     leaves        [ a·9 a·4 b·7 ] ◄─► [ c·8 c·5 ]    up to 64 × (first 8 key bytes, pointer)
///                      │
///     arena            └─► │trailer│sizes│key│value│
///
/// An overwrite or a delete adds an entry, so a key can have several versions. Range tombstones are
/// stored separately.
///
/// Invariants:
/// 1. Each entry has a higher sequence number than all that were inserted before it.
/// 2. Entries are ordered by key bytes and then newest first, within a leaf and from leaf to leaf.
/// 3. Every entry of child `i` is less than separator `i`, and at least separator `i − 1`.
/// 4. All leaves are at the same depth. A node has 1 ... 64 entries unless the tree is empty.
/// 5. An entry never moves or changes, so pointers to it are valid until the memtable is released.
///
/// Each insert asserts 1, and asserts 2 to 4 for the nodes that it changes. Tests check 2 to 4 for
/// the whole tree with ``checkInvariants()``. ``Arena`` provides 5.
///
/// **Source:** LevelDB's memtable. **Differs:** uses a B+tree instead of a skip list. With a
/// million random keys, an insert was measured at 235 ns versus 1087 ns, and a lookup at 211 ns
/// versus 1620 ns.
final class Memtable {
  /// The arena's chunk size is the memtable's flush threshold divided by this number.
  private static let chunkSizeDivisor = 16

  let tree: UnsafeMutablePointer<MemtableTree>
  private(set) var rangeTombstones = RangeTombstones()
  /// The total size of the entries and range tombstones, without the tree's nodes.
  private(set) var sizeBytes = 0
  /// The sequence numbers of the first and last entries; 0 if the memtable is empty.
  private(set) var firstSequence: UInt64 = 0
  private(set) var lastSequence: UInt64 = 0
  /// The number of point tombstones (under either merge rule) and range tombstones.
  private(set) var tombstoneCount = 0
  /// The lowest cell timestamp; see ``TableProperties/timestampMax``.
  private(set) var timestampMin = Int64.max
  private var lastTimestamp = Int64.min
  /// Cell timestamps are nondecreasing from this sequence number onward.
  private(set) var ascendingSequence: UInt64 = .max

  /// Creates an empty memtable that will be flushed at `sizeBytesMax`.
  init(sizeBytesMax: Int) {
    let chunk = min(max(sizeBytesMax / Self.chunkSizeDivisor, 16 << 10), 1 << 20)
    tree = .allocate(capacity: 1)
    tree.initialize(to: MemtableTree(chunkSizeBytesMax: chunk))
  }

  deinit {
    tree.pointee.free()
    tree.deinitialize(count: 1)
    tree.deallocate()
  }

  var entryCount: Int { tree.pointee.count + rangeTombstones.count }
  var isEmpty: Bool { entryCount == 0 }

  /// Adds an entry, whose sequence number must be higher than all earlier ones.
  @inline(__always)
  func insert(
    key: UnsafeRawBufferPointer, sequence: UInt64, kind: EntryKind, value: UnsafeRawBufferPointer,
    isTombstone: Bool
  ) {
    // An empty buffer may have no address. The tree needs a non-nil pointer but never reads it.
    let placeholder = UnsafeRawPointer(tree)
    tree.pointee.insert(
      key: key.baseAddress ?? placeholder, keyCount: key.count,
      trailer: entryTrailer(sequence, kind),
      value: value.baseAddress ?? placeholder, valueCount: value.count)
    recordInsert(sequence, sizeBytes: key.count &+ value.count, isTombstone: isTombstone)
  }

  /// Adds a range tombstone.
  /// - Parameter retention: determines which older range tombstones are still needed.
  func insert(_ tombstone: RangeTombstone, keeping retention: RetentionRule) {
    recordInsert(
      tombstone.sequence, sizeBytes: tombstone.start.count + tombstone.end.count, isTombstone: true)
    rangeTombstones.insert(tombstone, keeping: retention)
  }

  /// Tracks the lowest cell timestamp, which compaction uses to decide whether a tombstone may
  /// still shadow data here.
  func record(timestamp: Int64) { timestampMin = min(timestampMin, timestamp) }

  /// Records the timestamp of a cell that is about to be inserted.
  func record(timestamp: Int64, sequence: UInt64) {
    record(timestamp: timestamp)
    if timestamp < lastTimestamp || ascendingSequence == .max { ascendingSequence = sequence }
    lastTimestamp = timestamp
  }

  /// Updates the size, the sequence range and the tombstone count.
  @inline(__always)
  private func recordInsert(_ sequence: UInt64, sizeBytes size: Int, isTombstone: Bool) {
    assert(sequence > lastSequence, "sequence numbers increase with every insert")
    sizeBytes &+= MemtableEntry.headerSizeBytes &+ size
    if firstSequence == 0 { firstSequence = sequence }
    lastSequence = sequence
    if isTombstone { tombstoneCount &+= 1 }
  }

  /// The smallest and largest keys, ignoring range tombstones; nil if there are no point entries.
  var keyBounds: (smallest: [UInt8], largest: [UInt8])? {
    let first = tree.pointee.firstLeaf
    let last = tree.pointee.lastLeaf
    guard first.count > 0, last.count > 0 else { return nil }
    return (first.entries[0].keyBytes, last.entries[last.count - 1].keyBytes)
  }

  /// - Returns: a description of the first violated invariant, or nil if all hold.
  func checkInvariants() -> String? { tree.pointee.checkInvariants() }
}

extension MemtableEntry {
  var keyBytes: [UInt8] { Array(UnsafeRawBufferPointer(start: key, count: keyCount)) }
}
