import EngineAPI

/// A preferred number series, to which `$bucketAuto` rounds bucket boundaries.
///
/// **Source:** ISO 3 (Renard series), IEC 60063 (E series).
struct Granularity {
  /// The series values within one decade. Empty for the powers of two.
  private let series: [Double]

  private static let named: [String: [Double]] = [
    "POWERSOF2": [], "1-2-5": [10, 20, 50], "R5": [10, 16, 25, 40, 63],
    "R10": [100, 125, 160, 200, 250, 315, 400, 500, 630, 800],
    "R20": [
      100, 112, 125, 140, 160, 180, 200, 224, 250, 280, 315, 355, 400, 450, 500, 560, 630, 710, 800,
      900,
    ],
    "R40": [
      100, 106, 112, 118, 125, 132, 140, 150, 160, 170, 180, 190, 200, 212, 224, 236, 250, 265, 280,
      300, 315, 335, 355, 375, 400, 425, 450, 475, 500, 530, 560, 600, 630, 670, 710, 750, 800, 850,
      900, 950,
    ],
    "R80": [
      100, 103, 106, 109, 112, 115, 118, 122, 125, 128, 132, 136, 140, 145, 150, 155, 160, 165, 170,
      175, 180, 185, 190, 195, 200, 206, 212, 218, 224, 230, 236, 243, 250, 258, 265, 272, 280, 290,
      300, 307, 315, 325, 335, 345, 355, 365, 375, 387, 400, 412, 425, 437, 450, 462, 475, 487, 500,
      515, 530, 545, 560, 580, 600, 615, 630, 650, 670, 690, 710, 730, 750, 775, 800, 825, 850, 875,
      900, 925, 950, 975,
    ],
    "E6": [10, 15, 22, 33, 47, 68],
    "E12": [10, 12, 15, 18, 22, 27, 33, 39, 47, 56, 68, 82],
    "E24": [
      10, 11, 12, 13, 15, 16, 18, 20, 22, 24, 27, 30, 33, 36, 39, 43, 47, 51, 56, 62, 68, 75, 82,
      91,
    ],
    "E48": fineSeries(48), "E96": fineSeries(96), "E192": fineSeries(192),
  ]

  /// Generates one of the finer series: the powers of the `count`th root of ten, rounded to three
  /// digits, except that 919 becomes 920.
  private static func fineSeries(_ count: Int) -> [Double] {
    (0..<count).map { step in
      let value = (100 * Math.pow(10, Double(step) / Double(count))).rounded()
      return value == 919 ? 920 : value
    }
  }

  init(_ name: String) throws(EngineError) {
    guard let series = Self.named[name] else {
      throw .server(40257, "Unknown rounding granularity '\(name)'")
    }
    self.series = series
  }

  /// Returns the smallest preferred number greater than `value`.
  func roundUp(_ value: BSONValue) -> BSONValue {
    guard let number = value.double, number > 0 else { return value }
    return typed(neighbor(of: number) { $0.first { $0 > number } }, like: value)
  }

  /// Returns the largest preferred number less than `value`.
  func roundDown(_ value: BSONValue) -> BSONValue {
    guard let number = value.double, number > 0 else { return value }
    return typed(neighbor(of: number) { $0.last { $0 < number } }, like: value)
  }

  /// Chooses a boundary's BSON type: decimal for a decimal value, and integer for an integral power
  /// of two.
  private func typed(_ boundary: Double, like value: BSONValue) -> BSONValue {
    if value.type == .decimal128 { return .decimal128(Decimal128(boundary)) }
    guard series.isEmpty, let whole = Int(exactly: boundary) else { return .double(boundary) }
    return .integer(whole)
  }

  private func neighbor(of number: Double, _ pick: ([Double]) -> Double?) -> Double {
    if series.isEmpty {
      let exponent = Double(number.exponent)
      return pick((-1...1).map { Math.pow(2, exponent + Double($0)) }) ?? number
    }
    let exponent = (Math.log(number / series[0]) / Math.log(10)).rounded(.down)
    let candidates = (-1...1).flatMap { step in
      series.map { $0 * Math.pow(10, exponent + Double(step)) }
    }
    return pick(candidates) ?? number
  }
}
