import EngineAPI

/// Builds index scan nodes.
extension Planner {
  func indexScan(_ path: IndexPath, _ reading: TableReading) throws(EngineError) -> PlanNode {
    let probe = try IndexProbe(path, ExpressionCompiler([], self))
    let filter = try RowFilter(reading, path.tested(of: reading.conditions), self)
    let node = PlanNode(
      "Index Scan", reading.columns, scanned: reading.relationID,
      running: IndexScan(probe: probe, reading: reading, filter: filter))
    describe(node, path, reading)
    return node
  }

  /// A scan that reads all its columns from the index and visits the heap only to check visibility.
  func indexOnlyScan(_ path: IndexPath, _ reading: TableReading) throws(EngineError) -> PlanNode {
    let probe = try IndexProbe(path, ExpressionCompiler([], self))
    let filter = try RowFilter(reading, path.tested(of: reading.conditions), self)
    let node = PlanNode(
      "Index Only Scan", reading.columns, scanned: reading.relationID,
      running: IndexOnlyScan(probe, path, reading, filter))
    describe(node, path, reading)
    return node
  }

  private func describe(_ node: PlanNode, _ path: IndexPath, _ reading: TableReading) {
    let rest = path.residual(of: reading.conditions)
    node.detail.index = NodeDetail.IndexName(
      id: path.index.id, name: path.index.name, isBackward: path.isBackward)
    node.detail.indexConditions = path.searched(of: reading.conditions)
    node.detail.filter = rest
    node.reading = IndexReading(path: path, reading: reading, residual: rest)
  }

  // MARK: - Bitmap scans

  /// A bitmap heap scan, which reads each row found by the indexes once, in heap order.
  func bitmapScan(_ path: BitmapPath, _ reading: TableReading) throws(EngineError)
    -> PlanNode
  {
    let source = try bitmapNode(path, reading, reading.conditions)
    let (conditions, rechecked) = (reading.conditions, path.rechecked)
    let others = conditions.indices.filter { !rechecked.contains($0) }
    let scan = BitmapHeapScan(
      source: source, reading: reading,
      recheck: try RowFilter(reading, rechecked.map { conditions[$0] }, self),
      filter: try RowFilter(reading, others.map { conditions[$0] }, self),
      hasWholeBlocks: path.hasWholeBlocks)
    var operation: any PlanOperator = scan
    if let test = try patternTest(path, reading) {
      let sequential = SequentialScan(
        reading: reading, filter: try RowFilter(reading, conditions, self),
        mayReadAhead: isReadOnly)
      operation = PatternScan(bitmap: scan, sequential: sequential, matchesEveryRow: test)
    }
    let node = PlanNode(
      "Bitmap Heap Scan", reading.columns, inputs: [source], scanned: reading.relationID,
      running: operation)
    let used = path.used(of: reading.conditions)
    node.detail.recheckConditions = used.conditions
    node.detail.filter = reading.conditions.indices.filter { !used.positions.contains($0) }
      .map { reading.conditions[$0] }
    return node
  }

  /// For a path that depends on patterns that are not known yet, a test of whether they rule out no
  /// row; otherwise nil.
  private func patternTest(_ path: BitmapPath, _ reading: TableReading) throws(EngineError)
    -> ((ExecutionContext) throws(EngineError) -> Bool)?
  {
    let compiler = ExpressionCompiler([], self)
    switch path {
    case .index(let index, _, _) where index.dependsOnPatterns:
      let prefixes = try compiler.compile(index.prefixes.map(\.lower))
      return { (context) throws(EngineError) in
        try prefixes.values([], context).allSatisfy { !$0.isNull && $0.bytes.isEmpty }
      }
    case .lossy(let index, _, _)
    where index.searched.allSatisfy({ reading.conditions[$0].patternMatch != nil }):
      let scan = try LossyIndexScan(index, reading.heapID, compiler)
      return { (context) throws(EngineError) in try scan.matchesEveryRow(context) }
    default: return nil
    }
  }

  /// A node that outputs row version indices in ascending order, without duplicates.
  private func bitmapNode(
    _ path: BitmapPath, _ reading: TableReading, _ conditions: [BoundExpression]
  ) throws(EngineError) -> PlanNode {
    let node: PlanNode
    switch path {
    case .index(let index, _, _):
      let probe = try IndexProbe(index, ExpressionCompiler([], self))
      node = PlanNode(
        "Bitmap Index Scan", [], scanned: reading.relationID,
        running: BitmapIndexScan(probe: probe, heapID: reading.heapID))
      node.detail.index = NodeDetail.IndexName(id: index.index.id, name: index.index.name)
      node.detail.indexConditions = index.searched(of: conditions)
    case .lossy(let index, _, _):
      node = PlanNode(
        "Bitmap Index Scan", [], scanned: reading.relationID,
        running: try LossyIndexScan(index, reading.heapID, ExpressionCompiler([], self)))
      node.detail.index = NodeDetail.IndexName(id: index.index.id, name: index.index.name)
      node.detail.indexConditions = index.searched.map { conditions[$0] }
    case .and(let parts, _, _):
      var inputs: [PlanNode] = []
      for part in parts { inputs.append(try bitmapNode(part, reading, conditions)) }
      node = PlanNode(
        "BitmapAnd", [], inputs: inputs, running: BitmapCombination(inputs: inputs, isAnd: true))
    case .or(let branches, _, _, _):
      let inputs = try branches.map { (branch) throws(EngineError) in
        try bitmapNode(branch.path, reading, branch.conditions)
      }
      node = PlanNode(
        "BitmapOr", [], inputs: inputs, running: BitmapCombination(inputs: inputs, isAnd: false))
    }
    node.facts.rows = path.rows
    node.facts.startCost = 0
    node.facts.cost = path.cost
    return node
  }
}

/// The components of an index scan, which a join uses to look up many keys at once.
struct IndexReading {
  let path: IndexPath
  let reading: TableReading
  /// The residual conditions, which the index does not apply.
  let residual: [BoundExpression]
}

extension IndexPath {
  /// The conditions that the index does not apply.
  fileprivate func residual(of conditions: [BoundExpression]) -> [BoundExpression] {
    conditions.indices.filter { !covered.contains($0) }.map { conditions[$0] }
  }

  /// The conditions to evaluate on each row that the index returns, including rechecks.
  fileprivate func tested(of conditions: [BoundExpression]) -> [BoundExpression] {
    conditions.indices.filter { !covered.contains($0) || rechecked.contains($0) }
      .map { conditions[$0] }
  }
}
