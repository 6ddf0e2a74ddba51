import EngineAPI

/// What a checker found, next to what had to come out.
///
/// A demonstration shows what goes wrong as well as what holds: a property that had to fail and did
/// is as it should be.
public struct Verdict: Equatable, Sendable {
  var property: String
  /// `PASS`, `FAIL`, or a figure.
  var measured: String
  var expected: String
  var isAsExpected: Bool

  /// A property that holds or does not.
  public init(_ property: String, holds: Bool, expected: Bool = true) {
    self.property = property
    (measured, self.expected) = (Self.word(holds), Self.word(expected))
    isAsExpected = holds == expected
  }

  /// A figure that has to be near another one.
  public init(
    _ property: String, _ measured: Double, expected: Double, within tolerance: Double,
    decimals: Int = 2, unit: String = ""
  ) {
    self.property = property
    self.measured = Math.format(measured, decimals: decimals) + unit
    self.expected =
      Math.format(expected, decimals: decimals) + unit
      + " ± \(Math.format(tolerance, decimals: decimals))"
    isAsExpected = abs(measured - expected) <= tolerance
  }

  /// A count that is known exactly.
  public init(_ property: String, _ measured: Int, expected: Int) {
    self.property = property
    (self.measured, self.expected) = ("\(measured)", "\(expected)")
    isAsExpected = measured == expected
  }

  /// A figure for which a rule stands in words: `> 95 %`.
  public init(_ property: String, _ measured: String, rule: String, isAsExpected: Bool) {
    (self.property, self.measured, expected) = (property, measured, rule)
    self.isAsExpected = isAsExpected
  }

  private static func word(_ holds: Bool) -> String { holds ? "PASS" : "FAIL" }
}
