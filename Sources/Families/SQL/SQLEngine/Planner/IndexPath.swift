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

    var expression: BoundExpression {
      switch self {
      case .value(let value), .anyOf(let value): value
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
  /// Whether the key after the equalities must be non-NULL.
  var excludesNulls = false
  /// Whether the index is scanned backward.
  var isBackward = false

  /// The conditions that EXPLAIN shows as `Index Cond`.
  func used(of conditions: [BoundExpression]) -> [BoundExpression] {
    covered.subtracting(implied).sorted().map { conditions[$0] }
  }

  /// Whether the scan returns at most one row.
  var isUnique: Bool {
    index.isUnique && equal.count == index.keys.count
      && equal.allSatisfy { if case .value = $0 { true } else { false } }
  }

  var hasConditions: Bool { !equal.isEmpty || !bounds.isEmpty || excludesNulls }

  /// Whether rows come in index order, which requires a single contiguous range (no `= ANY`).
  var isOrdered: Bool {
    equal.allSatisfy { if case .value = $0 { true } else { false } }
  }

  /// A path for each index that can apply at least one condition.
  static func all(_ table: ScannedTable, _ conditions: [BoundExpression]) -> [IndexPath] {
    table.indexes.compactMap { index in
      guard let path = path(index, table, conditions), path.hasConditions else { return nil }
      return path
    }
  }

  /// Matches conditions to an index, possibly none of them. Returns nil for a partial index whose
  /// predicate is not implied.
  static func path(
    _ index: IndexDefinition, _ table: ScannedTable, _ conditions: [BoundExpression]
  ) -> IndexPath? {
    var path = IndexPath(index: index)
    if let predicate = index.predicate {
      for part in predicate.bound.conjuncts {
        guard let position = conditions.firstIndex(where: { table.byAttribute($0).matches(part) })
        else { return nil }
        path.implied.insert(position)
      }
    }
    for key in index.keys {
      guard let term = path.matchEquality(key, table, conditions) else {
        path.matchRange(table, conditions)
        break
      }
      path.equal.append(term)
    }
    // A hash index is stored as a B+tree, but like PostgreSQL's it serves only equality.
    guard index.method != "hash" || path.equal.count == index.keys.count else { return nil }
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
      if array == nil, let value = table.membership(condition, key) { array = (position, value) }
    }
    guard let array else { return nil }
    covered.insert(array.position)
    return .anyOf(array.value)
  }

  private mutating func matchRange(_ table: ScannedTable, _ conditions: [BoundExpression]) {
    let key = index.keys[equal.count]
    for (position, condition) in conditions.enumerated() {
      if table.excludesNulls(condition, key) {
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
      } else {
        continue
      }
      covered.insert(position)
    }
  }

  /// The sort order of the scan's output, up to the first key that its columns cannot express.
  func order(_ table: ScannedTable) -> [SortTerm] {
    guard isOrdered else { return [] }
    var terms: [SortTerm] = []
    for key in index.keys.dropFirst(equal.count) {
      guard let expression = table.byColumn(key.bound) else { break }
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
  /// Whether the planner can use an index of this access method.
  var isSearchable: Bool { method == "btree" || method == "hash" && exclusion.isEmpty }
}
