import EngineAPI

/// Evaluates search quality against documents with relevance ratings: `_rank_eval`.
struct RankEvaluation {
  /// The ratings of one search's hits, and all ratings given for that search.
  private struct Outcome {
    /// The rating of each hit, in rank order; nil for an unrated document.
    var ratings: [Int?]
    var allRatings: [Int]
  }

  private let name: String
  /// `ignore_unlabeled` of `precision`, or `normalize` of `dcg`.
  private let isAdjusted: Bool
  private let relevanceMax: Int?
  private let count: Int
  private let threshold: Int

  init(_ json: JSON) throws(SearchError) {
    guard let metric = json.members.first else { throw .parsing("Required [metric]") }
    let name = metric.name
    self.name = name
    let known = [
      "precision", "recall", "mean_reciprocal_rank", "dcg", "expected_reciprocal_rank",
    ]
    guard known.contains(name) else {
      let nearest = NearestName.find(name, among: known)
      throw .parsing(
        "unknown metric [\(name)]" + (nearest.map { " did you mean [\($0)]?" } ?? ""))
    }
    (count, threshold, isAdjusted, relevanceMax) = try Options.read(metric.value, of: .object(name))
    {
      (options) throws(SearchError) in
      let isGraded = name == "dcg" || name == "expected_reciprocal_rank"
      let flag = ["precision": "ignore_unlabeled", "dcg": "normalize"][name]
      try options.unsupported("unknown_doc_rating")
      let threshold = isGraded ? nil : try options.int("relevant_rating_threshold", from: 0)
      let most = isGraded && flag == nil ? try options.int("maximum_relevance") : nil
      let isAdjusted = flag == nil ? nil : try options.flag(flag ?? "")
      return (try options.int("k", from: 1) ?? 10, threshold ?? 1, isAdjusted ?? false, most)
    }
  }

  func run(_ requests: [JSON], _ indices: [ResolvedIndex], _ call: Call) throws(SearchError) -> JSON
  {
    var details: [JSON.Member] = []
    var scores: [Double] = []
    for request in requests {
      try Options.read(request, of: .object("request")) { (options) throws(SearchError) in
        try options.unsupported("template_id", "params", "summary_fields")
        _ = (try options.text("id"), try options.object("request"), try options.array("ratings"))
      }
      var body = request["request"] ?? .object([])
      body.set("size", .int(count))
      let response = try SearchAction(call).run(
        try SearchRequest(body), in: indices)
      let hits = response["hits"]?["hits"]?.list ?? []
      var judged: [String: Int] = [:]
      for rating in request["ratings"]?.list ?? [] {
        judged[Self.key(rating)] = try Options.read(rating, of: .object("rated_document")) {
          (options) throws(SearchError) in
          _ = (try options.text("_index"), try options.requiredText("_id"))
          return try options.int("rating") ?? 0
        }
      }
      let outcome = Outcome(
        ratings: hits.map { judged[Self.key($0)] }, allRatings: Array(judged.values))
      let (score, facts) = try measure(outcome)
      scores.append(score)
      let shown = hits.map { hit -> JSON in
        [
          "hit": .object(hit.members.filter { $0.name != "_source" }),
          "rating": judged[Self.key(hit)].map { .int($0) } ?? .null,
        ]
      }
      let unknown = hits.filter { judged[Self.key($0)] == nil }.map { hit -> JSON in
        ["_index": hit["_index"] ?? .null, "_id": hit["_id"] ?? .null]
      }
      details.append(
        .init(
          request["id"]?.text ?? "",
          [
            "metric_score": .double(score), "unrated_docs": .array(unknown),
            "hits": .array(shown), "metric_details": .object([.init(name, facts)]),
          ]))
    }
    let mean = scores.isEmpty ? 0 : Aggregator.sum(scores) / Double(scores.count)
    return [
      "metric_score": .double(mean), "details": .object(details), "failures": .object([]),
    ]
  }

  private static func key(_ json: JSON) -> String {
    (json["_index"]?.text ?? "") + "/" + (json["_id"]?.text ?? "")
  }

  private func measure(_ outcome: Outcome) throws(SearchError) -> (Double, JSON) {
    let relevant = outcome.ratings.map { ($0 ?? 0) >= threshold && $0 != nil }
    let found = relevant.count { $0 }
    switch name {
    case "precision":
      let shown = isAdjusted ? outcome.ratings.count { $0 != nil } : outcome.ratings.count
      return (
        shown == 0 ? 0 : Double(found) / Double(shown),
        ["relevant_docs_retrieved": .int(found), "docs_retrieved": .int(shown)]
      )
    case "recall":
      let all = outcome.allRatings.count { $0 >= threshold }
      return (
        all == 0 ? 0 : Double(found) / Double(all),
        ["relevant_docs_retrieved": .int(found), "relevant_docs": .int(all)]
      )
    case "mean_reciprocal_rank":
      let first = relevant.firstIndex(of: true).map { $0 + 1 }
      return (first.map { 1 / Double($0) } ?? 0, ["first_relevant": .int(first ?? -1)])
    case "dcg": return gain(outcome)
    default: return try expectedRank(outcome)
    }
  }

  /// Discounted cumulative gain (DCG).
  ///
  /// **Source:** Järvelin, Kekäläinen, "Cumulated Gain-Based Evaluation of IR Techniques".
  private func gain(_ outcome: Outcome) -> (Double, JSON) {
    func sum(_ ratings: [Int]) -> Double {
      Aggregator.sum(
        ratings.enumerated().map { rank, rating in
          (Math.pow(2, Double(rating)) - 1) / (Math.log(Double(rank + 2)) / Math.log(2))
        })
    }
    let own = sum(outcome.ratings.map { $0 ?? 0 })
    let unknown = JSON.int(outcome.ratings.count { $0 == nil })
    guard isAdjusted else {
      return (own, ["dcg": .double(own), "unrated_docs": unknown])
    }
    let ideal = sum(Array(outcome.allRatings.sorted(by: >).prefix(count)))
    let share = ideal == 0 ? 0 : own / ideal
    return (
      share,
      [
        "dcg": .double(own), "ideal_dcg": .double(ideal), "normalized_dcg": .double(share),
        "unrated_docs": unknown,
      ]
    )
  }

  /// Expected reciprocal rank (ERR).
  ///
  /// **Source:** Chapelle et al., "Expected Reciprocal Rank for Graded Relevance".
  private func expectedRank(_ outcome: Outcome) throws(SearchError) -> (Double, JSON) {
    guard let most = relevanceMax, most > 0 else {
      throw .illegalArgument("Required [maximum_relevance]")
    }
    var (left, score) = (1.0, 0.0)
    for (rank, rating) in outcome.ratings.enumerated() {
      let satisfies = (Math.pow(2, Double(rating ?? 0)) - 1) / Math.pow(2, Double(most))
      score += left * satisfies / Double(rank + 1)
      left *= 1 - satisfies
    }
    return (score, ["unrated_docs": .int(outcome.ratings.count { $0 == nil })])
  }
}
