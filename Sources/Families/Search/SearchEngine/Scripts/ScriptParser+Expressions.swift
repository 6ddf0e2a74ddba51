/// Expressions, from the loosest operators to the tightest.
extension ScriptParser {
  private static let assignments = [
    "=", "+=", "-=", "*=", "/=", "%=", "&=", "|=", "^=", "<<=", ">>=", ">>>=",
  ]
  private static let levels = [
    ["||"], ["&&"], ["|"], ["^"], ["&"], ["==", "!=", "===", "!=="],
    ["<", ">", "<=", ">=", "instanceof"], ["<<", ">>", ">>>"], ["=~", "==~"], ["+", "-"],
    ["*", "/", "%"],
  ]

  mutating func expression() throws(SearchError) -> ScriptNode {
    depth += 1
    defer { depth -= 1 }
    guard depth < 60 else { throw compileError("nested deeper than 60") }
    if let lambda = try lambda() { return .value(.object(.lambda(lambda))) }
    let left = try binary(0)
    if skip("?") {
      let yes = try expression()
      try expect(":")
      return .ternary(left, yes, try expression())
    }
    if skip("?:") { return .binary("?:", left, try expression()) }
    guard case .symbol(let sign) = peek, Self.assignments.contains(sign) else { return left }
    position += 1
    let type = declaredType(of: left)
    if case .variable(let name) = left, sign == "=" {
      return .assign(left, "", try value(for: name), type: type)
    }
    return .assign(left, String(sign.dropLast()), try expression(), type: type)
  }

  /// As an operand, a conditional whose branches are declared as numbers has the wider type.
  private func operand(_ node: ScriptNode) -> ScriptNode {
    guard case .ternary = node, let type = numericType(of: node) else { return node }
    return .cast(type, node)
  }

  /// The type that an expression has in arithmetic; nil if it is known only when the script runs.
  private func numericType(of node: ScriptNode) -> String? {
    func widest(_ a: String?, _ b: String?) -> String? {
      guard let a, let b else { return nil }
      return ["double", "float", "long"].first { $0 == a || $0 == b } ?? "int"
    }
    switch node {
    case .value(let value): return value.classes.first(where: Self.numbers.contains)
    case .variable(let name): return numericTypes[name]
    case .cast(let type, _), .explicitCast(let type, _):
      return Self.numbers.contains(type) ? type : nil
    case .unary("-", let inner): return numericType(of: inner)
    case .binary(let sign, let a, let b) where ["+", "-", "*", "/", "%"].contains(sign):
      return widest(numericType(of: a), numericType(of: b))
    case .ternary(_, let a, let b): return widest(numericType(of: a), numericType(of: b))
    case .call(.variable("Math")?, let name, _, _): return name == "round" ? "long" : "double"
    default: return nil
    }
  }

  /// The declared type of an assignment's target, if it is a numeric variable.
  private func declaredType(of target: ScriptNode) -> String? {
    if case .variable(let name) = target { numericTypes[name] } else { nil }
  }

  /// `x -> …`, `(a, b) -> …` or `(int a) -> { … }`
  private mutating func lambda() throws(SearchError) -> ScriptFunction? {
    var end = position
    if peek == .symbol("(") {
      end += 1
      while token(at: end).isName || token(at: end) == .symbol(",") { end += 1 }
      guard token(at: end) == .symbol(")") else { return nil }
    }
    guard token(at: end + 1) == .symbol("->") else { return nil }
    let outer = (numericTypes, checkedTypes)
    defer { (numericTypes, checkedTypes) = outer }
    let parameters = skip("(") ? try parameters() : [(try declare(nil), nil)]
    try expect("->")
    return ScriptFunction(
      parameters: parameters, body: peek == .symbol("{") ? try statement() : try expression())
  }

  /// Precedence climbing: reads the operators of a level and of all tighter ones.
  private mutating func binary(_ lowest: Int) throws(SearchError) -> ScriptNode {
    var left = try unary()
    while true {
      var sign = "instanceof"
      if case .symbol(let own) = peek { sign = own } else if peek != .name(sign) { return left }
      guard let level = Self.levels.firstIndex(where: { $0.contains(sign) }), level >= lowest else {
        return left
      }
      position += 1
      try countOperator()
      if sign == "instanceof" {
        let type = try name()
        guard Self.types.contains(type) else { throw compileError("not a type [\(type)].") }
        let isArray = peek == .symbol("[") && token(at: position + 1) == .symbol("]")
        if isArray { position += 2 }
        left = .isInstance(left, isArray ? type + "[]" : type)
      } else if sign.hasSuffix("=~") {
        guard case .pattern(let text, let flags) = peek else {
          throw compileError("expected a pattern such as /a+/")
        }
        position += 1
        left = .match(left, try Pattern(text, flags: flags, matchesWhole: sign == "==~"))
      } else {
        let right = try binary(level + 1)
        left = .binary(sign, operand(left), operand(right))
      }
    }
  }

  private mutating func unary() throws(SearchError) -> ScriptNode {
    for sign in ["!", "-", "+", "~"] where skip(sign) {
      try countOperator()
      // The smallest `int` has no positive counterpart.
      if sign == "-", peek == .number("2147483648") {
        position += 1
        return .value(.int(Int64(Int32.min)))
      }
      return .unary(sign, try unary())
    }
    for sign in ["++", "--"] where skip(sign) {
      try countOperator()
      let target = try unary()
      return .assign(
        target, String(sign.prefix(1)), .value(.int(1)), type: declaredType(of: target))
    }
    if peek == .symbol("("), case .name(let type) = token(at: position + 1),
      Self.types.contains(type),
      let end = typeEnd(from: position + 1), token(at: end) == .symbol(")")
    {
      let isPlain = end == position + 2
      position = end + 1
      try countOperator()
      return .explicitCast(isPlain ? type : "def", try unary())
    }
    var node = try primary()
    while true {
      if skip(".") {
        node = try member(of: node, isSafe: false)
      } else if skip("?.") {
        node = try member(of: node, isSafe: true)
      } else if skip("[") {
        node = .index(node, try expression())
        try expect("]")
      } else if skip("++") {
        node = .postIncrement(node, "+", type: declaredType(of: node))
      } else if skip("--") {
        node = .postIncrement(node, "-", type: declaredType(of: node))
      } else {
        return node
      }
      try countOperator()
    }
  }

  private mutating func member(of node: ScriptNode, isSafe: Bool) throws(SearchError) -> ScriptNode
  {
    // `list.1` is `list[1]`.
    if case .number(let digits) = peek, let number = Int64(digits) {
      position += 1
      return .index(node, .value(.int(number)))
    }
    let name = try name()
    guard skip("(") else { return .member(node, name, isSafe: isSafe) }
    return .call(node, name, try arguments(")"), isSafe: isSafe)
  }

  private mutating func arguments(_ end: String) throws(SearchError) -> [ScriptNode] {
    var nodes: [ScriptNode] = []
    if skip(end) { return nodes }
    repeat { nodes.append(try expression()) } while skip(",")
    try expect(end)
    return nodes
  }

  /// Parses a `new` expression. An array is represented as a list.
  private mutating func construction() throws(SearchError) -> ScriptNode {
    let type = try name()
    if skip("[") {
      guard skip("]") else {
        let count = try expression()
        try expect("]")
        guard peek != .symbol("[") else {
          throw compileError("multidimensional arrays are not supported")
        }
        return .array(count: count, type: type)
      }
      try expect("{")
      return .arrayLiteral(try arguments("}"), type: type)
    }
    guard ScriptRunner.constructible.contains(type) || type.hasSuffix("Exception") else {
      throw compileError("the constructor of [\(type)] is not supported")
    }
    position = typeEnd(from: position - 1) ?? position
    try expect("(")
    let arguments = try arguments(")")
    guard arguments.count <= 1 else {
      throw compileError("constructor [\(type), <init>/\(arguments.count)] not found")
    }
    return .construct(type, arguments.first)
  }

  /// `[1, 2]`, `['a': 1]`, `[:]`
  private mutating func collection() throws(SearchError) -> ScriptNode {
    if skip(":") {
      try expect("]")
      return .map([])
    }
    if skip("]") { return .list([]) }
    let first = try expression()
    guard skip(":") else {
      guard skip(",") else {
        try expect("]")
        return .list([first])
      }
      return .list([first] + (try arguments("]")))
    }
    var entries = [(first, try expression())]
    while skip(",") {
      let key = try expression()
      try expect(":")
      entries.append((key, try expression()))
    }
    try expect("]")
    return .map(entries)
  }

  private mutating func primary() throws(SearchError) -> ScriptNode {
    let token = peek
    position += token == .end ? 0 : 1
    switch token {
    case .number(let text):
      if text.hasSuffix("L"), let number = Int64(text.dropLast()) { return .value(.long(number)) }
      if text.hasSuffix("F") { return .value(.float(Float(text.dropLast()) ?? 0)) }
      guard let number = Int64(text) else { return .value(.double(Double(text) ?? 0)) }
      if Int32(exactly: number) == nil {
        mistakes.append(
          "Invalid int constant [\(text)]. If you want a long constant then change it to "
            + "[\(text)L]."
        )
      }
      return .value(.int(number))
    case .text(let text): return .value(.string(text))
    case .pattern(let text, let flags):
      _ = try Pattern(text, flags: flags)
      return .value(.object(.pattern(text, flags: flags)))
    case .symbol("("):
      let inner = try expression()
      try expect(")")
      return inner
    case .symbol("["): return try collection()
    case .name("true"): return .value(.bool(true))
    case .name("false"): return .value(.bool(false))
    case .name("null"): return .value(.null)
    case .name("new"): return try construction()
    case .name(let name):
      if skip("(") { return .call(nil, name, try arguments(")"), isSafe: false) }
      if name == "Map", peek == .symbol("."), self.token(at: position + 1) == .name("Entry") {
        position += 2
      }
      if skip("::") { return .value(.object(.reference(type: name, name: try self.name()))) }
      if name.first?.isUppercase == false { usedNames.append(name) }
      return .variable(name)
    case .end: throw compileError("unexpected end of script.")
    case .symbol(let sign): throw compileError("unexpected token ['\(sign)'].")
    }
  }
}
