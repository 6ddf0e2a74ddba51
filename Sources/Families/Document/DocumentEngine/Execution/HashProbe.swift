import EngineAPI

/// Replaces the repeated scans of a correlated `$lookup` pipeline with a hash join:
///
///     {$match: {$expr: {$eq: ["$customer", "$$id"]}}}     with no index on `customer`
///
/// Invariant: the candidates include every match, in the order in which the scan would find them.
struct HashProbe {
  /// Building a table costs about as much as this many scans.
  private static let scanCountMax = 3
  /// The key of documents for which an expression fails. They are always candidates, so that
  /// the filter can report the error. No value has this encoding.
  private static let invalidKey: [UInt8] = [0xFF]

  let collection: Collection
  let context: CommandContext

  /// - Returns: nil if the access path should run as planned.
  func candidates(for filter: Filter, replacing path: AccessPath) throws(EngineError) -> [Int]? {
    switch path {
    case .scan(let isForward):
      return try candidates(filter.expressionBounds).map { isForward ? $0 : $0.reversed() }
    case .index(let scan) where scan.order == .index && scan.boundFieldCount == 0:
      let index = collection.indexes[scan.index]
      // With many matches, a scan in sort order soon reaches its limit.
      guard !index.isMultikey, scan.explicitRange == nil, scan.skip == 0,
        let records = try candidates(filter.expressionBounds),
        records.count * records.count <= collection.records.count
      else { return nil }
      let sorted = try sorted(records, by: index)
      return scan.isForward ? sorted : sorted.reversed()
    default: return nil
    }
  }

  private func sorted(_ records: [Int], by index: Index) throws(EngineError) -> [Int] {
    var (keys, list) = ([(bytes: [UInt8], record: Int)](), KeyList())
    for record in records {
      guard let document = collection.records.document(record) else { continue }
      try index.keys.make(document, into: &list)
      if list.count == 1 { keys.append((list.bytes, record)) }
    }
    return keys.sorted { $0.bytes.lexicographicallyPrecedes($1.bytes) }.map(\.record)
  }

  /// Returns the shortest candidate list that any of the hash tables yields.
  private func candidates(_ bounds: [ExpressionBound]) throws(EngineError) -> [Int]? {
    var lists: [[Int]] = []
    let equalities = bounds.filter { $0.relation == .compares(.equal) }
    func add(_ records: [Int], of table: JoinTable) {
      let invalid = table[Self.invalidKey]
      lists.append(invalid.isEmpty ? records : (records + invalid).sorted())
    }
    if !equalities.isEmpty, let table = try table(ofValues: equalities.map(\.key)) {
      add(table[equalities.flatMap { key($0.value) }], of: table)
    }
    for bound in bounds {
      if bound.relation == .isElement, let values = bound.value.array,
        let table = try table(ofValues: [bound.key])
      {
        add(Set(values.map(key)).flatMap { table[$0] }.sorted(), of: table)
      } else if bound.relation == .hasElement, let table = try table(ofElements: bound.key) {
        add(table[key(bound.value)], of: table)
      }
    }
    return lists.min { $0.count < $1.count }
  }

  private func key(_ value: BSONValue) -> [UInt8] { KeyInterval.key(value, context.collation) }

  private func table(ofValues expressions: [BSONValue]) throws(EngineError) -> JoinTable? {
    try table(.values(["": .array(expressions)]), expressions) { [$0.flatMap(key)] }
  }

  private func table(ofElements expression: BSONValue) throws(EngineError) -> JoinTable? {
    try table(.elements(["": expression]), [expression]) {
      $0[0].array?.map(key) ?? [Self.invalidKey]
    }
  }

  /// - Parameter keys: computes a document's keys from the values of the expressions.
  /// - Returns: nil until the scans so far have cost as much as building the table.
  private func table(
    _ kind: JoinTableCache.Keys, _ expressions: [BSONValue], keys: ([BSONValue]) -> [[UInt8]]
  ) throws(EngineError) -> JoinTable? {
    let entry = context.joinTables.entry(kind, of: collection, context.collation)
    guard entry.requestCount > Self.scanCountMax else { return nil }
    if let table = entry.table { return table }
    let (parts, scope) = (
      try ExpressionParser(context).operands(.array(expressions)), ExpressionScope(context)
    )
    return try entry.build(of: collection, context) {
      (table, record, document) throws(EngineError) in
      scope.enter(document)
      var values: [BSONValue] = []
      do throws(EngineError) {
        for part in parts { values.append(try part.evaluate(scope) ?? .undefined) }
      } catch {
        if error.category == .interrupted { throw error }
        return table.add(record, for: Self.invalidKey)
      }
      for key in keys(values) { table.add(record, for: key) }
    }
  }
}
