import EngineAPI
import Storage

/// The cells that one statement wrote to one row of a memtable, or a range tombstone.
struct MemtableWrite: Equatable, Sendable {
  private static let countMax = 8
  private static let entryCountMax = 128

  var row: String
  /// The cells as text, such as `qty=3`.
  var cells: [String] = []
  /// The write timestamp, in microseconds.
  var timestamp: Int64
  /// Whether the statement wrote only tombstones.
  var isDeletion = true

  /// The newest writes, newest first. Index entries are left out.
  static func newest(in tree: LSMTree, _ writer: CellKeyFormatter) -> [MemtableWrite] {
    var (writes, lastRow) = ([MemtableWrite](), [UInt8]())
    for entry in tree.newestEntries(countMax: entryCountMax) {
      guard let (write, row) = write(of: entry, writer) else { continue }
      if let last = writes.indices.last, row == lastRow, write.timestamp == writes[last].timestamp {
        writes[last].cells = write.cells + writes[last].cells
        writes[last].isDeletion = writes[last].isDeletion && write.isDeletion
      } else {
        guard writes.count < countMax else { break }
        writes.append(write)
      }
      lastRow = row
    }
    return writes
  }

  /// - Returns: the write, and the key prefix that identifies its row.
  private static func write(of entry: MemtableEntryState, _ writer: CellKeyFormatter)
    -> (MemtableWrite, [UInt8])?
  {
    switch entry.content {
    case .rangeDelete(let delete):
      var offset = 1
      guard entry.key.first == StorageKey.dataSection,
        let partition = PartitionKey(
          stored: entry.key, columnCount: writer.table.partitionCount, at: &offset)
      else { return nil }
      let write = MemtableWrite(
        row: writer.partitionText(partition),
        cells: ["✝ \(writer.rangeText(delete, in: partition))"], timestamp: delete.timestamp)
      return (write, entry.key)
    case .value(let cell):
      guard let location = CellLocation(entry.key, writer.table),
        let header = StoredCell.Header(cell)
      else { return nil }
      var write = MemtableWrite(row: writer.rowText(of: entry.key), timestamp: header.timestamp)
      let name = writer.columnText(location.columnID, path: location.path)
      if case .tombstone = header.kind {
        write.cells = ["✝ \(name)"]
      } else {
        let value = writer.valueText(key: entry.key, cell: cell)
        write.isDeletion = false
        if location.columnID != StorageKey.markerID {
          write.cells = [value.isEmpty ? name : "\(name)=\(value)"]
        }
      }
      return (write, Array(entry.key.prefix(location.rowEnd)))
    }
  }

  static func table(of writes: [MemtableWrite]) -> FigureTable {
    let rows = writes.map { write in
      let cells = write.cells.isEmpty ? "primary key only" : write.cells.joined(separator: " ")
      return FigureTable.Row(
        styled: [
          FigureText(write.row), FigureText(cells, write.isDeletion ? .bad : .plain),
          FigureText("\(write.timestamp)", .dim),
        ],
        explanation: write.isDeletion
          ? "A delete writes a tombstone, which hides older values until a compaction drops them."
          : "A write adds cells without reading the old ones. The highest timestamp wins on read.")
    }
    return FigureTable(
      [
        .init("row", meaning: "the partition key, then the clustering key"),
        .init("newest writes"),
        .init("timestamp µs", alignsRight: true, isOptional: true),
      ], rows: rows)
  }
}
