import CPrefetch
import EngineAPI

/// A hash table that assigns a number to each distinct term. Terms are stored in one byte array.
///
///     slot    "quickest", 8 │ hash, length, number        most words fit in eight bytes, so the
///                                                         array is read only for longer ones
struct TermTable {
  private struct Slot {
    /// The first eight bytes of the term as an order-preserving integer.
    var prefixKey: UInt64 = 0
    /// Packs 24 bits of the hash and 8 bits of the length above the term number plus one. 0 marks
    /// an empty slot.
    var entry: UInt64 = 0
  }

  private(set) var bytes: [UInt8] = []
  /// The offset of each term in ``bytes``, plus a final end offset.
  private(set) var starts: [UInt32] = [0]
  private var slots = [Slot](repeating: Slot(), count: 64)

  var count: Int { starts.count - 1 }

  /// Returns a term's number, adding the term if it is new.
  mutating func number(of term: [UInt8]) -> UInt32 {
    term.withUnsafeBytes { number(of: $0) }
  }

  /// Prefetches a term's slot into the CPU cache.
  func prefetch(_ term: UnsafeRawBufferPointer) {
    let slot =
      Int(truncatingIfNeeded: Self.hash(term, Self.prefixKey(of: term))) & (slots.count - 1)
    slots.withUnsafeBufferPointer { prefetch_memory($0.baseAddress?.advanced(by: slot)) }
  }

  mutating func number(of term: UnsafeRawBufferPointer) -> UInt32 {
    let beginning = Self.prefixKey(of: term)
    let hash = Self.hash(term, beginning)
    let mark = Self.tag(hash, term.count)
    let mask = slots.count - 1
    var slot = Int(truncatingIfNeeded: hash) & mask
    while slots[slot].entry != 0 {
      let entry = slots[slot].entry
      if slots[slot].prefixKey == beginning, entry >> 32 == mark {
        let number = UInt32(truncatingIfNeeded: entry) &- 1
        if term.count <= 8 || equals(number, term) { return number }
      }
      slot = (slot + 1) & mask
    }
    let number = UInt32(count)
    slots[slot] = Slot(prefixKey: beginning, entry: mark << 32 | UInt64(number + 1))
    bytes.append(contentsOf: term)
    starts.append(UInt32(bytes.count))
    if count * 2 > slots.count { grow() }
    return number
  }

  /// Returns a term's first eight bytes as an order-preserving integer.
  @inline(__always)
  static func prefixKey(of term: UnsafeRawBufferPointer) -> UInt64 {
    if term.count >= 8 { return UInt64(bigEndian: term.loadUnaligned(as: UInt64.self)) }
    var value: UInt64 = 0
    for byte in term { value = value << 8 | UInt64(byte) }
    return term.isEmpty ? 0 : value << UInt64(64 - 8 * term.count)
  }

  @inline(__always)
  private static func hash(_ term: UnsafeRawBufferPointer, _ beginning: UInt64) -> UInt64 {
    if term.count > 8 { return StableHash.hash(term) }
    let product = (beginning ^ 0xA076_1D64_78BD_642F).multipliedFullWidth(
      by: 0xE703_7ED1_A0B4_28DB ^ UInt64(term.count))
    return product.low ^ product.high
  }

  @inline(__always)
  private static func tag(_ hash: UInt64, _ length: Int) -> UInt64 {
    ((hash >> 40) << 8) | UInt64(min(length, 255))
  }

  private func equals(_ number: UInt32, _ term: UnsafeRawBufferPointer) -> Bool {
    let start = Int(starts[Int(number)])
    guard Int(starts[Int(number) + 1]) - start == term.count else { return false }
    for index in 8..<term.count where bytes[start + index] != term[index] { return false }
    return true
  }

  private mutating func grow() {
    let old = slots
    slots = [Slot](repeating: Slot(), count: old.count * 4)
    let mask = slots.count - 1
    bytes.withUnsafeBytes { bytes in
      for entry in old where entry.entry != 0 {
        let number = Int(UInt32(truncatingIfNeeded: entry.entry)) - 1
        let term = UnsafeRawBufferPointer(
          rebasing: bytes[Int(starts[number])..<Int(starts[number + 1])])
        var slot = Int(truncatingIfNeeded: Self.hash(term, entry.prefixKey)) & mask
        while slots[slot].entry != 0 { slot = (slot + 1) & mask }
        slots[slot] = entry
      }
    }
  }

  subscript(number: Int) -> ArraySlice<UInt8> {
    bytes[Int(starts[number])..<Int(starts[number + 1])]
  }

  /// Returns the term numbers, sorted by term. Most terms differ in their first eight bytes, which
  /// are compared as one integer.
  func sorted() -> [UInt32] {
    var entries: [(beginning: UInt64, number: UInt32)] = []
    entries.reserveCapacity(count)
    for slot in slots where slot.entry != 0 {
      entries.append((slot.prefixKey, UInt32(truncatingIfNeeded: slot.entry) - 1))
    }
    entries.sort { a, b in
      a.beginning != b.beginning
        ? a.beginning < b.beginning
        : self[Int(a.number)].lexicographicallyPrecedes(self[Int(b.number)])
    }
    return entries.map(\.number)
  }
}
