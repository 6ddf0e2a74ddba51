import EngineAPI

/// Parses the numbers in files and strings.
enum NumberText {
  /// Parses a decimal number; nil for any other text.
  static func number(in text: [UInt8]) -> GraphValue? {
    let word = String(decoding: text, as: UTF8.self)
    if let integer = Int64(word) { return .integer(integer) }
    // Check the characters first, because Swift also accepts `0x1F` and `nan`.
    guard text.allSatisfy({ ASCII.isDigit($0) || "+-.eE".utf8.contains($0) }) else { return nil }
    return Double(word).flatMap { $0.isFinite ? .float($0) : nil }
  }

  /// Converts an identifier from a file to a number only if it round-trips exactly. `007` and
  /// numbers with too many digits stay strings.
  static func value(of name: [UInt8]) -> GraphValue {
    guard let number = number(in: name), Array(ValueText.plain(number).utf8) == name else {
      return .text(name)
    }
    return number
  }
}
