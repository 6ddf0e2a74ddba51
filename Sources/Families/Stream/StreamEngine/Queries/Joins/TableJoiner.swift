import UnicodeText

/// Joins tables. A change on any side updates the result rows that depend on it.
struct TableJoiner {
  struct Change {
    /// The key of the row in the `FROM` table.
    var keys: [QueryValue]
    /// The new result row; nil if it was deleted.
    var row: [QueryValue]?
  }

  private struct Left {
    var keys: [QueryValue]
    var row: [QueryValue]
    /// The key that this row looked up in each joined table.
    var lookups: [String?] = []
    var isJoined = false
  }

  private let plan: QueryPlan
  private let meter: QueryMeter
  private var rows: NameTable<Left> = [:]
  private var tables: [NameTable<[QueryValue]>]
  /// For each joined table, maps a key to the left rows that look it up.
  private var dependents: [NameTable<Set<ExactText>>]
  /// The changes to the state that the pipeline has not collected yet.
  var stateChanges: [JoinChange] = []

  init(_ plan: QueryPlan, _ meter: QueryMeter) {
    self.meter = meter
    self.plan = plan
    tables = plan.joins.map { _ in [:] }
    dependents = plan.joins.map { _ in [:] }
  }

  /// - Parameter input: 0 for the `FROM` table, followed by the joined tables.
  /// - Returns: nil for a record that cannot be deserialized.
  mutating func update(_ message: Message, partition: Int, input: Int) -> [Change]? {
    guard message.key != nil else { return [] }
    let source = plan.sources[input]
    let keys = source.keyValues(message.key)
    let name = ExactText(keys.map { $0.plainText ?? "" }.joined(separator: "\u{0}"))
    let row = source.row(message, partition: partition)
    guard row != nil || message.value == nil else { return nil }
    guard !plan.joins.isEmpty else { return [Change(keys: keys, row: row)] }
    stateChanges.append(JoinChange(input: input, name: name.text, isRemoval: row == nil))
    if input > 0 {
      tables[input - 1][name] = row
      var changes: [Change] = []
      for reader in (dependents[input - 1][name] ?? []).sorted() {
        if let change = join(reader) { changes.append(change) }
      }
      return changes
    }
    if let row {
      var left = rows[name] ?? Left(keys: keys, row: row)
      left.row = row
      rows[name] = left
      return join(name).map { [$0] } ?? []
    }
    guard let left = rows.removeValue(forKey: name) else { return [] }
    removeLookups(left.lookups, of: name)
    return left.isJoined ? [Change(keys: keys, row: nil)] : []
  }

  private mutating func removeLookups(_ lookups: [String?], of name: ExactText) {
    for (index, key) in lookups.enumerated() {
      if let key { dependents[index][key]?.remove(name) }
    }
  }

  /// Recomputes the join for one left row.
  /// - Returns: nil if the row had no result before and has none now.
  private mutating func join(_ name: ExactText) -> Change? {
    guard var left = rows[name] else { return nil }
    removeLookups(left.lookups, of: name)
    left.lookups = []
    var joined: [QueryValue]? = left.row
    for (index, join) in plan.joins.enumerated() {
      guard let row = joined else { break }
      let key = join.leftKey.value(row, meter).plainText
      left.lookups.append(key)
      if let key { dependents[index][ExactText(key), default: []].insert(name) }
      let found = key.flatMap { tables[index][$0] }
      joined =
        found != nil || join.keepsLeft ? row + (found ?? StreamJoiner.nullRow(join.source)) : nil
    }
    let isChange = joined != nil || left.isJoined
    left.isJoined = joined != nil
    rows[name] = left
    return isChange ? Change(keys: left.keys, row: joined) : nil
  }
}
