/// The owner of each of the 16,384 hash slots.
///
/// Invariant: the runs are in order and cover all slots, and neighbors have different owners.
///
/// **Source:** Redis documentation, "Redis cluster specification".
struct SlotMap: Equatable {
  struct Run: Equatable {
    var slots: ClosedRange<Int>
    var owner: Int
  }

  static let slotCount = 16_384

  private(set) var runs = [Run(slots: 0...SlotMap.slotCount - 1, owner: 0)]

  init() {}

  /// Divides the slots as `redis-cli --cluster create` does.
  init(shardCount: Int) {
    func end(_ shard: Int) -> Int { (2 * shard * Self.slotCount + shardCount) / (2 * shardCount) }
    runs = (0..<shardCount).map { Run(slots: end($0)...end($0 + 1) - 1, owner: $0) }
  }

  /// CRC16 (XMODEM) of the key, or of its hash tag if it has one.
  static func slot(of key: [UInt8]) -> Int {
    var hashed = key[...]
    if let open = key.firstIndex(of: UInt8(ascii: "{")),
      let close = key[open...].firstIndex(of: UInt8(ascii: "}")), close > open + 1
    {
      hashed = key[open + 1..<close]
    }
    var remainder: UInt16 = 0
    for byte in hashed { remainder = remainder << 8 ^ table[Int(remainder >> 8) ^ Int(byte)] }
    return Int(remainder) % slotCount
  }

  private static let table: [UInt16] = (0..<256).map { (byte: UInt16) in
    (0..<8).reduce(byte << 8) { (value: UInt16, _: Int) in
      value & 0x8000 == 0 ? value << 1 : value << 1 ^ 0x1021
    }
  }

  func owner(of slot: Int) -> Int { runs.first { $0.slots.upperBound >= slot }?.owner ?? 0 }

  func slots(of node: Int) -> [ClosedRange<Int>] { runs.filter { $0.owner == node }.map(\.slots) }

  func hasSlots(_ node: Int) -> Bool { runs.contains { $0.owner == node } }

  /// The nodes that have slots, in order.
  var owners: [Int] { Set(runs.map(\.owner)).sorted() }

  /// The parts of the runs that are within some ranges.
  func runs(within ranges: [ClosedRange<Int>]) -> [Run] {
    ranges.flatMap { range in
      runs.filter { $0.slots.overlaps(range) }
        .map { Run(slots: $0.slots.clamped(to: range), owner: $0.owner) }
    }
  }

  mutating func assign(_ slots: ClosedRange<Int>, to owner: Int) {
    let (first, last) = (slots.lowerBound, slots.upperBound)
    let before = first > 0 ? runs(within: [0...first - 1]) : []
    let after = last < Self.slotCount - 1 ? runs(within: [last + 1...Self.slotCount - 1]) : []
    runs = []
    for run in before + [Run(slots: slots, owner: owner)] + after {
      if let previous = runs.last, previous.owner == run.owner {
        runs[runs.count - 1].slots = previous.slots.lowerBound...run.slots.upperBound
      } else {
        runs.append(run)
      }
    }
    assert(runs.reduce(0) { $0 + $1.slots.count } == Self.slotCount, "each slot has one owner")
  }

  /// Formats a slot range as `0-5460`, or as `7` for a single slot.
  static func text(_ slots: ClosedRange<Int>) -> String {
    slots.count == 1 ? "\(slots.lowerBound)" : "\(slots.lowerBound)-\(slots.upperBound)"
  }
}
