import EngineAPI

/// The Bitmap Index Scan of a GIN or BRIN index. It returns the row version numbers of the
/// candidates, in ascending order.
struct LossyIndexScan: PlanOperator {
  private let storage: ObjectID
  private let heapID: ObjectID
  private let terms: [(condition: LossyCondition, value: (any Evaluator)?)]

  init(_ path: LossyPath, _ heapID: ObjectID, _ compiler: ExpressionCompiler)
    throws(EngineError)
  {
    storage = path.index.storage
    self.heapID = heapID
    terms = try path.terms.map { (term) throws(EngineError) in
      (
        LossyCondition(keyPosition: term.keyPosition, symbol: term.symbol),
        try compiler.compile(ifAny: term.value)
      )
    }
  }

  private func conditions(_ context: ExecutionContext) throws(EngineError) -> [LossyCondition] {
    try terms.map { (term) throws(EngineError) in
      var condition = term.condition
      condition.value = try term.value?.value([], context) ?? .null
      return condition
    }
  }

  /// Whether the conditions give a GIN index no key to look up in this execution.
  func matchesEveryRow(_ context: ExecutionContext) throws(EngineError) -> Bool {
    guard let index = context.session.database.indexes[storage]?.lossy as? InvertedIndex else {
      return false
    }
    for condition in try conditions(context) {
      let query = try index.classes[condition.keyPosition].query(condition, context.session)
      if !query.matchesEveryRow { return false }
    }
    return true
  }

  /// Whether the candidates of this execution need no recheck.
  func isExact(_ context: ExecutionContext) throws(EngineError) -> Bool {
    guard terms.allSatisfy({ $0.condition.symbol == "@@" }) else { return false }
    for condition in try conditions(context) where !condition.value.isNull {
      let query = try context.session.evaluation.searches.query(condition.value.bytes)
      if query.root?.isDecidedByKeys() == false { return false }
    }
    return true
  }

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    let heap = try context.session.database.heap(heapID)
    let index = try context.session.database.tree(storage)
    guard let lossy = index.lossy else { throw .internalError("an index without contents") }
    try context.session.database.remote?.fetchAll(heapID)
    let found = try lossy.candidates(for: try conditions(context), in: heap, context.session)
    index.usage.scanCount += 1
    heap.recorder?.noteSearch(of: storage, in: heap)
    context.work.countEntries(in: index, count: found.count)
    if let reads = SerializableReads(context) {
      reads.readWholeIndex(storage)
      for version in found { try reads.readRow(heap, version) }
    }
    return .over(versions: found)
  }
}
