import EngineAPI

/// Cuts a script into tokens, one when asked.
///
/// The parser, the end of a statement and the colours of the prompt all read these tokens. So it is
/// decided here, from the tokens before alone, whether `/` divides or begins a regular expression,
/// and whether `}` ends a block, an object or a piece of a template.
///
/// **Source:** ECMAScript 2024, chapter 12.
/// **Differs:** the goal symbol of the grammar is guessed from the token before and the open
/// brackets. The guess is wrong only where a function's or object's `}` is divided by something.
public struct ScriptLexer {
  /// What an open bracket is for.
  public enum Bracket: Sendable {
    case parenthesis
    /// `(` behind `if`, `for`, `while`, `function f`: a statement or a body follows its end.
    case head
    case square, block, object
    /// `${`: a piece of the template follows its end.
    case template
  }

  let text: UnsafeBufferPointer<UInt8>
  public internal(set) var offset: Int
  /// The brackets that are open, the innermost last.
  public private(set) var brackets: [Bracket] = []
  /// The last token leaves an expression to be begun: what it joins, or what it is the head of.
  public private(set) var needsOperand = true
  /// A function's or class's head has been read, and its body has not been begun.
  public private(set) var needsBody = false
  /// The last token.
  private(set) var previous = ScriptToken(kind: .end, range: 0..<0, startsLine: false)
  private var wasDot = false
  /// `if`, `for` and their kin, or a function's head, stand before the next `(`.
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
      return ended(.invalid, from: offset, startsLine, at: text.count)
    }
    let start = offset
    guard start < text.count else { return ended(.end, from: start, startsLine, at: start) }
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
      return ended(.privateName, from: start, startsLine)
    case UInt8(ascii: "0")...UInt8(ascii: "9"): return number(from: start, startsLine)
    case UInt8(ascii: ".") where ASCII.isDigit(byte(1)): return number(from: start, startsLine)
    case UInt8(ascii: "\""), UInt8(ascii: "'"):
      return ended(skipString(first) ? .string : .invalid, from: start, startsLine)
    case UInt8(ascii: "`"): return templatePiece(from: start, startsLine)
    case UInt8(ascii: "/") where needsOperand:
      return ended(
        skipRegularExpression() ? .regularExpression : .invalid, from: start, startsLine)
    default: return sign(from: start, startsLine)
    }
  }

  /// Ends a token that is an operand.
  private mutating func ended(
    _ kind: ScriptToken.Kind, from start: Int, _ startsLine: Bool, at end: Int? = nil
  ) -> ScriptToken {
    if let end { offset = end }
    let token = ScriptToken(kind: kind, range: start..<offset, startsLine: startsLine)
    if kind != .end { (needsOperand, isHead, wasDot) = (false, false, false) }
    previous = token
    return token
  }

  // Names.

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
    let token = ended(.name, from: start, startsLine)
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
    // The name of a function stands before its parameters.
    default: isHead = wasHead
    }
    return token
  }

  // Numbers.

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
    return ended(kind, from: start, startsLine)
  }

  private mutating func skipDigits() {
    while ASCII.isDigit(byte()) || byte() == UInt8(ascii: "_") { offset += 1 }
  }

  // Signs.

  private mutating func sign(from start: Int, _ startsLine: Bool) -> ScriptToken {
    let first = text[start]
    let candidates = first < 128 ? ScriptSign.byFirstByte[Int(first)] : []
    let found = candidates.first { candidate in
      candidate.bytes.indices.allSatisfy { byte($0) == candidate.bytes[$0] }
    }
    guard var (bytes, sign) = found else {
      offset += 1
      return ended(.invalid, from: start, startsLine)
    }
    // `a ?.5 : b`
    if sign == .optionalDot, ASCII.isDigit(byte(2)) { (bytes, sign) = ([first], .question) }
    offset += bytes.count
    note(sign)
    let token = ScriptToken(kind: .sign(sign), range: start..<offset, startsLine: startsLine)
    previous = token
    return token
  }

  /// Keeps the open brackets, and what may follow.
  private mutating func note(_ sign: ScriptSign) {
    let wasOperandNeeded = needsOperand
    let wasHead = isHead
    (needsOperand, isHead, wasDot) = (true, false, sign == .dot || sign == .optionalDot)
    switch sign {
    case .openParenthesis: brackets.append(wasHead ? .head : .parenthesis)
    case .openBracket: brackets.append(.square)
    case .openBrace:
      brackets.append(!needsBody && wasOperandNeeded && isBehindOperator ? .object : .block)
      needsBody = false
    case .closeParenthesis: needsOperand = brackets.popLast() == .head
    case .closeBracket:
      _ = brackets.popLast()
      needsOperand = false
    case .closeBrace: needsOperand = brackets.popLast() != .object
    case .increment, .decrement: needsOperand = wasOperandNeeded
    // `function* f(`
    case .times: isHead = wasHead
    // `{class: 1}`: the word was a key.
    case .colon: needsBody = false
    default: break
    }
  }

  /// Whether `{` begins an object here, and no block.
  private var isBehindOperator: Bool {
    switch previous.kind {
    case .sign(let sign):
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

  /// Reads a piece of a template, its first byte a backtick or `}`.
  private mutating func templatePiece(from start: Int, _ startsLine: Bool) -> ScriptToken {
    if text[start] == UInt8(ascii: "}") { _ = brackets.popLast() }
    offset += 1
    while offset < text.count {
      switch text[offset] {
      case UInt8(ascii: "`"):
        offset += 1
        return ended(.template(isLast: true), from: start, startsLine)
      case UInt8(ascii: "$") where byte(1) == UInt8(ascii: "{"):
        offset += 2
        let token = ended(.template(isLast: false), from: start, startsLine)
        brackets.append(.template)
        needsOperand = true
        return token
      case UInt8(ascii: "\\"): offset = min(offset + 2, text.count)
      default: offset += 1
      }
    }
    // Goes on in the next line.
    brackets.append(.template)
    return ended(.invalid, from: start, startsLine)
  }
}
