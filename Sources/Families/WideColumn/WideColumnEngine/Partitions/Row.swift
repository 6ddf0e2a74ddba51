/// A stored row: its clustering values, its row marker and the cells of each column.
struct Row: Equatable, Sendable {
  /// One value for each clustering column; empty for the static row.
  var clustering: [[UInt8]]
  /// The row marker that INSERT writes. It keeps the row alive even if all of its columns are null.
  var marker: Cell?
  /// The non-key columns, indexed by slot minus ``TableSchema/firstValueSlot``.
  var columns: [ColumnContents]
  /// Whether `clustering` has been taken from the first cell that has a ``Cell/exactKey``.
  private var hasExactClustering = false

  init(clustering: [[UInt8]], table: TableSchema) {
    self.clustering = clustering
    columns = [ColumnContents](
      repeating: .absent, count: table.columns.count - table.firstValueSlot)
  }

  /// Whether the row has no live cells.
  var isEmpty: Bool { marker == nil && columns.allSatisfy { $0 == .absent } }

  /// Adds a live cell. A column's cells must arrive in path order or in reverse path order.
  mutating func add(
    _ cell: Cell, path: [UInt8], columnID: UInt16, of table: TableSchema, isReversed: Bool
  ) {
    if !cell.exactKey.isEmpty, isReversed || !hasExactClustering {
      (clustering, hasExactClustering) = (Array(cell.exactKey.prefix(clustering.count)), true)
    }
    guard columnID != StorageKey.markerID else {
      marker = cell
      return
    }
    guard let slot = table.slot(ofID: columnID) else { return }
    if let drop = table.droppedTimestamp(ofID: columnID), cell.timestamp <= drop { return }
    let index = slot - table.firstValueSlot
    guard table.columns[slot].type.isMultiCell else {
      columns[index] = .simple(cell)
      return
    }
    let element = ColumnContents.Element(path: path, cell: cell)
    guard case .elements(var elements) = columns[index] else {
      columns[index] = .elements([element])
      return
    }
    columns[index] = .absent
    elements.append(element)
    columns[index] = .elements(elements)
  }

  /// Restores the path order of collection cells after a reverse scan.
  mutating func reverseElements() {
    for index in columns.indices {
      if case .elements(let elements) = columns[index] {
        columns[index] = .elements(elements.reversed())
      }
    }
  }

  func contents(ofSlot slot: Int, in table: TableSchema) -> ColumnContents {
    let index = slot - table.firstValueSlot
    return index >= 0 ? columns[index] : .absent
  }

  /// The value of a non-key column.
  func value(ofSlot slot: Int, in table: TableSchema) -> [UInt8]? {
    contents(ofSlot: slot, in: table).value(of: table.columns[slot].type)
  }
}

extension TableSchema {
  /// Appends clustering values in their order-preserving encoding.
  func appendClustering(_ values: [[UInt8]], to bytes: inout [UInt8]) {
    for (value, column) in zip(values, clusteringColumns) {
      column.type.appendOrdered(value, isDescending: column.isDescending, to: &bytes)
    }
  }

  /// The ``Cell/exactKey`` of a cell.
  /// - Parameter element: the element of a set or the key of a map, with the column's type.
  func exactKey(_ clustering: [[UInt8]], element: (key: [UInt8], column: CQLType)? = nil)
    -> [[UInt8]]
  {
    let isNeeded =
      zip(clustering, clusteringColumns).contains { $1.type.losesScale(of: $0) }
      || element.flatMap { CellPath.keyType(of: $0.column)?.losesScale(of: $0.key) } == true
    return isNeeded ? clustering + (element.map { [$0.key] } ?? []) : []
  }

  /// The key prefix of all cells in a row.
  func rowPrefix(in partition: [UInt8], clustering: [[UInt8]]) -> [UInt8] {
    var bytes = StorageKey.rows(in: partition)
    appendClustering(clustering, to: &bytes)
    return bytes
  }

  /// Decodes clustering values and advances `offset` past them.
  func readClustering(_ key: [UInt8], at offset: inout Int) -> [[UInt8]]? {
    var values: [[UInt8]] = []
    values.reserveCapacity(clusteringCount)
    for column in clusteringColumns {
      guard
        let value = column.type.readOrdered(
          key[...], isDescending: column.isDescending, at: &offset)
      else { return nil }
      values.append(value)
    }
    return values
  }
}
