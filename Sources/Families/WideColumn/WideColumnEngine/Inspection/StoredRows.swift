import EngineAPI
import Storage

/// The newest cells that a memtable, an SSTable or a log record has of one row, or a tombstone that
/// covers rows.
package struct StoredRow: Equatable, Sendable {
  package var row: String
  /// The cells as text, such as `qty=3`.
  package var cells: [String] = []
  package var token: Int64
  /// The highest write timestamp, in microseconds.
  package var timestamp = Int64.min
  /// Whether it has only tombstones.
  package var isDeletion = true
  /// Whether newer writes elsewhere hide all of its values.
  package var isOverwritten = false
  /// Whether it has a cell of the write that is followed.
  package var hasWrite = false

  package var text: String { cells.isEmpty ? "primary key only" : cells.joined(separator: " ") }

  /// The key prefix that identifies a key's row; nil for an index entry.
  static func key(of key: [UInt8], in table: TableSchema) -> [UInt8]? {
    guard key.first == StorageKey.dataSection else { return nil }
    return CellLocation(key, table).map { Array(key.prefix($0.rowEnd)) } ?? key
  }
}

/// A bounded part of one table's storage on one node, from the commit log to the SSTables.
package struct StoredTable {
  /// A flush, which has no inputs, or a compaction.
  package struct Merge {
    package let inputs: [UInt64]
    package let output: UInt64
    /// Whether a full memtable, and no command, has caused the flush.
    package let wasFull: Bool
  }

  package struct Record {
    package let lsn: UInt64
    package let row: StoredRow
    package let isSynced: Bool
    /// Whether an SSTable has the write, so that recovery skips the record.
    package let isReleased: Bool
  }

  package struct SSTable {
    package let number: UInt64
    package let cellCount: Int
    /// Empty for a large file.
    package let rows: [StoredRow]
  }

  /// Oldest first.
  package var records: [Record] = []
  /// Sorted by token: those around the followed write.
  package var memtable: [StoredRow] = []
  package var memtableRows: LSMTreeViewModel.RowLimit?
  /// Newest first.
  package var sstables: [SSTable] = []
  package var sstableCount = 0
  package var lastMerge: Merge?
}

/// Reads a table's stored entries as rows. It changes no statistic and no cache.
struct StoredRows {
  /// More than a pane shows.
  private static let countMax = (records: 10, rows: 8, sstables: 4)
  private static let entryCountMax = 128

  private let tree: TableTree
  private let writer: CellKeyFormatter
  private let nowMilliseconds: Int64
  /// The keys and timestamps of the followed write's cells.
  private let followed: [(key: [UInt8], timestamp: Int64)]

  init(_ tree: TableTree, at nowMilliseconds: Int64, following changes: [Mutation.Change] = []) {
    (self.tree, self.nowMilliseconds) = (tree, nowMilliseconds)
    writer = CellKeyFormatter(table: tree.table)
    followed = changes.map { ($0.key, $0.timestamp) }
  }

  /// - Parameter isHidden: whether a newer write hides a cell.
  func table(log: CommitLog, isHidden: (Mutation.Change) -> Bool) -> StoredTable {
    var stored = StoredTable(memtableRows: tree.memtableRows, lastMerge: tree.lastMerge)
    stored.records = log.log.newestPayloads(4 * Self.countMax.records).compactMap {
      record, payload in
      let part = CommitLogRecord(payload)?.mutation.parts.first { $0.table == tree.table.id }
      let rows = rows(of: Array((part?.changes ?? []).prefix(Self.entryCountMax)))
      guard record.lsn >= log.start, let row = rows.first(where: \.hasWrite) ?? rows.first else {
        return nil
      }
      return StoredTable.Record(
        lsn: record.lsn, row: row, isSynced: record.lsn < log.log.durableLSN,
        isReleased: record.lsn < tree.tree.flushedPosition)
    }.suffix(Self.countMax.records)
    stored.memtable = rows(of: memtableEntries(around: followed.first?.key).map(\.change))
    let summaries = tree.tree.tableSummaries.sorted { $0.number > $1.number }
    stored.sstableCount = summaries.count
    stored.sstables = summaries.prefix(Self.countMax.sstables).map { summary in
      StoredTable.SSTable(
        number: summary.number, cellCount: summary.properties.entryCount,
        rows: rows(of: entries(of: summary).map(\.change), isHidden: isHidden))
    }
    return stored
  }

  /// The memtable's rows that were written last, sorted by token.
  func newestInMemtable(countMax: Int) -> [StoredRow] {
    var keys: [[UInt8]] = []
    let entries = tree.tree.newestEntries(countMax: Self.entryCountMax).filter { entry in
      guard let key = StoredRow.key(of: entry.key, in: tree.table) else { return false }
      if !keys.contains(key), keys.count < countMax { keys.append(key) }
      return keys.contains(key)
    }
    return rows(of: entries.map(\.change))
  }

  private func memtableEntries(around key: [UInt8]?) -> [MemtableEntryState] {
    func scan(isBackward: Bool) -> [MemtableEntryState] {
      var (entries, rows) = ([MemtableEntryState](), Set<[UInt8]>())
      tree.tree.scanMemtable(from: key.map { EntryPosition($0) }, isBackward: isBackward) { entry in
        if let row = StoredRow.key(of: entry.key, in: tree.table) { rows.insert(row) }
        if rows.count <= Self.countMax.rows { entries.append(entry) }
        return rows.count <= Self.countMax.rows && entries.count < Self.entryCountMax
      }
      return entries
    }
    return (key == nil ? [] : scan(isBackward: true).reversed()) + scan(isBackward: false)
  }

  private func entries(of summary: TableSummary) -> [MemtableEntryState] {
    let properties = summary.properties
    guard properties.entryCount + properties.rangeTombstoneCount <= Self.entryCountMax / 2,
      let contents = tree.tree.contents(ofTable: summary.number)
    else { return [] }
    var entries = (0..<properties.blockCount).flatMap { (try? contents.entries(ofBlock: $0)) ?? [] }
    contents.scanFragments(from: nil, isBackward: false) { entry in
      entries.append(entry)
      return true
    }
    return entries
  }

  /// Sorts changes and merges them into rows, as Cassandra's memtable does when they are written.
  private func rows(
    of changes: [Mutation.Change], isHidden: (Mutation.Change) -> Bool = { _ in false }
  ) -> [StoredRow] {
    var newest: [Mutation.Change] = []
    for entry in changes.sorted(by: { $0.key.lexicographicallyPrecedes($1.key) })
    where entry.key.first == StorageKey.dataSection {
      guard let last = newest.last, last.key == entry.key, last.isRange == entry.isRange else {
        newest.append(entry)
        continue
      }
      if entry.timestamp > last.timestamp { newest[newest.count - 1] = entry }
    }
    let ranges = newest.filter(\.isRange)
    var groups: [(key: [UInt8]?, entries: [Mutation.Change])] = []
    for entry in newest where entry.isRange || !ranges.contains(where: entry.isDeleted) {
      let key = StoredRow.key(of: entry.key, in: tree.table)
      if groups.last?.key != key { groups.append((key, [])) }
      groups[groups.count - 1].entries.append(entry)
    }
    return groups.compactMap { row(of: $0.entries, isHidden: isHidden) }
  }

  private func row(of entries: [Mutation.Change], isHidden: (Mutation.Change) -> Bool) -> StoredRow?
  {
    var offset = 1
    let (key, columnCount) = (entries[0].key, tree.table.partitionCount)
    guard let partition = PartitionKey(stored: key, columnCount: columnCount, at: &offset) else {
      return nil
    }
    let coversRows = CellLocation(key, tree.table) == nil
    var row = StoredRow(
      row: coversRows ? writer.partitionText(partition) : writer.rowText(of: key),
      token: partition.token)
    for entry in entries { add(entry, of: partition, to: &row) }
    // The row marker is not drawn, so it counts only in a row without values.
    let cells = entries.filter { !$0.isRange }
    let values = cells.filter { CellLocation($0.key, tree.table)?.columnID != StorageKey.markerID }
    row.isOverwritten = !cells.isEmpty && (values.isEmpty ? cells : values).allSatisfy(isHidden)
    return row
  }

  private func add(_ entry: Mutation.Change, of partition: PartitionKey, to row: inout StoredRow) {
    row.timestamp = max(row.timestamp, entry.timestamp)
    if followed.contains(where: { $0 == (entry.key, entry.timestamp) }) { row.hasWrite = true }
    let location = CellLocation(entry.key, tree.table)
    switch entry {
    case .delete(let range, _, _):
      // Setting a collection first deletes its elements.
      let text =
        location.map { "old " + writer.columnText($0.columnID, path: []) }
        ?? writer.rangeText(range, in: partition)
      row.cells.append("✝ " + text.split(separator: " ").joined(separator: " "))
    case .put(_, let cell):
      guard let location else { return }
      let name = writer.columnText(location.columnID, path: location.path)
      if case .tombstone? = StoredCell.Header(cell)?.kind { return row.cells.append("✝ \(name)") }
      if case .expiring(let end, _)? = StoredCell.Header(cell)?.kind, end <= nowMilliseconds {
        if !row.cells.contains("✝ expired") { row.cells.append("✝ expired") }
        return
      }
      row.isDeletion = false
      let value = writer.valueText(key: entry.key, cell: cell)
      if location.columnID != StorageKey.markerID {
        row.cells.append(value.isEmpty ? name : "\(name)=\(value)")
      }
    }
  }
}

extension MemtableEntryState {
  var change: Mutation.Change {
    switch content {
    case .value(let cell): .put(key: key, cell: cell)
    case .rangeDelete(let delete):
      .delete(
        KeyRange(delete.start, delete.end), timestamp: delete.timestamp,
        atMilliseconds: delete.deletedAtMilliseconds)
    }
  }
}

extension Mutation.Change {
  var timestamp: Int64 {
    switch self {
    case .put(_, let cell): StoredCell.Header(cell)?.timestamp ?? .min
    case .delete(_, let timestamp, _): timestamp
    }
  }

  fileprivate var key: [UInt8] {
    switch self {
    case .put(let key, _): key
    case .delete(let range, _, _): range.lower
    }
  }

  fileprivate var isRange: Bool { if case .delete = self { true } else { false } }

  fileprivate func isDeleted(by other: Mutation.Change) -> Bool {
    guard case .delete(let range, let deleted, _) = other else { return false }
    return timestamp <= deleted && !key.lexicographicallyPrecedes(range.lower)
      && key.lexicographicallyPrecedes(range.upper)
  }
}
