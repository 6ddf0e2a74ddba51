import EngineAPI

/// Explains why a sequential scan did not use an index, by the planner's own matching rules.
extension PlanReasons {
  /// Up to this many rows, the size of the table explains a sequential scan.
  private static let smallRowCountMax = 200.0
  /// At or above this selectivity, the fraction of matching rows explains a sequential scan.
  private static let highSelectivityMin = 0.05

  /// One sentence for each index on a column that the scan's conditions use.
  func unusedIndexes(of node: PlanNode, _ relation: Relation) -> [String] {
    guard let scan = node.detail.target?.scan else { return [] }
    let table = ScannedTable(relation, scan, session)
    return relation.indexes.compactMap { session.catalog.index($0) }.compactMap { index in
      reason(index, node, table).map { "index \(index.name) was not used: \($0)" }
    }
  }

  private func reason(_ index: IndexDefinition, _ node: PlanNode, _ table: ScannedTable) -> String?
  {
    let conditions = node.detail.filter.map { $0.patternMatch == nil ? $0 : last.inlined($0) }
    func using(_ key: IndexDefinition.Key) -> [BoundExpression] {
      let columns = Set(key.bound.columns.compactMap(table.column))
      return conditions.filter { !$0.columns.isDisjoint(with: columns) }
    }
    guard let first = index.keys.first, index.keys.contains(where: { !using($0).isEmpty }) else {
      return nil
    }
    guard session.isValid(index) else { return "it is invalid; REINDEX rebuilds it" }
    guard session.isImmutable(index) else { return "its expression is not IMMUTABLE" }
    if let distance = VectorDistance.of(index) {
      return "a vector index serves only ORDER BY with \(distance.symbol) and a LIMIT"
    }
    if index.isLossy { return reason(lossy: index, node, table) }
    if !session.rangeKeys(of: index).isEmpty {
      guard table.conditions(implying: index, among: conditions) != nil else {
        return missingPredicate(of: index, node, table)
      }
      guard let path = RangePath.all(table, conditions).first(where: { $0.index.id == index.id })
      else { return "it serves equality and range operators, such as && and @>" }
      return cause(
        share: planner.selectivity(path.served.map { conditions[$0] }),
        planner.tableSize(table.relation))
    }
    guard index.isSearchable else {
      return "unlike PostgreSQL, Loupe does not use this kind of \(index.method) index in queries"
    }
    guard let path = IndexPath.path(index, table, conditions) else {
      if index.method == "hash", index.predicate == nil {
        return "a hash index supports only equality conditions on its key"
      }
      return missingPredicate(of: index, node, table)
    }
    if path.hasConditions { return cost(of: path, node, table.relation) }
    let name = name(of: first, node, table)
    guard let condition = using(first).first else {
      return "its leading column is \(name), and the query has no condition on that column"
    }
    return mismatch(condition, first, named: name, table)
  }

  func missingPredicate(of index: IndexDefinition, _ node: PlanNode, _ table: ScannedTable)
    -> String
  {
    let predicate = index.predicate.flatMap { table.byColumn($0.bound) }
    return "it is a partial index, and the query does not imply its predicate"
      + (predicate.map { " " + last.text(of: [$0], at: node, session) } ?? "")
  }

  func name(of key: IndexDefinition.Key, _ node: PlanNode, _ table: ScannedTable) -> String {
    key.attribute.map { table.relation.columns[$0].name }
      ?? table.byColumn(key.bound).map { last.text(of: [$0], at: node, session) }
      ?? "an expression"
  }

  /// Why reading this fraction of a table through an index is not worthwhile.
  func cause(share: Double, _ size: TableSize) -> String {
    if size.rows <= Self.smallRowCountMax { return "the table is small" }
    guard share >= Self.highSelectivityMin else {
      return "the planner estimated that it would not be faster"
    }
    return "the condition is not selective "
      + "(an estimated \(PlanText.integerText(share * 100))% of the rows)"
  }

  /// Why an index that can serve the conditions lost to the sequential scan.
  private func cost(of path: IndexPath, _ node: PlanNode, _ relation: Relation) -> String {
    guard planner.settings.allowsIndexScan else { return "enable_indexscan is off" }
    let (used, size) = (path.used(of: node.detail.filter), planner.tableSize(relation))
    let share = path.prefixes.reduce(planner.selectivity(used)) { $0 * $1.selectivity(planner) }
    let price = planner.settings.indexScan(
      size, share: share,
      correlation: path.index.keys[0].attribute.map { correlation(relation, $0) } ?? 0,
      conditionCount: used.count, filterCount: node.detail.filter.count - used.count,
      isIndexOnly: false)
    let cause = cause(share: share, size)
    guard price.total > node.facts.cost else { return cause }
    return "\(cause); an index scan would cost \(PlanText.cost(price.total)), and the sequential "
      + "scan costs \(PlanText.cost(node.facts.cost))"
  }

  /// Why a condition on an index's leading key cannot be looked up in it.
  private func mismatch(
    _ condition: BoundExpression, _ key: IndexDefinition.Key, named name: String,
    _ table: ScannedTable
  ) -> String {
    if let match = condition.patternMatch, table.isKey(match.subject, key) {
      return reason(match.pattern, match.syntax, key, table)
    }
    guard key.attribute != nil else {
      return "it indexes \(name), and the query does not compare that expression with a value"
    }
    if case .or(let arms) = condition {
      // A short IN list arrives as an OR, which a bitmap scan could serve.
      guard arms.allSatisfy({ table.comparison($0, key) != nil }) else {
        return "the index cannot be used for every branch of the OR"
      }
      return planner.tableSize(table.relation).rows <= Self.smallRowCountMax
        ? "the table is small" : "the planner estimated that it would not be faster"
    }
    let other =
      "a B+tree is used only if \(name) is tested with =, <, <=, >, >=, IN, IS NULL or a prefix"
    guard case .call(let call) = condition, call.isOperator, call.arguments.count == 2 else {
      return other
    }
    let columns = Set(key.bound.columns.compactMap(table.column))
    guard let side = call.arguments.first(where: { !$0.columns.isDisjoint(with: columns) }) else {
      return other
    }
    switch side.withoutRelabeling {
    case .column: break
    case .cast(_, let type, _):
      return "the condition casts \(name) to \(session.access.displayName(of: type)), and the "
        + "index stores the original values"
    case .call(let inner):
      return "the condition applies \(inner.isOperator ? inner.name : inner.name + "()") to "
        + "\(name); that requires an expression index"
    default: return "the condition uses \(name) inside an expression"
    }
    if call.arguments.allSatisfy({ !$0.columns.isDisjoint(with: table.columnIDs) }) {
      return "the condition compares \(name) with a value from the same row"
    }
    return ["=", "<", "<=", ">", ">="].contains(call.name)
      ? "\(name) is compared with a correlated subquery, a volatile value or another type" : other
  }

  /// Why a pattern does not limit the scan of a B+tree to a range.
  private func reason(
    _ pattern: BoundExpression, _ syntax: PatternPrefix.Syntax, _ key: IndexDefinition.Key,
    _ table: ScannedTable
  ) -> String {
    guard table.isKnownAtStart(pattern) else { return "the pattern may differ for each row" }
    if case .text(let bytes)? = planner.knownValue(pattern),
      PatternPrefix(bytes, syntax).text.isEmpty
    {
      if syntax != .regularExpression, bytes.first.map("%_".utf8.contains) == true {
        return "the pattern starts with a wildcard, so there is no prefix to look up"
      }
      return syntax == .caselessLike
        ? "ILIKE matches both cases of a letter, so its matches are not one key range"
        : "the pattern has no fixed prefix to look up"
    }
    guard key.storedType.comparedAs.isCollated else { return "the pattern is NULL" }
    return "its collation does not keep values with the same prefix together; an index with "
      + "text_pattern_ops would"
  }
}
