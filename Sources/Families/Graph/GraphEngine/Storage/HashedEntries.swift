import Core

/// A hash table from value hashes to entity IDs: the part of an index that serves equality lookups.
///
/// It uses open addressing. A hash shared by several entities has its own list, so a value that
/// half of the nodes have is found as fast as any other. Values with the same hash are not
/// distinguished, so the caller must recheck each hit.
struct HashedEntries {
  private struct Slot {
    var hash: UInt64
    /// The entity ID, or an index into `lists`.
    var number: UInt32
    var usage: SlotUsage
  }

  private enum SlotUsage: UInt8 { case free, one, list }

  enum Found {
    case none
    case one(UInt32)
    case several(NumberList<UInt32>)

    var numbers: [UInt32] {
      switch self {
      case .none: []
      case .one(let number): [number]
      case .several(let numbers): Array(numbers)
      }
    }

    /// Calls `body` with each number, in order, until it returns false.
    /// - Returns: false if `body` did.
    func forEach<Failure: Error>(_ body: (UInt32) throws(Failure) -> Bool) throws(Failure) -> Bool {
      switch self {
      case .none: return true
      case .one(let number): return try body(number)
      case .several(let numbers):
        for number in numbers where !(try body(number)) { return false }
        return true
      }
    }
  }

  private var slots = ContiguousArray(repeating: Slot(hash: 0, number: 0, usage: .free), count: 16)
  /// The number of distinct hashes.
  private(set) var usedCount = 0
  private var lists: [NumberList<UInt32>] = []
  private var freeLists: [UInt32] = []
  /// The number of indexed entities.
  private(set) var count = 0

  /// The slot that holds a hash, or the free slot where it would be inserted.
  @inline(__always)
  private func slotIndex(of hash: UInt64) -> Int {
    let mask = slots.count - 1
    var position = Int(truncatingIfNeeded: hash) & mask
    while slots[position].usage != .free, slots[position].hash != hash {
      position = (position + 1) & mask
    }
    return position
  }

  @inline(__always)
  func find(_ hash: UInt64) -> Found {
    let slot = slots[slotIndex(of: hash)]
    return switch slot.usage {
    case .free: .none
    case .one: .one(slot.number)
    case .list: .several(lists[Int(slot.number)])
    }
  }

  /// Adds an entity, unless it is already stored under this hash.
  mutating func insert(_ hash: UInt64, _ number: UInt32) {
    let position = slotIndex(of: hash)
    switch slots[position].usage {
    case .free:
      slots[position] = Slot(hash: hash, number: number, usage: .one)
      count += 1
      usedCount += 1
      if usedCount * 3 > slots.count * 2 { resize(to: slots.count * 2) }
    case .one:
      guard slots[position].number != number else { return }
      count += 1
      var list = NumberList<UInt32>()
      list.insert(slots[position].number)
      list.insert(number)
      if let free = freeLists.popLast() {
        lists[Int(free)] = list
        slots[position].number = free
      } else {
        slots[position].number = UInt32(lists.count)
        lists.append(list)
      }
      slots[position].usage = .list
    case .list:
      let list = Int(slots[position].number)
      count -= lists[list].count
      lists[list].insert(number)
      count += lists[list].count
    }
  }

  mutating func remove(_ hash: UInt64, _ number: UInt32) {
    let position = slotIndex(of: hash)
    switch slots[position].usage {
    case .free: return
    case .one:
      guard slots[position].number == number else { return }
      freeSlot(position)
      usedCount -= 1
      if slots.count > 1024, usedCount * 16 < slots.count { resize(to: slots.count / 4) }
    case .list:
      let list = Int(slots[position].number)
      let countBefore = lists[list].count
      lists[list].remove(number)
      guard lists[list].count < countBefore else { return }
      if countBefore == 2, let last = lists[list].last {
        lists[list] = NumberList()
        freeLists.append(UInt32(list))
        slots[position].number = last
        slots[position].usage = .one
      }
    }
    count -= 1
  }

  /// Frees a slot by backward-shift deletion: later entries move back toward their home slots.
  private mutating func freeSlot(_ position: Int) {
    let mask = slots.count - 1
    var (gap, next) = (position, (position + 1) & mask)
    while slots[next].usage != .free {
      let home = Int(truncatingIfNeeded: slots[next].hash) & mask
      if (next - home) & mask >= (next - gap) & mask {
        slots[gap] = slots[next]
        gap = next
      }
      next = (next + 1) & mask
    }
    slots[gap].usage = .free
  }

  private mutating func resize(to slotCount: Int) {
    let old = slots
    slots = ContiguousArray(
      repeating: Slot(hash: 0, number: 0, usage: .free), count: slotCount)
    for slot in old where slot.usage != .free { slots[slotIndex(of: slot.hash)] = slot }
  }
}
