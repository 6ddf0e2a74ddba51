import EngineAPI
import Storage

/// Opens cursors and reads individual rows, so that its callers work the same on a standalone
/// engine and in a cluster. It keeps no state between calls.
final class PartitionReader {
  let store: CellStore
  let budget: StatementBudget
  private let node: NodeContext

  init(store: CellStore, node: NodeContext) {
    self.store = store
    self.node = node
    budget = store.environment.budget
  }

  /// Whether cells currently come from ``store`` and not from the replicas.
  var isLocal: Bool { node.coordinator == nil }

  /// A cursor over the node's own store, or over the replicas if it coordinates the statement.
  /// - Parameter range: includes all of the read's ranges.
  func cursor(
    _ table: UInt32, _ range: KeyRange, filterPrefix: [UInt8]? = nil, remote: () -> CellRead
  ) throws(EngineError) -> CellCursor {
    guard let coordinator = node.coordinator else {
      return try store.cursor(table, range, filterPrefix: filterPrefix)
    }
    return CellCursor(try coordinator.cells(remote()), range)
  }

  /// A cursor over one partition. It skips SSTables whose Bloom filters rule the partition out.
  /// - Parameter rows: the rows that will be read, so that replicas send no others; nil for all.
  func partitionCursor(
    _ table: TableSchema, _ partition: [UInt8], rows: [KeyRange]? = nil, limit: Int = .max
  ) throws(EngineError) -> CellCursor {
    let whole = KeyRange(prefix: partition)
    let filterPrefix = Array(partition.prefix(StorageKey.filterSizeBytes))
    let cursor = try cursor(table.id, whole, filterPrefix: filterPrefix) {
      var ranges = [whole]
      if let rows, rows != [KeyRange(prefix: StorageKey.rows(in: partition))] {
        let statics = KeyRange(prefix: StorageKey.staticRow(in: partition))
        ranges = (table.staticCount > 0 ? [statics] : []) + rows
      }
      return CellRead(
        table: table.id, scope: .partition(partition), ranges: ranges, rowLimit: limit)
    }
    if let iterator = cursor.iterator {
      let tables = iterator.tableNumbers
      let otherCount = iterator.rangeTombstoneTableNumbers.count { !tables.contains($0) }
      store.trees[table.id]?.metrics.noteRead(sstableCount: tables.count + otherCount)
      cursor.rangeTombstoneCount = rows?.reduce(0) {
        $0 + iterator.rangeTombstoneCount(from: $1.lower, to: $1.upper)
      }
    }
    return cursor
  }

  /// The static columns of a partition; nil if none has a value.
  func staticRow(
    of table: TableSchema, in partition: [UInt8], _ cursor: CellCursor, now: Int64
  ) throws(EngineError) -> Row? {
    guard table.staticCount > 0 else { return nil }
    let prefix = StorageKey.staticRow(in: partition)
    let end = StorageKey.successor(of: prefix)
    try cursor.seek(to: prefix)
    var row = Row(clustering: [], table: table)
    while cursor.isValid {
      let key = cursor.key
      guard key.lexicographicallyPrecedes(end), key.count >= prefix.count + 2 else { break }
      if let cell = Cell(stored: cursor.cell, at: now) {
        let id = UInt16(key[prefix.count]) << 8 | UInt16(key[prefix.count + 1])
        row.add(
          cell, path: Array(key[(prefix.count + 2)...]), columnID: id, of: table,
          isReversed: false)
      }
      try cursor.next()
    }
    return row.isEmpty ? nil : row
  }

  func staticRow(
    of table: TableSchema, in partition: [UInt8], now: Int64
  ) throws(EngineError) -> Row? {
    guard table.staticCount > 0 else { return nil }
    let cursor = try partitionCursor(table, partition, rows: [])
    return try staticRow(of: table, in: partition, cursor, now: now)
  }

  /// Reads one row by its clustering values; nil if it has no live cells.
  func row(
    of table: TableSchema, in partition: [UInt8], clustering: [[UInt8]], now: Int64
  ) throws(EngineError) -> Row? {
    let prefix = table.rowPrefix(in: partition, clustering: clustering)
    return try rows(of: table, in: partition, [KeyRange(prefix: prefix)], now: now).first
  }

  /// Reads all rows in the given key ranges of a partition.
  func rows(
    of table: TableSchema, in partition: [UInt8], _ ranges: [KeyRange], now: Int64
  ) throws(EngineError) -> [Row] {
    let cursor = try partitionCursor(table, partition, rows: ranges)
    let reader = RowReader(
      table, cursor, partition: partition, ranges: ranges, isReversed: false, now: now)
    var rows: [Row] = []
    while let row = try reader.next() { rows.append(row) }
    return rows
  }
}
