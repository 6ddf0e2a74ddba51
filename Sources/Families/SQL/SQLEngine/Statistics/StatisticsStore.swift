/// The statistics of all tables, by the heap that they were drawn from.
///
/// What ANALYZE finds is logged and kept in checkpoints. Where it has not been, or a table has
/// changed a lot since, the planner has a small sample drawn: in memory that is cheaper than a bad
/// plan. Samples are nowhere but in memory.
final class StatisticsStore {
  private var requested: [ObjectID: TableStatistics] = [:]
  private var samples: [ObjectID: TableStatistics] = [:]
  /// Looking at the engine must not change what later statements are planned by.
  private var isLooking = false

  /// Draws samples for a view that are not kept.
  func looking<Result, Failure>(_ look: () throws(Failure) -> Result) throws(Failure) -> Result {
    isLooking = true
    defer { isLooking = false }
    return try look()
  }

  /// What is known of a table, without looking at it.
  func known(_ heap: ObjectID) -> TableStatistics? { samples[heap] ?? requested[heap] }

  /// What ANALYZE found.
  func requested(_ heap: ObjectID) -> TableStatistics? { requested[heap] }

  /// Takes over what ANALYZE found.
  func put(_ statistics: TableStatistics) {
    requested[statistics.heap] = statistics
    samples[statistics.heap] = nil
  }

  func forget(_ heap: ObjectID) {
    requested[heap] = nil
    samples[heap] = nil
  }

  func forgetSamples() { samples = [:] }

  /// What is known of a table, by a look at it if what is known is old.
  func current(
    _ relation: Relation, _ heap: Heap, _ visibility: Visibility, now: Int64
  ) -> TableStatistics {
    if let found = known(heap.id), !Self.isOld(found, heap) { return found }
    let fresh = TableSampler(relation: relation, heap: heap, visibility: visibility, now: now)
      .statistics(rowCountMax: TableSampler.quickRowCountMax, isRequested: false)
    if !isLooking {
      samples[heap.id] = fresh
      heap.usage.sampleCount += 1
    }
    return fresh
  }

  /// Whether the next plan goes by what is known of a table, without a new look at it.
  func isFresh(_ heap: Heap) -> Bool { known(heap.id).map { !Self.isOld($0, heap) } ?? false }

  /// Grown or changed by a half since.
  private static func isOld(_ statistics: TableStatistics, _ heap: Heap) -> Bool {
    heap.versionCount > statistics.versionCount + statistics.versionCount / 2 + 50
      || heap.versionCount < statistics.versionCount
  }
}
