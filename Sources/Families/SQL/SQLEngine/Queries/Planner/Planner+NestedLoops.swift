import EngineAPI

/// Nested loop joins, whose inner side is scanned or probed through an index.
extension Planner {
  /// Comparing an outer row with fewer rows than this is as fast as an index lookup.
  private static let testedRowCountMin = 50.0

  func loopJoin(_ task: JoinTask) -> Method? {
    let (left, right) = (task.left.node, task.right.node)
    let penalty = PlannerSettings.penalty(settings.allowsNestedLoop)
    let isMaterialized = left.facts.rows > 1 && settings.allowsMaterialize
    let rescan =
      isMaterialized
      ? right.facts.rows * settings.operation : max(right.facts.cost, 0.01)
    let first = right.facts.cost + (isMaterialized ? 2 * settings.operation * right.facts.rows : 0)
    let tests =
      left.facts.rows * right.facts.rows
      * (settings.row + settings.operation * Double(task.on.count))
    // A semi join stops at the first match, on average halfway through the inner side.
    let share = task.kind == .semi ? 0.5 : 1
    return Method(
      startupCost: left.facts.startCost + right.facts.startCost + penalty,
      cost: left.facts.cost + first + max(0, left.facts.rows - 1) * rescan * share + tests * share
        + penalty
    ) { () throws(EngineError) in
      let inner = isMaterialized ? self.passThrough(right, "Materialize") : right
      inner.facts.cost = first
      let node = try self.joinNode("Nested Loop", task, left, inner, .loop)
      node.detail.joinFilter = task.on
      return node
    }
  }

  /// A nested loop that probes its inner side through an index.
  /// - Parameter allowsScan: whether it may instead scan the inner table for each outer row.
  func indexLoop(_ task: JoinTask, allowsScan: Bool = false) throws(EngineError) -> Method? {
    guard [.inner, .left, .semi, .anti].contains(task.kind) else { return nil }
    let left = task.left.node
    guard
      let inner = try parameterizedScan(
        task.right, task.on, task.left.columns, loops: left.facts.rows,
        isSemiOrAnti: task.kind == .semi || task.kind == .anti, allowsScan: allowsScan,
        testsManyPairs: !task.rest.isEmpty
          && task.keyPairs > Self.testedRowCountMin * left.facts.rows)
    else { return nil }
    let share = task.kind == .semi || task.kind == .anti ? 0.6 : 1
    let cost =
      left.facts.cost + left.facts.rows * inner.facts.cost * share
      + task.pairs * settings.row + PlannerSettings.penalty(settings.allowsNestedLoop)
    return Method(
      startupCost: left.facts.startCost + inner.facts.startCost
        + PlannerSettings.penalty(settings.allowsNestedLoop), cost: cost
    ) { () throws(EngineError) in
      let node = try self.indexLoopNode(task, left, inner)
      node.facts.order = left.facts.order
      node.facts.fixed = left.facts.fixed
      return node
    }
  }

  /// Rewrites a semi join as an inner join from the right side's distinct keys, which can then be
  /// looked up in the left side. Scans are fast, so this is tried only if there are few keys.
  func withDistinctKeys(_ task: JoinTask) throws(EngineError) -> JoinTask? {
    guard task.kind == .semi, task.rest.isEmpty, !task.rightKeys.isEmpty,
      task.right.node.facts.rows * 100 < task.left.node.facts.rows
    else { return nil }
    var columns: [ColumnID] = []
    for (left, right) in zip(task.leftKeys, task.rightKeys) {
      guard case .column(let id, _) = right, type(of: id) == right.type.comparedAs,
        left.type.collation?.ofColumn == right.type.collation?.ofColumn
      else { return nil }
      columns.append(id)
    }
    let keys = JoinSide(
      node: try planDistinct(task.right.node, columns), columns: task.right.columns)
    expectUnique(task.rightKeys, of: keys.node)
    var inner = JoinTask(
      .inner, keys, task.left, task.on, keeping: task.kept.subtracting(keys.columns))
    (inner.rows, inner.pairs) = (task.rows, task.rows)
    return inner
  }

  private func indexLoopNode(_ task: JoinTask, _ left: PlanNode, _ inner: PlanNode)
    throws(EngineError) -> PlanNode
  {
    let node: PlanNode
    if let reading = inner.reading,
      let probe = try lookupProbe(reading, left.outputs)
    {
      let right = reading.reading.outputs.map(\.id)
      let shape = JoinShape(
        left: left.outputs, right: right, kept: task.kept,
        tested: Self.referencedColumns(in: reading.residual),
        isSemiOrAnti: task.kind == .semi || task.kind == .anti)
      let residual = try ExpressionCompiler(shape.pairs, self).compile(
        ifAny: BoundExpression.conjunction(reading.residual))
      let operation = LookupJoin(
        kind: task.kind, probe: probe, reading: reading.reading, residual: residual, shape: shape,
        outer: left, inner: inner)
      node = PlanNode("Nested Loop", shape.outputs, inputs: [left, inner], running: operation)
    } else {
      node = loopNode(task, left, inner)
    }
    node.detail.join = task.kind
    return node
  }

  /// The index probe over the left side's columns, if each left row needs exactly one lookup.
  /// Returns nil for a scan that a row recheck may pin to one row.
  private func lookupProbe(_ reading: IndexReading, _ left: [ColumnID]) throws(EngineError)
    -> IndexProbe?
  {
    let marks = [TableScan.System.version, TableScan.System.address]
    let isLocked = reading.reading.table.scan.outputs.contains {
      marks.contains($0.attribute) && needed.contains($0.id)
    }
    guard !isLocked, !reading.path.isBackward else { return nil }
    let probe = try IndexProbe(reading.path, ExpressionCompiler(left, self))
    return probe.isSingleLookup ? probe : nil
  }

  /// A nested loop node that reruns the inner side for each outer row.
  private func loopNode(_ task: JoinTask, _ left: PlanNode, _ inner: PlanNode) -> PlanNode {
    let shape = JoinShape(
      left: left.outputs, right: inner.outputs, kept: task.kept, tested: [],
      isSemiOrAnti: task.kind == .semi || task.kind == .anti)
    let bound = left.outputs.enumerated().map { (position: $0.offset, id: $0.element) }
    let operation = RowLoop(
      kind: task.kind, outer: left, inner: inner, shape: shape, condition: nil,
      outerReferences: bound)
    return PlanNode("Nested Loop", shape.outputs, inputs: [left, inner], running: operation)
  }
}
