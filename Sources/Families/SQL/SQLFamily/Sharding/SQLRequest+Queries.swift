import EngineAPI
import SQLSyntax
import Simulation
import Topologies

extension SQLRequest {
  func run(_ query: Query) throws(EngineError) -> Outcome {
    for item in query.with?.items ?? [] {
      if case .query = item.statement { continue }
      throw refused(
        "a data-modifying statement in WITH is not supported on shards",
        hint: "Run it as a separate statement in the same transaction.")
    }
    if query.into != nil {
      try requireUnshardedSource(.query(query))
      return try define(.query(query))
    }
    let references = SQLReferences(.query(query), in: tables)
    if references.functions.contains("set_config") { return try configure(references) }
    try requireHomeSequences(references)
    if references.setsSequence { return try set(query, references) }
    guard references.needsShards else { return try runAtHome() }
    var filter: (item: SQLScope.Item, condition: Expression)?
    // A CTE's name may shadow that of a table.
    if case .select(let core) = query.body, query.with == nil, !references.isOpaque {
      let scope = SQLScope(core.from, where: core.filter, in: tables)
      if scope.isSimple, scope.items.count == references.shardedTables.count {
        if let nodes = try nodes(of: scope), nodes.count == 1 {
          state.readNodes.insert(nodes[0])
          return try run(at: nodes, isWrite: !query.locking.isEmpty)
        }
        if let item = scope.items.first, scope.items.count == 1, core.from.count == 1 {
          if case .table = core.from[0], let condition = core.filter, condition.canBePushedDown {
            filter = (item, condition)
          }
          // In an outer join, an unmatched row would be counted on every shard.
          if !item.isOptional, core.filter.map(\.canBePushedDown) ?? true,
            let functions = core.combineFunctions,
            query.isPlain
          {
            return try aggregate(functions)
          }
        }
      }
    }
    guard query.locking.isEmpty else {
      throw refused(
        "FOR UPDATE is not supported across shards",
        hint: "Add a condition on the shard key to lock rows on a single shard.")
    }
    if client.route.reason.isEmpty {
      client.route.reason = "no condition on the shard key selects a shard"
    }
    return try gather(references, filter)
  }

  /// `set_config()` is a SET, which every shard must run.
  private func configure(_ references: SQLReferences) throws(EngineError) -> Outcome {
    guard references.tables.isEmpty, !references.isOpaque else {
      throw refused(
        "set_config() cannot be used in a query that reads tables on shards",
        hint: "Call it in a query of its own.")
    }
    return try runSetting(nil)
  }

  /// The home shard generates the values of shard keys. The shard that stores a row generates those
  /// of its other columns, so no single session knows the last one.
  private func requireHomeSequences(_ references: SQLReferences) throws(EngineError) {
    guard !references.functions.isDisjoint(with: ["currval", "lastval"]),
      tables.shardedTables.contains(where: { table in
        table.columns.contains { $0.sequence != nil && $0 != table.keyColumn }
      })
    else { return }
    throw refused(
      "currval() and lastval() are not supported while shards generate column values",
      hint: "Use INSERT … RETURNING.")
  }

  /// Runs a query that calls `setval`, and then advances every shard's sequence past the new value.
  private func set(_ query: Query, _ references: SQLReferences) throws(EngineError) -> Outcome {
    if references.needsShards {
      return try runWithConstants(
        .query(query),
        or: refused(
          "a query on several shards cannot set a sequence",
          hint: "Use a subquery for the value: setval('s', (SELECT max(id) FROM t))."))
    }
    let outcome = try runAtHome().materialized()
    try router.interleaveSequences(of: cluster)
    return outcome
  }

  func run(_ copy: CopyStatement) throws(EngineError) -> Outcome {
    guard copy.direction == .to else { return try copyFrom(copy) }
    switch copy.source {
    case .table(let name, _):
      guard let table = tables.table(name), table.isSharded else { return try runAtHome() }
      var reference = SelectCore()
      reference.from = [.table(TableReference(name))]
      return try gather(
        SQLReferences(.query(Query(.select(reference))), in: tables), nil)
    case .statement(let inner):
      guard case .query = inner else {
        throw refused(
          "COPY of a data-modifying statement is not supported on shards",
          hint: "Run the statement with RETURNING instead.")
      }
      let references = SQLReferences(inner, in: tables)
      guard references.needsShards else { return try runAtHome() }
      return try gather(references, nil)
    }
  }

  /// Shows a shard's plan below a line that describes the rows gathered for it.
  func run(_ explain: ExplainStatement) throws(EngineError) -> Outcome {
    let references = SQLReferences(explain.statement, in: tables)
    if explain.runsStatement {
      guard case .query = explain.statement else {
        throw refused(
          "EXPLAIN ANALYZE of a data-modifying statement is not supported on shards",
          hint: "Use EXPLAIN without ANALYZE to see the plan.")
      }
    }
    guard case .query(let query) = explain.statement, case .select(let core) = query.body,
      !references.shardedTables.isEmpty
    else { return try runAtHome() }
    let scope = SQLScope(core.from, where: core.filter, in: tables)
    var nodes = cluster.serving
    if scope.isSimple, scope.items.count == references.shardedTables.count,
      let some = try self.nodes(of: scope)
    {
      nodes = some
    }
    let outcome = try run(at: [nodes[0]], isWrite: false)
    guard nodes.count > 1, case .rows(let source) = outcome else { return outcome }
    let names = Set(references.shardedTables.map(\.name)).sorted().joined(separator: ", ")
    var batch = RowBatch(columnCount: 1)
    batch.append("Gather from \(nodes.map { "n\($0 + 1)" }.joined(separator: " ")): \(names)")
    for row in try source.cellTexts() { batch.append("  " + (row.first.flatMap { $0 } ?? "")) }
    return .rows(RowList(columns: source.columns, batch: batch, tag: source.tag))
  }

  // MARK: - Shard pruning

  /// The shards that can hold rows which satisfy the conditions; nil for all shards.
  func nodes(of scope: SQLScope) throws(EngineError) -> [Int]? {
    var found = NodeSet()
    for group in NodeSet(scope.items.map(\.group)).nodes {
      var allowed: [Int]?
      for (index, item) in scope.items.enumerated() where item.group == group {
        guard let bound = scope.bounds[index],
          let nodes = try nodes(within: bound, of: item.table)
        else { continue }
        allowed = allowed.map { $0.filter(nodes.contains) } ?? nodes
      }
      guard let allowed else { return nil }
      for node in allowed { found.insert(node) }
    }
    // Contradictory conditions match no shard, so any shard can return the empty result.
    return found.isEmpty ? [try cluster.homeShard()] : found.nodes
  }

  private func nodes(within bound: SQLScope.Bound, of table: SQLTables.Table)
    throws(EngineError) -> [Int]?
  {
    guard let column = table.keyColumn, column.hasCanonicalKeys else { return nil }
    if let values = bound.values {
      var found = NodeSet()
      for value in values {
        let key = try shardKey(value, column)
        let node = cluster.map.shard(of: key)
        cluster.load.record(key, at: cluster.map.point(of: key), on: node)
        found.insert(node)
        client.route.reason = "\(column.name) = \(key.displayText) is on n\(node + 1)"
      }
      if found.count > 1 {
        client.route.reason = "these values of \(column.name) are on several shards"
      }
      return found.nodes
    }
    var points: [ShardPoint?] = []
    for edge in [bound.low, bound.high] {
      if let edge { points.append(try shardKey(edge, column).point) } else { points.append(nil) }
    }
    guard column.isOrderedLikeKeys,
      let nodes = cluster.map.shards(from: points[0], through: points[1])
    else { return nil }
    client.route.reason = "this range of \(column.name) is on \(nodes.count) of the shards"
    return nodes
  }

  /// Evaluates a constant expression to a shard key.
  func shardKey(_ value: Expression, _ column: SQLTables.Column) throws(EngineError) -> ShardKey {
    switch value.kind {
    case .parameter(let number) where typedParameters.indices.contains(number - 1):
      let (type, text) = typedParameters[number - 1]
      // A cast would fail for a value that is out of the column's range and matches no row.
      if column.isInteger, let whole = text.flatMap({ Int64($0) }) { return ShardKey("\(whole)") }
      if column.type == "text", type == Self.textTypeID { return ShardKey(text) }
      return try computedShardKey(value, column)
    case .literal(.null): return ShardKey(nil)
    case .literal(.integer(let number)) where column.isInteger: return ShardKey("\(number)")
    case .literal(.string(let text)) where column.type == "text": return ShardKey(text)
    case .literal(.string(let text)) where column.isInteger && Int64(text) != nil:
      return ShardKey(Int64(text).map { "\($0)" })
    default: return try computedShardKey(value, column)
    }
  }

  private static let textTypeID: UInt32 = 25

  private func computedShardKey(_ value: Expression, _ column: SQLTables.Column) throws(EngineError)
    -> ShardKey
  {
    let cast = "CAST(\(Deparser.text(value)) AS \(column.type))"
    return column.shardKey(try self.value(of: column.keyText(cast)))
  }

  /// The values that a driver has bound. Their names have the form `$1::23`, with the type's OID.
  var typedParameters: [(type: UInt32, text: String?)] {
    guard case .named(let members) = statement.parameters else { return [] }
    return members.map { member in
      (member.name.split(separator: ":").last.flatMap { UInt32($0) } ?? 0, member.value.stringValue)
    }
  }

  /// Evaluates an expression on the home shard, and returns its value as text.
  func value(of text: String) throws(EngineError) -> String? {
    let query = statement.replacingText(
      with: Array("SELECT \(text);".utf8))
    guard case .rows(let rows) = try query.run(in: try homeSession()) else { return nil }
    return try rows.cellTexts().first?.first.flatMap { $0 }
  }
}

extension Expression {
  /// Whether the condition can be pushed down to the shards: it has no subqueries, and evaluates
  /// the same on each.
  var canBePushedDown: Bool {
    var isFit = true
    var mapping = SyntaxMapping()
    mapping.expression = { expression in
      switch expression.kind {
      case .exists, .subquery, .arrayQuery, .inQuery, .quantifiedQuery, .parameter, .call, .value:
        isFit = false
      default: break
      }
      return nil
    }
    _ = mapping.map(self)
    return isFit
  }
}

extension ExplainStatement {
  /// Whether the ANALYZE option is on, so that the statement is executed.
  fileprivate var runsStatement: Bool {
    options.contains { option in
      guard option.name.text == "analyze" else { return false }
      switch option.value {
      case .word(let word)?, .string(let word)?: return !["false", "off"].contains(word)
      case .number(let digits)?: return digits != "0"
      default: return true
      }
    }
  }
}
