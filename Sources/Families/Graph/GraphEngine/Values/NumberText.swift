import Core

/// Floating-point numbers as Java writes them, and Neo4j with it: `1.0`, `1.0E10`, `NaN`.
enum NumberText {
  static func text(of value: Double) -> String {
    if value.isNaN { return "NaN" }
    if value.isInfinite { return value < 0 ? "-Infinity" : "Infinity" }
    let magnitude = abs(value)
    // Both write the shortest digits that lead back to the number; only their form differs.
    let (digits, exponent) = decimal(of: magnitude)
    let sign = value.sign == .minus ? "-" : ""
    if magnitude == 0 { return sign + "0.0" }
    if magnitude >= 1e-3, magnitude < 1e7 { return sign + plain(digits, exponent) }
    let rest = digits.dropFirst()
    return "\(sign)\(digits.prefix(1)).\(rest.isEmpty ? "0" : String(rest))E\(exponent)"
  }

  /// A number as decimal digits write it; nil for anything else.
  static func number(in text: [UInt8]) -> GraphValue? {
    let word = String(decoding: text, as: UTF8.self)
    if let integer = Int64(word) { return .integer(integer) }
    // Swift reads `0x1F` and `nan`, too.
    guard text.allSatisfy({ ASCII.isDigit($0) || "+-.eE".utf8.contains($0) }) else { return nil }
    return Double(word).flatMap { $0.isFinite ? .float($0) : nil }
  }

  /// A name in a file: a number if it is written as that number is, so that no name is lost in it
  /// (`007`, or more digits than a number has).
  static func value(of name: [UInt8]) -> GraphValue {
    guard let number = number(in: name), Array(ValueText.plain(number).utf8) == name else {
      return .text(name)
    }
    return number
  }

  /// Its digits without zeros at the ends, and the power of ten of the first.
  private static func decimal(of value: Double) -> (digits: String, exponent: Int) {
    let parts = value.description.split(separator: "e")
    var exponent = parts.count > 1 ? Int(parts[1]) ?? 0 : 0
    let number = parts[0].split(separator: ".", omittingEmptySubsequences: false)
    let whole = String(number[0])
    let fraction = number.count > 1 ? String(number[1]) : ""
    let all = whole + fraction
    let leading = all.prefix { $0 == "0" }.count
    exponent += whole.count - 1 - leading
    var digits = String(all.dropFirst(leading))
    while digits.hasSuffix("0") { digits.removeLast() }
    return (digits.isEmpty ? "0" : digits, exponent)
  }

  private static func plain(_ digits: String, _ exponent: Int) -> String {
    if exponent < 0 { return "0." + String(repeating: "0", count: -exponent - 1) + digits }
    let padded = digits + String(repeating: "0", count: max(0, exponent + 1 - digits.count))
    let fraction = padded.dropFirst(exponent + 1)
    return "\(padded.prefix(exponent + 1)).\(fraction.isEmpty ? "0" : String(fraction))"
  }
}
