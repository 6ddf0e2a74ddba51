import EngineAPI

/// Replaces the repeated scans of a correlated `$lookup` pipeline by a hash join:
///
///     {$match: {$expr: {$eq: ["$customer", "$$id"]}}}     with no index on `customer`
///
/// Invariant: the candidates include every match, in the order in which the scan would find them.
struct HashProbe {
  /// Building a table costs about as much as this many scans.
  private static let scanCountMax = 3
  /// The key of documents for which `$in` fails. No value has this encoding.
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

  /// The shortest list that one of the tables gives.
  private func candidates(_ bounds: [ExpressionBound]) throws(EngineError) -> [Int]? {
    var lists: [[Int]] = []
    let equalities = bounds.filter { $0.relation == .compares(.equal) }
    if !equalities.isEmpty, let table = try table(ofValuesAt: equalities.map(\.path)) {
      lists.append(table[equalities.flatMap { key($0.value) }])
    }
    for bound in bounds {
      if bound.relation == .isElement, let values = bound.value.array,
        let table = try table(ofValuesAt: [bound.path])
      {
        lists.append(Set(Set(values.map(key)).flatMap { table[$0] }).sorted())
      } else if bound.relation == .hasElement, let table = try table(ofElementsAt: bound.path) {
        lists.append((table[key(bound.value)] + table[Self.invalidKey]).sorted())
      }
    }
    return lists.min { $0.count < $1.count }
  }

  private func key(_ value: BSONValue) -> [UInt8] { KeyInterval.key(value, context.collation) }

  /// - Returns: nil while scanning has cost less than a table would.
  private func entry(_ keys: JoinTableCache.Keys) -> JoinTableCache.Entry? {
    let entry = context.joinTables.entry(keys, of: collection, context.collation)
    return entry.requestCount > Self.scanCountMax ? entry : nil
  }

  private func table(ofValuesAt texts: [String]) throws(EngineError) -> JoinTable? {
    guard let entry = entry(.values(paths: texts.map { Array($0.utf8) })) else { return nil }
    let paths = try texts.map(FieldPath.init)
    var encoder = KeyEncoder(collation: context.collation)
    return try entry.table(of: collection, context) { table, record, document in
      encoder.clear()
      for path in paths { encoder.append(path.value(in: document) ?? .undefined) }
      table.add(record, for: encoder.bytes)
    }
  }

  private func table(ofElementsAt text: String) throws(EngineError) -> JoinTable? {
    guard let entry = entry(.elements(path: Array(text.utf8))) else { return nil }
    let path = try FieldPath(text)
    return try entry.table(of: collection, context) { table, record, document in
      let keys = path.value(in: document)?.array?.map(key) ?? [Self.invalidKey]
      for key in keys { table.add(record, for: key) }
    }
  }
}
