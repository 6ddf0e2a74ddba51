import EngineAPI

/// A ``KeyTree`` node. A leaf holds entries; an inner node holds the separators between its
/// children.
///
/// The first eight bytes of each key are stored inline in its slot, so most searches read only
/// slots. The suffix is stored in the node's heap.
final class KeyNode {
  static let countMax = 128

  /// The fixed-size part of an entry: everything except the key's suffix.
  struct Slot {
    /// The key's first eight bytes, big-endian, zero-padded if the key is shorter.
    var prefix: UInt64
    var record: Int
    /// The heap offset of the key's suffix.
    var offset: UInt32
    /// The key length in the low 24 bits, and ``KeyEntry/kinds`` in the high eight.
    var size: UInt32
  }

  private static let sizeMask: UInt32 = 1 << 24 - 1

  private(set) var count = 0
  private let slots: UnsafeMutablePointer<Slot>
  private var heap: UnsafeMutableRawPointer
  private var heapCapacity: Int
  private var heapUsed = 0
  /// An inner node has one more child than it has entries. A leaf has no children.
  var children: [KeyNode] = []

  /// - Parameter heapSizeBytes: the expected total size of the key suffixes.
  init(heapSizeBytes: Int = 0) {
    slots = .allocate(capacity: Self.countMax)
    heapCapacity = heapSizeBytes
    heap = .allocate(byteCount: heapSizeBytes, alignment: 8)
  }

  deinit {
    slots.deallocate()
    heap.deallocate()
  }

  var isLeaf: Bool { children.isEmpty }

  func copy() -> KeyNode {
    let node = KeyNode(heapSizeBytes: heapUsed + 64)
    for index in 0..<count { node.append(key(index)) }
    node.children = children
    return node
  }

  /// The entry at `index`. Its suffix points into this node's heap.
  @inline(__always)
  func key(_ index: Int) -> KeyEntry {
    let slot = slots[index]
    return KeyEntry(
      prefix: slot.prefix, size: Int(slot.size & Self.sizeMask),
      kinds: UInt8(truncatingIfNeeded: slot.size >> 24),
      suffix: UnsafeRawPointer(heap + Int(slot.offset)), record: slot.record)
  }

  /// The index, in `0 ... count`, of the first entry that is not less than `entry`.
  @inline(__always)
  func lowerBound(_ entry: KeyEntry) -> Int {
    // Fast path for ascending inserts, where the new key sorts after all existing ones.
    if count == 0 || key(count - 1).isBefore(entry) { return count }
    var low = 0
    var high = count
    while low < high {
      let middle = (low &+ high) >> 1
      let prefix = slots[middle].prefix
      let isBefore =
        prefix != entry.prefix ? prefix < entry.prefix : key(middle).isBeforeWithSamePrefix(entry)
      if isBefore { low = middle &+ 1 } else { high = middle }
    }
    return low
  }

  /// The child to descend into for an entry. An entry equal to a separator belongs to the right
  /// child.
  @inline(__always)
  func childIndex(_ entry: KeyEntry) -> Int {
    let index = lowerBound(entry)
    return index < count && key(index) == entry ? index + 1 : index
  }

  func append(_ entry: KeyEntry) { insert(entry, at: count) }

  /// Inserts an entry at `index`. The node must not be full.
  func insert(_ entry: KeyEntry, at index: Int) {
    // Storing the suffix may compact the heap and update the slots, so do it before shifting them.
    let offset = store(entry)
    (slots + index + 1).update(from: slots + index, count: count - index)
    slots[index] = Slot(
      prefix: entry.prefix, record: entry.record, offset: offset,
      size: UInt32(truncatingIfNeeded: entry.size) | UInt32(entry.kinds) << 24)
    count += 1
  }

  private func store(_ entry: KeyEntry) -> UInt32 {
    let size = entry.size - 8
    guard size > 0 else { return 0 }
    if heapUsed + size > heapCapacity { compactHeap(size) }
    (heap + heapUsed).copyMemory(from: entry.suffix, byteCount: size)
    heapUsed += size
    return UInt32(truncatingIfNeeded: heapUsed - size)
  }

  /// Compacts the key suffixes into a new heap with room for `size` more bytes.
  private func compactHeap(_ size: Int) {
    let live = (0..<count).reduce(0) { $0 + max(0, Int(slots[$1].size & Self.sizeMask) - 8) }
    let capacity = max(256, (live + size) * 2)
    let old = heap
    heap = .allocate(byteCount: capacity, alignment: 8)
    heapCapacity = capacity
    heapUsed = 0
    for index in 0..<count {
      let rest = Int(slots[index].size & Self.sizeMask) - 8
      guard rest > 0 else { continue }
      (heap + heapUsed).copyMemory(from: old + Int(slots[index].offset), byteCount: rest)
      slots[index].offset = UInt32(truncatingIfNeeded: heapUsed)
      heapUsed += rest
    }
    old.deallocate()
  }

  func remove(at index: Int) {
    (slots + index).update(from: slots + index + 1, count: count - index - 1)
    count -= 1
    if count == 0 { heapUsed = 0 }
  }

  /// Moves the entries from `index` onward to an empty node.
  func moveTail(from index: Int, to other: KeyNode) {
    for position in index..<count { other.append(key(position)) }
    count = index
  }

  /// The node's memory usage.
  var sizeBytes: Int { Self.countMax * MemoryLayout<Slot>.stride + heapCapacity }
}

/// An index entry: a key, referenced without copying, and its record ID.
struct KeyEntry: Equatable {
  let prefix: UInt64
  let size: Int
  /// Type information that the key encoding drops; see ``KeyDecoder``.
  let kinds: UInt8
  /// The key's suffix: the bytes after the first eight.
  let suffix: UnsafeRawPointer
  let record: Int

  init(prefix: UInt64, size: Int, kinds: UInt8, suffix: UnsafeRawPointer, record: Int) {
    self.prefix = prefix
    self.size = size
    self.kinds = kinds
    self.suffix = suffix
    self.record = record
  }

  /// Trailing zeros are dropped. They are redundant, because no key is a prefix of another.
  @inline(__always)
  init(_ key: UnsafeRawBufferPointer, kinds: UInt8 = 0, record: Int) {
    guard let base = key.baseAddress else { preconditionFailure("a key is not empty") }
    var count = key.count
    while count > 0, key[count - 1] == 0 { count &-= 1 }
    var prefix: UInt64 = 0
    if count >= 8 {
      prefix = UInt64(bigEndian: key.loadUnaligned(as: UInt64.self))
    } else {
      for index in 0..<8 { prefix = prefix << 8 | (index < count ? UInt64(key[index]) : 0) }
    }
    self.prefix = prefix
    size = count
    self.kinds = kinds
    suffix = base + 8
    self.record = record
  }

  /// Compares the suffixes of two keys that have the same prefix, ignoring record IDs.
  @inline(__always)
  private func compareSuffix(_ other: KeyEntry) -> Int {
    let (first, second) = (max(0, size - 8), max(0, other.size - 8))
    return BSONOrder.compare(
      UnsafeRawBufferPointer(start: suffix, count: first),
      UnsafeRawBufferPointer(start: other.suffix, count: second))
  }

  @inline(__always)
  func isBeforeWithSamePrefix(_ other: KeyEntry) -> Bool {
    if size > 8 || other.size > 8 {
      let order = compareSuffix(other)
      if order != 0 { return order < 0 }
    }
    return record < other.record
  }

  @inline(__always)
  func hasSameKey(as other: KeyEntry) -> Bool {
    prefix == other.prefix && size == other.size && (size <= 8 || compareSuffix(other) == 0)
  }

  @inline(__always)
  func isBefore(_ other: KeyEntry) -> Bool {
    prefix != other.prefix ? prefix < other.prefix : isBeforeWithSamePrefix(other)
  }

  static func == (a: KeyEntry, b: KeyEntry) -> Bool { a.record == b.record && a.hasSameKey(as: b) }

  /// The whole key, without trailing zeros.
  var bytes: [UInt8] {
    var bytes: [UInt8] = []
    bytes.append(bigEndian: prefix)
    if size < 8 {
      bytes.removeSubrange(size...)
    } else {
      bytes.append(contentsOf: UnsafeRawBufferPointer(start: suffix, count: size - 8))
    }
    return bytes
  }
}
