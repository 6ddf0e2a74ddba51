import EngineAPI
import Storage

/// Merges the cells that reach a view's replica, from a base replica, a hint or a repair, with the
/// rows that it has. See ``ViewCell`` for the rule.
///
/// Invariant: with strict liveness, no cell outlives its row marker, so a row that has left the
/// view takes no space once its tombstones are purged.
struct ViewReplica {
  let view: TableSchema
  let hasStrictLiveness: Bool
  let store: CellStore
  let now: Int64

  /// The changes to store.
  func changes(for received: [Mutation.Change]) throws(EngineError) -> [Mutation.Change] {
    var result: [Mutation.Change] = []
    var (prefixes, rows) = ([[UInt8]](), [[UInt8]: [(key: [UInt8], cell: [UInt8])]]())
    for change in received {
      guard case .put(let key, let cell) = change, let location = CellLocation(key, view) else {
        result.append(change)
        continue
      }
      let prefix = Array(key[..<location.rowEnd])
      if rows[prefix] == nil { prefixes.append(prefix) }
      rows[prefix, default: []].append((key, cell))
    }
    let deletions = result
    for prefix in prefixes {
      let row = try RowOverlay(prefix, deletions, of: view, in: store, now: now, isReplica: true)
      result += changes(to: row, for: rows[prefix] ?? [])
    }
    return result
  }

  private func changes(to row: RowOverlay, for received: [(key: [UInt8], cell: [UInt8])])
    -> [Mutation.Change]
  {
    let stored = Dictionary(row.cells.map { ($0.key, $0.cell) }) { $1 }
    let markerKey = StorageKey.column(StorageKey.markerID, in: row.prefix)
    var cells = stored
    if hasStrictLiveness, let end = stored[markerKey].map(ViewCell.endMilliseconds), end <= now,
      received.contains(where: {
        $0.key == markerKey && ViewCell.endMilliseconds(of: $0.cell) > now
      })
    {
      // The row returns, and the base table may have lost the cells that expired with it.
      for (key, cell) in stored where key != markerKey {
        cells[key] = ViewCell.cleared(cell, at: end)
      }
    }
    for (key, var cell) in received {
      if let timestamp = row.deletedTimestamp(at: key), ViewCell.timestamp(of: cell) <= timestamp {
        // Range tombstones have the timestamps of a single node or of an earlier release.
        guard ViewCell.isReplicated(cell) else { continue }
        cell = ViewCell.raised(cell, above: timestamp)
      }
      if let own = cells[key] {
        // A write that arrives out of order can change a marker but not its timestamp.
        let isLater =
          key == markerKey && ViewCell.isReplicated(cell)
          && ViewCell.baseTimestamp(of: cell) == ViewCell.baseTimestamp(of: own)
        if isLater || ViewCell.isNewer(cell, than: own) { cells[key] = cell }
      } else if key != markerKey || !ViewCell.isTombstone(cell)
        || ViewCell.timestamp(of: cell) > .min
      {
        cells[key] = cell
      }
    }
    return withoutDeadCells(cells, markerKey: markerKey).compactMap { key, cell in
      let cell = ViewCell.superseding(stored[key] ?? [], cell)
      return cell == stored[key] ? nil : .put(key: key, cell: cell)
    }
  }

  /// Ends the cells that a deletion of their row or column covers, and sorts all by key.
  private func withoutDeadCells(_ cells: [[UInt8]: [UInt8]], markerKey: [UInt8])
    -> [(key: [UInt8], cell: [UInt8])]
  {
    let marker =
      hasStrictLiveness ? cells[markerKey].flatMap { ViewCell.isReplicated($0) ? $0 : nil } : nil
    let isRemoved = marker.map { ViewCell.isTombstone(ViewCell.base(of: $0) ?? $0) } == true
    let rowEnd = marker.map(ViewCell.endMilliseconds)
    var cover: (key: [UInt8], timestamp: Int64, time: Int64)?
    return cells.sorted { $0.key.lexicographicallyPrecedes($1.key) }.map { key, cell in
      if let timestamp = ViewCell.coveredTimestamp(of: cell) {
        cover = (key, timestamp, ViewCell.endMilliseconds(of: cell))
      }
      if let cover, key.starts(with: cover.key), ViewCell.baseTimestamp(of: cell) <= cover.timestamp
      {
        return (key, ViewCell.cleared(cell, at: cover.time))
      }
      guard key != markerKey, let rowEnd else { return (key, cell) }
      return (
        key,
        isRemoved ? ViewCell.cleared(cell, at: rowEnd) : ViewCell.limited(cell, toRowEnd: rowEnd)
      )
    }
  }
}
