/// A token of a script: its kind and source range, without a parsed value.
public struct ScriptToken: Equatable, Sendable {
  /// The lexical category of a token.
  public enum Kind: Equatable, Sendable {
    /// An identifier or a keyword.
    case name
    /// A private class member, such as `#count`.
    case privateName
    case number, bigInteger
    case string
    /// A template segment: from a backtick or `}` to `${` or the closing backtick.
    case template(isLast: Bool)
    case regularExpression
    case punctuator(Punctuator)
    /// An unterminated comment or literal, or a character that cannot start a token.
    case invalid
    case end
  }

  public var kind: Kind
  /// The token's source range, in UTF-8 offsets.
  public var range: Range<Int>
  /// Whether a line break precedes this token.
  public var startsLine: Bool

  func isPunctuator(_ sign: Punctuator) -> Bool { kind == .punctuator(sign) }
}

/// Operators and punctuation.
public enum Punctuator: String, Sendable, CaseIterable {
  case openBrace = "{"
  case closeBrace = "}"
  case openParenthesis = "("
  case closeParenthesis = ")"
  case openBracket = "["
  case closeBracket = "]"
  case dot = "."
  case spread = "..."
  case optionalDot = "?."
  case semicolon = ";"
  case comma = ","
  case colon = ":"
  case question = "?"
  case arrow = "=>"
  case less = "<"
  case greater = ">"
  case lessOrEqual = "<="
  case greaterOrEqual = ">="
  case equal = "=="
  case notEqual = "!="
  case strictEqual = "==="
  case strictNotEqual = "!=="
  case plus = "+"
  case minus = "-"
  case times = "*"
  case power = "**"
  case divide = "/"
  case remainder = "%"
  case increment = "++"
  case decrement = "--"
  case shiftLeft = "<<"
  case shiftRight = ">>"
  case shiftRightUnsigned = ">>>"
  case bitAnd = "&"
  case bitOr = "|"
  case bitXor = "^"
  case not = "!"
  case bitNot = "~"
  case and = "&&"
  case or = "||"
  case coalesce = "??"
  case assign = "="
  case assignPlus = "+="
  case assignMinus = "-="
  case assignTimes = "*="
  case assignPower = "**="
  case assignDivide = "/="
  case assignRemainder = "%="
  case assignShiftLeft = "<<="
  case assignShiftRight = ">>="
  case assignShiftRightUnsigned = ">>>="
  case assignBitAnd = "&="
  case assignBitOr = "|="
  case assignBitXor = "^="
  case assignAnd = "&&="
  case assignOr = "||="
  case assignCoalesce = "??="

  /// The punctuators indexed by their first byte, longest first.
  static let byFirstByte: [[(bytes: [UInt8], sign: Punctuator)]] = {
    var table = [[(bytes: [UInt8], sign: Punctuator)]](repeating: [], count: 128)
    for sign in allCases {
      let bytes = Array(sign.rawValue.utf8)
      table[Int(bytes[0])].append((bytes, sign))
    }
    return table.map { $0.sorted { $0.bytes.count > $1.bytes.count } }
  }()

  /// The binary operator of a compound assignment: `+` for `+=`.
  var assignedOperator: Punctuator? {
    switch self {
    case .assignPlus: .plus
    case .assignMinus: .minus
    case .assignTimes: .times
    case .assignPower: .power
    case .assignDivide: .divide
    case .assignRemainder: .remainder
    case .assignShiftLeft: .shiftLeft
    case .assignShiftRight: .shiftRight
    case .assignShiftRightUnsigned: .shiftRightUnsigned
    case .assignBitAnd: .bitAnd
    case .assignBitOr: .bitOr
    case .assignBitXor: .bitXor
    case .assignAnd: .and
    case .assignOr: .or
    case .assignCoalesce: .coalesce
    default: nil
    }
  }

  /// Whether this punctuator can appear only between two operands.
  var isInfix: Bool {
    switch self {
    case .openBrace, .closeBrace, .openParenthesis, .closeParenthesis, .openBracket, .closeBracket,
      .semicolon, .spread, .not, .bitNot, .increment, .decrement, .plus, .minus:
      false
    default: true
    }
  }
}
