/// How an index narrows a scan: equalities on its first keys, then a range on the next.
struct IndexPath {
  /// A limit on the keys after the equalities. A row comparison has several values.
  struct Bound {
    var values: [BoundExpression]
    /// Whether the range starts here in the order of the index, which may be descending.
    var isStart: Bool
    var isInclusive: Bool
  }

  /// What a key has to equal.
  enum Equality {
    case value(BoundExpression)
    /// One of an array's elements.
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
  /// Places of the conditions that the index serves.
  var covered: Set<Int> = []
  /// Those of them that only narrow the range, so each row must still be tested.
  var rechecked: Set<Int> = []
  /// Those of them that a partial index demands and its keys do not see to.
  var implied: Set<Int> = []
  /// The key behind the equalities is not NULL.
  var excludesNulls = false
  /// Read from its end.
  var isBackward = false

  /// The conditions that stand under `Index Cond`.
  func used(of conditions: [BoundExpression]) -> [BoundExpression] {
    covered.subtracting(implied).sorted().map { conditions[$0] }
  }

  /// Whether it finds one row at most.
  var isUnique: Bool {
    index.isUnique && equal.count == index.keys.count
      && equal.allSatisfy { if case .value = $0 { true } else { false } }
  }

  var hasConditions: Bool { !equal.isEmpty || !bounds.isEmpty || excludesNulls }

  /// Only stretches that follow each other keep the order of the index.
  var isOrdered: Bool {
    equal.allSatisfy { if case .value = $0 { true } else { false } }
  }

  /// The paths of all indexes that serve some condition.
  static func all(_ table: ScannedTable, _ conditions: [BoundExpression]) -> [IndexPath] {
    table.indexes.compactMap { index in
      guard let path = path(index, table, conditions), path.hasConditions else { return nil }
      return path
    }
  }

  /// What an index makes of conditions, which may be nothing; nil for a partial index that may not
  /// hold all rows.
  static func path(
    _ index: IndexDefinition, _ table: ScannedTable, _ conditions: [BoundExpression]
  ) -> IndexPath? {
    var path = IndexPath(index: index)
    if let predicate = index.predicate {
      for part in predicate.bound.conjuncts {
        guard let place = conditions.firstIndex(where: { table.byAttribute($0).matches(part) })
        else { return nil }
        path.implied.insert(place)
      }
    }
    for key in index.keys {
      guard let term = path.takeEquality(key, table, conditions) else {
        path.takeRange(table, conditions)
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

  /// `key = value`, or `key = ANY (array)`.
  private mutating func takeEquality(
    _ key: IndexDefinition.Key, _ table: ScannedTable, _ conditions: [BoundExpression]
  ) -> Equality? {
    var array: (place: Int, value: BoundExpression)?
    for (place, condition) in conditions.enumerated() {
      if let term = table.comparison(condition, key), term.symbol == "=" {
        covered.insert(place)
        return .value(term.value)
      }
      if array == nil, let value = table.membership(condition, key) { array = (place, value) }
    }
    guard let array else { return nil }
    covered.insert(array.place)
    return .anyOf(array.value)
  }

  private mutating func takeRange(_ table: ScannedTable, _ conditions: [BoundExpression]) {
    let key = index.keys[equal.count]
    for (place, condition) in conditions.enumerated() {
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
        rechecked.insert(place)
      } else {
        continue
      }
      covered.insert(place)
    }
  }

  /// The order in which it gives rows, as far as the scan's columns can say it.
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

  /// Columns of which it knows that they are the same in all rows.
  func fixed(_ table: ScannedTable) -> [BoundExpression] {
    guard isOrdered else { return [] }
    return index.keys.prefix(equal.count).compactMap { table.byColumn($0.bound) }
  }
}

extension IndexDefinition {
  /// Whether the planner can use an index of this access method.
  var isSearchable: Bool { method == "btree" || method == "hash" && exclusion.isEmpty }
}
