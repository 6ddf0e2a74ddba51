import EngineAPI

/// A node of a ``KeyTree``: entries of a leaf, or what separates the children of an inner node.
///
/// An entry's first eight bytes stand in its slot, so that most searches look at nothing else; the
/// others lie in the node's heap.
final class KeyNode {
  static let countMax = 128

  /// An entry but for the end of its key.
  struct Slot {
    /// The key's first eight bytes, big-endian; zeros behind a shorter one.
    var prefix: UInt64
    var record: Int
    /// Of the bytes behind the prefix, in the heap.
    var offset: UInt32
    /// Of the key; the upper eight bits are ``KeyEntry/kinds``.
    var size: UInt32
  }

  private static let sizeMask: UInt32 = 1 << 24 - 1

  private(set) var count = 0
  private let slots: UnsafeMutablePointer<Slot>
  private var heap: UnsafeMutableRawPointer
  private var heapCapacity: Int
  private var heapUsed = 0
  /// One more than entries; none in a leaf.
  var children: [KeyNode] = []

  /// - Parameter heapSizeBytes: expected for the ends of all keys.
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

  /// An entry as others take it.
  @inline(__always)
  func key(_ index: Int) -> KeyEntry {
    let slot = slots[index]
    return KeyEntry(
      prefix: slot.prefix, size: Int(slot.size & Self.sizeMask),
      kinds: UInt8(truncatingIfNeeded: slot.size >> 24),
      rest: UnsafeRawPointer(heap + Int(slot.offset)), record: slot.record)
  }

  /// The first place whose entry is not before another: `0 ... count`.
  @inline(__always)
  func lowerBound(_ entry: KeyEntry) -> Int {
    // Keys that ascend come behind all others.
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

  /// Where to go down for an entry: what equals a separator is to its right.
  @inline(__always)
  func childIndex(_ entry: KeyEntry) -> Int {
    let index = lowerBound(entry)
    return index < count && key(index) == entry ? index + 1 : index
  }

  func append(_ entry: KeyEntry) { insert(entry, at: count) }

  /// Puts an entry at a place; there must be room for one.
  func insert(_ entry: KeyEntry, at index: Int) {
    // Making room moves what the slots point to, so it comes before they move.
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
    if heapUsed + size > heapCapacity { makeRoom(size) }
    (heap + heapUsed).copyMemory(from: entry.rest, byteCount: size)
    heapUsed += size
    return UInt32(truncatingIfNeeded: heapUsed - size)
  }

  /// Moves the ends of all keys together, into more memory if they need it.
  private func makeRoom(_ size: Int) {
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

  /// Moves what is from a place on to an empty node.
  func moveTail(from index: Int, to other: KeyNode) {
    for place in index..<count { other.append(key(place)) }
    count = index
  }

  /// Bytes that the node takes.
  var sizeBytes: Int { Self.countMax * MemoryLayout<Slot>.stride + heapCapacity }
}

/// A key and the record that has it, where it lies.
struct KeyEntry: Equatable {
  let prefix: UInt64
  let size: Int
  /// What the key does not tell of its values: see ``KeyDecoder``.
  let kinds: UInt8
  /// The bytes behind the first eight.
  let rest: UnsafeRawPointer
  let record: Int

  init(prefix: UInt64, size: Int, kinds: UInt8, rest: UnsafeRawPointer, record: Int) {
    self.prefix = prefix
    self.size = size
    self.kinds = kinds
    self.rest = rest
    self.record = record
  }

  /// Zeros at the end of a key say nothing, as no key is the beginning of another: they are left
  /// out.
  @inline(__always)
  init(_ key: UnsafeRawBufferPointer, kinds: UInt8 = 0, record: Int) {
    guard let base = key.baseAddress else { preconditionFailure("a key has a byte at least") }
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
    rest = base + 8
    self.record = record
  }

  /// Compares the keys alone, whose prefixes are the same.
  @inline(__always)
  private func orderOfRest(_ other: KeyEntry) -> Int {
    let (first, second) = (max(0, size - 8), max(0, other.size - 8))
    return BSONOrder.compare(
      UnsafeRawBufferPointer(start: rest, count: first),
      UnsafeRawBufferPointer(start: other.rest, count: second))
  }

  @inline(__always)
  func isBeforeWithSamePrefix(_ other: KeyEntry) -> Bool {
    if size > 8 || other.size > 8 {
      let order = orderOfRest(other)
      if order != 0 { return order < 0 }
    }
    return record < other.record
  }

  @inline(__always)
  func hasSameKey(as other: KeyEntry) -> Bool {
    prefix == other.prefix && size == other.size && (size <= 8 || orderOfRest(other) == 0)
  }

  @inline(__always)
  func isBefore(_ other: KeyEntry) -> Bool {
    prefix != other.prefix ? prefix < other.prefix : isBeforeWithSamePrefix(other)
  }

  static func == (a: KeyEntry, b: KeyEntry) -> Bool { a.record == b.record && a.hasSameKey(as: b) }

  /// The whole key, without zeros at its end.
  var bytes: [UInt8] {
    var bytes: [UInt8] = []
    bytes.append(bigEndian: prefix)
    if size < 8 {
      bytes.removeSubrange(size...)
    } else {
      bytes.append(contentsOf: UnsafeRawBufferPointer(start: rest, count: size - 8))
    }
    return bytes
  }
}
