import EngineAPI

/// The options of a search. Queries, sorts, aggregations and suggesters stay JSON here, because
/// they are compiled against each index.
struct SearchRequest {
  struct Collapse {
    var field: String
    var innerHits: [JSON]
  }

  struct Slice {
    var id: Int
    var count: Int
    var field: String?

    /// The slice of a document, by its ID or by its value of the field.
    static func id(of key: String, count: Int) -> Int { Int(StableHash.hash(key) % UInt64(count)) }
  }

  /// With the URL's options merged in, and retrievers turned into a query.
  private(set) var body: JSON
  private(set) var query: JSON = ["match_all": .object([])]
  private(set) var postFilter: JSON?
  private(set) var from = 0
  private(set) var size = 10
  private(set) var sort: JSON?
  private(set) var after: [JSON]?
  private(set) var scoreMin: Float?
  /// `track_total_hits`: the maximum number of hits to count; nil for all, -1 for none.
  private(set) var trackedHitsMax: Int? = 10_000
  /// `terminate_after`: how many documents each shard collects; nil for all.
  private(set) var terminateAfter: Int?
  private(set) var indexBoosts: [(pattern: String, boost: Float)] = []
  private(set) var rescorers: [Rescorer] = []
  private(set) var collapse: Collapse?
  private(set) var slice: Slice?
  private(set) var pointInTime: (id: String, keepAliveMilliseconds: Double?)?
  private(set) var runtimeFields: JSON?
  private(set) var aggregations: JSON?
  private(set) var suggest: JSON?
  private(set) var isProfiled = false
  private(set) var fetch = FetchOptions()
  /// The rank fusion that merges several searches; nil for a single search.
  private(set) var fusion: RankFusion?
  /// The options that can be given only in the URL.
  private(set) var transport = SearchTransport()

  init(_ json: JSON?, _ transport: SearchTransport = SearchTransport()) throws(SearchError) {
    body = json ?? .object([])
    self.transport = transport
    guard body.isObject else { throw .parsing("Expected [START_OBJECT] but found a value") }
    for member in transport.overrides { body.set(member.name, member.value) }
    let (plain, queries, fusionOptions) = try Retriever.rewrite(body)
    body = plain
    try Options.read(plain, of: .keys(in: nil)) { (options) throws(SearchError) in
      try readMatching(options)
      try readOrder(options)
      try readTotal(options)
      fetch = try FetchOptions(options)
      fetch.showsNamedScores = fetch.showsNamedScores || transport.showsNamedScores
      aggregations = try options.object("aggs").or(options.object("aggregations"))
      suggest = try options.object("suggest")
      // A request with only suggesters does not search.
      if suggest != nil, aggregations == nil, !options.has("query") {
        query = ["match_none": .object([])]
      }
      isProfiled = try options.flag("profile") ?? false
    }
    try checkCombinations()
    guard fusionOptions != .null else { return }
    let fusion = try RankFusion(queries, fusionOptions, size: from + size)
    (self.fusion, query) = (fusion, fusion.union)
  }

  private mutating func readMatching(_ options: Options) throws(SearchError) {
    query = try options.object("query") ?? query
    postFilter = try options.object("post_filter")
    scoreMin = try options.float("min_score")
    runtimeFields = try options.object("runtime_mappings")
    // A search always runs to completion and reports `timed_out: false`.
    try options.hint(.duration, "timeout")
    try options.hint(.texts, "stats")
    _ = try options.nested("ext") { _ in }
    let most = try options.int("terminate_after") ?? 0
    guard most >= 0 else { throw .illegalArgument("terminateAfter must be > 0") }
    terminateAfter = most > 0 ? most : nil
    pointInTime = try options.nested("pit") { (options) throws(SearchError) in
      (try options.requiredText("id"), try options.milliseconds("keep_alive"))
    }
    slice = try options.nested("slice") { (options) throws(SearchError) in
      let slice = Slice(
        id: try options.int("id") ?? -1, count: try options.int("max") ?? -1,
        field: try options.text("field"))
      guard slice.id >= 0 else { throw .illegalArgument("id must be greater than or equal to 0") }
      guard slice.count > 1 else { throw .illegalArgument("max must be greater than 1") }
      guard slice.count > slice.id else { throw .illegalArgument("max must be greater than id") }
      return slice
    }
  }

  private mutating func readOrder(_ options: Options) throws(SearchError) {
    (from, size) = (try options.int("from") ?? 0, try options.int("size") ?? 10)
    guard from >= 0 else {
      throw .illegalArgument("[from] parameter cannot be negative but was [\(from)]")
    }
    guard size >= 0 else {
      throw .illegalArgument("[size] parameter cannot be negative, found [\(size)]")
    }
    sort = options.json("sort")
    after = try options.array("search_after")
    rescorers = try (options.json("rescore")?.list ?? []).map(Rescorer.init)
    try readIndexBoosts(options)
    collapse = try options.nested("collapse") { (options) throws(SearchError) in
      try options.hint(.int, "max_concurrent_group_searches")
      return Collapse(
        field: try options.requiredText("field"), innerHits: options.json("inner_hits")?.list ?? [])
    }
  }

  /// One object, or an array of objects with one index each.
  private mutating func readIndexBoosts(_ outer: Options) throws(SearchError) {
    guard let json = outer.json("indices_boost") else { return }
    for item in json.list {
      try Options.read(item, of: .keys(in: "indices_boost")) { (options) throws(SearchError) in
        for name in item.members.prefix(json.isObject ? .max : 1).map(\.name) {
          guard let boost = try options.float(name), boost >= 0 else {
            throw options.invalidValue(
              name, "in [indices_boost] must be a number that is not negative")
          }
          indexBoosts.append((name, boost))
        }
      }
    }
  }

  private mutating func readTotal(_ options: Options) throws(SearchError) {
    guard let json = options.json("track_total_hits") else {
      if transport.showsTotalAsNumber || isScroll { trackedHitsMax = nil }
      return
    }
    let limit =
      try json.bool.map { $0 ? Int(Int32.max) : -1 }.or(options.int("track_total_hits")) ?? 0
    guard limit >= -1 else {
      throw .illegalArgument(
        "[track_total_hits] parameter must be positive or equals to -1, got \(limit)")
    }
    trackedHitsMax = limit == Int32.max ? nil : limit
    if transport.showsTotalAsNumber, trackedHitsMax != nil, limit != -1 {
      throw .illegalArgument(
        "[rest_total_hits_as_int] cannot be used if the tracking of total hits is not accurate, "
          + "got \(limit)")
    }
  }

  var isScroll: Bool { transport.scroll != nil }

  /// Only the first page of a scroll has aggregations and suggestions.
  mutating func prepareNextPage(showsTotalAsNumber: Bool) {
    (aggregations, suggest, transport.showsTotalAsNumber) = (nil, nil, showsTotalAsNumber)
  }

  private func checkCombinations() throws(SearchError) {
    if after != nil, from > 0 {
      throw .illegalArgument("`from` parameter must be set to 0 when `search_after` is used.")
    }
    if collapse != nil, !rescorers.isEmpty {
      throw .illegalArgument("cannot use `collapse` in conjunction with `rescore`")
    }
    guard isScroll else { return }
    let problems = [
      (size == 0, "[size] cannot be [0] in a scroll context"),
      (from > 0, "using [from] is not allowed in a scroll context"),
      (trackedHitsMax != nil, "disabling [track_total_hits] is not allowed in a scroll context"),
      (!rescorers.isEmpty, "using [rescore] is not allowed in a scroll context"),
      (pointInTime != nil, "using [point in time] is not allowed in a scroll context"),
      (transport.usesCache, "[request_cache] cannot be used in a scroll context"),
    ]
    if let problem = problems.first(where: \.0) { throw .validation(problem.1) }
    if collapse != nil { throw .illegalArgument("cannot use `collapse` in a scroll context") }
    if after != nil { throw .illegalArgument("`search_after` cannot be used in a scroll context.") }
  }

  /// - Throws: if the request exceeds a limit of the index, such as `index.max_result_window`.
  func check(_ index: IndexSettings) throws(SearchError) {
    let window = index.int("index.max_result_window", 10_000)
    if isScroll, size > window {
      throw .illegalArgument(
        "Batch size is too large, size must be less than or equal to: [\(window)] but was "
          + "[\(size)]. Scroll batch sizes cost as much memory as result windows so they are "
          + "controlled by the [index.max_result_window] index level setting.")
    }
    if from + size > window {
      throw .illegalArgument(
        "Result window is too large, from + size must be less than or equal to: [\(window)] but "
          + "was [\(from + size)]. See the scroll api for a more efficient way to request large "
          + "data sets. This limit can be set by changing the [index.max_result_window] index "
          + "level setting.")
    }
    let most = index.int("index.max_rescore_window", window)
    if let size = rescorers.map(\.windowSize).first(where: { $0 > most }) {
      throw .illegalArgument(
        "Rescore window [\(size)] is too large. It must be less than [\(most)]. This prevents "
          + "allocating massive heaps for storing the results to be rescored. This limit can be "
          + "set by changing the [index.max_rescore_window] index level setting.")
    }
    try Self.check(sliceCount: slice?.count ?? 1, index)
    try fetch.check(index)
  }

  static func check(sliceCount count: Int, _ index: IndexSettings) throws(SearchError) {
    let limit = min(index.int("index.max_slices_per_scroll", 1024), 1 << 16)
    guard count > limit else { return }
    throw .illegalArgument(
      "The number of slices [\(count)] is too large. It must be less than [\(limit)]. This "
        + "limit can be set by changing the [index.max_slices_per_scroll] index level setting.")
  }
}
