/// How alike two vectors are, by the names of mappings.
enum VectorSimilarity: String, CaseIterable {
  case cosine
  case dotProduct = "dot_product"
  case euclidean = "l2_norm"
  case innerProduct = "max_inner_product"

  /// What a hit's score is; never below 0.
  /// - Parameter closeness: as ``VectorIndex`` compares: greater is nearer.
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

/// Sums over two vectors, eight numbers at a time.
enum VectorMath {
  static func dot(_ a: ArraySlice<Float>, _ b: [Float]) -> Float {
    sum(a, b) {
      $0 * $1
    } rest: {
      $0 * $1
    }
  }

  static func squaredDistance(_ a: ArraySlice<Float>, _ b: [Float]) -> Float {
    sum(a, b) {
      let difference = $0 - $1
      return difference * difference
    } rest: {
      ($0 - $1) * ($0 - $1)
    }
  }

  static func magnitude(_ vector: [Float]) -> Float { dot(vector[...], vector).squareRoot() }

  @inline(__always)
  private static func sum(
    _ a: ArraySlice<Float>, _ b: [Float], _ term: (SIMD8<Float>, SIMD8<Float>) -> SIMD8<Float>,
    rest: (Float, Float) -> Float
  ) -> Float {
    let count = min(a.count, b.count)
    return a.withUnsafeBytes { a in
      b.withUnsafeBytes { b in
        var sums = SIMD8<Float>.zero
        var index = 0
        while index + 8 <= count {
          sums += term(
            a.loadUnaligned(fromByteOffset: index * 4, as: SIMD8<Float>.self),
            b.loadUnaligned(fromByteOffset: index * 4, as: SIMD8<Float>.self))
          index += 8
        }
        var total = sums.sum()
        while index < count {
          total += rest(
            a.loadUnaligned(fromByteOffset: index * 4, as: Float.self),
            b.loadUnaligned(fromByteOffset: index * 4, as: Float.self))
          index += 1
        }
        return total
      }
    }
  }
}
