import EngineAPI

/// What stands behind the question mark of an address.
struct RequestParameters {
  private(set) var values: [String: String] = [:]

  init() {}

  /// - Parameter text: `size=3&q=a%20b`
  init(_ text: Substring) {
    for part in text.split(separator: "&") {
      let sides = part.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
      values[PercentText.decoded(String(sides[0]))] =
        sides.count > 1
        ? PercentText.decoded(
          sides[1].split(separator: "+", omittingEmptySubsequences: false).joined(separator: " "))
        : ""
    }
  }

  subscript(name: String) -> String? {
    get { values[name] }
    set { values[name] = newValue }
  }

  /// A name without a value is true.
  func flag(_ name: String, _ standard: Bool = false) -> Bool {
    guard let value = values[name] else { return standard }
    return value != "false"
  }
}

/// Bytes of an address that are written with `%`.
enum PercentText {
  /// With all but letters, digits and a few marks in that form.
  static func encoded(_ text: String, keeping marks: String = "-./") -> String {
    text.utf8.map { byte in
      ASCII.isWord(byte) || marks.utf8.contains(byte)
        ? String(Unicode.Scalar(byte)) : encoded(byte)
    }.joined()
  }

  static func encoded(_ byte: UInt8) -> String {
    "%" + (byte < 16 ? "0" : "") + String(byte, radix: 16, uppercase: true)
  }

  static func decoded(_ text: String) -> String {
    guard text.contains("%") else { return text }
    var bytes: [UInt8] = []
    var rest = Array(text.utf8)[...]
    while let byte = rest.popFirst() {
      if byte == UInt8(ascii: "%"), rest.count >= 2,
        let value = UInt8(String(decoding: rest.prefix(2), as: UTF8.self), radix: 16)
      {
        bytes.append(value)
        rest = rest.dropFirst(2)
      } else {
        bytes.append(byte)
      }
    }
    return String(decoding: bytes, as: UTF8.self)
  }
}
