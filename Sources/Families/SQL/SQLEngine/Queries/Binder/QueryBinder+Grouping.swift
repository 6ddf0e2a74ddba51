import EngineAPI
import SQLSyntax

/// A bound GROUP BY clause: the key expressions and the grouping sets.
struct BoundGrouping {
  var keys: [BoundExpression] = []
  /// The key indexes of each grouping set; nil for a single set of all keys.
  var sets: [[Int]]?
}

extension QueryBinder {
  /// - Returns: nil if there is no GROUP BY clause.
  func bindGroupBy(_ clause: GroupByClause?, _ items: [Item], _ syntax: [SelectItem])
    throws(EngineError) -> BoundGrouping?
  {
    guard let clause else { return nil }
    var grouping = BoundGrouping()
    var sets: [[Int]] = [[]]
    var isPlain = true
    for element in clause.elements {
      if case .expression = element {} else { isPlain = false }
      let choices = try bindElement(element, items, &grouping)
      guard sets.count * choices.count <= 4096 else {
        throw .sql(.tooManyColumns, "too many grouping sets present (maximum 4096)")
      }
      sets = sets.flatMap { set in
        choices.map { choice in set + choice.filter { !set.contains($0) } }
      }
    }
    if clause.isDistinct {
      var seen: Set<Set<Int>> = []
      sets = sets.filter { seen.insert(Set($0)).inserted }
    }
    if !isPlain { grouping.sets = sets }
    return grouping
  }

  private func bindElement(
    _ element: GroupingElement, _ items: [Item], _ grouping: inout BoundGrouping
  ) throws(EngineError) -> [[Int]] {
    switch element {
    case .expression(let expression):
      return [try bindKeys(expression, items, &grouping)]
    case .empty: return [[]]
    case .rollup(let parts):
      var prefix: [Int] = []
      var sets: [[Int]] = [[]]
      for part in parts {
        prefix += try bindKeys(part, items, &grouping)
        sets.append(prefix)
      }
      return sets.reversed()
    case .cube(let parts):
      guard parts.count <= 12 else {
        throw .sql(.tooManyColumns, "CUBE is limited to 12 elements")
      }
      var sets: [[Int]] = [[]]
      for part in parts {
        let keys = try bindKeys(part, items, &grouping)
        sets = sets.flatMap { [$0 + keys, $0] }
      }
      return sets
    case .sets(let elements):
      var sets: [[Int]] = []
      for inner in elements { sets += try bindElement(inner, items, &grouping) }
      return sets
    }
  }

  private func bindKeys(
    _ expression: Expression, _ items: [Item], _ grouping: inout BoundGrouping
  ) throws(EngineError) -> [Int] {
    if case .row(let parts, isExplicit: false) = expression.kind {
      var keys: [Int] = []
      for part in parts { keys += try bindKeys(part, items, &grouping) }
      return keys
    }
    let bound = try bindKey(expression, items)
    if let index = grouping.keys.firstIndex(where: { $0.matches(bound) }) { return [index] }
    if bound.type.id == .json {
      throw .sql(
        .undefinedFunction, "could not identify an equality operator for type json",
        at: expression.span)
    }
    try binder.coercion.requireCollation(of: bound.type, at: expression.span)
    grouping.keys.append(bound)
    return [grouping.keys.count - 1]
  }

  private func bindKey(_ expression: Expression, _ items: [Item]) throws(EngineError)
    -> BoundExpression
  {
    var found: BoundExpression?
    if let index = try position(of: expression, count: items.count, "GROUP BY") {
      found = items[index].expression
    } else if expression.isPlainName, case .column(let reference) = expression.kind,
      !level.source.columns.contains(where: { $0.name == reference.column.text })
    {
      let named = items.filter { $0.name == reference.column.text }
      if named.count > 1,
        !named.dropFirst().allSatisfy({ $0.expression.matches(named[0].expression) })
      {
        throw .sql(
          .ambiguousColumn, "GROUP BY \"\(reference.column.text)\" is ambiguous",
          at: expression.span)
      }
      found = named.first?.expression
    }
    guard let found else {
      return try inClause(.groupBy) { () throws(EngineError) in
        try binder.coercion.resolvingUnknown(try binder.bind(expression))
      }
    }
    let aggregates = Set(level.aggregates.map(\.id))
    if !found.columns.isDisjoint(with: aggregates) {
      throw .sql(
        .groupingError, "aggregate functions are not allowed in GROUP BY", at: expression.span)
    }
    if !found.columns.isDisjoint(with: Set(level.windows.map(\.id))) {
      throw .sql(
        .windowingError, "window functions are not allowed in GROUP BY", at: expression.span)
    }
    return try binder.coercion.resolvingUnknown(found)
  }
}

/// Rewrites the expressions above an aggregation: group keys become its output columns, and
/// references to ungrouped columns are errors.
final class GroupingRewrite {
  private let binder: Binder
  private var keys: BoundGrouping
  private var keyIDs: [ColumnID]
  private let sources: Set<ColumnID>
  private var groupings: [(id: ColumnID, keys: [Int])] = []

  init(binder: Binder, keys: BoundGrouping) {
    self.binder = binder
    self.keys = keys
    keyIDs = keys.keys.map { _ in binder.newColumn() }
    sources = binder.level.sourceColumns.union(binder.level.expandedSets)
  }

  func apply(
    to items: inout [QueryBinder.Item], _ having: inout BoundExpression?, _ terms: inout [SortTerm],
    _ onKeys: inout [BoundExpression]
  ) throws(EngineError) {
    let change: (BoundExpression) throws(EngineError) -> BoundExpression = {
      (expression) throws(EngineError) in try self.rewritten(expression)
    }
    for index in items.indices {
      items[index].expression = try rewrittenItem(items[index].expression)
    }
    if let condition = having { having = try change(condition) }
    for index in terms.indices {
      terms[index].expression = try rewrittenItem(terms[index].expression)
    }
    for index in onKeys.indices { onKeys[index] = try change(onKeys[index]) }
    let level = binder.level
    for index in level.windows.indices { try level.windows[index].map(change) }
    for index in level.sets.indices {
      level.sets[index].expression = try change(level.sets[index].expression)
    }
    for grouping in level.groupings {
      var indices: [Int] = []
      for argument in grouping.arguments {
        guard let index = keys.keys.firstIndex(where: { $0.matches(argument) }) else {
          throw .sql(
            .groupingError,
            "arguments to GROUPING must be grouping expressions of the associated query level")
        }
        indices.append(index)
      }
      groupings.append((grouping.id, indices))
    }
  }

  func node(over input: LogicalPlan, calls: [AggregateCall]) -> AggregateNode {
    AggregateNode(
      input: input,
      keys: zip(keyIDs, keys.keys).map { LogicalPlan.Computed(id: $0, expression: $1) },
      sets: keys.sets, calls: calls, groupings: groupings)
  }

  /// A select item or sort key that is a constant group key is NULL in sets that omit the key.
  /// Inside a larger expression, the constant keeps its value.
  private func rewrittenItem(_ item: BoundExpression) throws(EngineError) -> BoundExpression {
    guard keys.sets != nil, case .constant = item,
      case let typed = try binder.coercion.resolvingUnknown(item),
      let index = keys.keys.firstIndex(where: typed.matches)
    else { return try rewritten(item) }
    return .column(keyIDs[index], typed.type)
  }

  /// Groups by a value that the other keys determine.
  private func addKey(_ expression: BoundExpression) -> BoundExpression {
    let index = keys.keys.count
    keys.keys.append(expression)
    keyIDs.append(binder.newColumn())
    if let sets = keys.sets { keys.sets = sets.map { $0 + [index] } }
    return .column(keyIDs[index], expression.type)
  }

  private func rewritten(_ expression: BoundExpression) throws(EngineError) -> BoundExpression {
    if let index = keys.keys.firstIndex(where: { $0.matches(expression) }) {
      if case .constant = expression {
      } else {
        return .column(keyIDs[index], expression.type)
      }
    }
    if case .column(let id, _) = expression, sources.contains(id) {
      guard isFunctionallyDependent(id) else {
        let span = binder.level.columnSpans.first { $0.id == id }?.span
        throw .mustBeGrouped(binder.describe(id), at: span ?? .none)
      }
      return addKey(expression)
    }
    // A whole-row reference tests the row version to recognize a null-extended row.
    if case .isNull(.column(let id, _), _) = expression,
      let table = binder.level.source.tables.first(where: { $0.version == id })
    {
      guard isFunctionallyDependent(id) else { throw .mustBeGrouped("\(table.alias).*", at: .none) }
      return addKey(expression)
    }
    return try expression.mapChildren { (part) throws(EngineError) in try self.rewritten(part) }
  }

  /// Whether the column is functionally dependent: its table's primary key is in every set.
  private func isFunctionallyDependent(_ id: ColumnID) -> Bool {
    let common = keys.keys.indices.filter { key in (keys.sets ?? []).allSatisfy { $0.contains(key) }
    }
    let grouped = common.compactMap { key -> ColumnID? in
      if case .column(let id, _) = keys.keys[key] { id } else { nil }
    }
    for table in binder.level.source.tables {
      guard let relationID = table.relation,
        table.version == id
          || (table.columns + table.systemColumns).contains(where: { $0.expression.isColumn(id) }),
        let relation = binder.session.catalog.relation(relationID)
      else { continue }
      let live = relation.liveColumns.map(\.index)
      for constraint in binder.session.catalog.declaredConstraints(of: relation) {
        guard case .primaryKey(let index) = constraint.kind, !constraint.isDeferrable else {
          continue
        }
        let isGrouped = constraint.columns.allSatisfy { attribute in
          guard let position = live.firstIndex(of: attribute), position < table.columns.count,
            case .column(let keyID, _) = table.columns[position].expression
          else { return false }
          return grouped.contains(keyID)
        }
        // Record the dependency, because the query is invalid without the primary key.
        if isGrouped, index >= Catalog.firstUserID { binder.lookup.recordDependency(index) }
        return isGrouped
      }
    }
    return false
  }
}
