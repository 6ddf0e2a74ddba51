import EngineAPI

/// A statement with `$n` in place of its constants, as `pg_stat_statements` shows it.
///
///     select * from t where id = 42 and tag = $1 order by 1
///     select * from t where id = $2 and tag = $1 order by 1
///
/// **Source:** PostgreSQL 15, manual, appendix "pg_stat_statements".
/// **Differs:** it works on tokens, not on the analyzed query, so `t` and `public.t` are different
/// and two tables of the same name are not.
public struct NormalizedStatement {
  /// A hash that is equal for statements that differ only in constants, case, whitespace and
  /// comments.
  public private(set) var fingerprint: UInt64 = 0
  /// The statement text, from the first token or comment to the last token.
  private var text: [UInt8] = []
  private var constants: [Range<Int>] = []
  private var parameterCount = 0

  /// The meaning of a bare integer at one level of parentheses.
  private enum IntegerContext { case value, outputColumn, typeModifier }

  /// - Parameter replacesConstants: false for a utility statement, whose text is kept verbatim.
  public init(_ source: [UInt8], replacesConstants: Bool) {
    text = Array(source.drop(while: StatementShape.isBlank))
    while let last = text.last, StatementShape.isBlank(last) || last == UInt8(ascii: ";") {
      text.removeLast()
    }
    guard replacesConstants else {
      fingerprint = StableHash.hash(text)
      return
    }
    let bytes = text
    bytes.span.withUnsafeBufferPointer { read(Lexer($0)) }
  }

  public var query: String {
    var result: [UInt8] = []
    var copied = 0
    for (index, constant) in constants.enumerated() {
      result += text[copied..<constant.lowerBound]
      result += "$\(parameterCount + index + 1)".utf8
      copied = constant.upperBound
    }
    return String(decoding: result + text[copied...], as: UTF8.self)
  }

  private mutating func read(_ start: Lexer) {
    var lexer = start
    let none = LexicalToken(kind: .end, keyword: .notKeyword, start: 0, end: 0)
    var (earlier, last, token) = (none, none, lexer.next())
    var contexts = [IntegerContext.value]
    var key: [UInt8] = []
    while token.kind != .end {
      var next = lexer.next()
      if token.kind == .minus, next.isNumber, !last.endsOperand {
        next.start = token.start
        (token, next) = (next, lexer.next())
      }
      if Self.isConstant(token, after: (earlier, last), before: next, in: contexts.last ?? .value) {
        constants.append(Int(token.start)..<Int(token.end))
        key += [0, token.isString ? LexicalToken.Kind.string.rawValue : token.kind.rawValue]
      } else {
        let bytes = text[Int(token.start)..<Int(token.end)]
        let isWord = token.kind == .identifier || token.kind == .keyword
        key += isWord ? bytes.lazy.map { $0 &- 0x41 < 26 ? $0 | 0x20 : $0 } : Array(bytes)
        key.append(1)
        if token.kind == .parameter {
          let number = Int32(String(decoding: bytes.dropFirst(), as: UTF8.self)) ?? 0
          parameterCount = max(parameterCount, Int(number))
        }
      }
      Self.updateContexts(&contexts, over: token, after: (earlier, last))
      (earlier, last, token) = (last, token, next)
    }
    fingerprint = StableHash.hash(key)
  }

  private static func isConstant(
    _ token: LexicalToken, after before: (LexicalToken, LexicalToken), before next: LexicalToken,
    in context: IntegerContext
  ) -> Bool {
    let (earlier, last) = before
    switch token.kind {
    case .integer where context == .outputColumn:
      let isItem = last.keyword == .by || last.kind == .comma
      return !isItem || ![.comma, .keyword, .rightParenthesis, .end].contains(next.kind)
    case .integer: return context != .typeModifier
    case .numeric, .nationalString, .bitString, .hexString: return true
    case .keyword where [.null, .true, .false].contains(token.keyword):
      return last.keyword != .is && !(last.keyword == .not && earlier.keyword == .is)
    default: return token.isString
    }
  }

  private static func updateContexts(
    _ contexts: inout [IntegerContext], over token: LexicalToken,
    after before: (LexicalToken, LexicalToken)
  ) {
    let (earlier, last) = before
    switch token.kind {
    case .leftParenthesis, .leftBracket:
      let isOfType = earlier.kind == .typecast || typesWithModifiers.contains(last.keyword)
      contexts.append(isOfType ? .typeModifier : .value)
    case .rightParenthesis, .rightBracket: if contexts.count > 1 { contexts.removeLast() }
    case .keyword where token.keyword == .by: contexts[contexts.count - 1] = .outputColumn
    case .keyword where token.keyword == .select: contexts[contexts.count - 1] = .value
    default: break
    }
  }

  private static let typesWithModifiers: [Keyword] = [
    .varchar, .varying, .char, .character, .numeric, .decimal, .float, .bit, .time, .timestamp,
    .interval,
  ]
}

extension LexicalToken {
  fileprivate var isNumber: Bool { kind == .integer || kind == .numeric }

  /// Whether the token can end an operand, which makes a following minus sign a subtraction.
  fileprivate var endsOperand: Bool {
    switch kind {
    case .keyword: keyword.category != .reserved || keyword == .end || keyword == .null
    case .rightParenthesis, .rightBracket, .parameter: true
    default: isName || isNumber || isString
    }
  }
}
