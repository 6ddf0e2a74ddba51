import EngineAPI

/// The options of a search that come in its URL, or in a header line of `_msearch`.
struct SearchTransport {
  /// URL options that can also appear in the body. The URL's values take precedence.
  private(set) var overrides: [JSON.Member] = []
  var scroll: String?
  private(set) var hasTypedNames = false
  var showsTotalAsNumber = false
  private(set) var showsNamedScores = false
  private(set) var usesCache = false
  /// Set by `search_type=dfs_query_then_fetch`.
  private(set) var usesGlobalStatistics = false
  private(set) var routings: [String] = []
  /// From `preference=_shards:0,1`; nil for all.
  private(set) var shards: [Int]?
  /// With more shards than this, the response counts those that cannot match as skipped.
  private(set) var unfilteredShardCountMax: Int?
  /// How many results of shards the coordinator merges at a time.
  private(set) var reducedCountMax = 512

  init() {}

  /// The parameters of `_search`.
  init(search url: Options) throws(SearchError) {
    try readQuery(url)
    try readRouting(url)
    try readResponseOptions(url)
    scroll = try url.text("scroll")
    showsNamedScores = try url.flag("include_named_queries_score") ?? false
    for name in ["from", "size", "terminate_after"] {
      set(name, try url.int(name).map { .int($0) })
    }
    for name in ["explain", "version", "seq_no_primary_term", "track_scores", "profile"] {
      set(name, try url.flag(name).map { .bool($0) })
    }
    set(
      "track_total_hits", try url.text("track_total_hits").map { $0.isEmpty ? true : .string($0) })
    for name in ["sort", "docvalue_fields", "stored_fields"] {
      set(name, try url.names(name).map { .array($0.map { .string($0) }) })
    }
    set("_source", try url.sourceFilter())
    try url.hint(.duration, "timeout", "cancel_after_time_interval")
    try url.hint(.text, "stats")
    if let field = try url.text("suggest_field") {
      let term: JSON = [
        "field": .string(field), "size": .int(try url.int("suggest_size") ?? 5),
        "suggest_mode": .string(try url.text("suggest_mode") ?? "missing"),
      ]
      let text = try url.text("suggest_text").or(url.text("q")) ?? ""
      set("suggest", .object([.init(field, ["text": .string(text), "term": term])]))
    }
  }

  init(scrollOptions reader: inout RecordReader) throws(RecordError) {
    scroll = try reader.optional { (reader) throws(RecordError) in try reader.text() }
    let flags = try reader.byte()
    (showsNamedScores, usesGlobalStatistics) = (flags & 1 != 0, flags & 2 != 0)
    routings = try reader.list { (reader) throws(RecordError) in try reader.text() }
    shards = try reader.optional { (reader) throws(RecordError) in
      try reader.list { (reader) throws(RecordError) in try reader.number(Int.self) }
    }
  }

  /// Encodes the options that affect the later pages of a scroll.
  func appendScrollOptions(to bytes: inout [UInt8]) {
    bytes.append(optional: scroll) { $0.append(text: $1) }
    bytes.append((showsNamedScores ? 1 : 0) | (usesGlobalStatistics ? 2 : 0))
    bytes.append(list: routings) { $0.append(text: $1) }
    bytes.append(optional: shards) { $0.append(list: $1) { $0.append(number: $1) } }
  }

  var withoutOverrides: SearchTransport {
    var transport = self
    transport.overrides = []
    return transport
  }

  mutating func set(_ name: String, _ value: JSON?) {
    if let value { overrides.append(.init(name, value)) }
  }

  /// `q` and the parameters that go with it.
  mutating func readQuery(_ url: Options) throws(SearchError) {
    var options: [JSON.Member] = []
    for (name, key) in [
      ("df", "default_field"), ("default_operator", "default_operator"), ("analyzer", "analyzer"),
    ] {
      if let value = try url.text(name) { options.append(.init(key, .string(value))) }
    }
    for name in ["lenient", "analyze_wildcard"] {
      if let value = try url.flag(name) { options.append(.init(name, .bool(value))) }
    }
    guard let text = try url.text("q") else { return }
    set("query", ["query_string": .object([.init("query", .string(text))] + options)])
  }

  /// Which shards are searched, and how.
  mutating func readRouting(_ options: Options) throws(SearchError) {
    routings = try options.names("routing") ?? routings
    if let text = try options.text("preference") { shards = try ReadPreference(text).shards }
    usesCache = try options.flag("request_cache") ?? false
    let type = try options.text("search_type")
    if let type { usesGlobalStatistics = type == "dfs_query_then_fetch" }
    if let type, type != "query_then_fetch", !usesGlobalStatistics {
      throw .illegalArgument(
        (type.hasSuffix("query_and_fetch") ? "Unsupported search type" : "No search type for")
          + " [\(type)]")
    }
    // A cluster applies `allow_partial_search_results` in its request plan.
    try options.hint(.flag, "allow_partial_search_results", "ccs_minimize_roundtrips")
  }

  /// The parameters that `_msearch` applies to all of its searches.
  mutating func readResponseOptions(_ url: Options) throws(SearchError) {
    hasTypedNames = try url.flag("typed_keys") ?? false
    showsTotalAsNumber = try url.flag("rest_total_hits_as_int") ?? false
    unfilteredShardCountMax = try url.int("pre_filter_shard_size")
    guard unfilteredShardCountMax ?? 1 >= 1 else {
      throw .illegalArgument("preFilterShardSize must be >= 1")
    }
    reducedCountMax = try url.int("batched_reduce_size") ?? 512
    guard reducedCountMax >= 2 else { throw .illegalArgument("batchedReduceSize must be >= 2") }
    guard try url.int("max_concurrent_shard_requests") ?? 1 >= 1 else {
      throw .illegalArgument("maxConcurrentShardRequests must be >= 1")
    }
  }

  /// The shards of an index that the search is limited to; nil for all.
  func shards(of resolved: ResolvedIndex) -> Set<Int>? {
    let index = resolved.index
    var keys = routings
    if !resolved.routings.isEmpty {
      keys = keys.isEmpty ? resolved.routings : keys.filter(resolved.routings.contains)
    }
    guard !keys.isEmpty || shards != nil else { return nil }
    let routed = keys.isEmpty ? Array(0..<index.shardCount) : keys.map(index.shardNumber)
    return Set(routed.filter { shards?.contains($0) ?? true })
  }
}
