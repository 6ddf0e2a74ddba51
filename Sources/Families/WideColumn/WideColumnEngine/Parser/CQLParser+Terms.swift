import EngineAPI

extension CQLParser {
  /// Parses a term, using Pratt parsing for the two levels of operator precedence.
  mutating func term() throws(EngineError) -> Term {
    try nested { (parser) throws(EngineError) in try parser.term(bindingAtLeast: 1) }
  }

  private mutating func term(bindingAtLeast minimum: Int) throws(EngineError) -> Term {
    let start = token.start
    var left = try unaryTerm()
    while let (sign, power) = arithmeticOperator, power >= minimum {
      // In `c = [1] + c`, leave the `+ c` to the assignment parser.
      if sign == .plus, isAtIdentifier(ahead: 1), !isAtCall(ahead: 1) { break }
      try countOperator()
      position += 1
      let right = try term(bindingAtLeast: power + 1)
      left = Term(kind: .arithmetic(sign, left, right), span: span(from: start))
    }
    return left
  }

  /// The arithmetic operator at the current token, and its binding power.
  var arithmeticOperator: (ArithmeticOperator, power: Int)? {
    guard token.kind == .symbol, token.range.count == 1 else { return nil }
    switch text[token.start] {
    case UInt8(ascii: "+"): return (.plus, 1)
    case UInt8(ascii: "-"): return (.minus, 1)
    case UInt8(ascii: "*"): return (.times, 2)
    case UInt8(ascii: "/"): return (.divide, 2)
    case UInt8(ascii: "%"): return (.remainder, 2)
    default: return nil
    }
  }

  private mutating func unaryTerm() throws(EngineError) -> Term {
    if let constant = constant() { return constant }
    let start = token.start
    guard accept(symbol: "-") else { return try simpleTerm() }
    let operand = try nested { (parser) throws(EngineError) in try parser.unaryTerm() }
    return Term(kind: .negation(operand), span: span(from: start))
  }

  /// Parses a constant, including a number's minus sign; nil if no constant is next.
  mutating func constant() -> Term? {
    let start = token.start
    let isNegative = isAt(symbol: "-")
    guard let kind = constantKind(token(ahead: isNegative ? 1 : 0), isNegative: isNegative) else {
      return nil
    }
    position += isNegative ? 2 : 1
    let token = tokens[position - 1]
    let written = token.kind == .string ? content(ofString: token) : string(of: token)
    let constant = Constant(kind: kind, text: Self.spelling(written, kind, isNegative: isNegative))
    return Term(kind: .constant(constant), span: span(from: start))
  }

  private func constantKind(_ token: CQLToken, isNegative: Bool) -> Constant.Kind? {
    switch token.kind {
    case .integer: return .integer
    case .float: return .float
    case .duration: return .duration
    case .string where !isNegative: return .string
    case .uuid where !isNegative: return .uuid
    case .hexadecimal where !isNegative: return .hexadecimal
    case .word:
      switch keyword(ahead: isNegative ? 1 : 0) {
      case "NAN", "INFINITY": return .float
      case "TRUE" where !isNegative, "FALSE" where !isNegative: return .boolean
      default: return nil
      }
    default: return nil
    }
  }

  private static func spelling(
    _ written: String, _ kind: Constant.Kind, isNegative: Bool
  ) -> String {
    guard kind == .float, let first = written.utf8.first, ASCII.isLetter(first) else {
      return isNegative ? "-\(written)" : written
    }
    if first | 0x20 == UInt8(ascii: "n") { return "NaN" }
    return isNegative ? "-Infinity" : "Infinity"
  }

  private mutating func simpleTerm() throws(EngineError) -> Term {
    let start = token.start
    let kind: Term.Kind
    if let marker = try marker() { return marker }
    if accept("NULL") {
      kind = .null
    } else if isAt(symbol: "(") {
      kind = try parenthesizedTerm()
    } else if accept(symbol: "[") {
      kind = .list(try terms(before: "]"))
    } else if isAt(symbol: "{") {
      kind = try bracedTerm()
    } else if isAtCall {
      let name = try functionName()
      try expect(symbol: "(")
      kind = .call(name, try terms(before: ")"))
    } else {
      if isAtIdentifier() { position += 1 }
      throw noViableAlternative(among: [], start: position)
    }
    return Term(kind: kind, span: span(from: start))
  }

  /// Parses `?` or `:name`; nil if no bind marker is next.
  mutating func marker() throws(EngineError) -> Term? {
    let start = token.start
    if token.kind == .marker {
      position += 1
      markers.append(nil)
    } else if accept(symbol: ":") {
      markers.append(try identifier().text)
    } else {
      return nil
    }
    let kind = Term.Kind.marker(index: markers.count - 1, name: markers[markers.count - 1])
    return Term(kind: kind, span: span(from: start))
  }

  /// Parses zero or more terms and consumes the closing symbol.
  private mutating func terms(before sign: StaticString) throws(EngineError) -> [Term] {
    if accept(symbol: sign) { return [] }
    let terms = try list { (parser) throws(EngineError) in try parser.term() }
    try expect(symbol: sign)
    return terms
  }

  /// Parses a type hint or a tuple. A single parenthesized term becomes a one-element tuple, which
  /// evaluation unwraps unless a tuple is expected.
  private mutating func parenthesizedTerm() throws(EngineError) -> Term.Kind {
    let opening = position
    if let hint = try typeHint() {
      let operand = try nested { (parser) throws(EngineError) in try parser.unaryTerm() }
      return .hint(hint, operand)
    }
    position = opening + 1
    let terms = try list { (parser) throws(EngineError) in try parser.term() }
    try expect(symbol: ")")
    return .tuple(terms)
  }

  /// Parses the `(type)` of a type hint. Returns nil without advancing if there is none.
  mutating func typeHint() throws(EngineError) -> TypeName? {
    let opening = position
    if accept(symbol: "("), isAtIdentifier() || isAt("SET") {
      do throws(EngineError) {
        let name = try typeName()
        if accept(symbol: ")"), isAtHintOperand(name) { return name }
      } catch {
        // This is not a type hint, so backtrack to the opening parenthesis.
      }
    }
    position = opening
    return nil
  }

  /// Whether the operand of a type hint is next. A user type name could also be a column name, so
  /// after one, `-` and `[` are read as an operator and an element selection.
  private func isAtHintOperand(_ name: TypeName) -> Bool {
    let isName: Bool
    if case .user = name.kind { isName = true } else { isName = false }
    switch token.kind {
    case .string, .integer, .float, .uuid, .hexadecimal, .duration, .marker: return true
    case .quotedName: return true
    case .word:
      let constants: Set = ["NULL", "NAN", "INFINITY", "TRUE", "FALSE", "TOKEN"]
      return !isName && isAtIdentifier() || constants.contains(keyword) || isAtCall
    case .symbol:
      if isAt(symbol: "{") || isAt(symbol: "(") || isAt(symbol: ":") { return true }
      return !isName && (isAt(symbol: "[") || isAt(symbol: "-"))
    default: return false
    }
  }

  /// Parses a user type, map or set literal.
  private mutating func bracedTerm() throws(EngineError) -> Term.Kind {
    position += 1
    if accept(symbol: "}") { return .set([]) }
    if isAtIdentifier(), isAt(symbol: ":", ahead: 1) {
      let fields = try list { (parser) throws(EngineError) in
        let name = try parser.identifier()
        try parser.expect(symbol: ":")
        return Term.FieldEntry(name: name, value: try parser.term())
      }
      try expect(symbol: "}")
      return .userValue(fields)
    }
    let first = try term()
    guard accept(symbol: ":") else { return .set(try restOfSet(first)) }
    var entries = [Term.MapEntry(key: first, value: try term())]
    while accept(symbol: ",") {
      let key = try term()
      try expect(symbol: ":")
      entries.append(Term.MapEntry(key: key, value: try term()))
    }
    try expect(symbol: "}")
    return .map(entries)
  }

  private mutating func restOfSet(_ first: Term) throws(EngineError) -> [Term] {
    var elements = [first]
    while accept(symbol: ",") { elements.append(try term()) }
    try expect(symbol: "}")
    return elements
  }

  /// Whether a function name and `(` are next.
  var isAtCall: Bool { isAtCall(ahead: 0) }

  func isAtCall(ahead distance: Int) -> Bool {
    if isAt(symbol: "(", ahead: distance + 1) {
      return isAtIdentifier(ahead: distance) || isAt("TOKEN", ahead: distance)
    }
    return isAtIdentifier(ahead: distance) && isAt(symbol: ".", ahead: distance + 1)
      && isAt(symbol: "(", ahead: distance + 3)
      && (isAtIdentifier(ahead: distance + 2) || isAt("TOKEN", ahead: distance + 2))
  }

  mutating func functionName() throws(EngineError) -> QualifiedName {
    let first = takeIdentifier()
    guard accept(symbol: ".") else {
      return QualifiedName(keyspace: nil, name: first.text, span: first.span)
    }
    let second = takeIdentifier()
    return QualifiedName(
      keyspace: asKeyspace(first).text, name: second.text,
      span: SourceSpan(first.span.start..<second.span.end))
  }
}
