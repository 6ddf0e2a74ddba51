extension JSON {
  /// A JSON syntax error and its position.
  public struct SyntaxError: Error, Equatable, Sendable {
    public var message: String
    /// The byte offset from the start of the text.
    public var offset: Int
  }

  /// The maximum nesting depth of arrays and objects.
  public static let depthMax = 512

  /// Parses `text` as exactly one JSON value (RFC 8259).
  public init(parsing text: [UInt8]) throws(SyntaxError) {
    var parser = JSONParser(text: text)
    self = try parser.parseDocument()
  }

  public init(parsing text: String) throws(SyntaxError) { try self.init(parsing: Array(text.utf8)) }
}

/// A recursive descent JSON parser over UTF-8 bytes.
private struct JSONParser {
  var scanner: JSONScanner
  var depth = 0

  init(text: [UInt8]) { scanner = JSONScanner(text) }

  mutating func parseDocument() throws(JSON.SyntaxError) -> JSON {
    let value = try parseValue()
    guard scanner.peek() == nil else { throw error("unexpected text after the value") }
    return value
  }

  private mutating func parseValue() throws(JSON.SyntaxError) -> JSON {
    switch scanner.peek() {
    case nil: throw error("unexpected end")
    case UInt8(ascii: "{"):
      try enter()
      return try parseObject()
    case UInt8(ascii: "["):
      try enter()
      return try parseArray()
    case UInt8(ascii: "\""): return .string(try parseString())
    case UInt8(ascii: "t") where scanner.skip(word: "true"): return .bool(true)
    case UInt8(ascii: "f") where scanner.skip(word: "false"): return .bool(false)
    case UInt8(ascii: "n") where scanner.skip(word: "null"): return .null
    default: return .number(try parseNumber())
    }
  }

  private mutating func enter() throws(JSON.SyntaxError) {
    depth += 1
    guard depth <= JSON.depthMax else { throw error("nested deeper than \(JSON.depthMax)") }
    _ = scanner.skip(scanner.text[scanner.offset])
  }

  private mutating func parseObject() throws(JSON.SyntaxError) -> JSON {
    defer { depth -= 1 }
    var members: [JSON.Member] = []
    if scanner.skip(UInt8(ascii: "}")) { return .object(members) }
    while true {
      guard scanner.peek() == UInt8(ascii: "\"") else {
        throw error("expected a member name in quotes")
      }
      let name = try parseString()
      guard scanner.skip(UInt8(ascii: ":")) else { throw error("expected ':'") }
      members.append(JSON.Member(name, try parseValue()))
      if scanner.skip(UInt8(ascii: "}")) { return .object(members) }
      guard scanner.skip(UInt8(ascii: ",")) else { throw error("expected ',' or '}'") }
    }
  }

  private mutating func parseArray() throws(JSON.SyntaxError) -> JSON {
    defer { depth -= 1 }
    var elements: [JSON] = []
    if scanner.skip(UInt8(ascii: "]")) { return .array(elements) }
    while true {
      elements.append(try parseValue())
      if scanner.skip(UInt8(ascii: "]")) { return .array(elements) }
      guard scanner.skip(UInt8(ascii: ",")) else { throw error("expected ',' or ']'") }
    }
  }

  private mutating func parseString() throws(JSON.SyntaxError) -> String {
    if let plain = scanner.takePlainString() { return plain }
    let bytes: [UInt8]
    do throws(JSONScanner.ScanError) { bytes = try scanner.takeString(.lenient) } catch {
      throw self.error(error.message)
    }
    guard let string = String(validating: bytes, as: UTF8.self) else {
      throw error("invalid UTF-8 in a string")
    }
    return string
  }

  private mutating func parseNumber() throws(JSON.SyntaxError) -> String {
    do throws(JSONScanner.ScanError) {
      return String(decoding: scanner.text[try scanner.takeNumber()], as: UTF8.self)
    } catch { throw self.error(error.message) }
  }

  private func error(_ message: String) -> JSON.SyntaxError {
    JSON.SyntaxError(message: message, offset: scanner.offset)
  }
}

extension JSONScanner.ScanError {
  fileprivate var message: String {
    switch self {
    case .unclosedString, .unfinishedEscape: "a string is not closed"
    case .control: "a control character in a string must be escaped"
    case .unknownEscape: "unknown escape in a string"
    case .codePoint, .zero, .surrogate: "expected four hexadecimal digits"
    case .noNumber: "expected a value"
    case .leadingZero: "a number must not start with 0"
    case .fraction: "expected digits after '.'"
    case .exponent: "expected digits in the exponent"
    }
  }
}
