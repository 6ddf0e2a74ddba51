import EngineAPI

/// Reads the index entries that match a restriction, in the order of the rows that they point to.
///
/// The entries of one term are stored in that order. Those of a range of terms are sorted first.
final class IndexReader {
  /// The row or partition that an index entry points to.
  struct Hit {
    var partition: PartitionKey
    /// The key range of the row, or of all rows in the partition.
    var rows: KeyRange
  }

  private enum Entries {
    /// The cursor is at the last entry that was returned, unless it has yet to seek `start`.
    case term(prefix: [UInt8], start: [UInt8]?)
    /// The stored keys of rows or partitions.
    case sorted(ArraySlice<[UInt8]>)
  }

  /// A range with more entries is left to a scan, because every page would sort them again.
  static let sortedCountMax = 5_000

  private let table: TableSchema
  let cursor: CellCursor
  /// Whether entries point to whole partitions instead of rows.
  private let pointsToPartitions: Bool
  private var entries: Entries

  /// Returns nil if the table must be scanned instead. That happens for a term that is too long to
  /// be indexed, a wide range, any range in a cluster (its entries are not in token order), or an
  /// index that may store an equal value with a different encoding.
  init?(
    _ index: IndexSchema, _ restriction: Restriction, _ table: TableSchema,
    _ partitionReader: PartitionReader
  ) throws(EngineError) {
    let slot = table.slot(of: index.columnName) ?? restriction.firstSlot
    let column = table.columns[slot]
    if index.storageAttached == nil, !index.hasOrderedTerms, column.type.hasEquivalentEncodings {
      return nil
    }
    self.table = table
    pointsToPartitions = column.isPartition || column.isStatic
    if case .slice(let start, let end) = restriction.kind {
      guard partitionReader.isLocal, let range = Self.range(index, column.type, start, end)
      else { return nil }
      cursor = try partitionReader.store.cursor(table.id, range)
      guard let rowKeys = try Self.sortedRowKeys(under: cursor, index, table) else { return nil }
      entries = .sorted(rowKeys[...])
    } else {
      let term = Self.term(of: restriction, at: slot, index)
      guard let prefix = IndexKey.prefix(index, on: column.type, term: term) else { return nil }
      let range = KeyRange(prefix: prefix)
      cursor = try partitionReader.cursor(table.id, range) {
        CellRead(table: table.id, scope: .tokens(prefix: prefix), ranges: [range])
      }
      entries = .term(prefix: prefix, start: prefix)
    }
  }

  /// The plan's filter has already refused null values.
  private static func term(
    of restriction: Restriction, at slot: Int, _ index: IndexSchema
  ) -> IndexKey.Term {
    let parts: [[UInt8]?] =
      switch (restriction.kind, index.target) {
      case (.equal(let values), _): zip(restriction.slots, values).filter { $0.0 == slot }.map(\.1)
      case (.contains(let all), .keys): Array(all.keys.prefix(1))
      case (.contains(let all), .entries): all.entries.prefix(1).flatMap { [$0.key, $0.value] }
      case (.contains(let all), _): Array(all.values.prefix(1))
      default: []
      }
    return parts.map { $0 ?? [] }
  }

  private static func range(
    _ index: IndexSchema, _ type: CQLType, _ start: Restriction.Bound?, _ end: Restriction.Bound?
  ) -> KeyRange? {
    func key(_ bound: Restriction.Bound, isAfter: Bool) -> [UInt8]? {
      IndexKey.prefix(index, on: type, term: [bound.values[0] ?? []])
        .map { isAfter ? StorageKey.successor(of: $0) : $0 }
    }
    let all = KeyRange(prefix: StorageKey.index(index.id))
    guard let lower = start.map({ key($0, isAfter: !$0.isInclusive) }) ?? all.lower,
      let upper = end.map({ key($0, isAfter: $0.isInclusive) }) ?? all.upper
    else { return nil }
    return KeyRange(lower, upper.lexicographicallyPrecedes(lower) ? lower : upper)
  }

  /// A row whose value has changed may have several entries, but is listed once.
  private static func sortedRowKeys(
    under cursor: CellCursor, _ index: IndexSchema, _ table: TableSchema
  ) throws(EngineError) -> [[UInt8]]? {
    var (rowKeys, count) = (Set<[UInt8]>(), 0)
    try cursor.seek(to: [])
    while cursor.isValid {
      count += 1
      guard count <= sortedCountMax else { return nil }
      guard let rowKey = IndexKey.rowKey(ofEntry: cursor.key, in: index) else {
        throw .damagedKey(of: table)
      }
      rowKeys.insert(rowKey)
      try cursor.next()
    }
    return rowKeys.sorted { $0.lexicographicallyPrecedes($1) }
  }

  /// Resumes at the entry where the previous page ended.
  func start(at resumption: Resumption) {
    let rowKey = pointsToPartitions ? resumption.partition : resumption.state.lastKey
    switch entries {
    case .term(let prefix, _):
      entries = .term(prefix: prefix, start: IndexKey.entry(prefix, rowKey: rowKey[...]))
    case .sorted(let rowKeys):
      entries = .sorted(rowKeys.drop { $0.lexicographicallyPrecedes(rowKey) })
    }
  }

  /// Returns the next entry. It may be stale, so the caller must recheck the row.
  func next() throws(EngineError) -> Hit? {
    guard let rowKey = try nextRowKey() else { return nil }
    var offset = 1
    guard
      let partition = PartitionKey(stored: rowKey, columnCount: table.partitionCount, at: &offset)
    else { throw .damagedKey(of: table) }
    let rows = offset == rowKey.count ? StorageKey.rows(in: rowKey) : rowKey
    return Hit(partition: partition, rows: KeyRange(prefix: rows))
  }

  private func nextRowKey() throws(EngineError) -> [UInt8]? {
    switch entries {
    case .term(let prefix, let start):
      if let start { try cursor.seek(to: start) } else { try cursor.next() }
      entries = .term(prefix: prefix, start: nil)
      return cursor.isValid ? [StorageKey.dataSection] + cursor.key[prefix.count...] : nil
    case .sorted(let rowKeys):
      entries = .sorted(rowKeys.dropFirst())
      return rowKeys.first
    }
  }
}
