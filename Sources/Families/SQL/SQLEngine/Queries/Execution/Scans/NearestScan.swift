import EngineAPI
import Vectors

/// Reads the rows of a vector index in the order of their distance from a target.
///
/// A large `hnsw` index is searched in rounds. The first takes `hnsw.ef_search` candidates from the
/// graph, and each later one four times as many, until comparing all vectors is cheaper. A row that
/// the graph missed is skipped once a farther one was returned, so the order always holds.
///
/// **Differs** from pgvector, which by default stops after the first round, and so can return fewer
/// rows than LIMIT asks for. Small indexes and `ivfflat` indexes give exact results.
struct NearestScan: PlanOperator {
  static let defaultCandidateCount = 40

  let path: NearestPath
  let target: any Evaluator
  let reading: TableReading
  let filter: RowFilter
  /// False if the statement writes. The graph is not stored, so replay could not reproduce it.
  let mayApproximate: Bool

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    let session = context.session
    let heap = try session.database.heap(reading.heapID)
    let tree = try session.database.tree(path.index.storage)
    tree.usage.scanCount += 1
    try session.database.remote?.fetchAll(heap.id)
    try SerializableReads(context)?.readTable(heap)
    var keys: IndexKeys?
    let cache = try VectorIndexCache.current(
      for: path.index, path.distance, heap, tree, context.budget
    ) { (row) throws(EngineError) in
      if keys == nil { keys = try IndexKeys(path.index, reading.table.relation, context.session) }
      return try keys?.key(of: row, context)?.first
    }
    let value = try target.value([], context)
    let usesGraph =
      mayApproximate && path.index.method == "hnsw" && !value.isNull
      && cache.vectors.count > HNSWIndex.exhaustiveCountMax
    let wanted = session.typeCatalog.setting("hnsw.ef_search").flatMap { Int($0) }
    var rounds = Rounds(
      cache: cache, distance: path.distance,
      target: value.isNull ? nil : StoredVector(stored: value.bytes).components,
      candidateCount: usesGraph ? wanted ?? Self.defaultCandidateCount : Int.max)
    let reader = reading.reader(heap)
    return BatchStream { [filter] () throws(EngineError) in
      while var versions = try rounds.nextVersions(context) {
        context.work.countLookup(in: tree, found: versions)
        tree.usage.fetchCount += versions.count
        versions.removeAll { !context.visibility.sees(heap.version($0)) }
        if versions.isEmpty { continue }
        let batch = reader.batch(of: versions)
        if let result = try filter.apply(batch, of: versions, in: heap, context) { return result }
      }
      return nil
    }
  }

  private struct Rounds {
    private static let batchCount = 64
    /// Beyond this many candidates, the graph is slower than comparing all vectors.
    private static let candidateCountMax = 2560

    let cache: VectorIndexCache
    let distance: VectorDistance
    let target: [Float]?
    /// The candidate count for the next round, or nil after the last round.
    var candidateCount: Int?
    var pending: ArraySlice<Int> = []
    var returned: Set<Int> = []
    var farthest = -Double.infinity

    mutating func nextVersions(_ context: ExecutionContext) throws(EngineError) -> [Int]? {
      try context.checkInterrupt()
      while pending.isEmpty {
        guard let count = candidateCount else { return nil }
        if let target, count <= Self.candidateCountMax {
          try requireSize(of: target)
          pending = try ranked(
            cache.candidates(near: target, count: count, context.budget), context)[...]
          candidateCount = count * 4
        } else {
          pending = (try ranked(Array(cache.versions.indices), context) + cache.nullVersions)[...]
          candidateCount = nil
        }
      }
      defer { pending = pending.dropFirst(Self.batchCount) }
      return Array(pending.prefix(Self.batchCount))
    }

    private func requireSize(of target: [Float]) throws(EngineError) {
      guard cache.vectors.count > 0 else { return }
      try StoredVector.requireSameSize(target.count, cache.vectors[0].count)
    }

    /// Returns the row versions of the candidates that are no nearer than those already returned,
    /// nearest first.
    private mutating func ranked(_ numbers: [Int], _ context: ExecutionContext)
      throws(EngineError) -> [Int]
    {
      guard let target else { return cache.versions }
      try requireSize(of: target)
      let isLastRound = numbers.count == cache.versions.count
      var found: [(number: Int, distance: Double)] = []
      for (row, number) in numbers.enumerated() where !returned.contains(number) {
        try context.checkInterrupt(atRow: row)
        let length = distance.between(cache.vectors[number], target)
        if length.isNaN ? isLastRound : length >= farthest { found.append((number, length)) }
      }
      found.sort {
        (ValueOrder.compareDoubles($0.distance, $1.distance), $0.number) < (0, $1.number)
      }
      returned.formUnion(found.map(\.number))
      farthest = found.last?.distance ?? farthest
      return found.map { cache.versions[$0.number] }
    }
  }
}
