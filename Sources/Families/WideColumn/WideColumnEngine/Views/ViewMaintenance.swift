import EngineAPI

/// Keeps materialized views consistent with their base tables.
///
/// On a single node, view cells get their own increasing timestamps and carry the base cell's
/// timestamp as a prefix of their value, so a row can leave the view and return. A cell that would
/// outlive its view row expires with the row instead. Its value is then the whole base cell, so
/// that `TTL()` is the same in both tables.
///
/// The replicas of a cluster can miss writes, so they keep the base's timestamps
/// (``ViewRowUpdate``).
///
/// **Source:** Cassandra, "Materialized Views" (CASSANDRA-6477).
struct ViewMaintenance {
  let partitionReader: PartitionReader
  let clock: WriteClock
  let context: StatementContext

  private var now: Int64 { context.nowMilliseconds }

  /// Computes the view updates for a mutation of the base table.
  /// - Parameter isReplica: whether other replicas compute updates for the same mutation.
  func changes(
    of base: TableSchema, _ changes: [Mutation.Change], views: [ViewPlan], isReplica: Bool
  ) throws(EngineError) -> Mutation {
    var result = Mutation()
    let byRow = ChangesByRow(changes, base)
    for (partition, prefixes) in try affectedRows(base, changes) {
      for prefix in prefixes {
        if partitionReader.budget.interrupt.isSet { throw .interrupted() }
        let row = try RowOverlay(
          prefix, byRow.changes(of: prefix), of: base, in: partitionReader.store, now: now,
          isReplica: isReplica)
        for plan in views {
          let old = row.before.flatMap { plan.row(of: view(base, partition, $0)) }
          let new = row.after.flatMap { plan.row(of: view(base, partition, $0)) }
          if let new { try Self.checkKey(of: new) }
          if isReplica {
            // A replica that has missed a newer write may have put this one into the view.
            let written = row.written.flatMap { plan.row(of: view(base, partition, $0)) }
            let others = [old, written].compactMap { $0 }.filter {
              (try? Self.checkKey(of: $0)) != nil
            }
            ViewRowUpdate(plan, row, now: now).add(new, replacing: others, to: &result)
          } else if old != new {
            add(old, new, plan, to: &result)
          }
        }
      }
    }
    return result
  }

  /// Populates a view from the existing rows of its base table.
  /// - Parameter emit: receives view rows, and the token of their base partition.
  func build(
    _ view: TableSchema, of base: TableSchema, emit: (Mutation, Int64) throws(EngineError) -> Void
  ) throws(EngineError) {
    let plan = try ViewPlan(base: base, view: view, context: context)
    let scanner = try partitionReader.store.cursor(
      base.id, KeyRange([StorageKey.dataSection], [StorageKey.dataSection + 1]))
    try scanner.seek(to: [])
    while scanner.isValid {
      var offset = 1
      guard
        let partition = PartitionKey(
          stored: scanner.key, columnCount: base.partitionCount, at: &offset)
      else { throw .damagedKey(of: base) }
      let prefix = partition.prefix
      let reader = RowReader(
        base, try partitionReader.partitionCursor(base, prefix), partition: prefix,
        ranges: [KeyRange(prefix: StorageKey.rows(in: prefix))], isReversed: false,
        now: context.nowMilliseconds)
      var mutation = Mutation()
      while let row = try reader.next() {
        if partitionReader.budget.interrupt.isSet { throw .interrupted() }
        try insert(row, partition, plan, to: &mutation)
        if mutation.sizeBytes >= MutationWriter.buildBatchSizeBytes {
          try emit(mutation, partition.token)
          mutation = Mutation()
        }
      }
      try emit(mutation, partition.token)
      try scanner.seek(to: StorageKey.successor(of: prefix))
    }
  }

  /// Adds the view row for a base row while the view is being built.
  private func insert(
    _ row: Row, _ partition: PartitionKey, _ plan: ViewPlan, to result: inout Mutation
  ) throws(EngineError) {
    guard let new = plan.row(of: view(plan.base, partition, row)) else { return }
    try Self.checkKey(of: new)
    guard clock.source != nil else { return add(nil, new, plan, to: &result) }
    let prefix = plan.base.rowPrefix(in: partition.prefix, clustering: row.clustering)
    let stored = try RowOverlay(
      prefix, [], of: plan.base, in: partitionReader.store, now: now, isReplica: true)
    ViewRowUpdate(plan, stored, now: now).add(new, replacing: [], to: &result)
  }

  private func view(_ base: TableSchema, _ partition: PartitionKey, _ row: Row) -> RowView {
    RowView(table: base, partition: partition, staticRow: nil, row: row)
  }

  /// The key prefixes of the rows that a mutation touches, by partition.
  private func affectedRows(
    _ base: TableSchema, _ changes: [Mutation.Change]
  ) throws(EngineError) -> [(PartitionKey, [[UInt8]])] {
    var result: [(PartitionKey, [[UInt8]])] = []
    var partitionIndexes: [[UInt8]: Int] = [:]
    var seen: Set<[UInt8]> = []
    func add(_ partition: PartitionKey, _ prefix: [UInt8]) {
      guard seen.insert(prefix).inserted else { return }
      if let index = partitionIndexes[partition.bytes] {
        result[index].1.append(prefix)
      } else {
        partitionIndexes[partition.bytes] = result.count
        result.append((partition, [prefix]))
      }
    }
    for change in changes {
      if partitionReader.budget.interrupt.isSet { throw .interrupted() }
      switch change {
      case .put(let key, _):
        guard let location = CellLocation(key, base), !location.isStatic else { continue }
        add(location.partition, Array(key[..<location.rowEnd]))
      case .delete(let range, _, _):
        var offset = 1
        guard range.lower.first == StorageKey.dataSection,
          let partition = PartitionKey(
            stored: range.lower, columnCount: base.partitionCount, at: &offset)
        else { continue }
        for clustering in try rows(of: base, in: partition, range) {
          add(partition, base.rowPrefix(in: partition.prefix, clustering: clustering))
        }
      }
    }
    return result
  }

  /// The clustering values of the rows that a range covers. It may be a part of one row.
  private func rows(
    of base: TableSchema, in partition: PartitionKey, _ range: KeyRange
  ) throws(EngineError) -> [[[UInt8]]] {
    let prefix = partition.prefix
    let all = KeyRange(prefix: StorageKey.rows(in: prefix))
    if range.lower.count > prefix.count + 1 {
      var offset = prefix.count + 1
      if let clustering = base.readClustering(range.lower, at: &offset),
        offset < range.lower.count
      {
        return [clustering]
      }
    }
    let ranges = KeyRange.intersection([range], [all])
    return try partitionReader.rows(of: base, in: prefix, ranges, now: now).map(\.clustering)
  }

  // MARK: - View rows

  /// A regular column of the base table can be a key column in the view, so it has a size limit.
  private static func checkKey(of row: ViewPlan.ViewRow) throws(EngineError) {
    _ = try PartitionKey(checked: row.partition.values)
    for value in row.row.clustering { try ClusteringKey.check(value) }
  }

  private func add(
    _ old: ViewPlan.ViewRow?, _ new: ViewPlan.ViewRow?, _ plan: ViewPlan, to result: inout Mutation
  ) {
    let (view, timestamp) = (plan.view, clock.next(nowMilliseconds: now))
    let (oldPrefix, newPrefix) = (old.map(plan.prefix), new.map(plan.prefix))
    if let oldPrefix, oldPrefix != newPrefix {
      result.add(
        .delete(KeyRange(prefix: oldPrefix), timestamp: timestamp, atMilliseconds: now),
        to: view.id)
    }
    guard let new, let newPrefix else { return }
    let before = oldPrefix == newPrefix ? old?.row : nil
    let writer = ViewRowWriter(view: view, timestamp: timestamp, now: now)
    writer.write(new.row, replacing: before, prefix: newPrefix, to: &result)
  }
}

/// A mutation's changes grouped by row, so that a batch is not rescanned for each of its rows.
private struct ChangesByRow {
  /// The written cells, keyed by their row's key prefix.
  private var puts: [[UInt8]: [Mutation.Change]] = [:]
  private var deletions: [Mutation.Change] = []

  init(_ changes: [Mutation.Change], _ table: TableSchema) {
    for change in changes {
      switch change {
      case .put(let key, _):
        guard let location = CellLocation(key, table) else { continue }
        puts[Array(key[..<location.rowEnd]), default: []].append(change)
      case .delete: deletions.append(change)
      }
    }
  }

  func changes(of row: [UInt8]) -> [Mutation.Change] { (puts[row] ?? []) + deletions }
}

/// Writes one row of a view.
private struct ViewRowWriter {
  let view: TableSchema
  let timestamp: Int64
  let now: Int64

  func write(_ row: Row, replacing old: Row?, prefix: [UInt8], to result: inout Mutation) {
    let (before, after) = (old.map { cells(of: $0, prefix) } ?? [:], cells(of: row, prefix))
    let keys = Set(before.keys).union(after.keys).filter { before[$0] != after[$0] }
    for key in keys.sorted(by: { $0.lexicographicallyPrecedes($1) }) {
      result.put(key, after[key] ?? Cell.tombstone(timestamp: timestamp, at: now), in: view.id)
    }
  }

  /// The stored cells by their keys.
  private func cells(of row: Row, _ prefix: [UInt8]) -> [[UInt8]: [UInt8]] {
    guard var marker = row.marker else { return [:] }
    marker.exactKey = view.exactKey(row.clustering)
    var cells = [StorageKey.column(StorageKey.markerID, in: prefix): stored(marker, marker)]
    for (contents, column) in zip(row.columns.dropFirst(view.staticCount), view.regularColumns) {
      for part in contents.parts {
        let element = CellPath.keyType(of: column.type).map { (part.key(of: $0), column.type) }
        var cell = part.cell
        cell.exactKey = view.exactKey(row.clustering, element: element)
        cells[StorageKey.column(column.id, in: prefix, path: part.path)] = stored(cell, marker)
      }
    }
    return cells
  }

  private func stored(_ cell: Cell, _ marker: Cell) -> [UInt8] {
    guard cell.endMilliseconds <= marker.endMilliseconds else {
      return Cell(timestamp: timestamp, expiry: marker.expiry, value: [])
        .stored(cell.stored, flags: Cell.Flag.wrapsBaseCell)
    }
    var own = cell
    (own.timestamp, own.value) = (timestamp, [])
    OrderedEncoding.append(cell.timestamp, to: &own.value)
    own.value += cell.value
    return own.stored
  }
}
