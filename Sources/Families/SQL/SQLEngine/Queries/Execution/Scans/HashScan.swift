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

  /// The input's rows, grouped by key.
  struct Table {
    let rows: Batch
    let keys: KeyTable
    let positions: [[Int]]
    /// A WITH clause that runs again replaces these, which invalidates the table.
    let sources: [CommonTableState]
  }

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    let table = try table(context)
    guard table.rows.count > 0 else { return .empty }
    let wanted = try outerKeys.map { (key) throws(EngineError) in try key.evaluate(.single, context)
    }
    let number = table.keys.find(wanted, count: 1)[0]
    return number < 0 ? .empty : .over(table.rows, at: table.positions[number])
  }

  private func table(_ context: ExecutionContext) throws(EngineError) -> Table {
    let sources = commonTables.compactMap { context.operatorState.commonTables[$0] }
    if let known = context.operatorState.hashScans[ObjectIdentifier(input)],
      known.sources.elementsEqual(sources, by: { $0 === $1 })
    {
      return known
    }
    let rows = try input.collect(context)
    var (keys, positions) = (KeyTable(types: types), [[Int]]())
    if rows.count > 0 {
      let columns = try innerKeys.map { (key) throws(EngineError) in try key.evaluate(rows, context)
      }
      let numbers = try keys.insert(columns, count: rows.count, context.budget)
      positions = Array(repeating: [], count: keys.count)
      for (row, number) in numbers.enumerated() { positions[number].append(row) }
    }
    let table = Table(rows: rows, keys: keys, positions: positions, sources: sources)
    context.operatorState.hashScans[ObjectIdentifier(input)] = table
    return table
  }
}
