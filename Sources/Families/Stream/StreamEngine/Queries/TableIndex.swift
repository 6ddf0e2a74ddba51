import EngineAPI
import UnicodeText

/// The offset of each row of a table, by key, so that a pull query by key reads only its rows.
///
/// The first such query builds the index from the topic, and later ones add the new records. It is
/// built again after retention, compaction or truncation has removed records.
///
/// **Differs:** ksqlDB keeps the rows themselves in a RocksDB state store.
final class TableIndex {
  /// A query for more keys scans the table.
  private static let keyCountMax = 10_000

  /// Distinguishes the rows under one key by window, and by the key before its type conversion.
  private struct RowID: Hashable {
    var writtenKey: [ExactText]
    var window: QueryKey.Span?
  }

  private struct Partition {
    let log: PartitionLog
    let removalCount: Int
    /// Records before this offset are indexed.
    var position: Int64
    /// The offset of each row's newest record, which may be a tombstone.
    var offsets: [[String]: [RowID: Int64]] = [:]

    init(_ log: PartitionLog) {
      (self.log, removalCount, position) = (log, log.removalCount, log.startOffset)
    }
  }

  let source: QuerySource
  /// The number of Avro schemas that were registered when the index was created.
  let schemaCount: Int
  private var partitions: [Partition] = []

  init(_ source: QuerySource, schemaCount: Int) {
    (self.source, self.schemaCount) = (source, schemaCount)
  }

  /// Returns the newest records of the given keys.
  /// - Returns: nil if a row is in several partitions, where only a scan finds the newest record.
  func records(of keys: [[String]], in logs: [PartitionLog], _ budget: StatementBudget)
    throws(EngineError) -> [SourceReader.Item]?
  {
    partitions.removeLast(max(0, partitions.count - logs.count))
    for (number, log) in logs.enumerated() { try update(number, log, budget) }
    let limit = PartitionLog.FetchLimit(recordCount: 1, sizeBytes: 0, budget: budget)
    var items: [SourceReader.Item] = []
    for key in keys {
      var seen: Set<RowID> = []
      for partition in partitions {
        guard let rows = partition.offsets[key] else { continue }
        guard seen.isDisjoint(with: rows.keys) else { return nil }
        seen.formUnion(rows.keys)
        let log = partition.log
        for offset in rows.values.sorted() {
          items += try log.fetch(from: offset, isCommittedOnly: true, limit: limit).messages.map {
            SourceReader.Item(message: $0, partition: log.id.partition, input: 0)
          }
        }
      }
    }
    return items
  }

  private func update(_ number: Int, _ log: PartitionLog, _ budget: StatementBudget)
    throws(EngineError)
  {
    if number == partitions.count { partitions.append(Partition(log)) }
    if partitions[number].log !== log || partitions[number].removalCount != log.removalCount
      || partitions[number].position > log.lastStableOffset
    {
      partitions[number] = Partition(log)
    }
    var reader = SourceReader()
    reader.add(log, input: 0, from: partitions[number].position)
    let types = source.keyColumns.map(\.type)
    while let message = try reader.next()?.message {
      try budget.charge(256)
      partitions[number].position = message.offset + 1
      guard message.key != nil else { continue }
      // A record that cannot be deserialized leaves the row unchanged.
      guard message.value == nil || source.row(message, partition: number) != nil else { continue }
      let values = source.keyValues(message.key)
      let key = zip(types, values).map { $0.convert($1).plainText ?? "" }
      let row = RowID(
        writtenKey: values.map { ExactText($0.plainText ?? "") },
        window: source.span(of: message.key))
      partitions[number].offsets[key, default: [:]][row] = message.offset
    }
    if let end = reader.positions.first?.1 { partitions[number].position = end }
  }

  // MARK: - Conditions

  /// The only keys that can satisfy a query on one table; nil if any key may.
  static func keys(selectedBy plan: QueryPlan) -> [[String]]? {
    let source = plan.source
    guard source.isTable, plan.joins.isEmpty, let condition = plan.condition,
      !source.keyColumns.isEmpty
    else { return nil }
    var keys: [[String]] = [[]]
    for (slot, column) in source.columns.enumerated() where column.isKey {
      guard let texts = values(of: slot, column.type, in: condition),
        keys.count * texts.count <= keyCountMax
      else { return nil }
      keys = keys.flatMap { key in texts.sorted().map { key + [$0] } }
    }
    return keys
  }

  /// The values of a column, as text, for which a condition can be true; nil if it lists none.
  private static func values(of slot: Int, _ type: QueryType, in condition: QueryExpression)
    -> Set<String>?
  {
    let literals: [QueryExpression]
    switch condition {
    case .binary("AND", let left, let right):
      return values(of: slot, type, in: left) ?? values(of: slot, type, in: right)
    case .binary("OR", let left, let right):
      guard let first = values(of: slot, type, in: left) else { return nil }
      return values(of: slot, type, in: right)?.union(first)
    case .binary("=", .slot(slot), let other), .binary("=", let other, .slot(slot)):
      literals = [other]
    case .isIn(.slot(slot), let list, isNegated: false): literals = list
    default: return nil
    }
    var texts: Set<String> = []
    for literal in literals {
      switch (type, literal) {
      case (.text, .literal(.text(let text))): texts.insert(text)
      case (.integer, .literal(.integer(let number))), (.bigint, .literal(.integer(let number))):
        texts.insert("\(number)")
      default: return nil
      }
    }
    return texts
  }
}
