import DataFormats
import EngineAPI

/// When a read is sent to another replica too: `99p`, `50ms`, `MIN(99p,50ms)`.
///
/// **Source:** Cassandra 4.0, `SpeculativeRetryPolicy` and its implementations.
enum RetryPolicy {
  static func normalForm(of text: String) throws(EngineError) -> String {
    switch text.uppercased() {
    case "ALWAYS": return "ALWAYS"
    case "NEVER", "NONE": return "NEVER"
    default: break
    }
    if let simple = try simple(text) { return simple }
    let upper = text.uppercased()
    guard upper.hasPrefix("MIN(") || upper.hasPrefix("MAX("), upper.hasSuffix(")") else {
      throw invalid(text)
    }
    let parts = text.dropFirst(4).dropLast().split(separator: ",", omittingEmptySubsequences: false)
      .map { $0.drop { $0 == " " } }
    guard parts.count == 2, let first = try simple(String(parts[0])),
      let second = try simple(String(parts[1]))
    else { throw invalid(text) }
    guard first.hasSuffix("p") != second.hasSuffix("p") else {
      let kind = first.hasSuffix("p") ? "PERCENTILE" : "FIXED"
      throw .configuration(
        "Invalid value \(text) for option 'speculative_retry': MIN()/MAX() arguments should be of"
          + " different types, but both are of type \(kind)")
    }
    let (percentile, fixed) = first.hasSuffix("p") ? (first, second) : (second, first)
    return "\(upper.prefix(3))(\(percentile),\(fixed))"
  }

  private static func invalid(_ text: String) -> EngineError {
    .configuration("Invalid value \(text) for option 'speculative_retry'")
  }

  /// Normalizes a percentile or a fixed delay; nil if the text is neither.
  private static func simple(_ text: String) throws(EngineError) -> String? {
    let digits = text.prefix { $0 == "." || $0.isASCII && $0.isNumber }
    guard !digits.isEmpty else { return nil }
    let unit = text.dropFirst(digits.count).lowercased()
    guard ["p", "percentile", "ms"].contains(unit) else { return nil }
    guard let number = Double(digits.hasPrefix(".") ? "0\(digits)" : String(digits)) else {
      throw invalid(text)
    }
    if unit == "ms" { return "\(Int32(clamping: Int(min(number, 1e12))))ms" }
    guard number > 0, number < 100 else {
      throw .configuration(
        "Invalid value \(text) for PERCENTILE option 'speculative_retry': must be between (0.0 and"
          + " 100.0)")
    }
    let rounded = JavaNumber.text((number * 10_000).rounded(.toNearestOrEven) / 10_000)
    return "\(rounded.hasSuffix(".0") ? String(rounded.dropLast(2)) : rounded)p"
  }
}
