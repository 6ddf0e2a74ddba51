/// The conditions that an index can apply: equalities on its leading keys, then a range on the
/// next.
struct IndexPath {
  /// A limit on the keys after the equalities. A row comparison has several values.
  struct Bound {
    var values: [BoundExpression]
    /// Whether this is the start bound in index order, which may be descending.
    var isStart: Bool
    var isInclusive: Bool
  }

  /// An equality condition on an index key.
  enum Equality {
    case value(BoundExpression)
    /// The key must equal one of an array's elements.
    case anyOf(BoundExpression)
    /// `key IS NULL`, which many rows can satisfy even in a unique index.
    case null

    var expression: BoundExpression {
      switch self {
      case .value(let value), .anyOf(let value): value
      case .null: .constant(.null, .unknown)
      }
    }
  }

  var index: IndexDefinition
  var equal: [Equality] = []
  var bounds: [Bound] = []
  /// The positions of the conditions that the index covers.
  var covered: Set<Int> = []
  /// The covered conditions that only narrow the range and must be rechecked for each row.
  var rechecked: Set<Int> = []
  /// The covered conditions that a partial index's predicate implies and its keys do not test.
  var implied: Set<Int> = []
  /// The patterns whose prefixes are among ``bounds``. Their conditions are not covered.
  var prefixes: [PrefixRange] = []
  /// Whether the key after the equalities must be non-NULL.
  var excludesNulls = false
  /// Whether the index is scanned backward.
  var isBackward = false
  /// On a gateway, the rows to fetch first if a LIMIT may stop the scan; nil to fetch all at once.
  var firstRowCount: Int?

  /// The number of comparisons for each index entry. A partial index's predicate needs none.
  var keyTestCount: Int { covered.subtracting(implied).count + 2 * prefixes.count }

  /// The covered conditions that the index's keys test.
  func used(of conditions: [BoundExpression]) -> [BoundExpression] {
    covered.subtracting(implied).sorted().map { conditions[$0] }
  }

  /// The conditions that EXPLAIN shows as `Index Cond`.
  func searched(of conditions: [BoundExpression]) -> [BoundExpression] {
    used(of: conditions).map(\.asIndexCondition) + prefixes.flatMap(\.conditions)
  }

  /// The positions of the conditions that limit the scan.
  var served: Set<Int> { covered.union(prefixes.map(\.position)) }

  /// Whether only patterns that are not known yet limit the scan, so it may read the whole index.
  var dependsOnPatterns: Bool {
    equal.isEmpty && !prefixes.isEmpty && bounds.count == 2 * prefixes.count
      && prefixes.allSatisfy { $0.known == nil }
  }

  /// The fraction of the table's rows that the scan reads from the index.
  func selectivity(_ conditions: [BoundExpression], _ planner: Planner) -> Double {
    prefixes.reduce(planner.selectivity(covered.sorted().map { conditions[$0] })) {
      $0 * $1.selectivity(planner)
    }
  }

  /// Whether the scan returns at most one row.
  var isUnique: Bool {
    index.isUnique && equal.count == index.keys.count
      && equal.allSatisfy { if case .value = $0 { true } else { false } }
  }

  var hasConditions: Bool { !equal.isEmpty || !bounds.isEmpty || excludesNulls }

  /// Whether rows come in index order, which requires a single contiguous range (no `= ANY`).
  var isOrdered: Bool {
    equal.allSatisfy { if case .anyOf = $0 { false } else { true } }
  }

  /// A path for each index that can apply at least one condition.
  static func all(
    _ table: ScannedTable, _ conditions: [BoundExpression], outer: [BoundExpression] = []
  ) -> [IndexPath] {
    table.indexes.compactMap { index in
      guard let path = path(index, table, conditions, outer: outer), path.hasConditions else {
        return nil
      }
      return path
    }
  }

  /// Matches conditions to an index, possibly none of them. Returns nil for a partial index whose
  /// predicate is not implied.
  static func path(
    _ index: IndexDefinition, _ table: ScannedTable, _ conditions: [BoundExpression],
    outer: [BoundExpression] = []
  ) -> IndexPath? {
    guard let implied = table.conditions(implying: index, among: conditions, outer: outer) else {
      return nil
    }
    var path = IndexPath(index: index, implied: implied)
    for key in index.keys {
      guard let term = path.matchEquality(key, table, conditions) else {
        path.matchRange(table, conditions)
        break
      }
      path.equal.append(term)
    }
    guard !index.servesOnlyEquality || path.equal.count == index.keys.count else { return nil }
    path.implied.subtract(path.covered)
    path.covered.formUnion(path.implied)
    return path
  }

  /// Finds a `key = value` or `key = ANY (array)` condition and marks it as covered.
  private mutating func matchEquality(
    _ key: IndexDefinition.Key, _ table: ScannedTable, _ conditions: [BoundExpression]
  ) -> Equality? {
    var array: (position: Int, value: BoundExpression)?
    for (position, condition) in conditions.enumerated() {
      if let term = table.comparison(condition, key), term.symbol == "=" {
        covered.insert(position)
        return .value(term.value)
      }
      if !index.servesOnlyEquality, table.isNullTest(condition, key, isNegated: false) {
        covered.insert(position)
        return .null
      }
      if array == nil, let value = table.membership(condition, key) { array = (position, value) }
    }
    guard let array else { return nil }
    covered.insert(array.position)
    return .anyOf(array.value)
  }

  private mutating func matchRange(_ table: ScannedTable, _ conditions: [BoundExpression]) {
    let key = index.keys[equal.count]
    for (position, condition) in conditions.enumerated() {
      if table.isNullTest(condition, key, isNegated: true) {
        excludesNulls = true
      } else if let term = table.comparison(condition, key), term.symbol != "=" {
        bounds.append(
          Bound(
            values: [term.value], isStart: term.symbol.hasPrefix(">") != key.isDescending,
            isInclusive: term.symbol.hasSuffix("=")))
      } else if let row = table.rowComparison(condition, index.keys[equal.count...]) {
        bounds.append(
          Bound(values: row.values, isStart: row.isGreater != key.isDescending, isInclusive: true))
        rechecked.insert(position)
      } else if case let loose = table.looseBounds(condition, key), !loose.isEmpty {
        bounds += loose.map {
          Bound(values: [$0.value], isStart: $0.isLower != key.isDescending, isInclusive: true)
        }
        rechecked.insert(position)
      } else {
        if let range = PrefixRange(condition, at: position, key, table) { add(range, of: key) }
        continue
      }
      covered.insert(position)
    }
  }

  private mutating func add(_ range: PrefixRange, of key: IndexDefinition.Key) {
    prefixes.append(range)
    bounds.append(Bound(values: [range.lower], isStart: !key.isDescending, isInclusive: true))
    bounds.append(Bound(values: [range.upper], isStart: key.isDescending, isInclusive: false))
  }

  /// The sort order of the scan's output, up to the first key that its columns cannot express.
  func order(_ table: ScannedTable) -> [SortTerm] {
    guard isOrdered else { return [] }
    var terms: [SortTerm] = []
    for key in index.keys.dropFirst(equal.count) {
      guard let expression = table.byColumn(key.bound),
        key.storedType.comparedAs == key.bound.type.comparedAs
      else { break }
      terms.append(
        SortTerm(
          expression: expression, isDescending: key.isDescending != isBackward,
          nullsFirst: key.nullsFirst != isBackward))
    }
    return terms
  }

  /// The key columns that equality conditions hold constant.
  func fixed(_ table: ScannedTable) -> [BoundExpression] {
    guard isOrdered else { return [] }
    return index.keys.prefix(equal.count).compactMap { table.byColumn($0.bound) }
  }
}

extension IndexDefinition {
  /// Whether it has every row whose first key is not NULL, so that any equality can use it.
  var hasEveryKey: Bool {
    predicate?.bound.matches(.isNull(keys[0].bound, isNegated: true)) ?? true
  }

  /// Whether the planner can look up keys in this index as in a B+tree.
  var isSearchable: Bool {
    method == "btree" || method == "hash"
      || !exclusion.isEmpty && exclusion.allSatisfy { $0.symbol == "=" }
  }

  /// A hash or exclusion index is stored as a B+tree, but like PostgreSQL's it has no order.
  var servesOnlyEquality: Bool { isSearchable && method != "btree" }
}
