import Vectors

/// A vector similarity function. The raw values are the names used in mappings.
enum VectorSimilarity: String, CaseIterable {
  case cosine
  case dotProduct = "dot_product"
  case euclidean = "l2_norm"
  case innerProduct = "max_inner_product"

  var metric: VectorSet.Metric {
    switch self {
    case .cosine: .cosine
    case .euclidean: .euclidean
    case .dotProduct, .innerProduct: .innerProduct
    }
  }

  /// Converts closeness to a hit's score, which is never negative.
  /// - Parameter closeness: ``VectorSet``'s measure, in which greater means nearer.
  func score(_ closeness: Float) -> Float {
    switch self {
    case .cosine, .dotProduct: max(0, (1 + closeness) / 2)
    case .euclidean: 1 / (1 - closeness)
    case .innerProduct: closeness < 0 ? 1 / (1 - closeness) : closeness + 1
    }
  }

  /// Converts a request's `similarity` threshold to closeness.
  func closeness(ofSimilarity similarity: Float) -> Float {
    self == .euclidean ? -similarity * similarity : similarity
  }
}
