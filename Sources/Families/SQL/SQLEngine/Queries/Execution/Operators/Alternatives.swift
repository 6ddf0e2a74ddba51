import EngineAPI

/// Chooses between two plans for a part of a correlated subquery. The direct plan runs until it has
/// cost about as much as building the hash table of the other, which then serves all further runs.
///
/// **Source:** PostgreSQL 15, `AlternativeSubPlan`. **Differs:** it counts the runs, where
/// PostgreSQL estimates them.
struct Alternatives: RowOperator {
  /// A plan, and the positions of the columns that both plans have; nil if it has no others.
  private typealias Choice = (node: PlanNode, positions: [Int]?)

  let outputs: [ColumnID]
  private let direct: Choice
  private let hashed: Choice
  private let directRunCount: Int

  init(_ direct: PlanNode, _ hashed: PlanNode, directRunCount: Int) {
    let outputs = direct.outputs.filter(hashed.outputs.contains)
    func choice(_ node: PlanNode) -> Choice {
      (node, node.outputs == outputs ? nil : outputs.compactMap(node.outputs.firstIndex))
    }
    (self.direct, self.hashed) = (choice(direct), choice(hashed))
    (self.outputs, self.directRunCount) = (outputs, directRunCount)
  }

  var canPush: Bool { direct.node.canPush }

  private func choose(_ context: ExecutionContext) -> Choice {
    let key = ObjectIdentifier(direct.node)
    let count = context.operatorState.runCounts[key] ?? 0
    guard count < directRunCount else { return hashed }
    context.operatorState.runCounts[key] = count + 1
    return direct
  }

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    let (node, positions) = choose(context)
    let input = try node.open(context)
    guard let positions else { return input }
    return BatchStream { () throws(EngineError) in
      guard let batch = try input.next() else { return nil }
      return Batch(columns: positions.map { batch.columns[$0] }, count: batch.count)
    }
  }

  func push(_ context: ExecutionContext, to take: RowConsumer) throws(EngineError) {
    let (node, positions) = choose(context)
    guard let positions else { return try node.push(context, to: take) }
    try node.push(context) { (row) throws(EngineError) in try take(positions.map { row[$0] }) }
  }
}
