import EngineAPI

/// Splits a script into tokens on demand.
///
/// The parser, statement splitting and syntax highlighting all use these tokens. The lexer
/// therefore decides, from the preceding tokens alone, whether `/` is division or starts a regular
/// expression, and whether `}` closes a block, an object or a template substitution.
///
/// **Source:** ECMAScript 2024, chapter 12.
/// **Differs:** the grammar's goal symbol is inferred from the previous token and the open
/// brackets. This fails only if a division directly follows the `}` of a function or an object.
public struct ScriptLexer {
  /// The syntactic role of an open bracket.
  public enum Bracket: Sendable {
    case parenthesis
    /// The `(` after `if`, `for`, `while` or `function f`. A statement or body follows its `)`.
    case head
    case square, block, object
    /// The `${` of a template substitution. The template continues after its `}`.
    case template
  }

  let text: UnsafeBufferPointer<UInt8>
  public internal(set) var offset: Int
  /// The stack of open brackets, innermost last.
  public private(set) var brackets: [Bracket] = []
  /// Whether an operand is expected next, as after an operator or a statement header.
  public private(set) var needsOperand = true
  /// Whether a function or class header has been read but its body has not started.
  public private(set) var needsBody = false
  /// The most recently returned token.
  private(set) var previous = ScriptToken(kind: .end, range: 0..<0, startsLine: false)
  private var wasDot = false
  /// Whether the next `(` follows a keyword such as `if` or `for`, or starts a function's
  /// parameters.
  private var isHead = false

  /// - Parameter text: must outlive the lexer.
  public init(_ text: UnsafeBufferPointer<UInt8>, at offset: Int = 0) {
    self.text = text
    self.offset = offset
  }

  private func byte(_ distance: Int = 0) -> UInt8 {
    offset + distance < text.count ? text[offset + distance] : 0
  }

  public mutating func next() -> ScriptToken {
    var startsLine = false
    guard skipBlanks(&startsLine) else {
      return finishOperand(.invalid, from: offset, startsLine, at: text.count)
    }
    let start = offset
    guard start < text.count else { return finishOperand(.end, from: start, startsLine, at: start) }
    let first = text[start]
    if first == UInt8(ascii: "}"), brackets.last == .template {
      return templatePiece(from: start, startsLine)
    }
    switch first {
    case _ where Self.isNameStart(first): return name(from: start, startsLine)
    case UInt8(ascii: "\\") where byte(1) == UInt8(ascii: "u"): return name(from: start, startsLine)
    case UInt8(ascii: "#") where Self.isNameStart(byte(1)):
      offset += 1
      skipName()
      return finishOperand(.privateName, from: start, startsLine)
    case UInt8(ascii: "0")...UInt8(ascii: "9"): return number(from: start, startsLine)
    case UInt8(ascii: ".") where ASCII.isDigit(byte(1)): return number(from: start, startsLine)
    case UInt8(ascii: "\""), UInt8(ascii: "'"):
      return finishOperand(skipString(first) ? .string : .invalid, from: start, startsLine)
    case UInt8(ascii: "`"): return templatePiece(from: start, startsLine)
    case UInt8(ascii: "/") where needsOperand:
      return finishOperand(
        skipRegularExpression() ? .regularExpression : .invalid, from: start, startsLine)
    default: return punctuator(from: start, startsLine)
    }
  }

  /// Finishes an operand token and updates the lexer state.
  private mutating func finishOperand(
    _ kind: ScriptToken.Kind, from start: Int, _ startsLine: Bool, at end: Int? = nil
  ) -> ScriptToken {
    if let end { offset = end }
    let token = ScriptToken(kind: kind, range: start..<offset, startsLine: startsLine)
    if kind != .end { (needsOperand, isHead, wasDot) = (false, false, false) }
    previous = token
    return token
  }

  // Identifiers and keywords.

  static func isNameStart(_ byte: UInt8) -> Bool {
    ASCII.isLetter(byte) || byte == UInt8(ascii: "_") || byte == UInt8(ascii: "$") || byte >= 0x80
  }

  static func isNamePart(_ byte: UInt8) -> Bool { isNameStart(byte) || ASCII.isDigit(byte) }

  private mutating func skipName() {
    while offset < text.count {
      if Self.isNamePart(text[offset]) {
        offset += 1
      } else if text[offset] == UInt8(ascii: "\\"), byte(1) == UInt8(ascii: "u") {
        offset += 2
        if byte() == UInt8(ascii: "{") { offset += 1 }
        while Hexadecimal.isDigit(byte()) { offset += 1 }
        if byte() == UInt8(ascii: "}") { offset += 1 }
      } else {
        return
      }
    }
  }

  private mutating func name(from start: Int, _ startsLine: Bool) -> ScriptToken {
    skipName()
    let isMember = wasDot
    let wasHead = isHead
    let token = finishOperand(.name, from: start, startsLine)
    guard !isMember, offset - start <= 10 else {
      isHead = wasHead && !isMember
      return token
    }
    switch String(decoding: text[start..<offset], as: UTF8.self) {
    case "if", "while", "for", "with", "switch", "catch": isHead = true
    case "function": (isHead, needsBody) = (true, true)
    case "class": needsBody = true
    case "return", "typeof", "instanceof", "in", "new", "delete", "void", "throw", "case",
      "do", "else", "yield", "try", "finally", "extends":
      needsOperand = true
    // A function's name comes before its parameter list, so keep the header state.
    default: isHead = wasHead
    }
    return token
  }

  // Numeric literals.

  private mutating func number(from start: Int, _ startsLine: Bool) -> ScriptToken {
    let letter = byte(1) | 0x20
    if byte() == 0x30,
      letter == UInt8(ascii: "x") || letter == UInt8(ascii: "o")
        || letter == UInt8(ascii: "b")
    {
      offset += 2
      while Hexadecimal.isDigit(byte()) || byte() == UInt8(ascii: "_") { offset += 1 }
    } else {
      skipDigits()
      if byte() == UInt8(ascii: ".") {
        offset += 1
        skipDigits()
      }
      if byte() | 0x20 == UInt8(ascii: "e") {
        let sign = byte(1) == UInt8(ascii: "+") || byte(1) == UInt8(ascii: "-") ? 1 : 0
        if ASCII.isDigit(byte(1 + sign)) {
          offset += 1 + sign
          skipDigits()
        }
      }
    }
    var kind = ScriptToken.Kind.number
    if byte() == UInt8(ascii: "n") {
      offset += 1
      kind = .bigInteger
    }
    if Self.isNamePart(byte()) {
      offset += 1
      kind = .invalid
    }
    return finishOperand(kind, from: start, startsLine)
  }

  private mutating func skipDigits() {
    while ASCII.isDigit(byte()) || byte() == UInt8(ascii: "_") { offset += 1 }
  }

  // Punctuators.

  private mutating func punctuator(from start: Int, _ startsLine: Bool) -> ScriptToken {
    let first = text[start]
    let candidates = first < 128 ? Punctuator.byFirstByte[Int(first)] : []
    let found = candidates.first { candidate in
      candidate.bytes.indices.allSatisfy { byte($0) == candidate.bytes[$0] }
    }
    guard var (bytes, sign) = found else {
      offset += 1
      return finishOperand(.invalid, from: start, startsLine)
    }
    // In `a ?.5 : b`, the `?.` is a conditional operator followed by a number.
    if sign == .optionalDot, ASCII.isDigit(byte(2)) { (bytes, sign) = ([first], .question) }
    offset += bytes.count
    updateState(sign)
    let token = ScriptToken(kind: .punctuator(sign), range: start..<offset, startsLine: startsLine)
    previous = token
    return token
  }

  /// Updates the bracket stack and the expected next token after a punctuator.
  private mutating func updateState(_ sign: Punctuator) {
    let wasOperandNeeded = needsOperand
    let wasHead = isHead
    (needsOperand, isHead, wasDot) = (true, false, sign == .dot || sign == .optionalDot)
    switch sign {
    case .openParenthesis: brackets.append(wasHead ? .head : .parenthesis)
    case .openBracket: brackets.append(.square)
    case .openBrace:
      brackets.append(!needsBody && wasOperandNeeded && isAfterOperator ? .object : .block)
      needsBody = false
    case .closeParenthesis: needsOperand = brackets.popLast() == .head
    case .closeBracket:
      _ = brackets.popLast()
      needsOperand = false
    case .closeBrace: needsOperand = brackets.popLast() != .object
    case .increment, .decrement: needsOperand = wasOperandNeeded
    // Keep the header state across the `*` in `function* f(`.
    case .times: isHead = wasHead
    // In `{class: 1}`, the keyword was a property key, so no body follows.
    case .colon: needsBody = false
    default: break
    }
  }

  /// Whether a `{` here starts an object literal rather than a block.
  private var isAfterOperator: Bool {
    switch previous.kind {
    case .punctuator(let sign):
      switch sign {
      case .semicolon, .openBrace, .closeBrace, .closeParenthesis, .arrow: return false
      case .colon: return brackets.last != .block && !brackets.isEmpty
      default: return true
      }
    case .name:
      let word = String(decoding: text[previous.range], as: UTF8.self)
      return !["do", "else", "try", "finally"].contains(word)
    default: return false
    }
  }

  /// Scans one template segment, which starts with a backtick or `}`.
  private mutating func templatePiece(from start: Int, _ startsLine: Bool) -> ScriptToken {
    if text[start] == UInt8(ascii: "}") { _ = brackets.popLast() }
    offset += 1
    while offset < text.count {
      switch text[offset] {
      case UInt8(ascii: "`"):
        offset += 1
        return finishOperand(.template(isLast: true), from: start, startsLine)
      case UInt8(ascii: "$") where byte(1) == UInt8(ascii: "{"):
        offset += 2
        let token = finishOperand(.template(isLast: false), from: start, startsLine)
        brackets.append(.template)
        needsOperand = true
        return token
      case UInt8(ascii: "\\"): offset = min(offset + 2, text.count)
      default: offset += 1
      }
    }
    // The template is unterminated and continues on the next line.
    brackets.append(.template)
    return finishOperand(.invalid, from: start, startsLine)
  }
}
