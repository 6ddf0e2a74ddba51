import EngineAPI
import SQLSyntax
import Topologies

/// Routes INSERT: each row goes to its shard, or to all shards if the table is not sharded.
extension SQLRequest {
  func run(_ insert: InsertStatement) throws(EngineError) -> Outcome {
    guard let table = tables.table(insert.table) else { return try runAtHome() }
    try requireTable(table)
    guard insert.with == nil else {
      throw refused(
        "WITH before INSERT is not supported on shards", hint: "Use INSERT … SELECT without WITH.")
    }
    guard !SQLReferences(insert.perRowExpressions, in: tables).needsShards else {
      throw crossShardReadError(table)
    }
    if case .update(let assignments, _)? = insert.onConflict?.action {
      try requireUnchangedKey(of: table, in: assignments)
    }
    var insertion = SQLInsertion(insert, into: table)
    if case .query(let query) = insert.source {
      if case .values(let rows) = query.body, query.isPlain {
        // Let a shard report the error for rows of different lengths.
        guard Set(rows.map(\.count)).count < 2 else { return try runAtHome() }
        insertion.rows = rows
        try precomputeValues(&insertion)
      } else {
        // Run the source query first, and insert its rows as values.
        insertion.rows = try values(of: query, for: insertion.columns)
        insertion.isChanged = true
      }
    }
    guard !insertion.rows.isEmpty else { return try insertNothing(insert) }
    insertion.overrideValues()
    guard let key = table.keyColumn else {
      guard insertion.isChanged else { return try runEverywhere() }
      client.route.reason = "every shard has a full copy of the table"
      try router.alignSequences(of: cluster)
      let all = try deparsed(insertion, insertion.rows)
      return try run(cluster.serving.map { ($0, all) }, isWrite: true, isSame: true)
    }
    return try distribute(&insertion, table, key)
  }

  private func insertNothing(_ insert: InsertStatement) throws(EngineError) -> Outcome {
    let text = statement.text ?? []
    guard !insert.returning.isEmpty,
      let columns = try state.outline(of: text.span, parameterTypes: typedParameters.map(\.type))
        .columns
    else { return .tag("INSERT 0 0", notices: []) }
    return .rows(
      RowList(columns: columns, batch: RowBatch(columnCount: columns.count), tag: "INSERT 0 0"))
  }

  private func deparsed(_ insertion: SQLInsertion, _ rows: [[Expression]]) throws(EngineError)
    -> ClientStatement
  {
    guard let text = Deparser.text(try insertion.statement(with: rows)) else {
      throw refused(
        "this INSERT cannot be split across shards", hint: "Insert one row at a time.")
    }
    return statement.replacingText(with: Array((text + ";").utf8))
  }

  /// Evaluates the values that read other shards or use a sequence, before the rows are sent.
  private func precomputeValues(_ insertion: inout SQLInsertion) throws(EngineError) {
    for row in insertion.rows.indices {
      for index in insertion.rows[row].indices {
        let expression = insertion.rows[row][index]
        if expression.isConstant || expression.kind == .defaultValue { continue }
        let references = SQLReferences([expression], in: tables)
        guard references.needsShards || references.advancesSequence else { continue }
        let column = index < insertion.columns.count ? insertion.columns[index] : nil
        insertion.rows[row][index] = try constant(for: expression, in: column)
        insertion.isChanged = true
      }
    }
  }

  // MARK: - Distributing rows

  /// Sends each row to its shard.
  private func distribute(
    _ insertion: inout SQLInsertion, _ table: SQLTables.Table, _ key: SQLTables.Column
  ) throws(EngineError) -> Outcome {
    for column in table.columns where column.isGeneratedAtHome && column != key {
      for row in insertion.rows.indices where insertion.explicitValue(column, in: row) == nil {
        try materialize(column, nil, for: row, &insertion)
      }
    }
    var parts: [Int: [[Expression]]] = [:]
    for row in insertion.rows.indices {
      let given = insertion.explicitValue(key, in: row)
      // Evaluate the shard key once here, so that the shard does not compute a different value.
      if given?.isConstant != true { try materialize(key, given, for: row, &insertion) }
      let value = insertion.explicitValue(key, in: row) ?? Expression(.literal(.null))
      let found = try shardKey(value, key)
      let node = cluster.map.shard(of: found)
      cluster.load.record(found, at: cluster.map.point(of: found), on: node)
      client.route.reason = "\(key.name) = \(found.displayText) belongs to n\(node + 1)"
      parts[node, default: []].append(insertion.rows[row])
    }
    let nodes = parts.keys.sorted()
    if nodes.count == 1, !insertion.isChanged { return try run(at: nodes, isWrite: true) }
    if nodes.count > 1 { client.route.reason = "its rows belong to \(nodes.count) shards" }
    var statements: [(node: Int, statement: ClientStatement)] = []
    for node in nodes { statements.append((node, try deparsed(insertion, parts[node] ?? []))) }
    return try run(statements, isWrite: true)
  }

  /// Evaluates a column's value now, and stores it in the row as a literal.
  /// - Parameter expression: nil for the column's default.
  private func materialize(
    _ column: SQLTables.Column, _ expression: Expression?, for row: Int,
    _ insertion: inout SQLInsertion
  ) throws(EngineError) {
    var value: String?
    if let text = expression.map({ Deparser.text($0) }) ?? column.defaultExpression {
      value = try self.value(of: "CAST((\(text)) AS \(column.type))::text")
    }
    insertion.set(column, to: Expression(.literal(value.map { .string($0) } ?? .null)), in: row)
  }
}
