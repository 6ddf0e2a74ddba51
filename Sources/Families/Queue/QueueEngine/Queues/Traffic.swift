import Core

/// A queue's message counters: totals, and counts over the last minute.
struct Traffic: Equatable, Sendable {
  /// The counted message events.
  enum Event: Int, CaseIterable, Sendable {
    case published, delivered, acknowledged, redelivered, deadLettered, expired
  }

  /// The length of one time slot.
  static let slotMilliseconds: Int64 = 5000
  static let slotCount = 12

  private var totals = [Int](repeating: 0, count: Event.allCases.count)
  private var slots = [Int32](repeating: 0, count: Event.allCases.count * slotCount)
  /// The index of the newest slot, counted from the Unix epoch.
  private var newestSlot: Int64 = 0

  @inline(__always)
  mutating func note(_ event: Event, at now: Int64, count: Int = 1) {
    totals[event.rawValue] += count
    let slot = now / Self.slotMilliseconds
    if slot != newestSlot { advance(to: slot) }
    slots[event.rawValue * Self.slotCount + Int(slot % Int64(Self.slotCount))] &+= Int32(
      truncatingIfNeeded: count)
  }

  func total(_ event: Event) -> Int { totals[event.rawValue] }

  /// The count in each slot of the last minute, oldest first.
  func recent(_ event: Event, at now: Int64) -> [Int] {
    let last = now / Self.slotMilliseconds
    return (last - Int64(Self.slotCount) + 1...last).map { slot in
      guard slot > newestSlot - Int64(Self.slotCount), slot <= newestSlot, slot >= 0 else {
        return 0
      }
      return Int(slots[event.rawValue * Self.slotCount + Int(slot % Int64(Self.slotCount))])
    }
  }

  private mutating func advance(to slot: Int64) {
    let first = max(newestSlot + 1, slot - Int64(Self.slotCount) + 1)
    for old in stride(from: first, through: slot, by: 1) where old >= 0 {
      for event in Event.allCases {
        slots[event.rawValue * Self.slotCount + Int(old % Int64(Self.slotCount))] = 0
      }
    }
    newestSlot = slot
  }
}

extension Traffic {
  func encode(to bytes: inout [UInt8]) {
    for total in totals { bytes.append(number: total) }
    bytes.append(number: newestSlot)
    if newestSlot != 0 { for count in slots { bytes.append(number: count) } }
  }

  init(_ reader: inout RecordReader) throws(RecordError) {
    for index in totals.indices { totals[index] = try reader.number() }
    newestSlot = try reader.number()
    guard newestSlot >= 0, newestSlot <= .max / Self.slotMilliseconds else {
      throw reader.makeError("a time slot is out of range")
    }
    if newestSlot != 0 { for index in slots.indices { slots[index] = try reader.number() } }
  }
}
