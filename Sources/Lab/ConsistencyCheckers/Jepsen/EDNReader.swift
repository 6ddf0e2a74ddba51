import Core

/// Reads EDN, Clojure's data notation, as JSON values.
///
/// Keywords, symbols and characters become strings, and lists and sets become arrays. A tag such as
/// `#jepsen.history.Op` is dropped, and its value is kept.
///
/// **Source:** the specification at github.com/edn-format/edn.
struct EDNReader {
  private static let depthMax = 100
  private static let delimiters = Array("()[]{}\",;".utf8)

  private let bytes: [UInt8]
  private var offset = 0

  init(_ bytes: [UInt8]) { self.bytes = bytes }

  /// All top-level values.
  mutating func readAll() throws(EngineError) -> [JSON] { try values(until: nil, depth: 0) }

  private mutating func values(until close: Character?, depth: Int) throws(EngineError) -> [JSON] {
    let start = offset
    var values: [JSON] = []
    while let byte = peek() {
      if byte == close?.asciiValue {
        offset += 1
        return values
      }
      let isDiscarded = bytes[offset...].starts(with: "#_".utf8)
      if isDiscarded { offset += 2 }
      let value = try value(depth: depth + 1)
      if !isDiscarded { values.append(value) }
    }
    if let close { throw error("'\(close)' is missing for the collection that starts here", start) }
    return values
  }

  private mutating func value(depth: Int) throws(EngineError) -> JSON {
    guard depth <= Self.depthMax else { throw error("values are nested too deeply", offset) }
    guard let byte = peek() else { throw error("a value is missing", offset) }
    let start = offset
    offset += 1
    switch Unicode.Scalar(byte) {
    case "[": return .array(try values(until: "]", depth: depth))
    case "(": return .array(try values(until: ")", depth: depth))
    case "{":
      let items = try values(until: "}", depth: depth)
      guard items.count.isMultiple(of: 2) else { throw error("a map key has no value", start) }
      return .object(
        stride(from: 0, to: items.count, by: 2).map { JSON.Member(items[$0].text, items[$0 + 1]) })
    case "]", ")", "}": throw error("unexpected '\(Unicode.Scalar(byte))'", start)
    case "\"": return try string()
    case ":": return .string(token(from: offset))
    case "\\":
      offset = min(bytes.count, offset + 1)
      return .string(token(from: start + 1))
    case "#" where bytes[offset...].first == UInt8(ascii: "{"):
      offset += 1
      return .array(try values(until: "}", depth: depth))
    case "#":
      let tag = token(from: offset)
      return tag.hasPrefix("#") ? .string(tag) : try value(depth: depth + 1)
    default: return Self.scalar(token(from: start))
    }
  }

  private static func scalar(_ token: String) -> JSON {
    if token == "nil" { return .null }
    if let flag = Bool(token) { return .bool(flag) }
    if let number = Int(token.hasSuffix("N") ? token.dropLast() : token[...]) {
      return .int(number)
    }
    return .string(token)
  }

  private mutating func token(from start: Int) -> String {
    while offset < bytes.count, bytes[offset] > 0x20, !Self.delimiters.contains(bytes[offset]) {
      offset += 1
    }
    return String(decoding: bytes[start..<offset], as: UTF8.self)
  }

  private mutating func string() throws(EngineError) -> JSON {
    let start = offset
    while offset < bytes.count, bytes[offset] != UInt8(ascii: "\"") {
      offset += bytes[offset] == UInt8(ascii: "\\") ? 2 : 1
    }
    guard offset < bytes.count else { throw error("a string is not closed", start) }
    offset += 1
    // The escapes are JSON's, but a string may also span lines.
    return (try? JSON(parsing: Array(bytes[start - 1..<offset])))
      ?? .string(String(decoding: bytes[start..<offset - 1], as: UTF8.self))
  }

  /// The next byte after whitespace, commas and comments.
  mutating func peek() -> UInt8? {
    while offset < bytes.count {
      if bytes[offset] == UInt8(ascii: ";") {
        offset = bytes[offset...].firstIndex(of: 0x0A) ?? bytes.count
      } else if bytes[offset] <= 0x20 || bytes[offset] == UInt8(ascii: ",") {
        offset += 1
      } else {
        return bytes[offset]
      }
    }
    return nil
  }

  private func error(_ message: String, _ offset: Int) -> EngineError {
    .history("invalid EDN in line \(bytes[..<offset].count { $0 == 0x0A } + 1): \(message)")
  }
}

extension JSON {
  /// A string without its quotes, or any other value as JSON.
  var text: String { stringValue ?? serialized() }

  var elements: [JSON]? { if case .array(let elements) = self { elements } else { nil } }
}
