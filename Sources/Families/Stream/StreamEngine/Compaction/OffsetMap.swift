import EngineAPI

/// Maps each key's 128-bit hash to its newest offset. An entry takes 24 bytes, regardless of key
/// length.
///
/// **Source:** Kafka's `SkimpyOffsetMap`, which uses MD5 instead of this hash.
struct OffsetMap {
  private struct Slot {
    var first: UInt64 = 0
    var second: UInt64 = 0
    /// The key's newest offset; -1 for an empty slot.
    var offset: Int64 = -1
  }

  private static let seeds: (UInt64, UInt64) = (0x5EED, 0xC0FFEE)

  private var slots = [Slot](repeating: Slot(), count: 64)
  private(set) var count = 0
  /// The highest offset added to the map. Later records have not been scanned.
  var latestOffset: Int64 = -1

  /// The bytes that the next insertion would allocate to grow the table; 0 if it fits.
  var growthSizeBytes: Int {
    (count + 1) * 4 > slots.count * 3 ? slots.count * 2 * MemoryLayout<Slot>.stride : 0
  }

  /// Returns the newest offset of a key; -1 if the key is absent.
  func offset(of key: UnsafeRawBufferPointer) -> Int64 {
    slots[slotIndex(of: Self.hash(key), in: slots)].offset
  }

  mutating func set(_ key: UnsafeRawBufferPointer, _ offset: Int64) {
    if growthSizeBytes > 0 { grow() }
    let hash = Self.hash(key)
    let slot = slotIndex(of: hash, in: slots)
    if slots[slot].offset < 0 { count += 1 }
    slots[slot] = Slot(first: hash.0, second: hash.1, offset: offset)
  }

  private mutating func grow() {
    var grown = [Slot](repeating: Slot(), count: slots.count * 2)
    for slot in slots where slot.offset >= 0 {
      grown[slotIndex(of: (slot.first, slot.second), in: grown)] = slot
    }
    slots = grown
  }

  private func slotIndex(of hash: (UInt64, UInt64), in slots: [Slot]) -> Int {
    let mask = slots.count - 1
    var slot = Int(truncatingIfNeeded: hash.0) & mask
    while slots[slot].offset >= 0,
      slots[slot].first != hash.0 || slots[slot].second != hash.1
    {
      slot = (slot + 1) & mask
    }
    return slot
  }

  private static func hash(_ key: UnsafeRawBufferPointer) -> (UInt64, UInt64) {
    (StableHash.hash(key, seed: seeds.0), StableHash.hash(key, seed: seeds.1))
  }
}
