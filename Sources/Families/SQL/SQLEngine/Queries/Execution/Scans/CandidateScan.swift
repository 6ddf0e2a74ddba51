import EngineAPI

/// Finds row versions that may satisfy a scan's conditions.
protocol CandidateSource {
  /// - Returns: versions in ascending order, without duplicates.
  func candidates(in heap: Heap, _ context: ExecutionContext) throws(EngineError) -> [Int]
}

/// Fetches the rows that a TID or a range index points to, and tests all conditions on them.
struct CandidateScan: RowOperator {
  let source: any CandidateSource
  let reading: TableReading
  let filter: RowFilter
  /// Whether few rows are expected, for which batches do not pay.
  let canPush: Bool

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    let heap = try context.session.database.heap(reading.heapID)
    var rest = try visibleVersions(heap, context)[...]
    let reader = reading.reader(heap)
    return BatchStream { () throws(EngineError) in
      while !rest.isEmpty {
        try context.checkInterrupt()
        let part = Array(rest.prefix(ColumnVector.batchRowCountMax))
        rest.removeFirst(part.count)
        let batch = reader.batch(of: part)
        if let result = try filter.apply(batch, of: part, in: heap, context) { return result }
      }
      return nil
    }
  }

  func push(_ context: ExecutionContext, to take: RowConsumer) throws(EngineError) {
    let heap = try context.session.database.heap(reading.heapID)
    _ = try reading.push(visibleVersions(heap, context), of: heap, filter, context, to: take)
  }

  private func visibleVersions(_ heap: Heap, _ context: ExecutionContext) throws(EngineError)
    -> [Int]
  {
    try context.session.database.remote?.fetchAll(heap.id)
    var versions = try source.candidates(in: heap, context)
    versions.removeAll { $0 >= heap.versionCount || heap.version($0).isRemoved }
    context.work.countFetch(of: versions)
    var pages = PageReader(heap, context)
    _ = pages.fetchInPageOrder(versions)
    if let reads = SerializableReads(context) {
      for version in versions { try reads.readRow(heap, version) }
    }
    return versions.filter { heap.isVisible($0, to: context.visibility) }
  }
}

/// The tuples at some TIDs, or in a range of pages.
struct TupleSource: CandidateSource {
  /// Each gives a TID or an array of them.
  let values: [any Evaluator]
  let lowerBounds: [any Evaluator]
  let upperBounds: [any Evaluator]

  func candidates(in heap: Heap, _ context: ExecutionContext) throws(EngineError) -> [Int] {
    guard !values.isEmpty else {
      let first = try locations(lowerBounds, context).map(\.block).max() ?? 0
      let last = try locations(upperBounds, context).map(\.block).min() ?? .max
      try SerializableReads(context)?.readTable(heap)
      heap.layout.catchUp()
      return heap.layout.locations.versions { $0 >= first && $0 <= last }
    }
    let (wanted, layout) = (try locations(values, context), heap.layout)
    layout.catchUp()
    // A standby frees line pointers whose rows its own snapshots can still see.
    guard !context.session.snapshotRegistry.isStandby else {
      return layout.locations.versions(inBlocks: Set(wanted.map(\.block)).contains)
    }
    var found: Set<Int> = []
    for location in wanted where location.block < layout.blocks.count {
      let (block, index) = (layout.blocks[location.block], location.offset - 1)
      guard (0..<block.lineCount).contains(index) else { continue }
      found.insert(block.lines.isEmpty ? block.run.lowerBound + index : block.lines[index].version)
    }
    return found.sorted()
  }

  private func locations(_ evaluators: [any Evaluator], _ context: ExecutionContext)
    throws(EngineError) -> [TupleLocation]
  {
    let all: [SQLValue] = try evaluators.values([], context).flatMap { value -> [SQLValue] in
      if case .array(let array) = value { array.elements } else { [value] }
    }
    return all.filter { !$0.isNull }.map {
      let (block, offset) = Int($0.integer).quotientAndRemainder(
        dividingBy: 1 << TupleID.offsetBitCount)
      return TupleLocation(block: block, offset: offset)
    }
  }
}
