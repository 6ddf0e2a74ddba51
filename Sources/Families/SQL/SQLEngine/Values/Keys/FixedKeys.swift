import EngineAPI

/// A fixed-size hash table key.
protocol FixedKey: Equatable, Sendable {
  /// The key's hash. Its low bits select the first slot to probe.
  var keyHash: UInt64 { get }
}

extension Int64: FixedKey {
  @inline(__always)
  var keyHash: UInt64 {
    // Multiplication mixes best into the high bits, so fold them into the low bits.
    let product = UInt64(bitPattern: self) &* 0x9E37_79B9_7F4A_7C15
    return product ^ (product >> 32)
  }
}

extension SIMD4<UInt64>: FixedKey {
  /// **Source:** W. Yi's wyhash. Both halves of a 128-bit product depend on all bits of both
  /// factors.
  @inline(__always)
  var keyHash: UInt64 {
    let one = (self[0] ^ 0xA076_1D64_78BD_642F).multipliedFullWidth(
      by: self[1] ^ 0xE703_7ED1_A0B4_28DB)
    let other = (self[2] ^ 0x8EBC_6AF0_9C88_C6E3).multipliedFullWidth(
      by: self[3] ^ 0x5899_65CC_7537_4CC3)
    let sum = (one.low ^ one.high) &+ (other.low ^ other.high) &* 0x9E37_79B9_7F4A_7C15
    return sum ^ (sum >> 32)
  }
}

/// A hash table that numbers distinct fixed-size keys in insertion order.
///
/// Invariant: at least half of the slots are free.
struct FixedKeys<Key: FixedKey> {
  /// The largest slot count that still fits in the CPU cache.
  private static var cachedSlotCountMax: Int { 1 << 15 }
  /// The number of keys to look ahead when prefetching slots.
  private static var prefetchDistance: Int { 12 }

  private var keys: [Key] = []
  /// Each slot holds the key number plus one, or 0 if free. The slot count is a power of two.
  private var slots = [Int32](repeating: 0, count: 64)
  /// The key number of NULL, which has an entry in `keys` but no slot.
  private(set) var nullNumber: Int?

  var count: Int { keys.count }
  var bucketCount: Int { slots.count }
  var sizeBytes: Int { slots.count * 4 + keys.count * MemoryLayout<Key>.stride }

  /// The extra memory needed to add `newCount` keys.
  func growthBytes(for newCount: Int) -> Int {
    let slotBytes = (count + newCount) * 2 > slots.count ? slots.count * 16 : 0
    let keyBytes = count + newCount > keys.capacity ? 2 * keys.capacity : 0
    return slotBytes + (newCount + keyBytes) * MemoryLayout<Key>.stride
  }

  /// Assigns a number to each key and reports which keys are new.
  /// - Parameters:
  ///   - nulls: marks the NULL keys; empty if there are none.
  ///   - numbers: receives one number per key.
  ///   - fresh: receives the indexes of the new keys.
  mutating func insert(
    _ new: [Key], nulls: [Bool] = [], _ numbers: inout [Int], _ fresh: inout [Int]
  ) {
    precondition(numbers.count == new.count && (nulls.isEmpty || nulls.count == new.count))
    reserve(new.count)
    let (first, mask) = (count, slots.count - 1)
    // Make room for every key; the unused entries are removed afterward.
    keys += new
    var (keys, slots, nullNumber) = (self.keys, self.slots, self.nullNumber)
    (self.keys, self.slots) = ([], [])
    let added = new.withUnsafeBufferPointer { new in
      keys.withUnsafeMutableBufferPointer { keys in
        slots.withUnsafeMutableBufferPointer { slots in
          numbers.withUnsafeMutableBufferPointer { numbers in
            // Local copies can stay in registers.
            let (keys, slots, numbers) = (keys, slots, numbers)
            let fetchedCount = slots.count > Self.cachedSlotCountMax ? new.count : 0
            var next = first
            return SelectionVector.rows(below: new.count) { row in
              if row &+ Self.prefetchDistance < fetchedCount {
                UnsafeBufferPointer(slots).prefetch(
                  Int(truncatingIfNeeded: new[row &+ Self.prefetchDistance].keyHash) & mask)
              }
              var number: Int
              if !nulls.isEmpty, nulls[row] {
                number = nullNumber ?? next
                nullNumber = number
              } else {
                let key = new[row]
                var slotIndex = Int(truncatingIfNeeded: key.keyHash) & mask
                number = Int(slots[slotIndex]) &- 1
                while number >= 0, keys[number] != key {
                  slotIndex = (slotIndex &+ 1) & mask
                  number = Int(slots[slotIndex]) &- 1
                }
                if number < 0 {
                  (number, keys[next]) = (next, key)
                  slots[slotIndex] = Int32(truncatingIfNeeded: next &+ 1)
                }
              }
              numbers[row] = number
              defer { next &+= Int(counting: number == next) }
              return number == next
            }
          }
        }
      }
    }
    fresh += added
    keys.removeLast(new.count - added.count)
    (self.keys, self.slots, self.nullNumber) = (keys, slots, nullNumber)
  }

  /// Returns the number of each key, or −1 if it is not in the table.
  ///
  /// A branch-free first pass drops the keys whose first slot is free. This lets the CPU load many
  /// slots in parallel and avoids most branch mispredictions.
  /// - Parameter candidates: the indexes of the keys that may be present, if known.
  func find(_ wanted: [Key], among candidates: [Int]? = nil) -> [Int] {
    let mask = slots.count - 1
    return wanted.withUnsafeBufferPointer { wanted in
      keys.withUnsafeBufferPointer { keys in
        slots.withUnsafeBufferPointer { slots in
          let candidates =
            candidates
            ?? SelectionVector.rows(below: wanted.count) {
              slots[Int(truncatingIfNeeded: wanted[$0].keyHash) & mask] != 0
            }
          return [Int](uninitializedCapacity: wanted.count) { numbers, count in
            numbers.initialize(repeating: -1)
            if slots.count > Self.cachedSlotCountMax {
              for row in candidates {
                keys.prefetch(Int(slots[Int(truncatingIfNeeded: wanted[row].keyHash) & mask]) &- 1)
              }
            }
            for row in candidates {
              let key = wanted[row]
              var slotIndex = Int(truncatingIfNeeded: key.keyHash) & mask
              var number = Int(slots[slotIndex]) &- 1
              while number >= 0, keys[number] != key {
                slotIndex = (slotIndex &+ 1) & mask
                number = Int(slots[slotIndex]) &- 1
              }
              numbers[row] = number
            }
            count = wanted.count
          }
        }
      }
    }
  }

  /// Grows the slot array so that `newCount` more keys fit.
  private mutating func reserve(_ newCount: Int) {
    var slotCount = slots.count
    while (count + newCount) * 2 > slotCount { slotCount *= 4 }
    guard slotCount > slots.count else { return }
    var grown = [Int32](repeating: 0, count: slotCount)
    let mask = grown.count - 1
    for number in keys.indices where number != nullNumber {
      if number + Self.prefetchDistance < keys.count {
        grown.withUnsafeBufferPointer {
          $0.prefetch(Int(truncatingIfNeeded: keys[number + Self.prefetchDistance].keyHash) & mask)
        }
      }
      var slotIndex = Int(truncatingIfNeeded: keys[number].keyHash) & mask
      while grown[slotIndex] != 0 { slotIndex = (slotIndex + 1) & mask }
      grown[slotIndex] = Int32(truncatingIfNeeded: number + 1)
    }
    slots = grown
  }
}
