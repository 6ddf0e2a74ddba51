import EngineAPI

/// Script variables, substituted into statements as in psql.
///
///     :name      the value, verbatim
///     :'name'    the value as a string literal
///     :{name}    the value, verbatim, for use when letters follow
///     :"name"    the value as a quoted SQL identifier
///     :{?name}   TRUE if it is set, else FALSE
///
/// Undefined names and quoted text are left unchanged. `::` is never a variable.
public struct Variables {
  private var values: [String: String] = [:]

  public init() {}

  public var isEmpty: Bool { values.isEmpty }

  /// All variables, sorted by name.
  public var sorted: [(name: String, value: String)] {
    values.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
  }

  public subscript(name: String) -> String? {
    get { values[name] }
    set { values[name] = newValue }
  }

  /// Whether text is a valid variable name: letters, digits and `_`.
  public static func isName(_ text: String) -> Bool {
    !text.isEmpty && text.utf8.allSatisfy(ASCII.isWord)
  }

  /// Substitutes variables into text; returns nil if it references none.
  func substituting(_ text: Span<UInt8>) -> [UInt8]? {
    guard Self.contains(UInt8(ascii: ":"), text) else { return nil }
    var result: [UInt8] = []
    var copied = 0
    var offset = 0
    var quote: UInt8 = 0
    while offset < text.count {
      let byte = text[offset]
      if quote != 0 {
        if byte == UInt8(ascii: "\\") { offset += 1 } else if byte == quote { quote = 0 }
      } else if byte == UInt8(ascii: "'") || byte == UInt8(ascii: "\"") {
        quote = byte
      } else if byte == UInt8(ascii: ":") {
        if offset + 1 < text.count, text[offset + 1] == byte {
          offset += 1
        } else if let found = variable(text, at: offset) {
          text.extracting(copied..<offset).withUnsafeBufferPointer { result.append(contentsOf: $0) }
          result.append(contentsOf: found.value)
          copied = found.end
          offset = found.end
          continue
        }
      }
      offset += 1
    }
    guard copied > 0 else { return nil }
    text.extracting(copied..<text.count).withUnsafeBufferPointer {
      result.append(contentsOf: $0)
    }
    return result
  }

  /// Replaces variable references with their values.
  public func substituting(_ text: String) -> String {
    let bytes = Array(text.utf8)
    guard let result = substituting(bytes.span) else { return text }
    return String(decoding: result, as: UTF8.self)
  }

  /// The variable named after a colon, if it is set.
  private func variable(_ text: Span<UInt8>, at colon: Int) -> (value: [UInt8], end: Int)? {
    guard colon + 1 < text.count else { return nil }
    let opening = text[colon + 1]
    if opening == UInt8(ascii: "{"), colon + 2 < text.count, text[colon + 2] == UInt8(ascii: "?") {
      return definedTest(text, from: colon + 3)
    }
    let closing: UInt8? =
      switch opening {
      case UInt8(ascii: "'"), UInt8(ascii: "\""): opening
      case UInt8(ascii: "{"): UInt8(ascii: "}")
      default: nil
      }
    let start = closing == nil ? colon + 1 : colon + 2
    var end = start
    while end < text.count, ASCII.isWord(text[end]) { end += 1 }
    guard end > start else { return nil }
    if let closing { guard end < text.count, text[end] == closing else { return nil } }
    let name = text.extracting(start..<end).withUnsafeBufferPointer {
      String(decoding: $0, as: UTF8.self)
    }
    guard let value = values[name] else { return nil }
    let isQuoted = closing == UInt8(ascii: "'") || closing == UInt8(ascii: "\"")
    return (
      isQuoted ? Self.quoted(value, with: opening) : Array(value.utf8),
      closing == nil ? end : end + 1
    )
  }

  /// Evaluates `:{?name}`. `start` is the offset of the name.
  private func definedTest(_ text: Span<UInt8>, from start: Int) -> (value: [UInt8], end: Int)? {
    var end = start
    while end < text.count, ASCII.isWord(text[end]) { end += 1 }
    guard end > start, end < text.count, text[end] == UInt8(ascii: "}") else { return nil }
    let name = text.extracting(start..<end).withUnsafeBufferPointer {
      String(decoding: $0, as: UTF8.self)
    }
    return (Array((values[name] == nil ? "FALSE" : "TRUE").utf8), end + 1)
  }

  /// Encloses a value in `quote`, doubling any embedded quotes as in SQL.
  private static func quoted(_ value: String, with quote: UInt8) -> [UInt8] {
    Array(QuotedText.quoted(value, with: quote).utf8)
  }

  private static func contains(_ byte: UInt8, _ text: Span<UInt8>) -> Bool {
    for offset in text.indices where text[offset] == byte { return true }
    return false
  }
}
