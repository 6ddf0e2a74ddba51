import Core

/// A table's partitions, sorted by bound so that a key's partition can be found by binary search.
///
/// **Source:** PostgreSQL 15, partitioning/partbounds.c (PartitionBoundInfo).
final class PartitionIndex {
  /// The number of partitions indexed so far, and the catalog version of the last one changed.
  private var known: (count: Int, version: Int?) = (0, nil)
  private let partitioning: Partitioning
  /// The range partitions, in ascending order. No two overlap.
  private var ranges: [(from: [Partitioning.Limit], to: [Partitioning.Limit], id: ObjectID)] = []
  /// The values of the list partitions, in ascending order.
  private var values: [(value: SQLValue, id: ObjectID)] = []
  private var nullID: ObjectID?
  private var remainders: [(modulus: Int, remainder: Int, id: ObjectID)] = []
  /// The default partition, which holds the rows that fit no other.
  private(set) var defaultID: ObjectID?

  init(_ partitioning: Partitioning) { self.partitioning = partitioning }

  /// Adds the partitions that are new in the catalog.
  /// - Returns: false if a known partition has changed or is gone. A new index is needed then.
  func update(to catalog: Catalog, table: ObjectID) -> Bool {
    // A change moves a partition to the end of this list, and so shifts the last known one.
    let children = catalog.childrenByChange(of: table)
    guard children.count >= known.count,
      known.count == 0 || catalog.version(ofChild: children[known.count - 1]) == known.version
    else { return false }
    for id in children[known.count...] { add(id, catalog.relation(id)?.partitionBound) }
    known = (children.count, children.last.flatMap(catalog.version(ofChild:)))
    return true
  }

  private func add(_ id: ObjectID, _ bound: Partitioning.Bound?) {
    switch bound {
    case .isDefault: defaultID = id
    case .list(let list):
      for value in list {
        if value.isNull { nullID = id } else { values.insert((value, id), at: position(of: value)) }
      }
    case .range(let from, let to):
      let position = ranges.partitionPoint { partitioning.compare($0.from, from) < 0 }
      ranges.insert((from, to, id), at: position)
    case .hash(let modulus, let remainder): remainders.append((modulus, remainder, id))
    case nil: break
    }
  }

  private func position(of value: SQLValue) -> Int {
    values.partitionPoint { ValueOrder.compare($0.value, value, as: partitioning.types[0]) < 0 }
  }

  /// Whether a hash modulus is a factor or a multiple of each existing one.
  func allows(modulus: Int) -> Bool {
    remainders.allSatisfy {
      $0.modulus.isMultiple(of: modulus) || modulus.isMultiple(of: $0.modulus)
    }
  }

  /// A partition whose bound overlaps the given one.
  func partition(overlapping bound: Partitioning.Bound) -> ObjectID? {
    switch bound {
    case .isDefault: return defaultID
    case .list(let list): return list.lazy.compactMap { self.partition(of: [$0]) }.first
    case .range(let from, let to):
      let next = ranges.partitionPoint { partitioning.compare($0.to, from) <= 0 }
      guard next < ranges.count, partitioning.compare(ranges[next].from, to) < 0 else { return nil }
      return ranges[next].id
    case .hash(let modulus, let remainder):
      return remainders.first { other in
        var (divisor, rest) = (modulus, other.modulus)
        while rest != 0 { (divisor, rest) = (rest, divisor % rest) }
        return remainder % divisor == other.remainder % divisor
      }?.id
    }
  }

  /// The partition for a key; nil if only the default partition can hold it.
  /// - Complexity: O(log partitions), except for HASH.
  func partition(of key: [SQLValue]) -> ObjectID? {
    switch partitioning.strategy {
    case .range:
      if key.contains(where: \.isNull) { return nil }
      let end = ranges.partitionPoint { partitioning.compare(key, $0.from) >= 0 }
      guard end > 0, partitioning.compare(key, ranges[end - 1].to) < 0 else { return nil }
      return ranges[end - 1].id
    case .list:
      if key[0].isNull { return nullID }
      let type = partitioning.types[0]
      let index = position(of: key[0])
      guard index < values.count, ValueOrder.compare(values[index].value, key[0], as: type) == 0
      else { return nil }
      return values[index].id
    case .hash:
      let hash = partitioning.hash(key)
      return remainders.first { Int(hash % UInt64($0.modulus)) == $0.remainder }?.id
    }
  }
}
