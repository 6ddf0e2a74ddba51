import EngineAPI

/// One execution of an index nested loop join. The keys of an outer batch are looked up in order,
/// and the matching rows are fetched and tested as one batch.
///
/// Invariant: the output preserves the order of the outer input, including unmatched rows.
final class LookupJoinRun {
  private let join: LookupJoin
  private let probe: IndexProbe
  private let context: ExecutionContext
  private let output: JoinOutput
  private var progress: Progress?

  /// The current outer batch and the number of its rows looked up so far.
  private struct Progress {
    let batch: Batch
    let keys: [ColumnVector]
    var pairs: JoinOutput.Pairs
    var row = 0
    var foundCount = 0
  }

  init(_ join: LookupJoin, _ context: ExecutionContext) {
    self.join = join
    probe = join.probe
    self.context = context
    output = JoinOutput(
      kind: join.kind, residual: join.residual, shape: join.shape, context: context)
  }

  func open() throws(EngineError) -> BatchStream {
    let database = context.session.database
    let (heap, index) = (try database.heap(join.reading.heapID), try database.tree(probe.storage))
    let reader = join.reading.reader(heap)
    heap.recorder?.noteSearch(of: probe.storage, in: heap)
    let left = try join.outer.open(context)
    return BatchStream { () throws(EngineError) in
      while true {
        if let result = try self.resume(heap, index, reader), result.count > 0 {
          return result
        }
        guard let batch = try left.next() else { return nil }
        try self.context.checkInterrupt()
        let keys = try self.probe.keys(batch, self.context)
        if let remote = database.remote {
          let rows = (0..<batch.count).map { row in keys.map { $0[row] } }
          let wanted = rows.filter { !$0.contains(where: \.isNull) }
          try remote.fetch(
            wanted.map { KeyInterval($0, index.order) }, in: self.probe.storage, of: heap.id)
        }
        self.progress = Progress(batch: batch, keys: keys, pairs: JoinOutput.Pairs(batch.count))
      }
    }
  }

  /// Returns the next output rows for the current outer batch, or nil if no batch is in progress.
  private func resume(_ heap: Heap, _ index: BTreeIndex, _ reader: HeapReader) throws(EngineError)
    -> Batch?
  {
    guard var progress else { return nil }
    self.progress = nil
    let batch = progress.batch
    let reads = SerializableReads(context)
    let terms = index.order.terms
    // Charge the lookups to the inner node, not to the join.
    var (lookups, pages) = (WorkCounts(), PageReader(heap, context))
    let buffersBefore = context.session.bufferUsage
    var fetchCount = 0
    defer {
      index.usage.fetchCount += fetchCount
      context.work = context.work + lookups
      context.meter?.add(
        join.inner, work: lookups, buffers: context.session.bufferUsage - buffersBefore)
    }
    let pairCountMax = JoinOutput.pairCountMax(ofBytes: batch.sizeBytes / max(1, batch.count))
    let (visibility, needsOne) = (context.visibility, output.isSemiOrAnti && join.residual == nil)
    var found: [Int] = []
    var key: [UInt8] = []
    while progress.row < batch.count {
      let row = progress.row
      progress.row += 1
      if progress.keys.contains(where: { $0.isNull(at: row) }) { continue }
      key.removeAll(keepingCapacity: true)
      for (column, term) in zip(progress.keys, terms) { column.appendOrdered(row, term, to: &key) }
      found.removeAll(keepingCapacity: true)
      index.collectAll(beginningWith: key, into: &found)
      lookups.countLookup(in: index, found: found)
      pages.read(index)
      pages.fetch(found)
      if let reads { try record(progress.keys.map { $0[row] }, found, heap, index, reads) }
      for version in found where heap.isVisible(version, to: visibility) {
        progress.pairs.lefts.append(row)
        progress.pairs.rights.append(version)
        fetchCount += 1
        if needsOne { break }
      }
      guard progress.pairs.lefts.count >= pairCountMax else { continue }
      progress.foundCount += progress.pairs.lefts.count
      try flush(&progress, heap, reader)
      try context.checkInterrupt()
      if let result = progress.pairs.takeResult() {
        self.progress = progress
        return result
      }
    }
    progress.foundCount += progress.pairs.lefts.count
    try flush(&progress, heap, reader)
    index.usage.scanCount += batch.count
    context.meter?.add(join.inner, loops: batch.count, rows: progress.foundCount)
    return output.finish(batch, progress.pairs)
  }

  private func flush(_ progress: inout Progress, _ heap: Heap, _ reader: HeapReader)
    throws(EngineError)
  {
    let rightIndexes = output.shape.rightIndexes
    try output.flush(progress.batch, &progress.pairs, completing: progress.row) { versions in
      reader.columns(at: rightIndexes, of: versions)
    } found: { versions in
      heap.recorder?.noteReads(versions, in: heap)
    }
  }

  private func record(
    _ key: [SQLValue], _ found: [Int], _ heap: Heap, _ index: BTreeIndex,
    _ reads: SerializableReads
  ) throws(EngineError) {
    reads.readIndex(
      probe.storage, entryCount: heap.liveCount, from: key, isLowerInclusive: true, to: key,
      isUpperInclusive: true)
    for version in found where version < heap.versionCount { try reads.readRow(heap, version) }
  }
}
