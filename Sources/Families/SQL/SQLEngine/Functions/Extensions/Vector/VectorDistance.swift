import Vectors

/// A distance between vectors, with the names that pgvector gives it.
struct VectorDistance: Sendable {
  let metric: VectorSet.Metric
  let symbol: String
  let function: String
  let operatorClass: String

  static let all = [
    VectorDistance(
      metric: .euclidean, symbol: "<->", function: "l2_distance", operatorClass: "vector_l2_ops"),
    VectorDistance(
      metric: .innerProduct, symbol: "<#>", function: "vector_negative_inner_product",
      operatorClass: "vector_ip_ops"),
    VectorDistance(
      metric: .cosine, symbol: "<=>", function: "cosine_distance",
      operatorClass: "vector_cosine_ops"),
    VectorDistance(
      metric: .taxicab, symbol: "<+>", function: "l1_distance", operatorClass: "vector_l1_ops"),
  ]

  /// The cosine distance from a zero vector is NaN.
  func between(_ a: ArraySlice<Float>, _ b: [Float]) -> Double {
    switch metric {
    case .euclidean: return Double(VectorMath.squaredDistance(a, b)).squareRoot()
    case .innerProduct: return -Double(VectorMath.dot(a, b))
    case .taxicab: return Double(VectorMath.taxicabDistance(a, b))
    case .cosine:
      let squares = Double(VectorMath.dot(a, Array(a))) * Double(VectorMath.dot(b[...], b))
      let similarity = Double(VectorMath.dot(a, b)) / squares.squareRoot()
      return similarity.isNaN ? .nan : 1 - max(-1, min(1, similarity))
    }
  }
}
