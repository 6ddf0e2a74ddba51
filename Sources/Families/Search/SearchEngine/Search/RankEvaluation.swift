import EngineAPI

/// Measures searches by documents that people have judged: `_rank_eval`.
struct RankEvaluation {
  /// What a search gave, with what its documents are worth.
  private struct Outcome {
    /// Nil for a document that nobody has judged.
    var ratings: [Int?]
    var judged: [Int]
  }

  private let name: String
  private let options: JSON
  private let count: Int
  private let threshold: Int

  init(_ json: JSON) throws(SearchFault) {
    guard let metric = json.members.first else { throw .parsing("Required [metric]") }
    name = metric.name
    options = metric.value
    let known = [
      "precision", "recall", "mean_reciprocal_rank", "dcg", "expected_reciprocal_rank",
    ]
    guard known.contains(name) else {
      let nearest = NearestName.find(name, among: known)
      throw .parsing(
        "unknown metric [\(name)]" + (nearest.map { " did you mean [\($0)]?" } ?? ""))
    }
    count = try options.count("k", 10, from: 1)
    threshold = try options.count("relevant_rating_threshold", 1)
  }

  func run(_ requests: [JSON], _ indices: [ResolvedIndex], _ call: Call) throws(SearchFault) -> JSON
  {
    var details: [JSON.Member] = []
    var scores: [Double] = []
    for request in requests {
      guard request["template_id"] == nil else {
        throw .unsupported("[template_id] in [_rank_eval]")
      }
      var body = request["request"] ?? .object([])
      body.set("size", .int(count))
      let answer = try SearchAction(call).run(
        try SearchRequest(body), in: indices)
      let hits = answer["hits"]?["hits"]?.list ?? []
      var judged: [String: Int] = [:]
      for rating in request["ratings"]?.list ?? [] {
        judged[Self.key(rating)] = try rating.count("rating", 0)
      }
      let outcome = Outcome(
        ratings: hits.map { judged[Self.key($0)] }, judged: Array(judged.values))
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

  private func measure(_ outcome: Outcome) throws(SearchFault) -> (Double, JSON) {
    let relevant = outcome.ratings.map { ($0 ?? 0) >= threshold && $0 != nil }
    let found = relevant.count { $0 }
    switch name {
    case "precision":
      let ignores = options["ignore_unlabeled"]?.bool ?? false
      let shown = ignores ? outcome.ratings.count { $0 != nil } : outcome.ratings.count
      return (
        shown == 0 ? 0 : Double(found) / Double(shown),
        ["relevant_docs_retrieved": .int(found), "docs_retrieved": .int(shown)]
      )
    case "recall":
      let all = outcome.judged.count { $0 >= threshold }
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

  /// **Source:** Järvelin, Kekäläinen, "Cumulated Gain-Based Evaluation of IR Techniques".
  private func gain(_ outcome: Outcome) -> (Double, JSON) {
    func sum(_ ratings: [Int]) -> Double {
      Aggregator.sum(
        ratings.enumerated().map { place, rating in
          (Math.pow(2, Double(rating)) - 1) / (Math.log(Double(place + 2)) / Math.log(2))
        })
    }
    let own = sum(outcome.ratings.map { $0 ?? 0 })
    let unknown = JSON.int(outcome.ratings.count { $0 == nil })
    guard options["normalize"]?.bool == true else {
      return (own, ["dcg": .double(own), "unrated_docs": unknown])
    }
    let ideal = sum(Array(outcome.judged.sorted(by: >).prefix(count)))
    let share = ideal == 0 ? 0 : own / ideal
    return (
      share,
      [
        "dcg": .double(own), "ideal_dcg": .double(ideal), "normalized_dcg": .double(share),
        "unrated_docs": unknown,
      ]
    )
  }

  /// **Source:** Chapelle and others, "Expected Reciprocal Rank for Graded Relevance".
  private func expectedRank(_ outcome: Outcome) throws(SearchFault) -> (Double, JSON) {
    guard let most = options["maximum_relevance"]?.int, most > 0 else {
      throw .illegalArgument("Required [maximum_relevance]")
    }
    var (left, score) = (1.0, 0.0)
    for (place, rating) in outcome.ratings.enumerated() {
      let satisfies = (Math.pow(2, Double(rating ?? 0)) - 1) / Math.pow(2, Double(most))
      score += left * satisfies / Double(place + 1)
      left *= 1 - satisfies
    }
    return (score, ["unrated_docs": .int(outcome.ratings.count { $0 == nil })])
  }
}
