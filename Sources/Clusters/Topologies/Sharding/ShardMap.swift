import EngineAPI
import Simulation

/// Maps shard keys to shards.
///
///     hash    slots  0 ──── n1 ──── 5461 ──── n2 ──── 10923 ──── n3 ──── 16384
///     range   keys   … ──── n1 ──── 100 ───── n2 ──── 200 ────── n3 ──── …
///     list    keys   de fr ─► n1    us ─► n2    all others ─► n3
///
/// Invariants:
/// 1. Every key belongs to exactly one shard.
/// 2. The key ranges are sorted by their starts, and the first starts at the lowest key.
/// 3. ``epoch`` increases with every change, which fences requests based on an older map.
package struct ShardMap: Equatable, Sendable {
  /// The number of hash slots, as in Redis Cluster.
  package static let slotCount = 16_384

  /// The partitioning method.
  package enum PartitionMethod: String, Equatable, Sendable { case hash, range, list }

  /// The keys from `start` up to the start of the next range.
  struct ShardRange: Equatable, Sendable {
    var start: ShardPoint
    var shard: Int
  }

  package let partitioning: PartitionMethod
  private(set) var ranges: [ShardRange] = []
  /// For list partitioning: the shard of each listed value.
  package private(set) var shardsByValue: [String: Int] = [:]
  /// For list partitioning: the shard of all unlisted values; nil if each is assigned on first use.
  private(set) var defaultShard: Int?
  package private(set) var epoch = 1
  /// False for a map from before 0.3.0, whose keys were hashed with invalid UTF-8 replaced.
  package private(set) var hashesBytes = true

  /// Creates a hash map that divides the slots evenly.
  init(shardCount: Int) {
    partitioning = .hash
    ranges = (0..<shardCount).map { shard in
      let start = (shard * Self.slotCount + shardCount - 1) / shardCount
      return ShardRange(start: shard == 0 ? .least : .slot(start), shard: shard)
    }
  }

  /// Creates a range map from sorted split points.
  init(bounds: [ShardPoint]) {
    partitioning = .range
    ranges = [ShardRange(start: .least, shard: 0)]
    for (number, bound) in bounds.enumerated() {
      ranges.append(ShardRange(start: bound, shard: number + 1))
    }
  }

  /// Creates an empty list map, whose values are assigned one at a time.
  init() { partitioning = .list }

  /// Creates a list map with one list per shard. Unlisted values go to the last shard.
  init(lists: [[String]]) {
    partitioning = .list
    for (shard, values) in lists.enumerated() {
      for value in values { shardsByValue[value] = shard }
    }
    defaultShard = lists.count - 1
  }

  /// A key's position in the key space: its hash slot, or else its value.
  package func point(of key: ShardKey) -> ShardPoint {
    partitioning == .hash ? .slot(key.slot) : key.point
  }

  package func shard(of key: ShardKey) -> Int {
    if partitioning == .list { return shardsByValue[key.text ?? ""] ?? defaultShard ?? 0 }
    return shard(at: point(of: key))
  }

  /// - Complexity: O(log n).
  package func shard(at point: ShardPoint) -> Int {
    let index = ranges.dropFirst().partitionPoint { $0.start <= point } - 1
    return ranges[index].shard
  }

  /// The shards that may hold keys between two bounds; nil unless the map is range-partitioned.
  package func shards(from low: ShardPoint?, through high: ShardPoint?) -> [Int]? {
    guard partitioning == .range else { return nil }
    var found = NodeSet()
    for (index, part) in ranges.enumerated() {
      let end = index + 1 < ranges.count ? ranges[index + 1].start : nil
      if let high, part.start > high { continue }
      if let low, let end, end <= low { continue }
      found.insert(part.shard)
    }
    return found.nodes
  }

  // MARK: - Changes

  /// Reassigns a shard's keys from `point` upward to another shard.
  mutating func move(from point: ShardPoint, of shard: Int, to new: Int) {
    var changed: [ShardRange] = []
    for (index, part) in ranges.enumerated() {
      let end = index + 1 < ranges.count ? ranges[index + 1].start : nil
      if part.shard != shard || end.map({ $0 <= point }) ?? false {
        changed.append(part)
      } else if part.start >= point {
        changed.append(ShardRange(start: part.start, shard: new))
      } else {
        changed += [part, ShardRange(start: point, shard: new)]
      }
    }
    ranges = changed
    epoch += 1
  }

  /// Reassigns listed values to a shard.
  mutating func move(_ values: [String], to shard: Int) {
    for value in values { shardsByValue[value] = shard }
    epoch += 1
  }

  /// Reassigns all keys of a shard to another one.
  mutating func moveAll(of shard: Int, to new: Int) {
    var changed: [ShardRange] = []
    for var part in ranges {
      if part.shard == shard { part.shard = new }
      if changed.last?.shard != part.shard { changed.append(part) }
    }
    ranges = changed
    for value in shardsByValue.keys where shardsByValue[value] == shard {
      shardsByValue[value] = new
    }
    if defaultShard == shard { defaultShard = new }
    epoch += 1
  }

  /// The shard that precedes this one in key order, or else the next one; nil for list partitioning
  /// or a single shard.
  func neighbor(of shard: Int) -> Int? {
    guard let index = ranges.firstIndex(where: { $0.shard == shard }) else { return nil }
    return index > 0 ? ranges[index - 1].shard : ranges.first { $0.shard != shard }?.shard
  }

  /// Assigns a previously unseen value to a shard.
  package mutating func assign(_ value: String, to shard: Int) { shardsByValue[value] = shard }

  /// A short description of a shard's keys.
  func summary(for shard: Int) -> String {
    if partitioning == .list {
      let names = shardsByValue.filter { $0.value == shard }.keys.sorted()
      return (names + (shard == defaultShard ? ["all others"] : [])).joined(separator: " ")
    }
    let texts = ranges.indices.filter { ranges[$0].shard == shard }.map { index -> String in
      let (start, end) = (
        ranges[index].start, index + 1 < ranges.count ? ranges[index + 1].start : nil
      )
      if partitioning == .hash {
        let first = if case .slot(let slot) = start { slot } else { 0 }
        let last = if case .slot(let slot)? = end { slot - 1 } else { Self.slotCount - 1 }
        return "slots \(first)-\(last)"
      }
      let last = end.map { "below \($0.displayText)" }
      if start == .least { return last ?? "everything" }
      return "from \(start.displayText)" + (last.map { ", \($0)" } ?? "")
    }
    return texts.joined(separator: ", ")
  }
}

// Serializes the map for the `cluster` file.
extension ShardMap {
  /// Every shard that the map refers to, possibly more than once.
  var shards: [Int] {
    ranges.map(\.shard) + shardsByValue.values + (defaultShard.map { [$0] } ?? [])
  }

  /// The serialized form, which ``init(json:)`` decodes.
  var json: JSON {
    .object([
      .init("spread", .string(partitioning.rawValue)), .init("epoch", .int(epoch)),
      .init("bytes", .bool(hashesBytes)),
      .init("rest", defaultShard.map { .int($0) } ?? .null),
      .init(
        "parts", .array(ranges.map { .array([Self.json(of: $0.start), .int($0.shard)]) })),
      .init(
        "places",
        .array(
          shardsByValue.keys.sorted().map { .array([.string($0), .int(shardsByValue[$0] ?? 0)]) })),
    ])
  }

  /// - Returns: nil if `json` is not a serialized map.
  init?(json: JSON) {
    guard let spread = json["spread"]?.stringValue.flatMap({ PartitionMethod(rawValue: $0) }),
      let epoch = json["epoch"]?.intValue,
      case .array(let parts)? = json["parts"], case .array(let listed)? = json["places"]
    else { return nil }
    (self.partitioning, self.epoch, defaultShard) = (spread, epoch, json["rest"]?.intValue)
    hashesBytes = json["bytes"] == true
    for case .array(let pair) in parts {
      guard pair.count == 2, let start = Self.point(of: pair[0]), let shard = pair[1].intValue
      else { return nil }
      self.ranges.append(ShardRange(start: start, shard: shard))
    }
    for case .array(let pair) in listed {
      guard pair.count == 2, let name = pair[0].stringValue, let shard = pair[1].intValue
      else { return nil }
      self.shardsByValue[name] = shard
    }
    guard spread == .list || !self.ranges.isEmpty else { return nil }
  }

  private static func json(of point: ShardPoint) -> JSON {
    switch point {
    case .least: .null
    case .slot(let slot): .int(slot)
    case .number(let number): .array([.string("\(number)")])
    case .text(let text): .string(text)
    }
  }

  private static func point(of json: JSON) -> ShardPoint? {
    switch json {
    case .null: .least
    case .number: json.intValue.map { .slot($0) }
    case .array(let parts): parts.first?.stringValue.flatMap { Double($0) }.map { .number($0) }
    case .string(let text): .text(text)
    default: nil
    }
  }
}
