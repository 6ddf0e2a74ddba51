import EngineAPI

/// Puts the hits of several searches into one order by the places that they have in each.
///
///     score = Σ 1 / (constant + place)
///
/// **Source:** Cormack, Clarke, Büttcher, "Reciprocal Rank Fusion outperforms Condorcet and
/// individual Rank Learning Methods".
struct RankFusion {
  let queries: [JSON]
  private let constant: Int
  private let windowSize: Int

  /// - Parameter options: `rank_constant`, `rank_window_size`.
  init(_ queries: [JSON], _ json: JSON, size: Int) throws(SearchFault) {
    self.queries = queries
    let name = json["window_size"] == nil ? "rank_window_size" : "window_size"
    (constant, windowSize) = try Options.read(json, of: .object("rrf")) {
      (options) throws(SearchFault) in
      (
        try options.int("rank_constant", from: 1) ?? 60,
        try options.int(name, from: 1) ?? max(10, size)
      )
    }
    guard queries.count > 1 else {
      throw .illegalArgument(
        "[rank] requires a minimum of [2] result sets using a combination of "
          + "sub searches and/or knn searches")
    }
    guard windowSize >= size else {
      throw .illegalArgument(
        "[rank] requires [\(name): \(windowSize)] be greater than or equal to [size: \(size)]")
    }
  }

  /// What finds whatever one of the searches finds.
  var union: JSON {
    ["bool": ["should": .array(queries), "minimum_should_match": 1]]
  }

  /// What a request says of all searches in it.
  private static let shared = [
    "runtime_mappings", "post_filter", "slice", "indices_boost", "min_score",
  ]

  /// - Parameter body: of the whole request.
  func hits(
    _ body: JSON, _ indices: [ResolvedIndex], _ context: SearchContext, views: [[SegmentReader]]
  ) throws(SearchFault) -> [Hit] {
    struct Place: Hashable {
      var target: Int
      var reader: Int
      var document: UInt32
    }
    var fused: [Place: Hit] = [:]
    for query in queries {
      var own: JSON = ["query": query, "size": .int(windowSize)]
      for name in Self.shared { if let value = body[name] { own.set(name, value) } }
      let request = try SearchRequest(own)
      let runner = try SearchRunner(request, indices, context, views: views)
      let (hits, _) = try runner.run(countMax: windowSize)
      for (index, hit) in hits.prefix(windowSize).enumerated() {
        let place = Place(target: hit.target, reader: hit.reader, document: hit.document)
        var own = fused[place] ?? hit
        if fused[place] == nil { own.score = 0 }
        own.score += 1 / Float(constant + index + 1)
        fused[place] = own
      }
    }
    return fused.values.sorted {
      ($1.score, $0.target, $0.reader, $0.document) < ($0.score, $1.target, $1.reader, $1.document)
    }
  }
}

/// What a request says in forms that came later, as queries.
enum Retriever {
  /// - Returns: the body with `query` in the place of `retriever`, and the searches whose hits are
  ///   to be put into one order.
  static func plain(_ body: JSON) throws(SearchFault) -> (body: JSON, fused: [JSON], options: JSON)
  {
    guard let retriever = body["retriever"] else { return try withNearest(body) }
    guard body["query"] == nil, body["knn"] == nil else {
      throw .illegalArgument(
        "cannot specify [retriever] and [\(body["query"] == nil ? "knn" : "query")]")
    }
    let rest = body.without("retriever")
    guard let member = retriever.members.first else {
      throw .parsing("retriever malformed, empty clause found")
    }
    var result = rest
    guard member.name == "rrf" else {
      var own = member
      for name in ["sort", "min_score", "collapse", "search_after", "terminate_after"]
      where member.name == "standard" {
        if let value = member.value[name] { result.set(name, value) }
        own.value = own.value.without(name)
      }
      result.set("query", try query(own))
      return (result, [], .null)
    }
    let queries = try (member.value["retrievers"]?.list ?? []).map { (json) throws(SearchFault) in
      guard let inner = json.members.first, inner.name != "rrf" else {
        throw .unsupported("[rrf] in [rrf]")
      }
      return filtered(try query(inner), member.value["filter"])
    }
    return (result, queries, member.value.without("retrievers").without("filter"))
  }

  private static func query(_ member: JSON.Member) throws(SearchFault) -> JSON {
    switch member.name {
    case "standard":
      return try Options.read(member.value, of: .object("standard")) {
        (options) throws(SearchFault) in
        try options.unsupported("sort", "min_score", "collapse", "search_after", "terminate_after")
        return filtered(
          try options.object("query") ?? ["match_all": .object([])], options.json("filter"))
      }
    case "knn": return ["knn": member.value]
    default: throw .unsupported("the retriever [\(member.name)]")
    }
  }

  private static func filtered(_ query: JSON, _ filter: JSON?) -> JSON {
    filter.map { ["bool": ["must": [query], "filter": $0]] } ?? query
  }

  /// `knn` beside `query` adds what it finds; with `rank` both are put into one order.
  private static func withNearest(_ body: JSON) throws(SearchFault) -> (JSON, [JSON], JSON) {
    let nearest = (body["knn"]?.list ?? []).map { JSON.object([.init("knn", $0)]) }
    let searches = try (body["sub_searches"]?.list ?? []).map { (json) throws(SearchFault) in
      try Options.read(json, of: .object("sub_searches")) { (options) throws(SearchFault) in
        try options.required("query")
      }
    }
    guard !nearest.isEmpty || !searches.isEmpty || body["rank"] != nil else {
      return (body, [], .null)
    }
    let all = [body["query"]].compactMap { $0 } + searches + nearest
    var result = body.without("knn").without("sub_searches").without("rank")
    if let rank = body["rank"] {
      guard let options = rank["rrf"] else {
        throw .unsupported("[rank] by [\(rank.members.first?.name ?? "")]")
      }
      return (result, all, .object(options.members))
    }
    result.set(
      "query",
      all.count == 1 ? all[0] : ["bool": ["should": .array(all), "minimum_should_match": 1]])
    return (result, [], .null)
  }
}
