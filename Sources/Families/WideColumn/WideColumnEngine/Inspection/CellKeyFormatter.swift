import Storage

/// Formats stored keys in CQL notation: `(7):2024-01-01 temperature`.
struct CellKeyFormatter {
  let table: TableSchema

  /// The key formatter for the storage engine's views.
  var keyText: KeyText { { text(of: $0) } }

  func text(of key: [UInt8]) -> String {
    guard let first = key.first else { return "" }
    if first == StorageKey.indexSection { return indexText(key) }
    var offset = 1
    guard first == StorageKey.dataSection,
      let partition = PartitionKey(
        stored: key, columnCount: table.partitionCount, at: &offset)
    else { return "…" }
    var text = partitionText(partition)
    guard offset < key.count else { return text }
    let isStatic = key[offset] == StorageKey.staticKind
    offset += 1
    if !isStatic, table.clusteringCount > 0 {
      guard let values = table.readClustering(key, at: &offset) else { return text + " …" }
      text += ":" + clusteringText(values)
    }
    guard offset + 2 <= key.count else { return text }
    let id = UInt16(key[offset]) << 8 | UInt16(key[offset + 1])
    return text + " " + columnText(id, path: Array(key[(offset + 2)...]))
  }

  /// A key without its column: `7:2024-01-01`.
  func rowText(of key: [UInt8]) -> String {
    guard let location = CellLocation(key, table) else { return text(of: key) }
    let partition = partitionText(location.partition)
    return location.clustering.isEmpty
      ? partition : "\(partition):\(clusteringText(location.clustering))"
  }

  /// The value of a stored cell; empty for a row marker, a set element or an index entry.
  func valueText(key: [UInt8], cell: [UInt8]) -> String {
    guard let header = StoredCell.Header(cell) else { return "" }
    if case .tombstone = header.kind { return "✝ tombstone" }
    guard let location = CellLocation(key, table), location.columnID != StorageKey.markerID else {
      return ""
    }
    return PartitionViewModel.text(location, cell, table)
  }

  func partitionText(_ partition: PartitionKey) -> String {
    zip(partition.values, table.partitionColumns).map { Self.short($1.type.literal($0)) }
      .joined(separator: ",")
  }

  func clusteringText(_ values: [[UInt8]]) -> String {
    zip(values, table.clusteringColumns).map { Self.short($1.type.literal($0)) }
      .joined(separator: ",")
  }

  func rangeText(_ deletion: RangeDelete, in partition: PartitionKey) -> String {
    rangeText(KeyRange(deletion.start, deletion.end), in: partition)
  }

  /// The first row after a range delete; nil if it reaches the end of the partition.
  private func endText(_ deletion: KeyRange, after prefixCount: Int) -> String? {
    var offset = prefixCount + 1
    guard deletion.upper.count > offset else { return nil }
    return table.readClustering(deletion.upper, at: &offset).map(clusteringText)
  }

  /// Describes the rows of a partition that a range delete covers, in clustering order: `all rows`,
  /// `row 3`, `row 3 tags`, `rows from 3`, `rows before 3`.
  func rangeText(_ deletion: KeyRange, in partition: PartitionKey) -> String {
    let start = partition.prefix.count
    guard deletion.lower.count > start else { return "all rows" }
    if deletion.lower[start] == StorageKey.staticKind { return "static" }
    var offset = start + 1
    guard let values = table.readClustering(deletion.lower, at: &offset) else {
      return endText(deletion, after: start).map { "rows before \($0)" } ?? "some rows"
    }
    let row = clusteringText(values)
    if deletion.upper == StorageKey.successor(of: Array(deletion.lower[..<offset])) {
      return "row \(row)"
    }
    guard offset + 2 <= deletion.lower.count else {
      return "rows from \(row)"
        + (endText(deletion, after: start).map { " and before \($0)" } ?? "")
    }
    let id = UInt16(deletion.lower[offset]) << 8 | UInt16(deletion.lower[offset + 1])
    return "row \(row) \(columnText(id, path: []))"
  }

  /// The rows that a range delete covers, and Cassandra's term for its tombstone.
  func deleteText(_ deletion: RangeDelete) -> (key: String, kind: String) {
    var offset = 1
    guard deletion.start.first == StorageKey.dataSection,
      let partition = PartitionKey(
        stored: deletion.start, columnCount: table.partitionCount, at: &offset)
    else { return (text(of: deletion.start), "range tombstone") }
    let key = partitionText(partition)
    guard deletion.start.count > partition.prefix.count else { return (key, "partition tombstone") }
    let rows = rangeText(deletion, in: partition).split(separator: " ").joined(separator: " ")
    offset += 1
    let hasRow = table.readClustering(deletion.start, at: &offset) != nil
    let isWhole = hasRow && deletion.end == StorageKey.successor(of: deletion.start)
    let kind = !isWhole ? "range" : offset < deletion.start.count ? "collection" : "row"
    return ("\(key) \(rows)", kind + " tombstone")
  }

  /// Formats a column name, with the element or field that the cell path selects.
  func columnText(_ id: UInt16, path: [UInt8]) -> String {
    guard id != StorageKey.markerID else { return "(row marker)" }
    guard let slot = table.slot(ofID: id) else { return "(dropped)" }
    let column = table.columns[slot]
    guard !path.isEmpty else { return column.name }
    switch column.type {
    case .set(let element, _), .map(let element, _, _):
      return "\(column.name)[\(Self.short(element.literal(CellPath.value(of: path, element))))]"
    case .user(let type):
      let index = CellPath.fieldIndex(of: path)
      let field = index < type.fields.count ? type.fields[index].name : "?"
      return "\(column.name).\(field)"
    default: return "\(column.name)[…]"
    }
  }

  private func indexText(_ key: [UInt8]) -> String {
    guard key.count >= 3 else { return "index" }
    let id = UInt16(key[1]) << 8 | UInt16(key[2])
    let name = table.indexes.first { $0.id == id }?.name ?? "index \(id)"
    return "\(name) …"
  }

  private static func short(_ text: String) -> String {
    text.count > 20 ? text.prefix(19) + "…" : text
  }
}
