import CLua
import EngineAPI

extension ScriptJSON {
  /// `decode(text)`
  func decode(_ arguments: ScriptReader, _ output: inout ScriptBytes) throws(ScriptError) {
    var arguments = arguments
    var count = arguments
    count.skip()
    guard !arguments.isAtEnd, count.isAtEnd else {
      throw ScriptError(argument: 1, of: "decode", "expected 1 argument")
    }
    let text = try arguments.string(at: 1, of: "decode")
    let result = text.withUnsafeBytes { (text) -> Result<Void, ScriptError> in
      do throws(ScriptError) {
        var parser = ScriptJSONParser(text, self)
        try parser.parse(into: &output)
        return .success(())
      } catch { return .failure(error) }
    }
    try result.get()
  }
}

/// Parses JSON into Lua values, matching lua-cjson's leniency and error messages.
struct ScriptJSONParser {
  private enum Token {
    case objectBegin, objectEnd, arrayBegin, arrayEnd, colon, comma, end
    case string, number, boolean, null
    case invalid(String)

    var name: String {
      switch self {
      case .objectBegin: "T_OBJ_BEGIN"
      case .objectEnd: "T_OBJ_END"
      case .arrayBegin: "T_ARR_BEGIN"
      case .arrayEnd: "T_ARR_END"
      case .colon: "T_COLON"
      case .comma: "T_COMMA"
      case .end: "T_END"
      case .string: "T_STRING"
      case .number: "T_NUMBER"
      case .boolean: "T_BOOLEAN"
      case .null: "T_NULL"
      case .invalid(let reason): reason
      }
    }
  }

  private let text: Word
  private let settings: ScriptJSON
  private var offset = 0
  private var token = Token.end
  /// The offset of the current token, or of the error inside it.
  private var tokenOffset = 0
  private var number = 0.0
  private var boolean = false
  private var string: [UInt8] = []

  init(_ text: Word, _ settings: ScriptJSON) {
    self.text = text
    self.settings = settings
  }

  mutating func parse(into output: inout ScriptBytes) throws(ScriptError) {
    advance()
    try value(depth: 0, &output)
    advance()
    guard case .end = token else { throw unexpected("the end") }
  }

  private func unexpected(_ expected: String) -> ScriptError {
    ScriptError("Expected \(expected) but found \(token.name) at character \(tokenOffset + 1)")
  }

  /// Writes the value that starts at the current token.
  private mutating func value(depth: Int, _ output: inout ScriptBytes) throws(ScriptError) {
    switch token {
    case .string: string.withUnsafeBytes { output.append(string: $0) }
    case .number: output.append(number)
    case .boolean: output.append(boolean)
    case .null: output.append(tag: "z")
    case .arrayBegin:
      try check(depth + 1)
      try array(depth: depth + 1, &output)
    case .objectBegin:
      try check(depth + 1)
      try object(depth: depth + 1, &output)
    default: throw unexpected("value")
    }
  }

  private func check(_ depth: Int) throws(ScriptError) {
    guard depth <= settings.decodingDepthMax else {
      throw ScriptError(
        "Found too many nested data structures (\(depth)) at character \(tokenOffset + 1)")
    }
  }

  private mutating func array(depth: Int, _ output: inout ScriptBytes) throws(ScriptError) {
    let start = output.begin("[")
    var count = 0
    advance()
    if case .arrayEnd = token { return output.end(start, tag: "[", size: 0) }
    while true {
      try value(depth: depth, &output)
      count += 1
      advance()
      if case .arrayEnd = token { return output.end(start, tag: "[", size: count) }
      guard case .comma = token else { throw unexpected("comma or array end") }
      advance()
    }
  }

  private mutating func object(depth: Int, _ output: inout ScriptBytes) throws(ScriptError) {
    let start = output.begin("{")
    var count = 0
    advance()
    if case .objectEnd = token { return output.end(start, tag: "{", size: 0) }
    while true {
      guard case .string = token else { throw unexpected("object key string") }
      string.withUnsafeBytes { output.append(string: $0) }
      advance()
      guard case .colon = token else { throw unexpected("colon") }
      advance()
      try value(depth: depth, &output)
      count += 1
      advance()
      if case .objectEnd = token { return output.end(start, tag: "{", size: count) }
      guard case .comma = token else { throw unexpected("comma or object end") }
      advance()
    }
  }

  // MARK: - Tokens

  private mutating func advance() {
    while offset < text.count, ASCII.isSpace(text[offset]) { offset += 1 }
    tokenOffset = offset
    guard offset < text.count else {
      token = .end
      return
    }
    let byte = text[offset]
    switch byte {
    case UInt8(ascii: "{"): take(.objectBegin)
    case UInt8(ascii: "}"): take(.objectEnd)
    case UInt8(ascii: "["): take(.arrayBegin)
    case UInt8(ascii: "]"): take(.arrayEnd)
    case UInt8(ascii: ":"): take(.colon)
    case UInt8(ascii: ","): take(.comma)
    case UInt8(ascii: "\""): readString()
    case UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "-"), UInt8(ascii: "+"): readNumber()
    default: readWord()
    }
  }

  private mutating func take(_ token: Token) {
    self.token = token
    offset += 1
  }

  private mutating func readWord() {
    for (word, found) in [("true", Token.boolean), ("false", .boolean), ("null", .null)]
    where isNext(word) {
      boolean = word == "true"
      token = found
      offset += word.utf8.count
      return
    }
    if settings.readsInvalidNumbers, let special = specialNumber() {
      number = special
      token = .number
      return
    }
    token = .invalid("invalid token")
  }

  private func isNext(_ word: String) -> Bool { text[offset...].starts(with: word.utf8) }

  /// Reads `nan`, `inf` and `infinity`, in any case.
  private mutating func specialNumber() -> Double? {
    for (word, value) in [("infinity", Double.infinity), ("inf", .infinity), ("nan", .nan)] {
      let end = offset + word.utf8.count
      guard end <= text.count else { continue }
      if Word(rebasing: text[offset..<end]).text.lowercased() == word {
        offset = end
        return value
      }
    }
    return nil
  }

  private mutating func readNumber() {
    var end = offset
    func isDigit(_ index: Int) -> Bool { index < text.count && ASCII.isDigit(text[index]) }
    func isByte(_ index: Int, _ letters: String) -> Bool {
      index < text.count && letters.utf8.contains(text[index])
    }
    let isNegative = text[end] == UInt8(ascii: "-")
    if isByte(end, "+-") { end += 1 }
    let first = end
    if isByte(end, "0"), isByte(end + 1, "xX") {
      end += 2
      while end < text.count, Hexadecimal.isDigit(text[end]) { end += 1 }
      return finishNumber(end, isStandard: false)
    }
    while isDigit(end) { end += 1 }
    if end == first, !(isByte(end, ".") && isDigit(end + 1)) {
      offset = first
      if settings.readsInvalidNumbers, let special = specialNumber() {
        number = isNegative ? -special : special
        token = .number
      } else {
        token = .invalid("invalid number")
      }
      return
    }
    let isPlain =
      text[tokenOffset] != UInt8(ascii: "+")
      && !(text[first] == UInt8(ascii: "0") && end > first + 1)
    if isByte(end, ".") {
      end += 1
      while isDigit(end) { end += 1 }
    }
    if isByte(end, "eE") {
      let exponent = isByte(end + 1, "+-") ? end + 2 : end + 1
      if isDigit(exponent) {
        end = exponent
        while isDigit(end) { end += 1 }
      }
    }
    finishNumber(end, isStandard: isPlain)
  }

  /// - Parameter isStandard: whether the number is valid in standard JSON.
  private mutating func finishNumber(_ end: Int, isStandard: Bool) {
    guard isStandard || settings.readsInvalidNumbers else {
      token = .invalid("invalid number")
      return
    }
    let word = Word(rebasing: text[tokenOffset..<end])
    number = NumberText.double(word) ?? Double(word.text) ?? 0
    token = .number
    offset = end
  }
}

extension ScriptJSONParser {
  /// Reads a quoted string.
  private mutating func readString() {
    string.removeAll(keepingCapacity: true)
    offset += 1
    while offset < text.count {
      let byte = text[offset]
      if byte == UInt8(ascii: "\"") {
        offset += 1
        token = .string
        return
      }
      guard byte == UInt8(ascii: "\\") else {
        string.append(byte)
        offset += 1
        continue
      }
      guard readEscape() else { return }
    }
    tokenOffset = offset
    token = .invalid("unexpected end of string")
  }

  /// - Returns: false, after setting `token` to the error, if the escape is invalid.
  private mutating func readEscape() -> Bool {
    let start = offset
    guard offset + 1 < text.count else {
      offset += 1
      return true
    }
    let letter = text[offset + 1]
    offset += 2
    let plain: UInt8? =
      switch letter {
      case UInt8(ascii: "\""), UInt8(ascii: "\\"), UInt8(ascii: "/"): letter
      case UInt8(ascii: "b"): 0x08
      case UInt8(ascii: "f"): 0x0C
      case UInt8(ascii: "n"): 0x0A
      case UInt8(ascii: "r"): 0x0D
      case UInt8(ascii: "t"): 0x09
      default: nil
      }
    if let plain {
      string.append(plain)
      return true
    }
    let isCode = letter == UInt8(ascii: "u")
    if isCode, let scalar = readScalar() {
      string.append(contentsOf: String(scalar).utf8)
      return true
    }
    tokenOffset = start
    token = .invalid(isCode ? "invalid unicode escape code" : "invalid escape code")
    return false
  }

  /// Reads the four hex digits of a `\u` escape, or a surrogate pair.
  private mutating func readScalar() -> Unicode.Scalar? {
    guard let unit = readUnit() else { return nil }
    guard unit >> 10 == 0x36 else { return Unicode.Scalar(unit) }
    guard offset + 1 < text.count, text[offset] == UInt8(ascii: "\\"),
      text[offset + 1] == UInt8(ascii: "u")
    else { return nil }
    offset += 2
    guard let low = readUnit(), low >> 10 == 0x37 else { return nil }
    return Unicode.Scalar((unit & 0x3FF) << 10 + (low & 0x3FF) + 0x10000)
  }

  private mutating func readUnit() -> UInt32? {
    guard offset + 4 <= text.count else { return nil }
    var unit: UInt32 = 0
    for _ in 0..<4 {
      guard let digit = Hexadecimal.value(of: text[offset]) else { return nil }
      unit = unit << 4 | UInt32(digit)
      offset += 1
    }
    return unit
  }
}
