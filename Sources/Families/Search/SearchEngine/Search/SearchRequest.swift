import EngineAPI

/// What a search asks for, from its address and its body.
struct SearchRequest {
  private(set) var body: JSON
  let parameters: RequestParameters
  let from: Int
  let size: Int
  /// Searches whose hits are put into one order; nil for one search.
  private(set) var fusion: RankFusion?

  private static let names: Set<String> = [
    "query", "from", "size", "sort", "_source", "aggs", "aggregations", "highlight", "suggest",
    "post_filter", "min_score", "track_total_hits", "track_scores", "search_after", "collapse",
    "rescore", "fields", "docvalue_fields", "stored_fields", "script_fields", "explain", "version",
    "seq_no_primary_term", "indices_boost", "profile", "timeout", "terminate_after", "slice", "pit",
    "stats", "ext", "knn", "rank", "sub_searches", "retriever",
    "runtime_mappings",
  ]

  init(_ body: JSON?, _ parameters: RequestParameters) throws(SearchFault) {
    self.body = body ?? .object([])
    self.parameters = parameters
    guard self.body.isObject else { throw .parsing("Expected [START_OBJECT] but found a value") }
    for member in self.body.members where !Self.names.contains(member.name) {
      throw .parsing(
        "Unknown key for a \(member.value.isObject ? "START_OBJECT" : "VALUE") in [\(member.name)]."
      )
    }
    if let text = parameters["q"] { self.body.set("query", Self.query(of: text, parameters)) }
    if let sort = parameters["sort"] {
      self.body.set("sort", .array(sort.split(separator: ",").map { .string(String($0)) }))
    }
    for name in [
      "from", "size", "explain", "version", "seq_no_primary_term", "track_scores",
      "track_total_hits", "terminate_after",
    ] {
      guard let value = parameters[name] else { continue }
      self.body.set(name, Int(value).map { .int($0) } ?? .string(value.isEmpty ? "true" : value))
    }
    if parameters.flag("rest_total_hits_as_int"), self.body["track_total_hits"] == nil {
      self.body.set("track_total_hits", true)
    }
    for name in ["docvalue_fields", "stored_fields"] {
      if let value = parameters[name] {
        self.body.set(name, .array(value.split(separator: ",").map { .string(String($0)) }))
      }
    }
    from = try self.body.count("from", 0, from: .min)
    size = try self.body.count("size", 10, from: .min)
    guard Self.later.contains(where: { self.body[$0] != nil }) else { return }
    let (plain, queries, options) = try Retriever.plain(self.body)
    self.body = plain
    // Nothing is to be put into one order.
    guard options != .null else { return }
    let fusion = try RankFusion(queries, options, size: max(0, from) + max(0, size))
    self.fusion = fusion
    self.body.set("query", fusion.union)
  }

  /// What a search may have besides or in place of its query.
  private static let later = ["knn", "rank", "sub_searches", "retriever"]

  /// `q=` and what goes with it as a query.
  static func query(of text: String, _ parameters: RequestParameters) -> JSON {
    var options: [JSON.Member] = [.init("query", .string(text))]
    for (name, key) in [
      ("df", "default_field"), ("default_operator", "default_operator"), ("analyzer", "analyzer"),
      ("lenient", "lenient"), ("analyze_wildcard", "analyze_wildcard"),
    ] {
      if let value = parameters[name] { options.append(.init(key, .string(value))) }
    }
    return ["query_string": .object(options)]
  }

  var query: JSON { body["query"] ?? ["match_all": .object([])] }
  var aggregations: JSON? { body["aggs"] ?? body["aggregations"] }
  var isScroll: Bool { parameters["scroll"] != nil }

  /// How many hits are counted; nil for all of them, 0 for none.
  var countedMax: Int? {
    switch body["track_total_hits"] {
    case nil: 10_000
    case let value?:
      value.bool.map { $0 ? nil : 0 } ?? (value.int == -1 ? nil : value.int ?? 10_000)
    }
  }

  /// - Throws: if it asks for more than an index gives at once.
  func check(_ index: IndexSettings, context: SearchContext) throws(SearchFault) {
    guard from >= 0 else {
      throw .illegalArgument("[from] parameter cannot be negative but was [\(from)]")
    }
    guard size >= 0 else {
      throw .illegalArgument("[size] parameter cannot be negative, found [\(size)]")
    }
    if let counted = body["track_total_hits"]?.int, counted < -1 {
      throw .illegalArgument(
        "[track_total_hits] parameter must be positive or equals to -1, got \(counted)")
    }
    let window = index.int("index.max_result_window", 10_000)
    if isScroll {
      try checkScroll(window, index)
    } else if from + size > window {
      throw .illegalArgument(
        "Result window is too large, from + size must be less than or equal to: [\(window)] but "
          + "was [\(from + size)]. See the scroll api for a more efficient way to request large "
          + "data sets. This limit can be set by changing the [index.max_result_window] index "
          + "level setting.")
    }
    for rescore in body["rescore"]?.list ?? [] {
      let size = try rescore.count("window_size", 10, from: 1)
      let most = index.int("index.max_rescore_window", 10_000)
      guard size <= most else {
        throw .illegalArgument(
          "Rescore window [\(size)] is too large. It must be less than [\(most)]. This prevents "
            + "allocating massive heaps for storing the results to be rescored. This limit can be "
            + "set by changing the [index.max_rescore_window] index level setting.")
      }
    }
    for (name, setting, most) in [
      ("docvalue_fields", "index.max_docvalue_fields_search", 100),
      ("script_fields", "index.max_script_fields", 32),
    ] {
      let count = body[name].map { $0.isObject ? $0.members.count : $0.list.count } ?? 0
      let limit = index.int(setting, most)
      guard count <= limit else {
        throw .illegalArgument(
          "Trying to retrieve too many \(name). Must be less than or equal to: [\(limit)] but was "
            + "[\(count)]. This limit can be set by changing the [\(setting)] index level setting.")
      }
    }
    if let slice = body["slice"], let most = slice["max"]?.int {
      let id = try slice.count("id", 0, from: .min)
      guard id >= 0 else { throw .illegalArgument("id must be greater than or equal to 0") }
      guard most > 1 else { throw .illegalArgument("max must be greater than 1") }
      guard most > id else { throw .illegalArgument("max must be greater than id") }
      let limit = index.int("index.max_slices_per_scroll", 1024)
      guard most <= limit else {
        throw .illegalArgument(
          "The number of slices [\(most)] is too large. It must be less than [\(limit)]. This "
            + "limit can be set by changing the [index.max_slices_per_scroll] index level setting.")
      }
    }
  }

  private func checkScroll(_ window: Int, _ index: IndexSettings) throws(SearchFault) {
    guard size > 0 else { throw .validation("[size] cannot be [0] in a scroll context") }
    guard from == 0 else {
      throw .validation("using [from] is not allowed in a scroll context")
    }
    guard size <= window else {
      throw .illegalArgument(
        "Batch size is too large, size must be less than or equal to: [\(window)] but was "
          + "[\(size)]. Scroll batch sizes cost as much memory as result windows so they are "
          + "controlled by the [index.max_result_window] index level setting.")
    }
    if body["collapse"] != nil {
      throw .illegalArgument("cannot use `collapse` in a scroll context")
    }
  }
}
