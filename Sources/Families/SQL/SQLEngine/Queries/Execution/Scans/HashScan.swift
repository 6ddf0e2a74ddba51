import EngineAPI

/// Serves a correlated subquery whose key has no index. The first run loads the input into a hash
/// table, and each run returns the rows whose keys equal the current outer values.
struct HashScan: PlanOperator {
  let input: PlanNode
  let types: [TypeID]
  let innerKeys: [any Evaluator]
  let outerKeys: [any Evaluator]
  /// The CTEs that the input reads.
  let commonTables: [Int]
  /// Whether a run without an equal row returns the rows that a NULL could make unknown.
  var includesUnknown = false

  /// The input's rows, grouped by key.
  struct Table {
    let rows: Batch
    let keys: KeyTable
    let positions: [[Int]]
    /// The rows with NULL in a key, if the scan ``includesUnknown``.
    let withNulls: [Int]
    /// A WITH clause that runs again replaces these, which invalidates the table.
    let sources: [CommonTableState]
  }

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    let table = try table(context)
    guard table.rows.count > 0 else { return .empty }
    let wanted = try outerKeys.map { (key) throws(EngineError) in try key.evaluate(.single, context)
    }
    let number = table.keys.find(wanted, count: 1)[0]
    guard number < 0 else { return .over(table.rows, at: table.positions[number]) }
    guard includesUnknown else { return .empty }
    return wanted.contains { $0.isNull(at: 0) }
      ? .over(table.rows) : .over(table.rows, at: table.withNulls)
  }

  private func table(_ context: ExecutionContext) throws(EngineError) -> Table {
    let sources = commonTables.compactMap { context.operatorState.commonTables[$0] }
    if let known = context.operatorState.hashScans[ObjectIdentifier(input)],
      known.sources.elementsEqual(sources, by: { $0 === $1 })
    {
      return known
    }
    // The filters of a join above this node hold for one run only.
    let filters = exchange(&context.operatorState.groupKeyFilters, with: [:])
    defer { context.operatorState.groupKeyFilters = filters }
    let rows = try input.collect(context)
    var withNulls: [Int] = []
    var (keys, positions) = (KeyTable(types: types), [[Int]]())
    if rows.count > 0 {
      let columns = try innerKeys.map { (key) throws(EngineError) in try key.evaluate(rows, context)
      }
      let numbers = try keys.insert(columns, count: rows.count, context.budget)
      positions = Array(repeating: [], count: keys.count)
      for (row, number) in numbers.enumerated() { positions[number].append(row) }
      if includesUnknown {
        withNulls = (0..<rows.count).filter { row in columns.contains { $0.isNull(at: row) } }
      }
    }
    let table = Table(
      rows: rows, keys: keys, positions: positions, withNulls: withNulls, sources: sources)
    context.operatorState.hashScans[ObjectIdentifier(input)] = table
    return table
  }
}
