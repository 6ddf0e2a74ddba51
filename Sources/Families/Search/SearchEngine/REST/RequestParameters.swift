import EngineAPI

/// The query string parameters of a URL.
struct RequestParameters {
  private(set) var values: [String: String] = [:]

  init() {}

  /// - Parameter text: a query string such as `size=3&q=a%20b`.
  init(_ text: ArraySlice<UInt8>) {
    for part in text.split(separator: UInt8(ascii: "&")) {
      let name = part.prefix { $0 != UInt8(ascii: "=") }
      values[PercentEncoding.text(of: name)] =
        PercentEncoding.text(of: part.dropFirst(name.count + 1), isForm: true)
    }
  }

  subscript(name: String) -> String? {
    get { values[name] }
    set { values[name] = newValue }
  }

  /// Reads a Boolean parameter. A name without a value is true.
  func flag(_ name: String, _ defaultValue: Bool = false) -> Bool {
    guard let value = values[name] else { return defaultValue }
    return value != "false"
  }
}

/// Percent-encoding for URLs.
enum PercentText {
  /// Percent-encodes every byte except ASCII word characters and `marks`.
  static func encoded(_ text: String, keeping marks: String = "-./") -> String {
    text.utf8.map { byte in
      ASCII.isWord(byte) || marks.utf8.contains(byte)
        ? String(Unicode.Scalar(byte)) : encoded(byte)
    }.joined()
  }

  static func encoded(_ byte: UInt8) -> String {
    "%" + (byte < 16 ? "0" : "") + String(byte, radix: 16, uppercase: true)
  }
}
