import EngineAPI

/// Trigonometric functions in degrees. As in PostgreSQL, they are exact at multiples
/// of 30° and 45°.
enum Trigonometry {

  private static let sin30 = Math.sin(30 * Double.pi / 180)
  private static let oneMinusCos60 = 1 - Math.cos(60 * Double.pi / 180)

  /// The sine for 0…90°, scaled so that 30° gives exactly 0.5.
  private static func sinFirstQuadrant(_ x: Double) -> Double {
    if x <= 30 { return Math.sin(x * .pi / 180) / sin30 / 2 }
    return 1 - (1 - Math.cos((90 - x) * .pi / 180)) / oneMinusCos60 / 2
  }

  private static func cosFirstQuadrant(_ x: Double) -> Double {
    if x <= 60 { return 1 - (1 - Math.cos(x * .pi / 180)) / oneMinusCos60 / 2 }
    return Math.sin((90 - x) * .pi / 180) / sin30 / 2
  }

  static func sinDegrees(_ x: Double) -> Double {
    var angle = x.truncatingRemainder(dividingBy: 360)
    var sign = 1.0
    if angle < 0 { (angle, sign) = (-angle, -sign) }
    if angle > 180 { (angle, sign) = (360 - angle, -sign) }
    if angle > 90 { angle = 180 - angle }
    return sign * sinFirstQuadrant(angle)
  }

  static func cosDegrees(_ x: Double) -> Double {
    var angle = abs(x.truncatingRemainder(dividingBy: 360))
    var sign = 1.0
    if angle > 180 { angle = 360 - angle }
    if angle > 90 { (angle, sign) = (180 - angle, -sign) }
    return sign * cosFirstQuadrant(angle)
  }

  private static let tan45 = sinFirstQuadrant(45) / cosFirstQuadrant(45)

  static func tanDegrees(_ x: Double) -> Double {
    var angle = x.truncatingRemainder(dividingBy: 360)
    var sign = 1.0
    if angle < 0 { (angle, sign) = (-angle, -sign) }
    if angle > 180 { (angle, sign) = (360 - angle, -sign) }
    if angle > 90 { (angle, sign) = (180 - angle, -sign) }
    let result = sign * (sinFirstQuadrant(angle) / cosFirstQuadrant(angle) / tan45)
    return result == 0 ? 0 : result
  }

  static func asinDegrees(_ x: Double) -> Double {
    x < 0 ? -asinFirstQuadrant(-x) : asinFirstQuadrant(x)
  }

  /// The arcsine in degrees for 0…1, exact at 0, 30, and 90 degrees.
  private static func asinFirstQuadrant(_ x: Double) -> Double {
    if x <= 0.5 { return Math.asin(x) / Math.asin(0.5) * 30 }
    return 90 - Math.acos(x) / Math.acos(0.5) * 60
  }

  static func acosDegrees(_ x: Double) -> Double {
    func first(_ x: Double) -> Double {
      x <= 0.5 ? 90 - Math.asin(x) / Math.asin(0.5) * 30 : Math.acos(x) / Math.acos(0.5) * 60
    }
    return x >= 0 ? first(x) : 90 + asinFirstQuadrant(-x)
  }

  static func atanDegrees(_ x: Double) -> Double { Math.atan(x) / Math.atan(1) * 45 }

  static func atan2Degrees(_ y: Double, _ x: Double) -> Double {
    Math.atan2(y, x) / Math.atan(1) * 45
  }
}
