import EngineAPI

/// An arbitrary-precision decimal number, NaN or ±Infinity.
///
/// Most stored numbers fit in 18 digits. They are held inline as a coefficient and a scale, so
/// adding, subtracting, multiplying and comparing them takes a few instructions. Larger ones use
/// ``BigDecimal``. The representation is not observable: ``init(_:)`` picks the small one whenever
/// the value fits.
enum Numeric: Sendable {
  /// The value `coefficient / 10^scale`, where `|coefficient| < 10^18` and the scale is in
  /// 0…``smallScaleMax``.
  case small(Int64, scale: Int16)
  indirect case big(BigDecimal)
  case nan
  case infinity
  case negativeInfinity

  static let smallMagnitudeMax: Int64 = 999_999_999_999_999_999
  static let smallScaleMax = 18
  static let zero = Numeric.small(0, scale: 0)

  /// PostgreSQL's maximum weight, which allows 131,072 digits before the decimal point.
  static let weightMax = 32_767
  /// The maximum number of digits after the decimal point.
  static let displayScaleMax = 16_383
}
