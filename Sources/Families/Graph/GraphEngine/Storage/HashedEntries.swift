import Core

/// Numbers by the hash of what they are found by: the part of an index that answers `=`.
///
/// A table with open addressing. A hash that several entities share has a list of its own, so a
/// value that half of the nodes have is found as fast as any other. Two values with the same hash
/// are not told apart: whoever asks looks at what was found.
struct HashedEntries {
  private struct Slot {
    var hash: UInt64
    /// The entity, or the place of its list among `lists`.
    var number: UInt32
    var use: Use
  }

  private enum Use: UInt8 { case free, one, list }

  enum Found {
    case none
    case one(UInt32)
    /// In order.
    case several([UInt32])

    var numbers: [UInt32] {
      switch self {
      case .none: []
      case .one(let number): [number]
      case .several(let numbers): numbers
      }
    }
  }

  private var slots = ContiguousArray(repeating: Slot(hash: 0, number: 0, use: .free), count: 16)
  private var usedCount = 0
  private var lists: [[UInt32]] = []
  private var freeLists: [UInt32] = []
  /// How many entities are in it.
  private(set) var count = 0

  /// The slot of a hash, or the free one where it belongs.
  @inline(__always)
  private func place(of hash: UInt64) -> Int {
    let mask = slots.count - 1
    var place = Int(truncatingIfNeeded: hash) & mask
    while slots[place].use != .free, slots[place].hash != hash { place = (place + 1) & mask }
    return place
  }

  func find(_ hash: UInt64) -> Found {
    let slot = slots[place(of: hash)]
    return switch slot.use {
    case .free: .none
    case .one: .one(slot.number)
    case .list: .several(lists[Int(slot.number)])
    }
  }

  mutating func insert(_ hash: UInt64, _ number: UInt32) {
    count += 1
    let place = place(of: hash)
    switch slots[place].use {
    case .free:
      slots[place] = Slot(hash: hash, number: number, use: .one)
      usedCount += 1
      if usedCount * 3 > slots.count * 2 { grow() }
    case .one:
      let other = slots[place].number
      let list = [min(number, other), max(number, other)]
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
      if let last = lists[list].last, last < number {
        lists[list].append(number)
      } else {
        lists[list].insert(number, at: lists[list].partitionPoint { $0 < number })
      }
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
    case .list:
      let list = Int(slots[place].number)
      let index = lists[list].partitionPoint { $0 < number }
      guard index < lists[list].count, lists[list][index] == number else { return }
      lists[list].remove(at: index)
      if lists[list].count == 1 {
        let last = lists[list][0]
        lists[list] = []
        freeLists.append(UInt32(list))
        slots[place].number = last
        slots[place].use = .one
      }
    }
    count -= 1
  }

  /// Frees a slot, and moves those behind it that were pushed away from their own.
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

  private mutating func grow() {
    let old = slots
    slots = ContiguousArray(
      repeating: Slot(hash: 0, number: 0, use: .free), count: old.count * 2)
    for slot in old where slot.use != .free { slots[place(of: slot.hash)] = slot }
  }
}
