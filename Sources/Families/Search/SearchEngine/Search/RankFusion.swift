import EngineAPI

/// Reciprocal rank fusion (RRF): merges the hits of several searches by their rank in each.
///
///     score = Σ 1 / (constant + rank)
///
/// **Source:** Cormack, Clarke, Büttcher, "Reciprocal Rank Fusion outperforms Condorcet and
/// individual Rank Learning Methods".
struct RankFusion {
  let queries: [JSON]
  private let constant: Int
  private let windowSize: Int

  /// - Parameter json: the options `rank_constant` and `rank_window_size`.
  init(_ queries: [JSON], _ json: JSON, size: Int) throws(SearchError) {
    self.queries = queries
    let name = json["window_size"] == nil ? "rank_window_size" : "window_size"
    (constant, windowSize) = try Options.read(json, of: .object("rrf")) {
      (options) throws(SearchError) in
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

  /// A query that matches every document that any of the fused queries matches.
  var union: JSON {
    ["bool": ["should": .array(queries), "minimum_should_match": 1]]
  }

  /// The request options that apply to each of the fused searches.
  private static let sharedOptions = [
    "runtime_mappings", "post_filter", "slice", "indices_boost", "min_score",
  ]

  /// - Parameter body: the body of the whole search request.
  func hits(
    _ body: JSON, _ indices: [ResolvedIndex], _ context: SearchContext, views: [[SegmentReader]]
  ) throws(SearchError) -> [Hit] {
    struct DocumentAddress: Hashable {
      var target: Int
      var reader: Int
      var document: UInt32
    }
    var fused: [DocumentAddress: Hit] = [:]
    for query in queries {
      var own: JSON = ["query": query, "size": .int(windowSize)]
      for name in Self.sharedOptions { if let value = body[name] { own.set(name, value) } }
      let request = try SearchRequest(own)
      let runner = try SearchRunner(request, indices, context, views: views)
      let (hits, _) = try runner.run(countMax: windowSize)
      for (index, hit) in hits.prefix(windowSize).enumerated() {
        let address = DocumentAddress(
          target: hit.target, reader: hit.reader, document: hit.document)
        var own = fused[address] ?? hit
        if fused[address] == nil { own.score = 0 }
        own.score += 1 / Float(constant + index + 1)
        fused[address] = own
      }
    }
    return fused.values.sorted {
      ($1.score, $0.target, $0.reader, $0.document) < ($0.score, $1.target, $1.reader, $1.document)
    }
  }
}
