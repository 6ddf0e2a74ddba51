import EngineAPI
import Storage

/// What a base replica sends to a view replica after a write: all that it knows about the row,
/// tombstones included, with the base table's timestamps. ``ViewReplica`` merges it.
///
/// If regular columns decide whether a row is in the view, its marker has their newest timestamp,
/// and the row leaves through a tombstone for the marker. Otherwise any live cell keeps the row in
/// the view. The columns that the view omits are then stored without values, under the marker's ID.
///
/// **Source:** Cassandra 4.0, `ViewUpdateGenerator`. **Differs:** Cassandra sends only the cells
/// that have changed, and merges the omitted columns into the marker.
struct ViewRowUpdate {
  private let plan: ViewPlan
  private let row: RowOverlay
  private let now: Int64
  /// The base row's cells and tombstones, by column ID.
  private var cells: [UInt16: [(path: [UInt8], stored: [UInt8])]] = [:]

  init(_ plan: ViewPlan, _ row: RowOverlay, now: Int64) {
    (self.plan, self.row, self.now) = (plan, row, now)
    let start = row.prefix.count
    for (key, stored) in row.cells {
      let id = UInt16(key[start]) << 8 | UInt16(key[start + 1])
      let dropped = plan.base.droppedTimestamp(ofID: id)
      guard dropped.map({ ViewCell.timestamp(of: stored) > $0 }) ?? true else { continue }
      cells[id, default: []].append((Array(key[(start + 2)...]), stored))
    }
  }

  /// - Parameter others: view rows that the base row has had, on this replica or on another.
  func add(
    _ new: ViewPlan.ViewRow?, replacing others: [ViewPlan.ViewRow], to result: inout Mutation
  ) {
    guard !plan.conditionIDs.isEmpty else {
      guard let viewRow = new ?? others.first else { return }
      let marker = cells[StorageKey.markerID]?.first.flatMap { Cell(stored: $0.stored, at: now) }
      addMarker(marker, [StorageKey.markerID], viewRow, to: &result)
      for column in plan.base.regularColumns where plan.view.slot(of: column.name) == nil {
        add(column, of: viewRow, to: &result)
      }
      return addSelectedColumns(of: viewRow, to: &result)
    }
    for old in others where new.map(plan.prefix) != plan.prefix(of: old) {
      addMarker(nil, plan.conditionIDs, old, to: &result)
    }
    guard let new else { return }
    addMarker(new.row.marker, plan.conditionIDs, new, to: &result)
    addSelectedColumns(of: new, to: &result)
  }

  /// - Parameters:
  ///   - live: the cell with which the marker expires; nil for a tombstone.
  ///   - ids: the base columns on which the marker depends.
  private func addMarker(
    _ live: Cell?, _ ids: [UInt16], _ viewRow: ViewPlan.ViewRow, to result: inout Mutation
  ) {
    let versions = ids.flatMap { (cells[$0] ?? []).map(\.stored) + [deletion(of: $0) ?? []] }
    let newest = versions.max { $0.lexicographicallyPrecedes($1) } ?? []
    let timestamp = ViewCell.timestamp(of: newest)
    let marker = live.map {
      let key = plan.view.exactKey(viewRow.row.clustering)
      return Cell(timestamp: timestamp, expiry: $0.expiry, value: [], exactKey: key).stored
    }
    let end = min(now, ViewCell.endMilliseconds(of: newest))
    result.put(
      StorageKey.column(StorageKey.markerID, in: plan.prefix(of: viewRow)),
      ViewCell.copy(
        of: marker ?? Cell.tombstone(timestamp: timestamp, at: end), role: Cell.Flag.isViewMarker),
      in: plan.view.id)
  }

  private func addSelectedColumns(of viewRow: ViewPlan.ViewRow, to result: inout Mutation) {
    for slot in plan.baseSlots[plan.view.firstValueSlot...] {
      add(plan.base.columns[slot], of: viewRow, to: &result)
    }
  }

  /// Adds the cells and tombstones of a base column.
  private func add(_ column: ColumnSchema, of viewRow: ViewPlan.ViewRow, to result: inout Mutation)
  {
    let (view, prefix) = (plan.view, plan.prefix(of: viewRow))
    let id = view.slot(of: column.name).map { view.columns[$0].id }
    let key =
      id.map { StorageKey.column($0, in: prefix) }
      ?? StorageKey.column(column.id, in: StorageKey.column(StorageKey.markerID, in: prefix))
    if column.type.isMultiCell || cells[column.id] == nil, let tombstone = deletion(of: column.id) {
      result.put(key, ViewCell.copy(of: tombstone, role: Cell.Flag.coversColumn), in: view.id)
    }
    for (path, stored) in cells[column.id] ?? [] {
      var cell = Cell(stored: stored, at: .min)
      if let part = cell.map({ ColumnContents.Element(path: path, cell: $0) }) {
        let element = CellPath.keyType(of: column.type).map { (part.key(of: $0), column.type) }
        cell?.exactKey = view.exactKey(viewRow.row.clustering, element: element)
      }
      if id == nil { cell?.value = [] }
      result.put(key + path, ViewCell.copy(of: cell?.stored ?? stored), in: view.id)
    }
  }

  /// The newest range tombstone over a base column, as a cell tombstone.
  private func deletion(of id: UInt16) -> [UInt8]? {
    let key = StorageKey.column(id, in: row.prefix)
    var newest: [UInt8] = []
    for case .delete(let range, let timestamp, let time) in row.deletions where range.contains(key)
    {
      let tombstone = Cell.tombstone(timestamp: timestamp, at: time)
      if newest.lexicographicallyPrecedes(tombstone) { newest = tombstone }
    }
    return newest.isEmpty ? nil : newest
  }
}
