/// A row together with its partition key and static columns, as input to selections and filters.
struct RowView {
  let table: TableSchema
  let partition: PartitionKey
  /// Nil if all static columns of the partition are null.
  let staticRow: Row?
  /// Nil if the partition has only static columns and no rows.
  let row: Row?

  func value(ofSlot slot: Int) -> [UInt8]? {
    if slot < table.partitionCount { return partition.values[slot] }
    if slot < table.firstValueSlot { return row?.clustering[slot - table.partitionCount] }
    return owner(ofSlot: slot)?.value(ofSlot: slot, in: table)
  }

  func contents(ofSlot slot: Int) -> ColumnContents {
    owner(ofSlot: slot)?.contents(ofSlot: slot, in: table) ?? .absent
  }

  private func owner(ofSlot slot: Int) -> Row? {
    slot < table.firstValueSlot + table.staticCount ? staticRow : row
  }
}
