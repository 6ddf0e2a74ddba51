import EngineAPI

/// Parses and formats numbers as Redis does.
enum NumberText {
  /// Parses the whole word as a double in any form that C's `strtod` accepts (decimal, exponent,
  /// hexadecimal, inf); nil for NaN.
  static func double(_ word: Word) -> Double? {
    guard word.count > 0, word.count <= 5 << 10, word[0] > 0x20, !word.contains(0) else {
      return nil
    }
    if let plain = plainDecimal(word) { return plain }
    let text = word.text
    let body = text.drop { $0 == "+" || $0 == "-" }.lowercased()
    if body == "inf" || body == "infinity" { return text.hasPrefix("-") ? -.infinity : .infinity }
    guard !body.hasPrefix("n"), let value = Double(text), !value.isNaN else { return nil }
    // Reject overflow and underflow, for which `strtod` sets ERANGE.
    if value.isInfinite { return nil }
    if value == 0, hasNonzeroDigit(body) { return nil }
    return value
  }

  /// Formats a score with the fewest digits that identify it.
  static func text(_ value: Double) -> String { String(decoding: bytes(value), as: UTF8.self) }

  /// Formats a number as INCRBYFLOAT does: 17 decimals, with trailing zeros removed.
  static func fixedText(_ value: Double) -> String {
    if value.isInfinite { return value > 0 ? "inf" : "-inf" }
    var text = Math.format(value, decimals: 17)
    if text.contains(".") {
      while text.hasSuffix("0") { text.removeLast() }
      if text.hasSuffix(".") { text.removeLast() }
    }
    return text == "-0" ? "0" : text
  }
}
