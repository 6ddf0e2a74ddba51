import EngineAPI

/// A pattern for numbers, such as `#,##0.00`, `0.0%` or `0.##E0`.
///
/// **Source:** the documentation of `java.text.DecimalFormat`, for the root locale.
struct DecimalPattern {
  private var positive = (prefix: "", suffix: "")
  private var negative = (prefix: "-", suffix: "")
  private var factor = 1.0
  private var integerDigits = 0...0
  private var fractionDigits = 0...0
  private var groupSize = 0
  private var showsPoint = false
  /// Nil unless the notation is scientific.
  private var exponentDigitCount: Int?

  init(_ pattern: String) throws(SearchError) {
    var rest = pattern[...]
    let (prefix, number, suffix) = section(&rest)
    (positive, negative) = ((prefix, suffix), ("-" + prefix, suffix))
    if !rest.isEmpty {
      let (prefix, _, suffix) = section(&rest)
      if (prefix, suffix) != positive { negative = (prefix, suffix) }
    }
    let halves = number.split(separator: "E", omittingEmptySubsequences: false)
    let parts = halves[0].split(separator: ".", omittingEmptySubsequences: false)
    let (whole, fraction) = (parts[0].filter { $0 != "," }, parts.count > 1 ? parts[1] : "")
    guard pattern.utf8.count <= 300, parts.count <= 2, halves.count <= 2, parts[0].last != ",",
      !whole.drop(while: { $0 == "#" }).contains("#"),
      fraction.drop(while: { $0 == "0" }).allSatisfy({ $0 == "#" }),
      halves.dropFirst().allSatisfy({ !$0.isEmpty && $0.allSatisfy { $0 == "0" } })
    else { throw .illegalArgument("Malformed pattern \"\(pattern)\"") }
    integerDigits = whole.count { $0 == "0" }...whole.count
    fractionDigits = fraction.count { $0 == "0" }...fraction.count
    // Without any zero, the digit beside the point is required.
    if parts.count == 2, !halves[0].contains("0") {
      if !whole.isEmpty { integerDigits = 1...whole.count }
      if whole.isEmpty, !fraction.isEmpty { fractionDigits = 1...fraction.count }
    }
    if parts[0].contains(",") { groupSize = parts[0].reversed().prefix { $0 != "," }.count }
    showsPoint = parts.count == 2 && (fraction.isEmpty || whole.isEmpty)
    if halves.count == 2 { exponentDigitCount = halves[1].count }
  }

  /// Parses a subpattern, up to the next semicolon.
  private mutating func section(_ rest: inout Substring) -> (String, String, String) {
    var (prefix, number, suffix, isQuoted) = ("", "", "", false)
    while let character = rest.popFirst() {
      if character == "'" {
        guard rest.first == "'" else {
          isQuoted.toggle()
          continue
        }
        rest.removeFirst()
      } else if !isQuoted {
        if character == ";" { break }
        if "#0,.".contains(character) || character == "E" && !number.isEmpty && suffix.isEmpty {
          number.append(character)
          continue
        }
        if character == "%" { factor = 100 }
        if character == "‰" { factor = 1000 }
      }
      if number.isEmpty { prefix.append(character) } else { suffix.append(character) }
    }
    return (prefix, number, suffix)
  }

  func text(_ value: Int64) -> String {
    guard factor == 1, exponentDigitCount == nil else { return text(Double(value)) }
    return affixed(digits(String(value.magnitude)), isNegative: value < 0)
  }

  func text(_ value: Double) -> String {
    if value.isNaN { return "NaN" }
    let magnitude = value.magnitude * factor
    let body =
      if magnitude.isInfinite { "∞" } else if let exponentDigitCount {
        scientific(magnitude, exponentDigitCount)
      } else { digits(Math.format(magnitude, decimals: fractionDigits.upperBound)) }
    return affixed(body, isNegative: value.sign == .minus)
  }

  private func affixed(_ body: String, isNegative: Bool) -> String {
    let (prefix, suffix) = isNegative ? negative : positive
    return prefix + body + suffix
  }

  /// Pads and groups a number that is already rounded.
  private func digits(_ plain: String) -> String {
    let parts = plain.split(separator: ".")
    let significant = parts[0].drop { $0 == "0" }
    var whole = Array(Self.zeros(integerDigits.lowerBound - significant.count) + significant)
    var fraction = parts.count > 1 ? String(parts[1]) : ""
    while fraction.last == "0" { fraction.removeLast() }
    fraction += Self.zeros(fractionDigits.lowerBound - fraction.count)
    if whole.isEmpty, fraction.isEmpty { whole = ["0"] }
    if groupSize > 0 {
      for index in stride(from: whole.count - groupSize, to: 0, by: -groupSize) {
        whole.insert(",", at: index)
      }
    }
    return String(whole) + (fraction.isEmpty && !showsPoint ? "" : "." + fraction)
  }

  private func scientific(_ magnitude: Double, _ digitCount: Int) -> String {
    let step = integerDigits.upperBound
    var (exponent, decimals) = (0, fractionDigits.upperBound)
    if magnitude > 0 {
      let leading = Int((Math.log(magnitude) / Math.log(10) + 1e-12).rounded(.down))
      // With optional integer digits, the exponent is a multiple of their number.
      let isEngineering = step > max(1, integerDigits.lowerBound)
      exponent =
        isEngineering
        ? leading - (leading % step + step) % step : leading + 1 - step
      if isEngineering { decimals += step - (leading - exponent + 1) }
    }
    let half = exponent / 2
    let mantissa = magnitude / Math.pow(10, Double(half)) / Math.pow(10, Double(exponent - half))
    let power = String(exponent.magnitude)
    return digits(Math.format(mantissa, decimals: decimals))
      + (exponent < 0 ? "E-" : "E") + Self.zeros(digitCount - power.count) + power
  }

  private static func zeros(_ count: Int) -> String { String(repeating: "0", count: max(0, count)) }
}
