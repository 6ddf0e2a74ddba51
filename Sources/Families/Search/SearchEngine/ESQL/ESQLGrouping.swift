import EngineAPI

/// Groups rows by key and computes aggregates over each group: `STATS … BY …`.
struct ESQLGrouping {
  /// An aggregate function with its argument and row filter.
  private struct Part {
    var aggregate: ESQLAggregate
    /// The aggregated expression; nil to count rows.
    var argument: ESQLExpression?
    var condition: ESQLExpression?
    var type: ESQLType
  }

  private let compiler: ESQLCompiler
  private var parts: [Part] = []
  private let keys: [(name: String, expression: ESQLExpression)]
  /// The output expressions over the aggregates, such as `SUM(a) / COUNT(*)`.
  private var results: [(name: String, expression: ESQLExpression)] = []

  init(
    _ aggregates: [ESQLCommand.Definition], by keys: [ESQLCommand.Definition],
    _ compiler: ESQLCompiler
  ) throws(SearchError) {
    self.compiler = compiler
    self.keys = try keys.map { (key) throws(SearchError) in
      (key.name, try compiler.compile(key.node))
    }
    var nodes: [(name: String, node: ESQLNode)] = []
    for definition in aggregates {
      let condition = try definition.condition.map { (node) throws(SearchError) in
        try compiler.compile(node)
      }
      nodes.append((definition.name, try extractAggregates(definition.node, condition)))
    }
    let columns =
      parts.enumerated().map { ESQLTable.Column(name: "\u{0}\($0.offset)", type: $0.element.type) }
      + self.keys.map { .init(name: $0.name, type: $0.expression.type) }
    let outer = ESQLCompiler(columns: columns, context: compiler.context, lexer: compiler.lexer)
    results = try nodes.map { (entry) throws(SearchError) in
      (entry.name, try outer.compile(entry.node))
    }
  }

  /// Registers each aggregate in an expression and replaces it with a column reference.
  private mutating func extractAggregates(_ node: ESQLNode, _ condition: ESQLExpression?)
    throws(SearchError)
    -> ESQLNode
  {
    guard case .call(let name, let arguments) = node.kind else { return node }
    guard ESQLAggregate.names.contains(name) else {
      var inner: [ESQLNode] = []
      for argument in arguments { inner.append(try extractAggregates(argument, condition)) }
      return ESQLNode(kind: .call(name, inner), range: node.range)
    }
    var argument: ESQLExpression?
    if let first = arguments.first {
      if case .all = first.kind {
        guard name == "count" else {
          throw compiler.verificationError("[*] stands in [COUNT] only", at: first.range.lowerBound)
        }
      } else {
        argument = try compiler.compile(first)
      }
    } else if name != "count" {
      throw compiler.verificationError(
        "error building [\(name)]: function expects 1 or more arguments", at: node.range.lowerBound)
    }
    if let type = argument?.type, !type.isNumeric, type != .null,
      ["sum", "avg", "median", "percentile", "std_dev"].contains(name)
    {
      throw compiler.verificationError(
        "argument of [\(compiler.lexer.string(node.range))] must be "
          + "[numeric except unsigned_long], found value of type [\(type.rawValue)]",
        at: node.range.lowerBound)
    }
    let options = try arguments.dropFirst().map { (option) throws(SearchError) in
      try constant(option, of: node)
    }
    let aggregate = ESQLAggregate(name, options)
    parts.append(
      Part(
        aggregate: aggregate, argument: argument, condition: condition,
        type: aggregate.type(of: argument?.type ?? .long)))
    return ESQLNode(kind: .column("\u{0}\(parts.count - 1)"), range: node.range)
  }

  /// Evaluates an aggregate's option, which must be a constant.
  private func constant(_ option: ESQLNode, of node: ESQLNode) throws(SearchError) -> ESQLValue {
    let constantCompiler = ESQLCompiler(
      columns: [], context: compiler.context, lexer: compiler.lexer)
    do throws(SearchError) { return try constantCompiler.compile(option).value([]) } catch {
      guard error.type == "verification_exception" else { throw error }
      throw compiler.verificationError(
        "second argument of [\(compiler.lexer.string(node.range))] must be a constant, received "
          + "[\(compiler.lexer.string(option.range))]", at: option.range.lowerBound)
    }
  }

  func table(of rows: [[ESQLValue]]) throws(SearchError) -> ESQLTable {
    // Groups are kept in order of first occurrence.
    var numbers: [[ESQLValue]: Int] = [:]
    var groups: [(key: [ESQLValue], values: [[ESQLValue]])] = []
    let empty = [[ESQLValue]](repeating: [], count: parts.count)
    if keys.isEmpty { groups.append(([], empty)) }
    for (rowIndex, row) in rows.enumerated() {
      if rowIndex % 1024 == 0 { try PlanRunner.poll(compiler.context.budget) }
      let values = try parts.map { (part) throws(SearchError) -> [ESQLValue] in
        if let condition = part.condition, try condition.value(row) != .bool(true) { return [] }
        return try part.argument.map { (argument) throws(SearchError) in
          try argument.value(row).values
        } ?? [.bool(true)]
      }
      for key in try combinations(row) {
        let number = keys.isEmpty ? 0 : numbers[key] ?? groups.count
        if number == groups.count {
          numbers[key] = number
          groups.append((key, empty))
        }
        for (index, own) in values.enumerated() { groups[number].values[index] += own }
      }
    }
    let columns =
      results.map { ESQLTable.Column(name: $0.name, type: $0.expression.type) }
      + keys.map { .init(name: $0.name, type: $0.expression.type) }
    return ESQLTable(
      columns: columns,
      rows: try groups.map { (group) throws(SearchError) in
        let own = zip(parts, group.values).map { $0.aggregate.result($1) } + group.key
        return try results.map { (result) throws(SearchError) in try result.expression.value(own) }
          + group.key
      })
  }

  /// The group keys of a row. A multivalued key puts the row in one group per value.
  private func combinations(_ row: [ESQLValue]) throws(SearchError) -> [[ESQLValue]] {
    var found: [[ESQLValue]] = [[]]
    for key in keys {
      let value = try key.expression.value(row)
      var seen: Set<ESQLValue> = []
      let values = value.isList ? value.values.filter { seen.insert($0).inserted } : [value]
      if values.count > 1 {
        try PlanRunner.poll(compiler.context.budget, taking: found.count * values.count * 64)
      }
      found = found.flatMap { key in values.map { key + [$0] } }
    }
    return found
  }
}
