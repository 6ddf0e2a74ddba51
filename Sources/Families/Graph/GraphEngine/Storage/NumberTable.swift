/// An insertion-ordered hash set of IDs with open addressing, used for the nodes that a search has
/// visited.
struct NumberTable {
  private(set) var numbers: ContiguousArray<UInt32> = []
  /// Each slot packs an ID and its index plus one; 0 marks a free slot.
  private var slots = ContiguousArray<UInt64>(repeating: 0, count: 64)

  var count: Int { numbers.count }

  @inline(__always)
  private func slot(of number: UInt32) -> Int {
    let mask = slots.count - 1
    var slot = Int(truncatingIfNeeded: (UInt64(number) &* 0x9E37_79B9_7F4A_7C15) >> 32) & mask
    while slots[slot] != 0, UInt32(slots[slot] >> 32) != number { slot = (slot + 1) & mask }
    return slot
  }

  func index(of number: UInt32) -> Int? {
    let found = slots[slot(of: number)]
    return found == 0 ? nil : Int(found & 0xFFFF_FFFF) - 1
  }

  /// - Returns: the ID's index in `numbers`, and whether it was newly inserted.
  mutating func insert(_ number: UInt32) -> (index: Int, isNew: Bool) {
    let slot = slot(of: number)
    if slots[slot] != 0 { return (Int(slots[slot] & 0xFFFF_FFFF) - 1, false) }
    numbers.append(number)
    slots[slot] = UInt64(number) << 32 | UInt64(numbers.count)
    if numbers.count * 3 > slots.count * 2 { grow() }
    return (numbers.count - 1, true)
  }

  private mutating func grow() {
    slots = ContiguousArray(repeating: 0, count: slots.count * 4)
    for (index, number) in numbers.enumerated() {
      slots[slot(of: number)] = UInt64(number) << 32 | UInt64(index + 1)
    }
  }
}
