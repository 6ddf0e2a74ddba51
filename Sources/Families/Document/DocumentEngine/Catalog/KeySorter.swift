/// Collects the keys of an index that is being built, and sorts them all at once.
struct KeySorter {
  private struct Slot {
    var prefix: UInt64
    /// The eight key bytes after the prefix, zero-padded if the key is shorter.
    var second: UInt64
    var record: Int
    var offset: Int
    var size: Int32
    var kinds: UInt8
  }

  private var slots: [Slot] = []
  private var bytes: [UInt8] = []

  mutating func append(_ key: UnsafeRawBufferPointer, kinds: UInt8, record: Int) {
    let entry = KeyEntry(key, kinds: kinds, record: record)
    slots.append(
      Slot(
        prefix: entry.prefix, second: Self.second(entry), record: record, offset: bytes.count,
        size: Int32(entry.size), kinds: kinds))
    if entry.size > 8 {
      bytes.append(contentsOf: UnsafeRawBufferPointer(start: entry.suffix, count: entry.size - 8))
    }
  }

  private static func second(_ entry: KeyEntry) -> UInt64 {
    if entry.size >= 16 { return UInt64(bigEndian: entry.suffix.loadUnaligned(as: UInt64.self)) }
    var word: UInt64 = 0
    for index in 0..<8 {
      let byte =
        index + 8 < entry.size ? entry.suffix.load(fromByteOffset: index, as: UInt8.self) : 0
      word = word << 8 | UInt64(byte)
    }
    return word
  }

  private static func entry(_ slot: Slot, _ base: UnsafeRawPointer) -> KeyEntry {
    KeyEntry(
      prefix: slot.prefix, size: Int(slot.size), kinds: slot.kinds, suffix: base + slot.offset,
      record: slot.record)
  }

  private mutating func sort() {
    // Append a byte so that the buffer has a base address even if all keys are empty.
    bytes.append(0)
    bytes.withUnsafeBytes { buffer in
      guard let base = buffer.baseAddress else { return }
      slots.sort { a, b in
        if a.prefix != b.prefix { return a.prefix < b.prefix }
        if a.second != b.second { return a.second < b.second }
        if a.size <= 16, b.size <= 16 { return a.record < b.record }
        return Self.entry(a, base).isBeforeWithSamePrefix(Self.entry(b, base))
      }
    }
  }

  /// Returns two records with the same key, or nil if all keys are unique.
  mutating func firstDuplicate() -> (record: Int, other: Int)? {
    sort()
    return bytes.withUnsafeBytes { buffer in
      guard let base = buffer.baseAddress, slots.count > 1 else { return nil }
      for index in 1..<slots.count where slots[index].prefix == slots[index - 1].prefix {
        let (a, b) = (Self.entry(slots[index - 1], base), Self.entry(slots[index], base))
        if a.hasSameKey(as: b), a.record != b.record { return (b.record, a.record) }
      }
      return nil
    }
  }

  mutating func tree() -> KeyTree {
    sort()
    return bytes.withUnsafeBytes { buffer in
      guard let base = buffer.baseAddress else { return KeyTree() }
      return KeyTree(ascending: slots.lazy.map { Self.entry($0, base) })
    }
  }
}
