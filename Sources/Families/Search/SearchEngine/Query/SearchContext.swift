import EngineAPI

/// What a search may use besides the index that it looks into.
final class SearchContext {
  let catalog: Catalog
  let now: Int64
  let budget: StatementBudget
  /// Measures, and decides nothing.
  let time: any TimeSource
  /// What aggregations take is noted here; nil if nobody asks.
  var profile: AggregationProfile?
  /// How many hits and composite keys the search has built, which measures its work in tests.
  var examinedCount = 0
  /// Counts buckets against ``bucketCountMax``.
  private var bucketCount = 0

  init(_ catalog: Catalog, time: any TimeSource, budget: StatementBudget) {
    self.catalog = catalog
    self.time = time
    now = time.nowMilliseconds
    self.budget = budget
  }

  func clusterSetting(_ name: String) -> JSON? { catalog.clusterSetting(name) }

  var allowsExpensiveQueries: Bool {
    clusterSetting("search.allow_expensive_queries")?.bool ?? true
  }

  /// A bucket, its object in the response, and the text of that.
  private static let bucketSizeBytes = 512
  private var admittedBucketCount = 1024

  /// Whatever the setting says, no more than fit into memory.
  private var bucketCountMax: Int {
    min(clusterSetting("search.max_buckets")?.int ?? 65_535, 10_000_000)
  }

  func addBuckets(_ count: Int) throws(SearchFault) {
    bucketCount += count
    try checkBucketLimit(bucketCount)
    try PlanRunner.poll(budget, taking: count * Self.bucketSizeBytes)
  }

  /// - Throws: if no answer can have so many.
  func checkBuckets(_ count: Int) throws(SearchFault) {
    try checkBucketLimit(count)
    // Callers ask with a growing count, so memory is looked at in steps.
    let isDue = count > admittedBucketCount
    try PlanRunner.poll(budget, taking: isDue ? count * Self.bucketSizeBytes : 0)
    if isDue { admittedBucketCount = count + count / 8 }
  }

  private func checkBucketLimit(_ count: Int) throws(SearchFault) {
    guard count <= bucketCountMax else {
      throw SearchFault(
        "too_many_buckets_exception",
        "Trying to create too many buckets. Must be less than or equal to: [\(bucketCountMax)] but "
          + "was [\(count)]. This limit can be set by changing the [search.max_buckets] "
          + "cluster level setting.", status: 503)
    }

  }

  func script(_ json: JSON) throws(SearchFault) -> Script {
    try Script(json, budget) { self.catalog.entries["script"]?[$0] }
  }

  /// The source of the document that a query refers to; nil if it does not exist.
  func source(of id: String, in name: String, routing: String?) throws(SearchFault) -> JSON? {
    let aliased = catalog.owners(ofAlias: name)
    guard let index = catalog.indices[name] ?? (aliased.count == 1 ? aliased.first : nil) else {
      throw .noIndex(name)
    }
    return try index.document(id, routing: routing).flatMap { try? JSON(parsing: $0.source) }
  }
}
