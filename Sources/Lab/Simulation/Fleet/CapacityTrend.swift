/// When machines will be full, from how full they were: a straight line through what was measured,
/// by the least squares.
struct CapacityTrend: Equatable, Sendable {
  /// At time 0, and what comes to it in a unit of time.
  private let (start, slope): (Double, Double)

  init(_ measured: [Double]) {
    let count = Double(measured.count)
    let (middle, mean) = ((count - 1) / 2, measured.mean)
    var (product, square) = (0.0, 0.0)
    for (place, value) in measured.enumerated() {
      product += (Double(place) - middle) * (value - mean)
      square += (Double(place) - middle) * (Double(place) - middle)
    }
    slope = square == 0 ? 0 : product / square
    start = mean - slope * middle
  }

  /// When a level is reached; nil if it never is.
  func time(until level: Double) -> Double? { slope > 0 ? (level - start) / slope : nil }
}
