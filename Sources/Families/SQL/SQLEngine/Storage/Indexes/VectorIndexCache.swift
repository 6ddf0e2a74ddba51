import EngineAPI
import Vectors

/// The vectors of an `hnsw` or `ivfflat` index, arranged for nearest-neighbor search.
///
/// The index's B+tree records which row versions it has, as for any index, so writing, VACUUM and
/// recovery need nothing else. A search first brings this cache up to date with the tree.
///
/// Removed versions stay in the cache, because the graph's links lead through them. The cache is
/// rebuilt when they are the majority.
final class VectorIndexCache {
  private(set) var vectors: VectorSet
  /// The row version of each vector.
  private(set) var versions: [Int] = []
  /// The row versions whose vector is NULL.
  private(set) var nullVersions: [Int] = []
  private var graph: HNSWIndex
  private var known: Set<Int> = []
  /// The sizes of the tree and the heap at the last update.
  private var updatedAt = (entryCount: 0, versionCount: 0)

  private init(_ index: IndexDefinition, _ distance: VectorDistance) {
    vectors = VectorSet(distance.metric)
    let options = VectorIndexRules.graphOptions(of: index)
    graph = HNSWIndex(linkCountMax: options.linkCountMax, candidateCount: options.choiceCount)
  }

  static func current(
    for index: IndexDefinition, _ distance: VectorDistance, _ heap: Heap, _ tree: BTreeIndex,
    _ budget: StatementBudget, key: ([SQLValue]) throws(EngineError) -> SQLValue?
  ) throws(EngineError) -> VectorIndexCache {
    let kept = tree.vectorCache.flatMap { $0.known.count > 2 * tree.entryCount ? nil : $0 }
    let cache = kept ?? VectorIndexCache(index, distance)
    tree.vectorCache = cache
    guard cache.updatedAt != (tree.entryCount, heap.versionCount) else { return cache }

    let added = tree.entries.map(\.version).filter {
      $0 < heap.versionCount && !cache.known.contains($0)
    }
    for (row, version) in added.sorted().enumerated() {
      try budget.check(atRow: row)
      if case .text(let stored)? = try key(heap.row(version)) {
        cache.vectors.append(StoredVector(stored: stored).components)
        cache.versions.append(version)
      } else {
        cache.nullVersions.append(version)
      }
      cache.known.insert(version)
    }
    cache.updatedAt = (tree.entryCount, heap.versionCount)
    return cache
  }

  /// Returns the indexes of the approximate `count` nearest vectors, after adding any new vectors
  /// to the graph.
  func candidates(near target: [Float], count: Int, _ budget: StatementBudget)
    throws(EngineError) -> [Int]
  {
    while graph.count < vectors.count {
      try budget.check(atRow: graph.count)
      graph.addNext(of: vectors)
    }
    return graph.nearest(to: VectorSet.Target(target), count: count, in: vectors).map(\.number)
  }
}
