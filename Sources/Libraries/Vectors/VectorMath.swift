/// Single-precision dot products and distances, computed eight components at a time.
public enum VectorMath {
  /// The inner product.
  public static func dot(_ a: ArraySlice<Float>, _ b: [Float]) -> Float {
    sum(a, b) {
      $0 * $1
    } rest: {
      $0 * $1
    }
  }

  /// The square of the Euclidean distance.
  public static func squaredDistance(_ a: ArraySlice<Float>, _ b: [Float]) -> Float {
    sum(a, b) {
      let difference = $0 - $1
      return difference * difference
    } rest: {
      ($0 - $1) * ($0 - $1)
    }
  }

  /// The sum of the absolute differences.
  public static func taxicabDistance(_ a: ArraySlice<Float>, _ b: [Float]) -> Float {
    sum(a, b) {
      pointwiseMax($0 - $1, $1 - $0)
    } rest: {
      abs($0 - $1)
    }
  }

  public static func magnitude(_ vector: [Float]) -> Float { dot(vector[...], vector).squareRoot() }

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
