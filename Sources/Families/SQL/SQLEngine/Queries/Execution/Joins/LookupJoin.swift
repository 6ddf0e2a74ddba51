import EngineAPI

/// An index nested loop join that looks up the outer keys one batch at a time; see
/// ``LookupJoinRun``.
struct LookupJoin: RowOperator {
  let kind: JoinNode.Kind
  let probe: IndexProbe
  let reading: TableReading
  /// The residual join condition, evaluated on the columns in `shape.pairs`.
  let residual: (any Evaluator)?
  let shape: JoinShape
  let outer: PlanNode
  /// The plan node to which EXPLAIN ANALYZE attributes the index lookups.
  let inner: PlanNode

  func source(ofColumnAt columnIndex: Int) -> JoinRuntimeFilter.Source? {
    let origin = shape.origin(ofOutput: columnIndex)
    return origin.isLeft ? outer.source(ofColumnAt: origin.position) : nil
  }

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    try LookupJoinRun(self, context).open()
  }

  var canPush: Bool { outer.canPush }

  func push(_ context: ExecutionContext, to take: RowConsumer) throws(EngineError) {
    let database = context.session.database
    let (heap, index) = (try database.heap(reading.heapID), try database.tree(probe.storage))
    guard
      context.session.transaction?.serializable == nil, database.remote == nil
    else { return try open(context).push(to: take) }
    heap.recorder?.noteSearch(of: probe.storage, in: heap)
    try outer.push(context) { (left) throws(EngineError) in
      var hasMatch = false
      for version in try matches(of: left, index, heap, context) {
        try context.checkInterrupt(atRow: context.work.pairs)
        context.work.pairs += 1
        let pair = shape.pair(left) { reading.value(ofOutput: $0, version, in: heap) }
        guard try residual?.isTrue(pair, context) != false else {
          context.work.filteredPairs += 1
          continue
        }
        hasMatch = true
        heap.recorder?.noteReads([version], in: heap)
        if shape.isSemiOrAnti { break }
        guard try take(shape.output(pair)) else { return false }
      }
      return try shape.lastOutput(left, kind, hasMatch: hasMatch).map(take) ?? true
    }
  }

  /// The visible row versions with an outer row's key.
  private func matches(
    of left: [SQLValue], _ index: BTreeIndex, _ heap: Heap, _ context: ExecutionContext
  ) throws(EngineError) -> [Int] {
    var (found, work) = ([Int](), WorkCounts())
    let before = context.session.bufferUsage
    if let key = try probe.key(left, context) {
      index.collectAll(beginningWith: key, into: &found)
      work.countLookup(in: index, found: found)
      var pages = PageReader(heap, context)
      pages.read(index)
      pages.fetch(found)
      found.removeAll { !heap.isVisible($0, to: context.visibility) }
      if shape.isSemiOrAnti, residual == nil, found.count > 1 { found = [found[0]] }
    }
    index.usage.scanCount += 1
    index.usage.fetchCount += found.count
    context.work = context.work + work
    context.meter?.add(
      inner, loops: 1, rows: found.count, work: work,
      buffers: context.session.bufferUsage - before)
    return found
  }
}
