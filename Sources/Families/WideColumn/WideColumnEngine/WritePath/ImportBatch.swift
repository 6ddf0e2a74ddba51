import EngineAPI

/// A batch of `\import`: rows of binary values, which follow a `COPY … FROM STDIN` in place of CSV.
///
/// Each value is a flag and, unless it is null, its sized bytes. The table has one partition key
/// column, no clustering columns and no collections. Replication logs store batches, so this format
/// must stay readable.
struct ImportBatch {
  private static let fileName = "rows"

  private var bytes: [UInt8] = []

  init(capacity: Int) { bytes.reserveCapacity(capacity) }

  /// - Returns: nil if the data of a COPY is CSV.
  init?(attachedTo data: [UInt8]) {
    guard data.first == 0, let file = AttachedFiles.split(data).files.first,
      file.name == Self.fileName
    else { return nil }
    bytes = file.content
  }

  func attached(to copy: String) -> [UInt8] {
    AttachedFiles.joined(Array(copy.utf8), [(Self.fileName, bytes)])
  }

  mutating func append(_ value: UnsafeBufferPointer<UInt8>?) {
    bytes.append(flag: value != nil)
    guard let value else { return }
    bytes.append(count: value.count)
    bytes.append(contentsOf: value)
  }

  /// The cells of all rows, as INSERT statements without the null values would write them.
  /// - Parameter slots: the table's column for each value of a row.
  func mutation(of table: TableSchema, slots: [Int], at time: WriteTime) throws(EngineError)
    -> Mutation
  {
    guard table.firstValueSlot == 1, !table.isView, !table.isCounter,
      !table.columns.contains(where: \.type.isMultiCell), let keyIndex = slots.firstIndex(of: 0)
    else { throw .invalidRequest("Cannot import a batch into \(table.qualifiedName)") }
    let columns = slots.map { (id: table.columns[$0].id, type: table.columns[$0].type) }
    let marker = Cell(timestamp: time.timestamp, expiry: time.expiry, value: [])
    let header = marker.stored
    var changes: [Mutation.Change] = []
    let values = try values(columnCount: slots.count)
    changes.reserveCapacity(values.count)
    for start in stride(from: 0, to: values.count, by: slots.count) {
      guard let key = values[start + keyIndex].map({ Array(bytes[$0]) }), !key.isEmpty else {
        throw .invalidRequest("Key may not be empty")
      }
      try columns[keyIndex].type.validate(key)
      let row = table.rowPrefix(in: try PartitionKey(checked: [key]).prefix, clustering: [])
      changes.append(.put(key: StorageKey.column(StorageKey.markerID, in: row), cell: header))
      for index in columns.indices where index != keyIndex {
        guard let range = values[start + index] else { continue }
        let (key, cell) = (StorageKey.column(columns[index].id, in: row), cell(header, range))
        if columns[index].type != .text { try columns[index].type.validate(Array(bytes[range])) }
        changes.append(.put(key: key, cell: cell))
      }
    }
    return Mutation(changes, in: table.id)
  }

  /// A stored cell is its header followed by the value.
  private func cell(_ header: [UInt8], _ value: Range<Int>) -> [UInt8] {
    [UInt8](unsafeUninitializedCapacity: header.count + value.count) { cell, count in
      let start = cell.initialize(fromContentsOf: header)
      bytes.withUnsafeBufferPointer { _ = cell[start...].initialize(fromContentsOf: $0[value]) }
      count = start + value.count
    }
  }

  /// The range of each value in ``bytes``, in row-major order.
  private func values(columnCount: Int) throws(EngineError) -> [Range<Int>?] {
    do throws(RecordError) {
      return try RecordReader.read(bytes) { (reader) throws(RecordError) in
        var values: [Range<Int>?] = []
        while !reader.isAtEnd || values.count % columnCount != 0 {
          let size = try reader.flag() ? try reader.sized().count : nil
          values.append(size.map { reader.offset - $0..<reader.offset })
        }
        return values
      }
    } catch { throw .invalidRequest("The batch is damaged: \(error.reason)") }
  }
}
