import EngineAPI

/// Runs a plan on the shards that can have its rows, and returns their results one after the other.
///
/// It reads all of them when it opens, so that a shard can stop while the statement waits.
final class Gather: PlanOperator {
  private let input: PlanNode
  private let bound: ShardBound
  private let tables: [ObjectID]
  private let addresses: [ColumnID: Int]
  private let values: [(id: ColumnID, value: any Evaluator)]
  private let isUncorrelated: Bool
  let keys: Pushdown.Keys
  /// The request, for `\why`.
  var words: String
  var advice: String?
  /// False if each row is only written again, on the shard that it comes from.
  var movesRows = true

  init(_ fragment: ShardFragment, _ input: PlanNode, _ planner: Planner) throws(EngineError) {
    self.input = input
    (bound, keys) = (.all(fragment.result?.bounds ?? []), fragment.result?.keys ?? [:])
    tables = Set(fragment.plan.scansAtAnyDepth.map(\.relation)).sorted()
    (addresses, isUncorrelated) = (fragment.pushdown.addresses, fragment.pushdown.given.isEmpty)
    values = try fragment.values.map { (item) throws(EngineError) in
      (item.id, try ExpressionCompiler([], planner).compile(item.expression))
    }
    let names = tables.compactMap { planner.session.catalog.relation($0)?.name }
    words = "\(fragment.product) of \(names.joined(separator: ", "))"
  }

  /// The shards that the constant conditions leave.
  func expectedShards(_ session: any PlanningContext, _ host: any ShardHost) -> [Int] {
    var pruning = ShardBound.Evaluation(session: session, host: host, isRequest: false) {
      guard $0.columns.isEmpty, !$0.contains(where: \.isParameter) else { return nil }
      return Self.value(of: $0, session.plainContext())
    }
    return pruning.shards(within: bound)
  }

  /// A value that fails selects no shard. The shards then raise the error, if a row needs it.
  private static func value(of expression: BoundExpression, _ context: ExecutionContext)
    -> SQLValue?
  {
    if case .constant(let value, _) = expression { return value }
    let compiler = ExpressionCompiler([], context.session.plainPlanner())
    let own = ExecutionContext(
      session: context.session, visibility: context.visibility, parameters: context.parameters)
    (own.outer, own.outerFailures) = (context.outer, context.outerFailures)
    return try? compiler.compile(expression).value([], own)
  }

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    let known = context.operatorState.gatheredRows[ObjectIdentifier(self)]
    let batches = if let known { known } else { try read(context) }
    if isUncorrelated { context.operatorState.gatheredRows[ObjectIdentifier(self)] = batches }
    var remaining = batches[...]
    return BatchStream { () in remaining.popFirst() }
  }

  private func supplyValues(_ context: ExecutionContext) throws(EngineError) {
    for (id, value) in values {
      context.outerFailures[id] = nil
      do throws(EngineError) { context.setOuter(id, to: try value.value([], context)) } catch {
        // Errors of cardinality, data, names and RAISE depend only on the expression.
        guard ["21", "22", "42", "P0"].contains(error.code.prefix(2)) else { throw error }
        context.setOuter(id, to: .null)
        context.outerFailures[id] = error
      }
    }
  }

  private func read(_ context: ExecutionContext) throws(EngineError) -> [Batch] {
    guard let branches = context.session.shardConnections else { throw .internalError("no shards") }
    try supplyValues(context)
    // A recheck reads the rows that it has pinned, which are all on one shard.
    let pins = context.pinnedVersions.filter { addresses[$0.key] != nil }
    let pinned = pins.values.compactMap { $0.flatMap { RowAddress.decoded($0).relation } }.min()
    let shards = RowAddress.shard(ofMember: pinned).map { [$0] } ?? chooseShards(context, branches)
    var (batches, counts) = ([Batch](), [Int: Int]())
    defer {
      if pinned == nil {
        branches.traffic.add(
          .init(words: words, shards: shards, movedCounts: movesRows ? counts : nil))
        branches.noteAsked(shards)
      }
    }
    for shard in shards {
      let own = try enter(shard, branches, context)
      own.pinnedVersions = pins.mapValues { $0.map { RowAddress.decoded($0).version } }
      let stream = try input.open(own)
      while let batch = try stream.next() {
        try context.budget.check()
        batches.append(withAddresses(batch, on: shard))
        counts[shard, default: 0] += batch.count
      }
      context.work = context.work + own.work
    }
    return batches
  }

  private func chooseShards(_ context: ExecutionContext, _ branches: any ShardConnections) -> [Int]
  {
    var pruning = ShardBound.Evaluation(
      session: context.session, host: branches.host, isRequest: true
    ) { Self.value(of: $0, context) }
    let shards = pruning.shards(within: bound)
    if !branches.traffic.hasSearched || pruning.reason == nil {
      branches.traffic.reason = pruning.reason ?? "no condition on the shard key selects a shard"
    }
    if shards.count > 1, branches.traffic.advice == nil { branches.traffic.advice = advice }
    branches.traffic.hasSearched = true
    if movesRows { branches.work.hasRead = true }
    return shards
  }

  private func enter(_ shard: Int, _ branches: any ShardConnections, _ context: ExecutionContext)
    throws(EngineError) -> ExecutionContext
  {
    let waitCount = context.session.waitCount
    let branch = try branches.connection(to: shard, locking: tables)
    try branch.awaitCopies(of: tables)
    // As on one node, a statement that has waited for a table sees what the holder committed.
    if waitCount != context.session.waitCount, branch.transaction?.snapshot == nil {
      context.visibility.snapshot.shards?.forget(shard)
    }
    if context.visibility.snapshot.shards?.hasLost(shard, branch.runContext.database) == true {
      throw .serialization("n\(shard + 1) has restarted since the snapshot was taken")
    }
    let own = branch.context(for: context)
    (own.outer, own.pinnedValues, own.meter) = (context.outer, context.pinnedValues, context.meter)
    own.outerFailures = context.outerFailures
    return own
  }

  private func withAddresses(_ batch: Batch, on shard: Int) -> Batch {
    var batch = batch
    for (position, id) in input.outputs.enumerated() {
      guard let attribute = addresses[id] else { continue }
      let values = (0..<batch.count).map {
        RowAddress.value(batch.columns[position][$0], of: attribute, onShard: shard)
      }
      batch.columns[position] = ColumnVector(values, type: .int8)
    }
    return batch
  }
}
