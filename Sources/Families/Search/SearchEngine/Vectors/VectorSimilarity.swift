import Vectors

/// How alike two vectors are, by the names of mappings.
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

  /// What a hit's score is; never below 0.
  /// - Parameter closeness: as ``VectorSet`` compares: greater is nearer.
  func score(_ closeness: Float) -> Float {
    switch self {
    case .cosine, .dotProduct: max(0, (1 + closeness) / 2)
    case .euclidean: 1 / (1 - closeness)
    case .innerProduct: closeness < 0 ? 1 / (1 - closeness) : closeness + 1
    }
  }

  /// What a request's least similarity is in the same measure.
  func closeness(ofSimilarity similarity: Float) -> Float {
    self == .euclidean ? -similarity * similarity : similarity
  }
}
