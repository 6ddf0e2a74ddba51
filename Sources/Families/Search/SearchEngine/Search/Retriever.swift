import EngineAPI

/// Rewrites `retriever`, `knn`, `sub_searches` and `rank` as queries.
enum Retriever {
  /// The request body without those four keys. With rank fusion, also the fused queries and
  /// options.
  typealias Rewritten = (body: JSON, fused: [JSON], options: JSON)

  /// Options of a `standard` retriever that apply to the whole search if it is the only retriever.
  private static let searchOptions = [
    "sort", "min_score", "collapse", "search_after", "terminate_after",
  ]

  static func rewrite(_ body: JSON) throws(SearchError) -> Rewritten {
    guard let retriever = body["retriever"] else { return try withNearest(body) }
    for name in ["query", "knn", "sub_searches", "rank"] where body[name] != nil {
      throw .illegalArgument("cannot specify [retriever] and [\(name)]")
    }
    var result = body.without("retriever")
    return try read(retriever) { (kind, options) throws(SearchError) -> Rewritten in
      guard kind == "rrf" else {
        for name in searchOptions where kind == "standard" {
          guard let value = options.json(name) else { continue }
          if body[name] != nil {
            throw .illegalArgument("cannot specify [retriever] and [\(name)]")
          }
          result.set(name, value)
        }
        result.set("query", try query(kind, options))
        return (result, [], .null)
      }
      let filter = options.json("filter")
      let queries = try options.required("retrievers").list.map { (json) throws(SearchError) in
        try read(json) { (kind, inner) throws(SearchError) -> JSON in
          for name in searchOptions { try inner.unsupported(name) }
          return filtered(try query(kind, inner), filter)
        }
      }
      return (result, queries, .object(options.remaining()))
    }
  }

  /// Reads an object with one key, which is the kind of retriever.
  private static func read<Value>(
    _ json: JSON, _ body: (String, Options) throws(SearchError) -> Value
  ) throws(SearchError) -> Value {
    try Options.read(json, of: .object("retriever")) { (outer) throws(SearchError) in
      guard let kind = json.members.first?.name else {
        throw .parsing("retriever malformed, empty clause found")
      }
      return try Options.read(outer.nullable(kind), of: .object(kind)) {
        (options) throws(SearchError) in try body(kind, options)
      }
    }
  }

  private static func query(_ kind: String, _ options: Options) throws(SearchError) -> JSON {
    switch kind {
    case "standard":
      return filtered(
        try options.object("query") ?? ["match_all": .object([])], options.json("filter"))
    case "knn": return ["knn": .object(options.remaining())]
    case "rrf": throw .unsupported("[rrf] in [rrf]")
    default: throw .unsupported("the retriever [\(kind)]")
    }
  }

  private static func filtered(_ query: JSON, _ filter: JSON?) -> JSON {
    filter.map { ["bool": ["must": [query], "filter": $0]] } ?? query
  }

  /// The hits of `knn` are added to those of `query`, or fused with them if there is a `rank`.
  private static func withNearest(_ body: JSON) throws(SearchError) -> Rewritten {
    let nearest = (body["knn"]?.list ?? []).map { JSON.object([.init("knn", $0)]) }
    let searches = try (body["sub_searches"]?.list ?? []).map { (json) throws(SearchError) in
      try Options.read(json, of: .object("sub_searches")) { (options) throws(SearchError) in
        try options.required("query")
      }
    }
    guard !nearest.isEmpty || !searches.isEmpty || body["rank"] != nil else {
      return (body, [], .null)
    }
    let all = [body["query"]].compactMap { $0 } + searches + nearest
    var result = body.without("knn").without("sub_searches").without("rank")
    if let rank = body["rank"] {
      let fusion = try Options.read(rank, of: .object("rank")) { (options) throws(SearchError) in
        try options.object("rrf")
      }
      guard let fusion else { throw .illegalArgument("Required [rrf]") }
      return (result, all, fusion)
    }
    result.set(
      "query",
      all.count == 1 ? all[0] : ["bool": ["should": .array(all), "minimum_should_match": 1]])
    return (result, [], .null)
  }
}
