import EngineAPI

/// The table metadata needed to resolve a selection clause.
struct SelectionScope {
  struct Column: Equatable, Sendable {
    var name: String
    var type: CQLType
    var isPrimaryKey: Bool
  }

  var keyspace: String
  var table: String
  /// The table's columns, in `SELECT *` order.
  var columns: [Column]
  /// The partition key column names in key order, which are the arguments of `token()`.
  var partitionKey: [String]
}

/// The selectors of a SELECT, resolved against a table into result names, types and expressions.
struct SelectionPlan: Sendable {
  struct Output: Equatable, Sendable {
    /// The alias, or the name that Cassandra generates, such as `cast(b as int)`.
    var name: String
    var type: CQLType
  }

  /// One fetched row: the values of ``SelectionPlan/fetchedColumns``, in that order.
  struct Input {
    var values: [[UInt8]?]
    /// Write timestamps in microseconds; nil for a missing cell. May be empty if `writetime` is not
    /// selected.
    var timestamps: [Int64?] = []
    /// Remaining TTLs in seconds; nil for a cell that does not expire. May be empty if `ttl` is not
    /// selected.
    var timesToLive: [Int32?] = []
  }

  /// The result columns: a single `[json]` column if ``isJSON``.
  var outputs: [Output]
  /// The columns that the selectors reference, in table order.
  var fetchedColumns: [String]
  var needsTimestamps: Bool
  var needsTimesToLive: Bool
  /// Whether the selection contains an aggregate function.
  var isAggregate: Bool { !aggregates.isEmpty }
  let aggregates: [ExpressionCompiler.AggregateCall]
  private let isJSON: Bool
  private let nodes: [Expression]
  /// The name and type of each expression in `nodes`, before they are combined into JSON.
  private let columns: [Output]

  /// Resolves the selectors.
  /// - Throws: `InvalidRequestException` for an unknown column or function, or for invalid
  ///   arguments.
  init(
    _ selection: SelectStatement.Selection, isJSON: Bool, scope: SelectionScope,
    context: EvaluationContext
  ) throws(EngineError) {
    let items = Self.items(selection, scope)
    var uses = ColumnUses()
    for item in items { uses.add(item.selector) }
    fetchedColumns = scope.columns.map(\.name).filter(uses.names.contains)
    needsTimestamps = uses.hasWriteTime
    needsTimesToLive = uses.hasTimeToLive
    var compiler = ExpressionCompiler(context: context, scope: scope)
    for (index, name) in fetchedColumns.enumerated() { compiler.columnIndexes[name] = index }
    var nodes: [Expression] = []
    var columns: [Output] = []
    for item in items {
      // A single parenthesized selector is ambiguous, because it could be a one-element tuple.
      if case .tuple(let elements) = item.selector.kind, elements.count == 1 {
        throw compiler.cannotInfer(item.selector)
      }
      let expression = try compiler.compile(item.selector, for: nil)
      let name = item.alias?.text ?? compiler.columnName(of: item.selector)
      nodes.append(expression.node)
      columns.append(Output(name: name, type: expression.type))
    }
    self.nodes = nodes
    self.columns = columns
    self.isJSON = isJSON
    outputs = isJSON ? [Output(name: "[json]", type: .text)] : columns
    aggregates = compiler.aggregates
  }

  private static func items(
    _ selection: SelectStatement.Selection, _ scope: SelectionScope
  ) -> [SelectItem] {
    switch selection {
    case .items(let items): items
    case .all:
      scope.columns.map { column in
        let name = Identifier(text: column.name, span: SourceSpan(0..<0))
        return SelectItem(selector: Selector(kind: .column(name), span: name.span), alias: nil)
      }
    }
  }

  /// Computes the result row for one fetched row. The plan must have no aggregates.
  func row(
    from input: Input, context: EvaluationContext
  ) throws(EngineError) -> [[UInt8]?] {
    try row(in: EvaluationRow(input: input, context: context))
  }

  /// Creates an empty aggregation group.
  func makeGroup() -> SelectionGroup { SelectionGroup(plan: self) }

  fileprivate func row(in row: EvaluationRow) throws(EngineError) -> [[UInt8]?] {
    let values = try Expression.values(nodes, in: row)
    guard isJSON else { return values }
    let members = zip(columns, values).map { column, value in
      JSON.Member(CQLType.jsonColumnName(column.name), column.type.json(value))
    }
    return [Array(JSON.object(members).serialized(spaced: true).utf8)]
  }
}

/// The aggregation state for one result row.
struct SelectionGroup {
  let plan: SelectionPlan
  private var first: SelectionPlan.Input?
  private var accumulators: [Accumulator]

  init(plan: SelectionPlan) {
    self.plan = plan
    accumulators = plan.aggregates.map { Accumulator($0.aggregate) }
  }

  /// Adds a fetched row to the group.
  mutating func add(
    _ input: SelectionPlan.Input, context: EvaluationContext
  ) throws(EngineError) {
    if first == nil { first = input }
    let row = EvaluationRow(input: input, context: context)
    for (index, call) in plan.aggregates.enumerated() {
      try accumulators[index].add(try call.argument?.value(in: row))
    }
  }

  /// The result row. Non-aggregated columns take their values from the group's first row.
  func row(context: EvaluationContext) throws(EngineError) -> [[UInt8]?] {
    try plan.row(
      in: EvaluationRow(input: first, aggregates: accumulators.map(\.result), context: context))
  }
}

/// Collects the columns that selectors reference.
private struct ColumnUses {
  var names: Set<String> = []
  var hasWriteTime = false
  var hasTimeToLive = false

  mutating func add(_ selector: Selector) {
    switch selector.kind {
    case .column(let name): names.insert(name.text)
    case .term, .countRows: break
    case .writeTime(let name):
      names.insert(name.text)
      hasWriteTime = true
    case .timeToLive(let name):
      names.insert(name.text)
      hasTimeToLive = true
    case .cast(let operand, _), .field(let operand, _), .element(let operand, _),
      .slice(let operand, _, _), .hint(_, let operand), .negation(let operand):
      add(operand)
    case .call(_, let parts), .list(let parts), .set(let parts), .tuple(let parts):
      for part in parts { add(part) }
    case .map(let entries):
      for entry in entries {
        add(entry.key)
        add(entry.value)
      }
    case .userValue(let fields):
      for field in fields {
        // Under a map type hint, the field names refer to columns.
        names.insert(field.name.text)
        add(field.value)
      }
    case .arithmetic(_, let left, let right):
      add(left)
      add(right)
    }
  }
}
