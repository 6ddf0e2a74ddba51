import EngineAPI

extension CQLParser {
  /// Parses `*`, or a list of selectors with optional aliases.
  mutating func selection() throws(EngineError) -> SelectStatement.Selection {
    if accept(symbol: "*") { return .all }
    return .items(
      try list { (parser) throws(EngineError) in
        let selector = try parser.selector()
        let alias = parser.accept("AS") ? try parser.identifier() : nil
        return SelectItem(selector: selector, alias: alias)
      })
  }

  mutating func selector() throws(EngineError) -> Selector {
    try nested { (parser) throws(EngineError) in try parser.selector(bindingAtLeast: 1) }
  }

  private mutating func selector(bindingAtLeast minimum: Int) throws(EngineError) -> Selector {
    let start = token.start
    var left = try unarySelector()
    while let (sign, power) = arithmeticOperator, power >= minimum {
      try countOperator()
      position += 1
      let right = try selector(bindingAtLeast: power + 1)
      left = Selector(kind: .arithmetic(sign, left, right), span: span(from: start))
    }
    return left
  }

  private mutating func unarySelector() throws(EngineError) -> Selector {
    let start = token.start
    if let constant = constant() { return Selector(kind: .term(constant), span: constant.span) }
    guard accept(symbol: "-") else { return try postfixSelector() }
    let operand = try nested { (parser) throws(EngineError) in try parser.unarySelector() }
    return Selector(kind: .negation(operand), span: span(from: start))
  }

  /// Parses a selector with its postfix selections: `.field`, `[element]`, `[from..to]`.
  private mutating func postfixSelector() throws(EngineError) -> Selector {
    let start = token.start
    var selector = try simpleSelector()
    while true {
      if accept(symbol: ".") {
        let field = try identifier()
        selector = Selector(kind: .field(selector, field), span: span(from: start))
      } else if accept(symbol: "[") {
        selector = Selector(kind: try elementOrSlice(of: selector), span: span(from: start))
      } else {
        return selector
      }
      try countOperator()
    }
  }

  private mutating func elementOrSlice(
    of selector: Selector
  ) throws(EngineError) -> Selector.Kind {
    let from = isAt(symbol: "..") ? nil : try term()
    guard accept(symbol: "..") else {
      try expect(symbol: "]")
      // Without `..`, the brackets must contain a term.
      guard let from else { throw noViableAlternative(among: []) }
      return .element(selector, from)
    }
    let to = isAt(symbol: "]") ? nil : try term()
    try expect(symbol: "]")
    return .slice(selector, from: from, to: to)
  }

  private mutating func simpleSelector() throws(EngineError) -> Selector {
    let start = token.start
    if let marker = try marker() { return Selector(kind: .term(marker), span: marker.span) }
    let kind: Selector.Kind
    if accept("NULL") {
      kind = .term(Term(kind: .null, span: span(from: start)))
    } else if isAt(symbol: "(") {
      kind = try parenthesizedSelector()
    } else if accept(symbol: "[") {
      kind = .list(try selectors(before: "]"))
    } else if isAt(symbol: "{") {
      kind = try bracedSelector()
    } else if let special = try specialCall() {
      kind = special
    } else if isAtCall {
      let name = try functionName()
      try expect(symbol: "(")
      kind = .call(name, try selectors(before: ")"))
    } else {
      kind = .column(try identifier())
    }
    return Selector(kind: kind, span: span(from: start))
  }

  /// Parses the special forms `count(*)`, `writetime(c)`, `ttl(c)` and `cast(c AS int)`.
  private mutating func specialCall() throws(EngineError) -> Selector.Kind? {
    guard isAt(symbol: "(", ahead: 1) else { return nil }
    switch keyword {
    case "COUNT":
      let argument = token(ahead: 2)
      let isRows =
        isAt(symbol: "*", ahead: 2) || argument.kind == .integer && string(of: argument) == "1"
      guard isRows, isAt(symbol: ")", ahead: 3) else { return nil }
      position += 4
      return .countRows
    case "WRITETIME":
      return .writeTime(try parenthesizedColumn())
    case "TTL":
      return .timeToLive(try parenthesizedColumn())
    case "CAST":
      position += 2
      let operand = try selector()
      try expect("AS")
      let typeIndex = position
      let type = try typeName()
      guard case .native = type.kind else {
        position = typeIndex
        throw noViableAlternative(among: Array(Self.nativeTypes.keys).sorted())
      }
      try expect(symbol: ")")
      return .cast(operand, type)
    default: return nil
    }
  }

  private mutating func parenthesizedColumn() throws(EngineError) -> Identifier {
    position += 2
    let column = try identifier()
    try expect(symbol: ")")
    return column
  }

  private mutating func selectors(before sign: StaticString) throws(EngineError) -> [Selector] {
    if accept(symbol: sign) { return [] }
    let selectors = try list { (parser) throws(EngineError) in try parser.selector() }
    try expect(symbol: sign)
    return selectors
  }

  /// Parses a type hint, a tuple, or a parenthesized selector, which becomes a one-element tuple.
  private mutating func parenthesizedSelector() throws(EngineError) -> Selector.Kind {
    if let hint = try typeHint() {
      let operand = try nested { (parser) throws(EngineError) in
        if let constant = parser.constant() {
          return Selector(kind: .term(constant), span: constant.span)
        }
        return try parser.hintOperand()
      }
      return .hint(hint, operand)
    }
    position += 1
    let elements = try list { (parser) throws(EngineError) in try parser.selector() }
    try expect(symbol: ")")
    return .tuple(elements)
  }

  /// Parses the operand of a type hint, which binds more tightly than field selection.
  private mutating func hintOperand() throws(EngineError) -> Selector {
    isAt(symbol: "-") ? try unarySelector() : try simpleSelector()
  }

  /// Parses a user type, map or set literal. Identifier keys make it a user type literal, which
  /// type resolution may reinterpret as a map whose keys are columns.
  private mutating func bracedSelector() throws(EngineError) -> Selector.Kind {
    position += 1
    if accept(symbol: "}") { return .set([]) }
    if isAtIdentifier(), isAt(symbol: ":", ahead: 1) {
      let fields = try list { (parser) throws(EngineError) in
        let name = try parser.identifier()
        try parser.expect(symbol: ":")
        return Selector.FieldEntry(name: name, value: try parser.selector())
      }
      try expect(symbol: "}")
      return .userValue(fields)
    }
    let first = try selector()
    guard accept(symbol: ":") else {
      var elements = [first]
      while accept(symbol: ",") { elements.append(try selector()) }
      try expect(symbol: "}")
      return .set(elements)
    }
    var entries = [Selector.MapEntry(key: first, value: try selector())]
    while accept(symbol: ",") {
      let key = try selector()
      try expect(symbol: ":")
      entries.append(Selector.MapEntry(key: key, value: try selector()))
    }
    try expect(symbol: "}")
    return .map(entries)
  }
}
