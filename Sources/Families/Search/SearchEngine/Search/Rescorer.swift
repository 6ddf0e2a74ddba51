import EngineAPI

/// `rescore`: scores the first hits again with a second query.
struct Rescorer {
  private enum Mode: String, CaseIterable { case total, sum, multiply, product, avg, max, min }

  let query: JSON
  let windowSize: Int
  private let weights: (first: Float, second: Float)
  private let mode: Mode

  init(_ json: JSON) throws(SearchError) {
    let owner = Options.Owner.custom("rescore", type: "parsing_exception") {
      "rescore doesn't support [\($0.name)]"
    }
    (windowSize, (query, weights, mode)) = try Options.read(json, of: owner) {
      (outer) throws(SearchError) in
      let size = try outer.int("window_size", from: 0) ?? 10
      let parts = try outer.nested("query") { (options) throws(SearchError) in
        (
          try options.required("rescore_query"),
          (try options.float("query_weight") ?? 1, try options.float("rescore_query_weight") ?? 1),
          try options.choice("score_mode", Mode.self) ?? .total
        )
      }
      try outer.rejectUnread()
      guard let parts else { throw .parsing("missing rescore type") }
      return (size, parts)
    }
  }

  /// - Parameter second: nil if the hit is outside the window or does not match the query.
  func score(_ first: Float, _ second: Float?) -> Float {
    let first = first * weights.first
    guard let second = second.map({ $0 * weights.second }) else { return first }
    switch mode {
    case .total, .sum: return first + second
    case .multiply, .product: return first * second
    case .avg: return (first + second) / 2
    case .max: return max(first, second)
    case .min: return min(first, second)
    }
  }

  func explanation(_ first: Explanation, _ second: Explanation?) -> Explanation {
    func weighted(_ part: Explanation, _ weight: Float, _ name: String) -> Explanation {
      Explanation(
        value: part.value * weight, description: "product of:",
        details: [part, Explanation(value: weight, description: name)])
    }
    let primary = weighted(first, weights.first, "primaryWeight")
    guard let second else { return primary }
    let name = mode == .total ? "sum" : mode == .multiply ? "product" : mode.rawValue
    return Explanation(
      value: score(first.value, second.value), description: "\(name) of:",
      details: [primary, weighted(second, weights.second, "secondaryWeight")])
  }
}
