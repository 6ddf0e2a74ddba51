import Core

/// Reads EDN, Clojure's data notation, as JSON values.
///
/// Equal values get the same form, whatever the order of a map or a set. Lists become arrays, and
/// a set becomes `{"#set": […]}`. Keywords, symbols, characters and floating-point numbers become
/// strings; a string that has the text of one of them keeps its quotes. A tag such as
/// `#jepsen.history.Op` is dropped, and its value is kept.
///
/// **Source:** the specification at github.com/edn-format/edn.
struct EDNReader {
  private static let depthMax = 100
  private static let delimiters = Array("()[]{}\",;".utf8)

  private let bytes: [UInt8]
  private var offset = 0
  /// Whether the reader is inside an event's `:value`.
  private var isInValue = false
  /// The texts that occur in event values with quotes, and those that occur without.
  private var (quoted, unquoted) = (Set<String>(), Set<String>())

  init(_ bytes: [UInt8]) { self.bytes = bytes }

  /// All top-level values.
  mutating func readAll() throws(EngineError) -> [JSON] {
    let all = try values(until: nil, depth: 0)
    guard !quoted.isDisjoint(with: unquoted) else { return all }
    // Parse again, because a string may have preceded the keyword with the same text.
    offset = 0
    return try values(until: nil, depth: 0)
  }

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
      let wasInValue = isInValue
      if close == "}", values.count % 2 == 1, values.last == "value" { isInValue = true }
      let value = try value(depth: depth + 1)
      isInValue = wasInValue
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
      let members = stride(from: 0, to: items.count, by: 2).map {
        JSON.Member(items[$0].text, items[$0 + 1])
      }
      return .object(members.sorted { $0.name < $1.name })
    case "]", ")", "}": throw error("unexpected '\(Unicode.Scalar(byte))'", start)
    case "\"":
      let string = try string()
      guard isInValue else { return string }
      quoted.insert(string.text)
      return unquoted.contains(string.text) ? .string(string.serialized()) : string
    case ":": return word(token(from: offset))
    case "\\":
      offset = min(bytes.count, offset + 1)
      return word(token(from: start + 1))
    case "#" where bytes[offset...].first == UInt8(ascii: "{"):
      offset += 1
      let elements = try values(until: "}", depth: depth).map { (text: $0.serialized(), value: $0) }
      return ["#set": .array(elements.sorted { $0.text < $1.text }.map(\.value))]
    case "#":
      let tag = token(from: offset)
      return tag.hasPrefix("#") ? .string(tag) : try value(depth: depth + 1)
    default: return scalar(token(from: start))
    }
  }

  private mutating func word(_ text: String) -> JSON {
    if isInValue { unquoted.insert(text) }
    return .string(text)
  }

  private mutating func scalar(_ token: String) -> JSON {
    if token == "nil" { return .null }
    if let flag = Bool(token) { return .bool(flag) }
    guard token.utf8.drop(while: "+-".utf8.contains).first.map(ASCII.isDigit) == true else {
      return word(token)
    }
    let digits = token.dropLast(token.hasSuffix("N") ? 1 : 0).drop { $0 == "+" }
    if let number = Int(digits) { return .int(number) }
    if digits.utf8.dropFirst().allSatisfy(ASCII.isDigit) { return .number(String(digits)) }
    return word(Double(token).map { "\($0)" } ?? token)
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

  /// The elements of an array or of an EDN set.
  var elements: [JSON]? {
    if case .array(let elements) = self["#set"] ?? self { elements } else { nil }
  }
}
