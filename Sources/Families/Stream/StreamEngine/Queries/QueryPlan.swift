import EngineAPI

/// A query with its names resolved: the operations to apply to each record.
///
///     source ─► joins ─► WHERE ─┬─────────────────────────────► SELECT ─► rows
///                               └─► GROUP BY, window, HAVING ──► SELECT ─► rows of a table
struct QueryPlan {
  struct Output {
    var name: String
    var type: QueryType
    var expression: QueryExpression
    /// The output's index among the key columns; nil for a value column.
    var keyIndex: Int?

    var isKey: Bool { keyIndex != nil }
  }

  struct Grouping {
    var keys: [QueryExpression]
    var aggregates: [Aggregate]
    var window: QuerySelect.Window?
    var graceMilliseconds: Int64
    /// Whether each window emits a single row when it closes (`EMIT FINAL`).
    var emitsFinal: Bool
    var having: QueryExpression?
  }

  var source: QuerySource
  var joins: [JoinPlan] = []
  var condition: QueryExpression?
  var grouping: Grouping?
  var outputs: [Output] = []
  var partitionBy: QueryExpression?
  var limit: Int?
  /// The reasons to refuse a new statement. A query that an earlier release stored keeps running.
  var mistakes: [String] = []

  /// All inputs: the source, followed by the joined sources.
  var sources: [QuerySource] { [source] + joins.map(\.source) }
  var isTable: Bool { grouping != nil || source.isTable }

  /// The window type that is encoded in the result's keys; nil if the query is not windowed.
  var window: QuerySource.Window? {
    switch grouping?.window {
    case .tumbling(let size)?, .hopping(let size, _)?: .sized(milliseconds: size)
    case .session?: .session
    case nil: nil
    }
  }
}

extension QueryPlan {
  /// Plans a query and resolves its names.
  /// - Parameter find: looks up a stream or table by name.
  init(
    _ select: QuerySelect, _ find: (String) throws(EngineError) -> QuerySource
  ) throws(EngineError) {
    source = try find(select.source.name)
    var scope = QueryScope()
    scope.add(source, as: select.source.alias)
    for join in select.joins {
      let other = try find(join.source.name)
      guard !sources.contains(where: { $0.topic == other.topic }) else {
        throw .query(
          "Cannot join '\(other.name)': a topic can't be joined with itself yet.",
          hint: "a copy can: CREATE STREAM … AS SELECT * FROM \(other.name);")
      }
      joins.append(try JoinPlan(join, other, to: source, scope, isFirst: joins.isEmpty))
      scope.add(other, as: join.source.alias)
    }
    condition = try select.condition.map { (e) throws(EngineError) in try scope.bind(e) }
    limit = select.limit
    let hasAggregates = select.items.contains { $0.expression?.aggregates.isEmpty == false }
    if select.groupBy.isEmpty, !hasAggregates {
      guard select.window == nil, select.having == nil else {
        throw .query("WINDOW and HAVING require GROUP BY")
      }
      guard !select.emitsFinal else {
        throw .query("EMIT FINAL is only supported for windowed aggregations.")
      }
      partitionBy = try select.partitionBy.map { (e) throws(EngineError) in try scope.bind(e) }
      try addPlainOutputs(select, scope)
    } else {
      guard !select.groupBy.isEmpty else { throw .query("aggregates need GROUP BY") }
      guard !source.isTable else { throw .query("GROUP BY of a table is not supported") }
      try addGroupedOutputs(select, scope)
    }
    if select.partitionBy != nil, isTable {
      mistakes.append("PARTITION BY cannot be used with a table or with GROUP BY.")
    }
    let evaluated =
      grouping.map { $0.keys + $0.aggregates.compactMap(\.argument) } ?? outputs.map(\.expression)
    mistakes += (evaluated + [condition].compactMap { $0 }).flatMap { $0.mistakes(scope.type) }
    let names = outputs.map(\.name)
    if let twice = names.first(where: { name in names.count { $0 == name } > 1 }) {
      throw .query(
        "The projection contains the column \(twice) more than once", hint: "Rename one with AS.")
    }
  }

  func check() throws(EngineError) {
    if let mistake = mistakes.first { throw .query(mistake) }
  }

  // MARK: - Without GROUP BY

  private mutating func addPlainOutputs(_ select: QuerySelect, _ scope: QueryScope)
    throws(EngineError)
  {
    for item in select.items {
      guard let written = item.expression else {
        for (slot, entry) in scope.entries.enumerated() where !entry.isPseudo {
          let name = joins.isEmpty ? entry.name : "\(entry.source)_\(entry.name)"
          outputs.append(Output(name: name, type: entry.type, expression: .slot(slot)))
        }
        continue
      }
      let expression = try scope.bind(written)
      outputs.append(
        Output(
          name: item.alias ?? written.defaultName ?? "KSQL_COL_\(outputs.count)",
          type: scope.type(of: expression), expression: expression))
    }
    for (number, alternatives) in keyExpressions.enumerated() {
      let outputIndices = alternatives.compactMap { key in
        outputs.firstIndex { $0.expression == key }
      }
      if let outputIndex = outputIndices.first { outputs[outputIndex].keyIndex = number }
    }
  }

  /// The equivalent expressions for each column of the result's key.
  var keyExpressions: [[QueryExpression]] {
    if let partitionBy { return [[partitionBy]] }
    if let join = joins.last, !source.isTable { return [join.keys] }
    return source.columns.indices.filter { source.columns[$0].isKey }.map { slot in
      let equal = joins.filter { $0.leftKey == .slot(slot) }.flatMap(\.keys)
      return [.slot(slot)] + equal
    }
  }

  // MARK: - With GROUP BY

  /// Outputs are evaluated over a row of the group's keys, its aggregates, and the window bounds.
  private mutating func addGroupedOutputs(_ select: QuerySelect, _ scope: QueryScope)
    throws(EngineError)
  {
    let keys = try select.groupBy.map { (e) throws(EngineError) in try scope.bind(e) }
    var written: [QueryExpression] = []
    for expression in select.items.compactMap(\.expression) + (select.having.map { [$0] } ?? []) {
      for aggregate in expression.aggregates where !written.contains(aggregate) {
        written.append(aggregate)
      }
    }
    let aggregates = try written.map { (e) throws(EngineError) in try Aggregate(e, scope) }
    guard !aggregates.isEmpty else {
      throw .query(
        "GROUP BY requires aggregate functions in either the SELECT or HAVING clause.")
    }
    guard !select.emitsFinal || select.window != nil else {
      throw .query("EMIT FINAL is only supported for windowed aggregations.")
    }
    let results = GroupedScope(
      keys: keys, aggregateCalls: written, aggregates: aggregates, scope: scope,
      isWindowed: select.window != nil)
    for item in select.items {
      guard let expression = item.expression else {
        throw .query("SELECT * cannot be used with GROUP BY")
      }
      let bound = try results.bind(expression)
      var keyIndex: Int?
      if case .slot(let slot) = bound, slot < keys.count,
        !outputs.contains(where: { $0.keyIndex == slot })
      {
        keyIndex = slot
      }
      outputs.append(
        Output(
          name: item.alias ?? expression.defaultName ?? "KSQL_COL_\(outputs.count)",
          type: results.type(of: bound), expression: bound, keyIndex: keyIndex))
    }
    grouping = Grouping(
      keys: keys, aggregates: aggregates, window: select.window,
      graceMilliseconds: select.graceMilliseconds, emitsFinal: select.emitsFinal,
      having: try select.having.map { (e) throws(EngineError) in try results.bind(e) })
    let evaluated = outputs.map(\.expression) + [grouping?.having].compactMap { $0 }
    mistakes += evaluated.flatMap { $0.mistakes(results.type) }
    for aggregate in aggregates where aggregate.name == "SUM" || aggregate.name == "AVG" {
      guard let type = aggregate.argument.map(scope.type), !type.isNumber else { continue }
      mistakes.append("Function '\(aggregate.name)' does not accept parameters (\(type.name)).")
    }
  }
}

/// The name scope of a grouped query's output expressions.
private struct GroupedScope {
  let keys: [QueryExpression]
  let aggregateCalls: [QueryExpression]
  let aggregates: [Aggregate]
  let scope: QueryScope
  let isWindowed: Bool

  /// - Throws: `KsqlStatementException` for a column that is neither grouped by nor aggregated.
  func bind(_ expression: QueryExpression) throws(EngineError) -> QueryExpression {
    if let index = aggregateCalls.firstIndex(of: expression) { return .slot(keys.count + index) }
    if isWindowed, case .column(_, let name) = expression,
      let index = ["WINDOWSTART", "WINDOWEND"].firstIndex(of: name)
    {
      return .slot(keys.count + aggregates.count + index)
    }
    if expression.aggregates.isEmpty, let bound = try? scope.bind(expression),
      let index = keys.firstIndex(of: bound)
    {
      return .slot(index)
    }
    if case .column(_, let name) = expression {
      throw .query("Non-aggregate SELECT expression(s) not part of GROUP BY: \(name)")
    }
    if case .call(let name, let arguments) = expression {
      try QueryScope.check(name, arguments.count)
    }
    return try expression.mapped { (part) throws(EngineError) in try bind(part) }
      .withConversions(of: expression, type)
  }

  func type(of expression: QueryExpression) -> QueryType {
    expression.type { slot in
      if slot < keys.count { return scope.type(of: keys[slot]) }
      guard slot - keys.count < aggregates.count else { return .bigint }
      let aggregate = aggregates[slot - keys.count]
      return aggregate.type(aggregate.argument.map(scope.type))
    }
  }
}
