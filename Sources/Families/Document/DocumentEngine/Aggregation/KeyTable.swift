import EngineAPI

/// A hash table that assigns consecutive numbers to encoded keys in first-seen order. Grouping and
/// joins use it to find equal values.
///
/// It uses open addressing and stores the keys contiguously in one buffer.
struct KeyTable {
  private var slots: [Int32]
  private var hashes: [UInt64] = []
  private var bytes: [UInt8] = []
  private var ends: [Int] = []

  init() { slots = Array(repeating: -1, count: 64) }

  var count: Int { ends.count }

  /// The table's memory usage.
  var sizeBytes: Int { slots.count * 4 + hashes.count * 16 + bytes.count }

  @inline(__always)
  private func matches(_ index: Int, _ key: UnsafeRawBufferPointer) -> Bool {
    let start = index == 0 ? 0 : ends[index - 1]
    guard ends[index] - start == key.count else { return false }
    return bytes.withUnsafeBytes {
      BSONOrder.compare(UnsafeRawBufferPointer(rebasing: $0[start..<ends[index]]), key) == 0
    }
  }

  /// Returns the number of `key`, or nil if it has not been inserted.
  func find(_ key: UnsafeRawBufferPointer) -> Int? {
    let hash = StableHash.hash(key)
    let mask = slots.count - 1
    var slot = Int(truncatingIfNeeded: hash) & mask
    while slots[slot] >= 0 {
      let index = Int(slots[slot])
      if hashes[index] == hash, matches(index, key) { return index }
      slot = (slot + 1) & mask
    }
    return nil
  }

  /// Returns the number of `key`, assigning the next number if the key is new.
  mutating func insert(_ key: UnsafeRawBufferPointer) -> (index: Int, isNew: Bool) {
    let hash = StableHash.hash(key)
    let mask = slots.count - 1
    var slot = Int(truncatingIfNeeded: hash) & mask
    while slots[slot] >= 0 {
      let index = Int(slots[slot])
      if hashes[index] == hash, matches(index, key) { return (index, false) }
      slot = (slot + 1) & mask
    }
    let index = ends.count
    slots[slot] = Int32(truncatingIfNeeded: index)
    hashes.append(hash)
    bytes.append(contentsOf: key)
    ends.append(bytes.count)
    if ends.count * 2 > slots.count { grow() }
    return (index, true)
  }

  private mutating func grow() {
    slots = Array(repeating: -1, count: slots.count * 4)
    let mask = slots.count - 1
    for (index, hash) in hashes.enumerated() {
      var slot = Int(truncatingIfNeeded: hash) & mask
      while slots[slot] >= 0 { slot = (slot + 1) & mask }
      slots[slot] = Int32(truncatingIfNeeded: index)
    }
  }
}
