/// Parses durations such as `500ms`, `60s` and `1.5h`.
package enum DurationText {
  /// - Returns: nil if the text is not a duration, or exceeds a thousand years.
  package static func milliseconds(_ text: Substring) -> Int64? {
    let digits = text.prefix { $0.isNumber || $0 == "." }
    guard let number = Double(digits), number >= 0 else { return nil }
    let factor: Double
    switch text.dropFirst(digits.count) {
    case "ms": factor = 1
    case "s", "": factor = 1000
    case "m", "min": factor = 60_000
    case "h": factor = 3_600_000
    case "d": factor = 86_400_000
    default: return nil
    }
    let milliseconds = number * factor
    return milliseconds < 3.2e13 ? Int64(milliseconds) : nil
  }
}
