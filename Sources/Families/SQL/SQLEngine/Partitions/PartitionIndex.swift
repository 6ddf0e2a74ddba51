import Core

/// The partitions of a table, ordered so that the one of a key is found without asking each.
///
/// **Source:** PostgreSQL 15, partitioning/partbounds.c (PartitionBoundInfo).
final class PartitionIndex {
  /// Of the catalog that it was made from.
  let catalogVersion: Int
  private let partitioning: Partitioning
  /// Ascending; no two overlap.
  private var ranges: [(from: [Partitioning.Limit], to: [Partitioning.Limit], id: ObjectID)] = []
  /// Ascending.
  private var values: [(value: SQLValue, id: ObjectID)] = []
  private var nullID: ObjectID?
  private var remainders: [(modulus: Int, remainder: Int, id: ObjectID)] = []
  /// Holds what no other does.
  private(set) var defaultID: ObjectID?

  init(_ relation: Relation, _ partitioning: Partitioning, _ catalog: Catalog) {
    self.partitioning = partitioning
    catalogVersion = catalog.version
    for id in catalog.children(of: relation.id) {
      switch catalog.relation(id)?.partitionBound {
      case .isDefault: defaultID = id
      case .list(let list):
        for value in list {
          if value.isNull { nullID = id } else { values.append((value, id)) }
        }
      case .range(let from, let to): ranges.append((from, to, id))
      case .hash(let modulus, let remainder): remainders.append((modulus, remainder, id))
      case nil: break
      }
    }
    ranges.sort { partitioning.compare($0.from, $1.from) < 0 }
    values.sort { ValueOrder.compare($0.value, $1.value, as: partitioning.types[0]) < 0 }
  }

  /// The partition of a key; nil if only the default one may have it.
  /// - Complexity: O(log partitions), but for HASH.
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
      let place = values.partitionPoint { ValueOrder.compare($0.value, key[0], as: type) < 0 }
      guard place < values.count, ValueOrder.compare(values[place].value, key[0], as: type) == 0
      else { return nil }
      return values[place].id
    case .hash:
      let hash = partitioning.hash(key)
      return remainders.first { Int(hash % UInt64($0.modulus)) == $0.remainder }?.id
    }
  }
}
