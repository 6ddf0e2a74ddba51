import EngineAPI

/// Decodes hexadecimal text as PostgreSQL does, allowing white space between bytes.
enum HexadecimalText {
  /// - Throws: 22023.
  static func decode(_ text: ArraySlice<UInt8>) throws(EngineError) -> [UInt8] {
    var result: [UInt8] = []
    var index = text.startIndex
    while index < text.endIndex {
      if [0x20, 9, 10, 13].contains(text[index]) {
        index += 1
        continue
      }
      guard let high = Hexadecimal.value(of: text[index]) else {
        throw invalidDigit(text[index...])
      }
      index += 1
      guard index < text.endIndex else {
        throw .invalidParameter("invalid hexadecimal data: odd number of digits")
      }
      guard let low = Hexadecimal.value(of: text[index]) else { throw invalidDigit(text[index...]) }
      result.append(high << 4 | low)
      index += 1
    }
    return result
  }

  private static func invalidDigit(_ rest: ArraySlice<UInt8>) -> EngineError {
    let character = String(decoding: rest.prefix(4), as: UTF8.self).unicodeScalars.first
    let shown = character.map { String(Character($0)) } ?? ""
    return .invalidParameter("invalid hexadecimal digit: \"\(shown)\"")
  }
}
