import EngineAPI

/// The environment of a search: catalog, time, budget and limits.
final class SearchContext {
  let catalog: Catalog
  let now: Int64
  let budget: StatementBudget
  /// The clock for timing measurements, which never affect results.
  let time: any TimeSource
  /// Collects aggregation timings; nil unless profiling was requested.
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

  /// The most clauses in one Boolean query.
  private(set) lazy var clauseCountMax =
    clusterSetting("indices.query.bool.max_clause_count")?.int ?? QueryCompiler.clauseCountMax

  /// Loupe's own limit on the clauses of a whole query.
  var totalClauseCountMax: Int {
    8 * min(max(clauseCountMax, QueryCompiler.clauseCountMax), 1 << 17)
  }

  var allowsExpensiveQueries: Bool {
    clusterSetting("search.allow_expensive_queries")?.bool ?? true
  }

  /// The estimated memory per bucket, including its JSON object and its text in the response.
  private static let bucketSizeBytes = 512
  private var admittedBucketCount = 1024

  /// `search.max_buckets`, capped so that the buckets fit in memory.
  private var bucketCountMax: Int {
    min(clusterSetting("search.max_buckets")?.int ?? 65_535, 10_000_000)
  }

  func addBuckets(_ count: Int) throws(SearchError) {
    bucketCount += count
    try checkBucketLimit(bucketCount)
    try PlanRunner.poll(budget, taking: count * Self.bucketSizeBytes)
  }

  /// - Throws: if `count` exceeds the bucket limit or the available memory.
  func checkBuckets(_ count: Int) throws(SearchError) {
    try checkBucketLimit(count)
    // Callers pass a growing count, so check memory only at intervals.
    let isDue = count > admittedBucketCount
    try PlanRunner.poll(budget, taking: isDue ? count * Self.bucketSizeBytes : 0)
    if isDue { admittedBucketCount = count + count / 8 }
  }

  private func checkBucketLimit(_ count: Int) throws(SearchError) {
    guard count <= bucketCountMax else {
      throw SearchError(
        "too_many_buckets_exception",
        "Trying to create too many buckets. Must be less than or equal to: [\(bucketCountMax)] but "
          + "was [\(count)]. This limit can be set by changing the [search.max_buckets] "
          + "cluster level setting.", status: 503)
    }

  }

  func script(_ json: JSON) throws(SearchError) -> Script {
    try Script(json, budget) { self.catalog.entries["script"]?[$0] }
  }

  /// The source of the document that a query refers to; nil if it does not exist.
  func source(of id: String, in name: String, routing: String?) throws(SearchError) -> JSON? {
    let aliased = catalog.owners(ofAlias: name)
    guard let index = catalog.indices[name] ?? (aliased.count == 1 ? aliased.first : nil) else {
      throw .noIndex(name)
    }
    let routing = try index.routing(routing, through: name)
    return try index.document(id, routing: routing).flatMap { try? JSON(parsing: $0.source) }
  }
}
