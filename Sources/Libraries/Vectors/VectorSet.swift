/// Vectors stored one after another and numbered from 0, with the metric that compares them.
public struct VectorSet {
  /// The distance or similarity function.
  public enum Metric: Sendable {
    case euclidean, cosine, innerProduct, taxicab
  }

  /// A query vector with its precomputed magnitude.
  public struct Target {
    public let vector: [Float]
    let magnitude: Float

    public init(_ vector: [Float]) {
      self.vector = vector
      magnitude = VectorMath.magnitude(vector)
    }
  }

  private let metric: Metric
  private var starts = [0]
  private var values: [Float] = []
  private var magnitudes: [Float] = []

  public init(_ metric: Metric) { self.metric = metric }

  public var count: Int { magnitudes.count }

  public subscript(number: Int) -> ArraySlice<Float> {
    values[starts[number]..<starts[number + 1]]
  }

  public mutating func append(_ vector: [Float]) {
    values += vector
    starts.append(values.count)
    magnitudes.append(VectorMath.magnitude(vector))
  }

  /// A similarity score: higher means nearer.
  public func closeness(_ number: Int, to target: Target) -> Float {
    let stored = self[number]
    switch metric {
    case .euclidean: return -VectorMath.squaredDistance(stored, target.vector)
    case .taxicab: return -VectorMath.taxicabDistance(stored, target.vector)
    case .innerProduct: return VectorMath.dot(stored, target.vector)
    case .cosine:
      let size = magnitudes[number] * target.magnitude
      return size == 0 ? 0 : VectorMath.dot(stored, target.vector) / size
    }
  }
}
