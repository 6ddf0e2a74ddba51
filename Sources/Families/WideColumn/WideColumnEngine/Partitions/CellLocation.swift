/// The decoded components of a cell's stored key.
struct CellLocation {
  let partition: PartitionKey
  let isStatic: Bool
  let clustering: [[UInt8]]
  let columnID: UInt16
  let path: [UInt8]
  /// The offset at which the partition part of the key ends.
  let partitionEnd: Int
  /// The offset at which the row part of the key ends; `partitionEnd` for a static column.
  let rowEnd: Int

  /// Returns nil if the key does not belong to a row.
  init?(_ key: [UInt8], _ table: TableSchema) {
    guard key.first == StorageKey.dataSection else { return nil }
    var offset = 1
    guard
      let partition = PartitionKey(
        stored: key, columnCount: table.partitionCount, at: &offset), offset < key.count
    else { return nil }
    self.partition = partition
    isStatic = key[offset] == StorageKey.staticKind
    partitionEnd = offset
    offset += 1
    if isStatic {
      clustering = []
      rowEnd = partitionEnd
    } else {
      guard let values = table.readClustering(key, at: &offset) else { return nil }
      clustering = values
      rowEnd = offset
    }
    guard offset + 2 <= key.count else { return nil }
    columnID = UInt16(key[offset]) << 8 | UInt16(key[offset + 1])
    path = Array(key[(offset + 2)...])
  }
}
