import EngineAPI

/// Parses the numbers in files and strings.
enum NumberText {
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
}
