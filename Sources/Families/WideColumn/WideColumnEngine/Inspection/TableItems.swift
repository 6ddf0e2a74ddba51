import EngineAPI
import Storage

/// The identities and list rows of one table's entries and SSTables.
///
/// | Collection | Item | Key |
/// | --- | --- | --- |
/// | `memtable:KEYSPACE.TABLE` | A cell version or range tombstone fragment | `SEQUENCE:HEX-KEY` |
/// | `lsm:KEYSPACE.TABLE` | An SSTable | Its number |
struct TableItems {
  private static let tokenColumnCount = 10

  let table: TableSchema

  var memtableCollection: String { "memtable:\(table.qualifiedName)" }
  var lsmCollection: String { "lsm:\(table.qualifiedName)" }

  private var formatter: CellKeyFormatter { CellKeyFormatter(table: table) }

  // MARK: - Entries

  static let entryHeadings: [FigureTable.Heading] = [
    .init("row", meaning: "the partition key, then the clustering key"), .init("column"),
    .init("value"), .init("timestamp µs", alignsRight: true, isOptional: true),
  ]

  func id(of entry: MemtableEntryState) -> ItemID {
    ItemID(memtableCollection, Self.key(of: entry))
  }

  private static func key(of entry: MemtableEntryState) -> String {
    "\(entry.sequence):\(Hexadecimal.text(of: entry.key))"
  }

  /// The position of an entry's key, or the start of a partition whose key the user typed.
  func position(of key: String?, isBackward: Bool) -> EntryPosition? {
    guard let key, !key.isEmpty else { return nil }
    let parts = key.split(separator: ":")
    if parts.count == 2, let sequence = UInt64(parts[0]),
      let bytes = Hexadecimal.bytes(of: parts[1].utf8)
    {
      return EntryPosition(bytes, sequence: sequence)
    }
    guard let prefix = try? PartitionKey(parsing: key, of: table).prefix else { return nil }
    return EntryPosition(isBackward ? StorageKey.successor(of: prefix) : prefix)
  }

  func row(of entry: MemtableEntryState) -> ItemList.Row {
    var (column, value, timestamp, isDeletion) = ("", "", Int64(0), true)
    var explanation = "A delete writes a tombstone, which hides older values until a compaction "
    explanation += "drops them."
    switch entry.content {
    case .rangeDelete(let delete):
      let kind = formatter.deleteText(delete).kind
      column = partition(of: entry.key).map { formatter.rangeText(delete, in: $0) } ?? "key range"
      // Without clustering columns, the row has no name.
      column = column.split(separator: " ").joined(separator: " ")
      (value, timestamp) = ("✝ " + kind, delete.timestamp)
      explanation += " Loupe splits range tombstones into fragments where they overlap."
    case .value(let cell):
      let (header, location) = (StoredCell.Header(cell), CellLocation(entry.key, table))
      column = location.map { formatter.columnText($0.columnID, path: $0.path) } ?? "(index entry)"
      (value, timestamp) = (formatter.valueText(key: entry.key, cell: cell), header?.timestamp ?? 0)
      if case .tombstone? = header?.kind { break }
      if case .expiring(_, let seconds)? = header?.kind {
        value += "\(value.isEmpty ? "" : " ")(TTL \(seconds) s)"
      }
      isDeletion = false
      explanation =
        "A write adds cells without reading the old ones. The highest timestamp wins on read."
    }
    let texts = [
      FigureText(rowText(of: entry.key)), FigureText(column),
      FigureText(value, isDeletion ? .bad : .plain), FigureText("\(timestamp)", .dim),
    ]
    return ItemList.Row(
      Self.key(of: entry), .init(styled: texts, explanation: explanation),
      whole: WholeValue(column: 2) { fields(of: entry, isDeletion: isDeletion) })
  }

  /// An entry's whole partition key and value.
  private func fields(of entry: MemtableEntryState, isDeletion: Bool) -> [ItemField] {
    var texts: [String] = zip(partition(of: entry.key)?.values ?? [], table.partitionColumns).map {
      $1.type.literal($0)
    }
    if !isDeletion, case .value(let cell) = entry.content,
      let location = CellLocation(entry.key, table),
      location.columnID != StorageKey.markerID
    {
      texts.append(PartitionViewModel.text(location, cell, table, lengthMax: .max))
    }
    return texts.map { ItemField("", $0) }
  }

  private func partition(of key: [UInt8]) -> PartitionKey? {
    var offset = 1
    guard key.first == StorageKey.dataSection else { return nil }
    return PartitionKey(stored: key, columnCount: table.partitionCount, at: &offset)
  }

  /// The row of a key. An index entry is named after its index and the row that it points to.
  private func rowText(of key: [UInt8]) -> String {
    guard let index = table.indexes.first(where: { key.starts(with: StorageKey.index($0.id)) }),
      let row = IndexKey.rowKey(ofEntry: key, in: index)
    else { return formatter.rowText(of: key) }
    return "\(index.name) → \(formatter.text(of: row))"
  }

  func rangeText(from smallest: [UInt8], to largest: [UInt8]) -> String {
    var end = largest
    // A partition tombstone ends at the successor of the partition's key, which cannot be decoded.
    if end.first == StorageKey.dataSection, partition(of: end) == nil { end[end.count - 1] &-= 1 }
    let (first, last) = (rowText(of: smallest), rowText(of: end))
    return first == last ? first : last == "…" ? "\(first) …" : "\(first) … \(last)"
  }

  // MARK: - SSTables

  static let tableHeadings: [FigureTable.Heading] = [
    .init("SSTable"), .init("size", alignsRight: true),
    .init("keys", meaning: "its first and last row; partitions are sorted by token, not by key"),
    .init("tokens", isOptional: true, meaning: "the part of the token range that it spans"),
    .init("cells", alignsRight: true, isOptional: true),
    .init("✝", alignsRight: true, isOptional: true, meaning: "the number of tombstones"),
  ]

  func id(ofTable number: UInt64) -> ItemID { ItemID(lsmCollection, "\(number)") }

  func row(of summary: TableSummary) -> ItemList.Row {
    let properties = summary.properties
    let texts = [
      FigureText("L\(summary.level) #\(summary.number)"), FigureText(summary.sizeText),
      FigureText(rangeText(from: properties.smallest, to: properties.largest)),
      Self.tokenBar(properties), FigureText("\(properties.entryCount)"),
      FigureText("\(properties.tombstoneCount + properties.rangeTombstoneCount)"),
    ]
    return ItemList.Row("\(summary.number)", .init(styled: texts))
  }

  /// `··█████···`. Index entries sort after all tokens.
  private static func tokenBar(_ properties: Storage.TableProperties) -> FigureText {
    func column(_ key: [UInt8]) -> Int {
      guard key.first == StorageKey.dataSection else { return tokenColumnCount - 1 }
      return Int(key.dropFirst().first ?? 0) * tokenColumnCount / 256
    }
    let first = column(properties.smallest)
    let last = max(first, column(properties.largest))
    var text = FigureText(String(repeating: "·", count: first), .dim)
    text.append(String(repeating: "█", count: last - first + 1), .good)
    text.append(String(repeating: "·", count: tokenColumnCount - 1 - last), .dim)
    return text
  }
}
