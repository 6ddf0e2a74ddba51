import DateTime

/// Selectivity estimation.
///
/// **Source:** PostgreSQL 15, `selfuncs.h` and `clausesel.c`, for the defaults without statistics.
extension Planner {
  enum DefaultEstimate {
    static let equality = 0.005
    static let inequality = 1.0 / 3
    static let pattern = 0.05
    /// Containment, a text search, or a pattern that is not known yet.
    static let match = 0.005
    static let range = 0.005
    static let other = 1.0 / 3
    static let arrayLength = 10
  }

  /// The statistics for an expression that is a table column, possibly cast; otherwise nil.
  func statistics(of expression: BoundExpression) -> ColumnStatistics? {
    switch expression {
    case .column(let id, _):
      guard let origin = origins[id] else { return nil }
      return tableStatistics(origin.relation)?.columns[origin.attribute]
    case .cast(let operand, _, _): return statistics(of: operand)
    case .call, .coalesce, .subscripts: return statistics(ofIndexed: expression)
    default: return nil
    }
  }

  /// The statistics of an expression that is an index key of an analyzed table, as in PostgreSQL.
  private func statistics(ofIndexed expression: BoundExpression) -> ColumnStatistics? {
    let ids = expression.columns.sorted()
    guard let table = ids.first.flatMap({ origins[$0]?.relation }),
      ids.allSatisfy({ origins[$0]?.relation == table }), session.shardMap == nil,
      let relation = session.catalog.relation(table),
      let heap = session.database.heaps[relation.heap],
      session.database.statistics.requested(heap.id) != nil
    else { return nil }
    func stored(_ part: BoundExpression) -> BoundExpression {
      guard case .column(let id, let type) = part else { return part.mapChildren { stored($0) } }
      return .column(origins[id]?.attribute ?? -1, type)
    }
    for index in relation.indexes.compactMap(session.catalog.index)
    where index.predicate == nil && index.isSearchable {
      guard
        let position = index.keys.firstIndex(where: {
          $0.attribute == nil && $0.bound.matches(stored(expression))
        }),
        !expression.callsUserFunction, let base = tableStatistics(table)
      else { continue }
      return session.database.statistics.key(position, of: index.storage, beside: base) {
        let compiler = ExpressionCompiler(relation.liveColumns.map(\.index), self)
        return TableSampler(
          relation: relation, heap: heap, visibility: session.visibility(), now: 0
        )
        .statistics(as: expression.type.id.base) {
          try? compiler.compile(index.keys[position].bound).evaluate($0, session.plainContext())
        }
      }
    }
    return nil
  }

  func tableStatistics(_ id: ObjectID) -> TableStatistics? {
    if let known = knownStatistics[id] { return known }
    let found = currentStatistics(id)
    knownStatistics[id] = found
    return found
  }

  /// Set by `\judge`, whose small samples must get the plans of large tables.
  var assumesLargeTables: Bool { session.settings.values["loupe.large_tables"] == "on" }

  private func currentStatistics(_ id: ObjectID) -> TableStatistics? {
    guard !assumesLargeTables, let relation = session.catalog.relation(id),
      case let database = session.estimatedDatabase(of: relation.heap),
      let heap = database.heaps[relation.heap], database.remote?.rowCount(of: heap.id) == nil
    else { return nil }
    guard session.catalog.autovacuums(relation) else {
      return database.statistics.withoutSampling(heap.id)
    }
    let manager = database.transactions
    let visibility =
      database === session.database
      ? session.visibility()
      : Visibility(manager: manager, snapshot: manager.takeSnapshot(), transactionID: 0, command: 0)
    return database.statistics.current(
      relation, heap, visibility, now: session.evaluation.statementTime)
  }

  /// The fraction of rows that satisfy all conditions. A lower and an upper bound on one column are
  /// estimated together as a range, because they are not independent.
  func selectivity(_ conditions: [BoundExpression]) -> Double {
    var result = 1.0
    var ranges: [(column: ColumnID, isLower: Bool, share: Double)] = []
    for condition in conditions.flatMap(\.conjuncts) {
      let share = selectivity(condition)
      guard let end = rangeBound(condition) else {
        result *= share
        continue
      }
      let other = ranges.firstIndex { $0.column == end.column && $0.isLower != end.isLower }
      guard let other else {
        ranges.append((end.column, end.isLower, share))
        continue
      }
      let nulls = statistics(of: .column(end.column, .unknown))?.nullFraction ?? 0
      let before = ranges.remove(at: other).share
      let isKnown = before != DefaultEstimate.inequality || share != DefaultEstimate.inequality
      result *= isKnown ? max(before + share - 1 + nulls, 0.0001) : DefaultEstimate.range
    }
    return ranges.reduce(result) { $0 * $1.share }
  }

  /// Matches an inequality between a column that has statistics and a constant or outer value.
  private func rangeBound(_ condition: BoundExpression) -> (column: ColumnID, isLower: Bool)? {
    guard case .call(let call) = condition, call.isOperator, call.arguments.count == 2,
      ["<", "<=", ">", ">="].contains(call.name)
    else { return nil }
    let isUpper = call.name.hasPrefix("<")
    if case .column(let id, let type) = call.arguments[0].withoutRelabeling,
      statistics(of: .column(id, type)) != nil,
      call.arguments[1].isFixed || isOuterValue(call.arguments[1])
    {
      return (id, !isUpper)
    }
    if case .column(let id, let type) = call.arguments[1].withoutRelabeling,
      statistics(of: .column(id, type)) != nil,
      call.arguments[0].isFixed || isOuterValue(call.arguments[0])
    {
      return (id, isUpper)
    }
    return nil
  }

  func selectivity(_ condition: BoundExpression) -> Double {
    switch condition {
    case .constant(.bool(let flag), _): return flag ? 1 : 0
    case .and(let parts): return selectivity(parts)
    case .or(let parts): return 1 - parts.reduce(1) { $0 * (1 - selectivity($1)) }
    case .not(let operand): return 1 - selectivity(operand)
    case .isNull(let operand, let isNegated):
      var share = statistics(of: operand)?.nullFraction ?? 0.005
      for side in nullExtended where !side.columns.isDisjoint(with: operand.columns) {
        share += (1 - share) * side.share
      }
      return isNegated ? 1 - share : share
    case .call(let call) where call.arguments.count == 2:
      return matchSelectivity(call)
        ?? (call.isOperator ? selectivity(of: call) : DefaultEstimate.other)
    case .quantified(let quantified):
      guard !quantified.isAll, let count = length(of: quantified.array) else { return 0.5 }
      let found = statistics(of: quantified.left)
      // The listed values may be far more common than the average one.
      if let found, !found.mostCommon.isEmpty, count <= 100, quantified.call.name == "=",
        found.type != .date, found.type != .timestamp, found.type != .timestamptz,
        case .array(let list)? = constant(quantified.array)
      {
        return min(1, list.elements.reduce(0) { $0 + found.selectivity(equalTo: $1) })
      }
      return min(1, (found?.equalitySelectivity ?? DefaultEstimate.equality) * Double(count))
    case .column: return statistics(of: condition)?.selectivity(equalTo: .bool(true)) ?? 0.5
    case .isTruth(let operand, let flag?, let isNegated):
      guard case .column = operand, let found = statistics(of: operand) else {
        return DefaultEstimate.other
      }
      let share = found.selectivity(equalTo: .bool(flag))
      return isNegated ? 1 - share : share
    case .subquery: return 0.5
    default: return DefaultEstimate.other
    }
  }

  /// - Returns: nil if the array varies from row to row.
  func length(of array: BoundExpression) -> Int? {
    if case .array(let elements, _, _) = array { return elements.count }
    if case .array(let value)? = constant(array) { return value.elements.count }
    return array.isFixed || array.hasSubquery ? DefaultEstimate.arrayLength : nil
  }

  private func selectivity(of call: BoundCall) -> Double {
    var left = call.arguments[0]
    var right = call.arguments[1]
    var name = call.name
    if statistics(of: left) == nil, statistics(of: right) != nil {
      swap(&left, &right)
      name = ["<": ">", ">": "<", "<=": ">=", ">=": "<="][name] ?? name
    }
    let found = statistics(of: left)
    switch name {
    case "=", "<>":
      var share = found?.equalitySelectivity ?? DefaultEstimate.equality
      if let found, let value = constant(right, comparedWith: found) {
        share = found.selectivity(equalTo: value)
      } else if let other = statistics(of: right), let found {
        share = 1 / max(found.distinctCount, other.distinctCount, 1)
      }
      return name == "=" ? share : max(0, 1 - share)
    case "<", "<=", ">", ">=":
      guard let found, let value = constant(right, comparedWith: found), !value.isNull else {
        return DefaultEstimate.inequality
      }
      let below = found.selectivity(below: value)
      let equal = found.selectivity(equalTo: value)
      return switch name {
      case "<": below
      case "<=": min(1, below + equal)
      case ">": max(0, 1 - found.nullFraction - below - equal)
      default: max(0, 1 - found.nullFraction - below)
      }
    case "~~", "~~*", "!~~", "!~~*":
      var share = DefaultEstimate.pattern
      if let found, case .text(let pattern)? = constant(right) {
        share =
          PatternSelectivity(
            statistics: found, pattern: pattern, ignoresCase: name.hasSuffix("*")
          ).selectivity() ?? share
      }
      return name.hasPrefix("!") ? max(0, 1 - (found?.nullFraction ?? 0) - share) : share
    case "~": return DefaultEstimate.pattern
    case "!~": return 1 - DefaultEstimate.pattern
    default: return DefaultEstimate.other
    }
  }

  /// A constant in the unit of a column's statistics, which differs between dates and timestamps.
  private func constant(_ expression: BoundExpression, comparedWith column: ColumnStatistics)
    -> SQLValue?
  {
    let value = constant(expression)
    guard case .int(let number)? = value else { return value }
    switch (expression.type.id, column.type) {
    case (.timestamp, .date), (.timestamptz, .date):
      return .int(Calendar.floorDivide(number, Calendar.microsecondsPerDay).quotient)
    case (.date, .timestamp), (.date, .timestamptz):
      return .int(Int64(clamping: Int128(number) * Int128(Calendar.microsecondsPerDay)))
    default: return value
    }
  }

  /// The value of a constant expression, if it is known at plan time.
  func constant(_ expression: BoundExpression) -> SQLValue? {
    if case .constant(let value, _) = expression { return value }
    guard expression.isFixed, !expression.contains(where: \.isParameter),
      let evaluator = try? ExpressionCompiler([], self).compile(expression)
    else { return nil }
    return try? evaluator.value([], session.plainContext())
  }

  /// Estimates the number of distinct key combinations among `rows` rows.
  func distinctCount(_ keys: [BoundExpression], among rows: Double) -> Double {
    var count = 1.0
    for key in keys {
      let guess = key.isFixed ? 1 : isSystemKey(key) ? rows : max(1, rows / 10)
      // A column that is always NULL has no values, but forms one group.
      count *= max(1, statistics(of: key)?.distinctCount ?? guess)
    }
    return max(1, min(count, rows))
  }
}

extension BoundExpression {
  var isParameter: Bool { if case .parameter = self { true } else { false } }
}
