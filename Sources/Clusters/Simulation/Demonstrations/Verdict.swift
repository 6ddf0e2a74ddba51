import EngineAPI

/// The result of one check, next to the expected result. A demo can expect a violation.
///
/// A verdict must be able to fail: it compares a measurement with an independent prediction.
public struct Verdict: Equatable, Sendable {
  var property: String
  /// `PASS`, `FAIL`, or a number, as shown in JSON. ``cells`` has the text for display.
  var measured: String
  var expected: String
  var isAsExpected: Bool
  /// The source of the measurement; nil if it is the same as the demo's.
  var source: Demonstration.Source?

  /// Checks a property that either holds or is violated.
  public init(_ property: String, holds: Bool, expected: Bool = true) {
    self.property = property
    (measured, self.expected) = (Self.word(holds), Self.word(expected))
    isAsExpected = holds == expected
  }

  /// Checks that a number is close to its predicted value.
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

  /// Checks a count against its exact expected value.
  public init(_ property: String, _ measured: Int, expected: Int) {
    self.property = property
    (self.measured, self.expected) = ("\(measured)", "\(expected)")
    isAsExpected = measured == expected
  }

  /// Checks a measurement against a rule given as text, such as `> 95 %`.
  public init(_ property: String, _ measured: String, rule: String, isAsExpected: Bool) {
    (self.property, self.measured, expected) = (property, measured, rule)
    self.isAsExpected = isAsExpected
  }

  /// The verdict with a source that differs from the demo's.
  public func from(_ source: Demonstration.Source) -> Verdict {
    var copy = self
    copy.source = source
    return copy
  }

  /// Nil if theory predicts nothing for the given parameters.
  public func only(if isPredicted: Bool) -> Verdict? { isPredicted ? self : nil }

  /// The mark, the property, the result and the expected result.
  var cells: [FigureText] {
    let (pass, fail) = (Self.word(true), Self.word(false))
    let (result, expectation): (FigureText, String) =
      switch (measured, expected) {
      case (pass, pass): (FigureText("held", .good), "holds")
      case (fail, fail): (FigureText("violated, as expected", .warning), "violated")
      case (fail, pass): (FigureText("VIOLATED", .bad), "holds")
      case (pass, fail): (FigureText("no violation found", .bad), "violated")
      default: (FigureText(measured, isAsExpected ? .good : .bad), expected)
      }
    let mark = isAsExpected ? FigureText("✓", .good) : FigureText("✗", .bad)
    return [mark, FigureText(property), result, FigureText(expectation, .dim)]
  }

  private static func word(_ holds: Bool) -> String { holds ? "PASS" : "FAIL" }
}
