import EngineAPI

/// A decimal number of any precision, or NaN, or ±Infinity.
///
/// Most numbers in tables fit in 18 digits: those are a coefficient and a scale, without memory of
/// their own, and add, subtract, multiply and compare in a few instructions. Others are in
/// ``BigDecimal``. Which form a value has never shows: ``init(_:)`` picks the small one if it fits.
enum Numeric: Sendable {
  /// `coefficient / 10^scale`; `|coefficient| < 10^18`, scale within 0…``smallScaleMax``.
  case small(Int64, scale: Int16)
  indirect case big(BigDecimal)
  case nan
  case infinity
  case negativeInfinity

  static let smallMagnitudeMax: Int64 = 999_999_999_999_999_999
  static let smallScaleMax = 18
  static let zero = Numeric.small(0, scale: 0)

  /// The highest weight of PostgreSQL's storage: 131,072 digits before the point.
  static let weightMax = 32_767
  /// How many decimals may be printed at most.
  static let displayScaleMax = 16_383
}
