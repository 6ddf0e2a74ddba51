import EngineAPI
import Geo

extension QueryFunction {
  static let numbers: [QueryFunction] = [
    QueryFunction("ABS", 1...1, first, "the absolute value") { absolute($0[0]) },
    QueryFunction("CEIL", 1...1, first, "the value rounded up to an integer") {
      whole($0[0], .up)
    },
    QueryFunction("FLOOR", 1...1, first, "the value rounded down to an integer") {
      whole($0[0], .down)
    },
    QueryFunction(
      "ROUND", 1...2, roundedType, "the value rounded to a number of decimals", rounded),
    QueryFunction("SIGN", 1...1, always(.integer), "-1, 0 or 1") {
      $0[0].number.map { .integer($0 > 0 ? 1 : $0 < 0 ? -1 : 0) } ?? .null
    },
    QueryFunction("SQRT", 1...1, always(.double), "the square root") {
      real($0[0]) { $0.squareRoot() }
    },
    QueryFunction("EXP", 1...1, always(.double), "e to that power") { real($0[0], Math.exp) },
    QueryFunction("LN", 1...1, always(.double), "the natural logarithm") {
      real($0[0]) { $0 > 0 ? Math.log($0) : .nan }
    },
    QueryFunction(
      "GEO_DISTANCE", 4...5, always(.double),
      "the distance between two coordinates, in KM or MILES", distance),
  ]

  private static func real(_ value: QueryValue, _ body: (Double) -> Double) -> QueryValue {
    guard let result = value.number.map(body), result.isFinite else { return .null }
    return .double(result)
  }

  private static func absolute(_ value: QueryValue) -> QueryValue {
    if case .integer(let number) = value { return number == .min ? .null : .integer(abs(number)) }
    return real(value) { abs($0) }
  }

  private static func whole(_ value: QueryValue, _ rule: FloatingPointRoundingRule) -> QueryValue {
    if case .integer = value { return value }
    return real(value) { $0.rounded(rule) }
  }

  private static let roundedType: TypeRule = { $0.count > 1 ? .double : .bigint }

  /// A half is rounded toward positive infinity, as in Java's `Math.round`.
  private static func halfUp(_ number: Double) -> Double {
    let floor = number.rounded(.down)
    return number - floor >= 0.5 ? floor + 1 : floor
  }

  /// Moves the decimal point without the error of a multiplication, so 1.005 becomes 100.5.
  private static func shifted(_ number: Double, by digits: Int64) -> Double {
    let parts = "\(number)".split(separator: "e")
    let exponent = parts.dropFirst().first.flatMap { Int64($0) } ?? 0
    return Double("\(parts[0])e\(exponent + digits)") ?? number
  }

  private static let rounded: Body = { values in
    guard let number = values[0].number else { return .null }
    guard values.count > 1 else {
      return (values[0].integerValue ?? Int64(exactly: halfUp(number))).map { .integer($0) }
        ?? .null
    }
    guard let digits = values[1].integerValue.map({ max(-400, min($0, 400)) }) else { return .null }
    let scaled = shifted(number, by: digits)
    return .double(scaled.magnitude < 0x1p52 ? shifted(halfUp(scaled), by: -digits) : number)
  }

  /// Computes the great-circle distance between two points on a spherical Earth.
  private static let distance: Body = { values in
    let degrees = values.prefix(4).compactMap(\.number)
    guard degrees.count == 4 else { return .null }
    let angle = GeoPoint(longitude: degrees[1], latitude: degrees[0]).angle(
      to: GeoPoint(longitude: degrees[3], latitude: degrees[2]), .multiplyByPiFirst)
    let unit = values.count > 4 ? values[4].plainText?.uppercased() ?? "KM" : "KM"
    let radius = unit.hasPrefix("MI") ? 3958.8 : 6371.0
    return .double(angle * radius)
  }
}
