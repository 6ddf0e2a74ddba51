/// Operator precedence levels, from lowest to highest.
///
/// **Source:** PostgreSQL 15, the `%left` and `%nonassoc` declarations in `gram.y`. Set operations
/// such as UNION are not listed: ``Parser/queryBody(_:)`` handles their two levels.
enum Precedence: UInt8, Comparable {
  /// The token is not an operator.
  case none
  case or
  case and
  case not
  /// IS, ISNULL and NOTNULL. Non-associative.
  case test
  /// Comparison operators, such as `=` and `<`. Non-associative.
  case comparison
  /// BETWEEN, IN, LIKE, ILIKE and SIMILAR. Non-associative.
  case membership
  /// All operators not listed at another level, such as `||`.
  case other
  case additive
  case multiplicative
  case power
  /// AT TIME ZONE.
  case at
  case collate
  case sign
  case typecast

  static func < (a: Precedence, b: Precedence) -> Bool { a.rawValue < b.rawValue }

  var next: Precedence { Precedence(rawValue: rawValue + 1) ?? .typecast }
}

extension Parser {
  /// Returns the precedence of the current token as an infix or postfix operator.
  /// - Parameter isRestricted: whether to consider only the operators allowed in `b_expr`.
  mutating func infixPrecedence(isRestricted: Bool) -> Precedence {
    switch token.kind {
    case .comma, .rightParenthesis, .semicolon, .end: return .none
    case .equals, .less, .greater, .lessEquals, .greaterEquals, .notEquals: return .comparison
    case .plus, .minus: return .additive
    case .star, .slash, .percent: return .multiplicative
    case .caret: return .power
    case .operatorSymbol: return .other
    case .typecast: return .typecast
    case .keyword: return keywordPrecedence(isRestricted: isRestricted)
    default: return .none
    }
  }

  private func keywordPrecedence(isRestricted: Bool) -> Precedence {
    switch token.keyword {
    case .is: return isRestricted ? restrictedTest() : .test
    case .operator: return peek().kind == .leftParenthesis ? .other : .none
    default: return isRestricted ? .none : wordPrecedence()
    }
  }

  /// Returns the precedence of IS in `b_expr`, which allows only `IS [NOT] DISTINCT FROM` and `IS
  /// [NOT] DOCUMENT`.
  private func restrictedTest() -> Precedence {
    let (first, second) = peekTwo()
    let word = first.keyword == .not ? second.keyword : first.keyword
    return word == .distinct || word == .document ? .test : .none
  }

  private func wordPrecedence() -> Precedence {
    switch token.keyword {
    case .and: return .and
    case .or: return .or
    case .isnull, .notnull: return .test
    case .in, .like, .ilike, .between: return .membership
    case .similar: return peek().keyword == .to ? .membership : .none
    case .not:
      switch peek().keyword {
      case .in, .like, .ilike, .between, .similar: return .membership
      default: return .none
      }
    case .at: return peek().keyword == .time ? .at : .none
    case .collate: return .collate
    case .overlaps: return .other
    default: return .none
    }
  }
}
