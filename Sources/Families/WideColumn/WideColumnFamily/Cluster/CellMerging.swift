import EngineAPI
import Storage
import Topologies
import WideColumnEngine

/// Reconciles versions of a partition by the rules of the storage engine: the cell with the higher
/// timestamp wins, and a range tombstone removes the cells that are not newer than it. The cells of
/// a materialized view follow ``ViewCell``.
///
/// In the normal form, range tombstones come first, sorted and without overlaps, and the cells
/// follow in key order. A range tombstone's value is that of a cell tombstone.
enum CellMerging {
  static func normalized(_ cells: [ReplicaCell]) -> [ReplicaCell] {
    let tombstones = flattened(cells.filter { $0.end != nil }[...])
    var (result, covering) = (tombstones, tombstones[...])
    for cell in winners(cells.filter { $0.end == nil }) {
      while let end = covering.first?.end, !cell.key.lexicographicallyPrecedes(end) {
        covering.removeFirst()
      }
      // The first eight bytes are the timestamp.
      if let cover = covering.first, !cell.key.lexicographicallyPrecedes(cover.key),
        !cover.value.prefix(8).lexicographicallyPrecedes(cell.value.prefix(8))
      {
        continue
      }
      result.append(cell)
    }
    return result
  }

  /// The newest version of each cell, in key order.
  private static func winners(_ cells: [ReplicaCell]) -> [ReplicaCell] {
    var result: [ReplicaCell] = []
    for cell in cells.sorted(by: winnerFirst) {
      guard let last = result.last, last.key == cell.key else {
        result.append(cell)
        continue
      }
      if ViewCell.isReplicated(last.value) || ViewCell.isReplicated(cell.value) {
        result[result.count - 1].value = ViewCell.merged(last.value, cell.value)
      }
    }
    var cover: (key: [UInt8], timestamp: Int64)?
    return result.filter { cell in
      if let timestamp = ViewCell.coveredTimestamp(of: cell.value) {
        cover = (cell.key, timestamp)
        return true
      }
      guard let cover, cell.key.starts(with: cover.key) else { return true }
      return ViewCell.baseTimestamp(of: cell.value) > cover.timestamp
    }
  }

  private static func winnerFirst(_ one: ReplicaCell, _ other: ReplicaCell) -> Bool {
    one.key == other.key
      ? other.value.lexicographicallyPrecedes(one.value)
      : one.key.lexicographicallyPrecedes(other.key)
  }

  /// Splits overlapping range tombstones, so that each key is covered only by the newest.
  /// Adjacent ones stay separate, because each counts toward the tombstone thresholds.
  static func flattened(_ tombstones: ArraySlice<ReplicaCell>) -> [ReplicaCell] {
    guard tombstones.count > 1 else { return Array(tombstones) }
    let middle = tombstones.startIndex + tombstones.count / 2
    var halves = [flattened(tombstones[..<middle])[...], flattened(tombstones[middle...])[...]]
    let bounds = Set(halves.joined().flatMap { [$0.key, $0.end ?? []] })
      .sorted { $0.lexicographicallyPrecedes($1) }
    var result: [ReplicaCell] = []
    for (lower, upper) in zip(bounds, bounds.dropFirst()) {
      var newest: [UInt8] = []
      for half in halves.indices {
        if halves[half].first?.end == lower { halves[half].removeFirst() }
        guard let cover = halves[half].first, !lower.lexicographicallyPrecedes(cover.key) else {
          continue
        }
        if newest.lexicographicallyPrecedes(cover.value) { newest = cover.value }
      }
      let continues = halves.contains {
        $0.first?.value == newest && $0.first?.key.lexicographicallyPrecedes(lower) == true
      }
      if continues, result.last?.end == lower, result.last?.value == newest {
        result[result.count - 1].end = upper
      } else if !newest.isEmpty {
        result.append(ReplicaCell(key: lower, value: newest, end: upper))
      }
    }
    return result
  }
}

extension ReplicaCell {
  init(_ change: Mutation.Change) {
    switch change {
    case .put(let key, let cell): self.init(key: key, value: cell)
    case .delete(let range, let timestamp, let time):
      let tombstone = StoredCell.bytes(
        .tombstone(deletedAtMilliseconds: time), timestamp: timestamp)
      self.init(key: range.lower, value: tombstone, end: range.upper)
    }
  }

  var change: Mutation.Change {
    guard let end, let header = StoredCell.Header(value), case .tombstone(let time) = header.kind
    else { return .put(key: key, cell: value) }
    return .delete(KeyRange(key, end), timestamp: header.timestamp, atMilliseconds: time)
  }
}

extension Mutation {
  /// The changes of each partition, in the order in which the partitions were first changed.
  var partitions: [PartitionData] {
    var result: [PartitionData] = []
    for part in parts {
      var (indexes, current) = ([[UInt8]: Int](), Int?.none)
      for change in part.changes {
        let cell = ReplicaCell(change)
        if current.map({ cell.key.starts(with: result[$0].key) }) != true {
          guard let (token, prefix) = KeyRange.partition(ofKey: cell.key) else { continue }
          if let current { indexes[result[current].key] = current }
          current = indexes[prefix] ?? result.count
          if current == result.count {
            result.append(PartitionData(table: part.table, token: token, key: prefix))
          }
        }
        if let current { result[current].cells.append(cell) }
      }
    }
    return result
  }
}
