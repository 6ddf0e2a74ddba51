import EngineAPI
import SQLSyntax

/// A recursive descent JSON parser that reports PostgreSQL's errors.
struct JSONTextParser {
  private var scanner: JSONScanner
  /// Whether strings are decoded (jsonb) or only checked (json).
  private let decodes: Bool
  private var depth = 0

  init(text: [UInt8], decodes: Bool) {
    scanner = JSONScanner(text)
    self.decodes = decodes
  }

  private var text: [UInt8] { scanner.text }
  private var offset: Int { scanner.offset }

  mutating func parseDocument() throws(EngineError) -> JSONNode {
    let node = try parseValue(expected: "JSON value")
    if scanner.peek() != nil { throw unexpected("end of input") }
    return node
  }

  private static func isWord(_ byte: UInt8) -> Bool {
    ASCII.isWord(byte) || byte >= 0x80 || [43, 45, 46].contains(byte)
  }

  /// The token at the current offset, for error details.
  private func token() -> String { token(at: offset) }

  private func token(at start: Int) -> String {
    var end = start
    while end < text.count, Self.isWord(text[end]) { end += 1 }
    if end == start, end < text.count { end += 1 }
    return String(decoding: text[start..<end], as: UTF8.self)
  }

  private func unexpected(_ expected: String) -> EngineError {
    if offset >= text.count { return invalid("The input string ended unexpectedly.") }
    if expected == "end of input", !isBadWord(token()) || !isWordStart {
      return invalid("Expected end of input, but found \"\(token())\".")
    }
    let verb = expected == "JSON value" ? "Expected JSON value" : "Expected \(expected)"
    let token = token()
    if let first = token.utf8.first, !"{}[],:\"".utf8.contains(first), isBadWord(token) {
      return invalid("Token \"\(token)\" is invalid.")
    }
    return invalid("\(verb), but found \"\(token)\".")
  }

  private var isWordStart: Bool { !"{}[],:\"".utf8.contains(text[offset]) }

  private func isBadWord(_ token: String) -> Bool {
    !["true", "false", "null"].contains(token) && Double(token) == nil
  }

  private func invalid(_ detail: String) -> EngineError {
    .sql(.invalidTextRepresentation, "invalid input syntax for type json", detail: detail)
  }

  private mutating func parseValue(expected: String) throws(EngineError) -> JSONNode {
    switch scanner.peek() {
    case UInt8(ascii: "{"): return try parseObject()
    case UInt8(ascii: "["): return try parseArray()
    case UInt8(ascii: "\""): return .string(try parseString())
    case UInt8(ascii: "-"), .some(48...57): return .number(try parseNumber())
    case UInt8(ascii: "t") where consumeKeyword("true"): return .bool(true)
    case UInt8(ascii: "f") where consumeKeyword("false"): return .bool(false)
    case UInt8(ascii: "n") where consumeKeyword("null"): return .null
    default: throw unexpected(expected)
    }
  }

  /// Consumes a keyword if it appears at the current offset as a whole word.
  private mutating func consumeKeyword(_ word: StaticString) -> Bool {
    let end = offset + word.utf8CodeUnitCount
    return (end >= text.count || !Self.isWord(text[end])) && scanner.skip(word: word)
  }

  private mutating func enter(_ sign: UInt8) throws(EngineError) {
    depth += 1
    _ = scanner.skip(sign)
    if depth > JSONText.depthMax {
      throw .sql(.statementTooComplex, "stack depth limit exceeded")
    }
  }

  private mutating func parseObject() throws(EngineError) -> JSONNode {
    try enter(UInt8(ascii: "{"))
    defer { depth -= 1 }
    var members: [JSONNode.Member] = []
    if scanner.skip(UInt8(ascii: "}")) { return .object([]) }
    while true {
      guard scanner.peek() == UInt8(ascii: "\"") else {
        throw unexpected(members.isEmpty ? "string or \"}\"" : "string")
      }
      let key = try parseString()
      guard scanner.skip(UInt8(ascii: ":")) else { throw unexpected("\":\"") }
      members.append(JSONNode.Member(key: key, value: try parseValue(expected: "JSON value")))
      if scanner.skip(UInt8(ascii: "}")) { return JSONNode(members: members) }
      guard scanner.skip(UInt8(ascii: ",")) else { throw unexpected("\",\" or \"}\"") }
    }
  }

  private mutating func parseArray() throws(EngineError) -> JSONNode {
    try enter(UInt8(ascii: "["))
    defer { depth -= 1 }
    var elements: [JSONNode] = []
    if scanner.skip(UInt8(ascii: "]")) { return .array([]) }
    while true {
      elements.append(try parseValue(expected: "JSON value"))
      if scanner.skip(UInt8(ascii: "]")) { return .array(elements) }
      guard scanner.skip(UInt8(ascii: ",")) else { throw unexpected("\",\" or \"]\"") }
    }
  }

  private mutating func parseNumber() throws(EngineError) -> Numeric {
    let word = offset
    let range = try? scanner.takeNumber()
    guard let range, offset == text.count || !Self.isWord(text[offset]) else {
      throw invalid("Token \"\(token(at: word))\" is invalid.")
    }
    return decodes ? try Numeric(parsing: Array(text[range])) : .zero
  }

  private mutating func parseString() throws(EngineError) -> [UInt8] {
    let start = offset
    do throws(JSONScanner.ScanError) {
      return try scanner.takeString(decodes ? .strict : .validateOnly)
    } catch { throw self.error(error, inStringAt: start) }
  }

  private func error(_ fault: JSONScanner.ScanError, inStringAt start: Int) -> EngineError {
    switch fault {
    case .unfinishedEscape: return invalid("The input string ended unexpectedly.")
    case .control(let byte):
      return invalid("Character with value 0x\(Hexadecimal.text(of: byte)) must be escaped.")
    case .unknownEscape:
      let character = String(decoding: text[(offset - 1)...].prefix(1), as: UTF8.self)
      return invalid("Escape sequence \"\\\(character)\" is invalid.")
    case .codePoint: return invalid("\"\\u\" must be followed by four hexadecimal digits.")
    case .zero:
      return .sql(
        .untranslatableCharacter, "unsupported Unicode escape sequence",
        detail: "\\u0000 cannot be converted to text.")
    case .surrogate(isSecondHigh: true):
      return invalid("Unicode high surrogate must not follow a high surrogate.")
    case .surrogate: return invalid("Unicode low surrogate must follow a high surrogate.")
    default:
      return invalid("Token \"\(String(decoding: text[start...], as: UTF8.self))\" is invalid.")
    }
  }
}
