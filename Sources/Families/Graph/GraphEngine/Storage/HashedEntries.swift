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
    var use: Use
  }

  private enum Use: UInt8 { case free, one, list }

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

  private var slots = ContiguousArray(repeating: Slot(hash: 0, number: 0, use: .free), count: 16)
  private var usedCount = 0
  private var lists: [NumberList<UInt32>] = []
  private var freeLists: [UInt32] = []
  /// The number of indexed entities.
  private(set) var count = 0

  /// The slot that holds a hash, or the free slot where it would be inserted.
  @inline(__always)
  private func place(of hash: UInt64) -> Int {
    let mask = slots.count - 1
    var place = Int(truncatingIfNeeded: hash) & mask
    while slots[place].use != .free, slots[place].hash != hash { place = (place + 1) & mask }
    return place
  }

  @inline(__always)
  func find(_ hash: UInt64) -> Found {
    let slot = slots[place(of: hash)]
    return switch slot.use {
    case .free: .none
    case .one: .one(slot.number)
    case .list: .several(lists[Int(slot.number)])
    }
  }

  /// Adds an entity, unless it is already stored under this hash.
  mutating func insert(_ hash: UInt64, _ number: UInt32) {
    let place = place(of: hash)
    switch slots[place].use {
    case .free:
      slots[place] = Slot(hash: hash, number: number, use: .one)
      count += 1
      usedCount += 1
      if usedCount * 3 > slots.count * 2 { resize(to: slots.count * 2) }
    case .one:
      guard slots[place].number != number else { return }
      count += 1
      var list = NumberList<UInt32>()
      list.insert(slots[place].number)
      list.insert(number)
      if let free = freeLists.popLast() {
        lists[Int(free)] = list
        slots[place].number = free
      } else {
        slots[place].number = UInt32(lists.count)
        lists.append(list)
      }
      slots[place].use = .list
    case .list:
      let list = Int(slots[place].number)
      count -= lists[list].count
      lists[list].insert(number)
      count += lists[list].count
    }
  }

  mutating func remove(_ hash: UInt64, _ number: UInt32) {
    let place = place(of: hash)
    switch slots[place].use {
    case .free: return
    case .one:
      guard slots[place].number == number else { return }
      close(place)
      usedCount -= 1
      if slots.count > 1024, usedCount * 16 < slots.count { resize(to: slots.count / 4) }
    case .list:
      let list = Int(slots[place].number)
      let countBefore = lists[list].count
      lists[list].remove(number)
      guard lists[list].count < countBefore else { return }
      if countBefore == 2, let last = lists[list].last {
        lists[list] = NumberList()
        freeLists.append(UInt32(list))
        slots[place].number = last
        slots[place].use = .one
      }
    }
    count -= 1
  }

  /// Frees a slot by backward-shift deletion: later entries move back toward their home slots.
  private mutating func close(_ place: Int) {
    let mask = slots.count - 1
    var (gap, next) = (place, (place + 1) & mask)
    while slots[next].use != .free {
      let home = Int(truncatingIfNeeded: slots[next].hash) & mask
      if (next - home) & mask >= (next - gap) & mask {
        slots[gap] = slots[next]
        gap = next
      }
      next = (next + 1) & mask
    }
    slots[gap].use = .free
  }

  private mutating func resize(to slotCount: Int) {
    let old = slots
    slots = ContiguousArray(
      repeating: Slot(hash: 0, number: 0, use: .free), count: slotCount)
    for slot in old where slot.use != .free { slots[place(of: slot.hash)] = slot }
  }
}
