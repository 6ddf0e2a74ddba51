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
    var type: String?
    if case .variable(let name) = left {
      type = numericTypes[name]
      if sign == "=" { return .assign(left, "", try value(for: name), type: type) }
    }
    return .assign(left, String(sign.dropLast()), try expression(), type: type)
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
        left = .isInstance(left, type)
      } else if sign.hasSuffix("=~") {
        guard case .pattern(let text, let flags) = peek else {
          throw compileError("expected a pattern such as /a+/")
        }
        position += 1
        left = .match(left, try Pattern(text, flags: flags, matchesWhole: sign == "==~"))
      } else {
        left = .binary(sign, left, try binary(level + 1))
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
      return .assign(try unary(), String(sign.prefix(1)), .value(.int(1)), type: nil)
    }
    if peek == .symbol("("), case .name(let type) = token(at: position + 1),
      Self.types.contains(type),
      let end = typeEnd(from: position + 1), token(at: end) == .symbol(")")
    {
      position = end + 1
      try countOperator()
      return .cast(type, try unary())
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
        node = .postIncrement(node, "+")
      } else if skip("--") {
        node = .postIncrement(node, "-")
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
        return .array(count: count, Self.initialValue(type))
      }
      try expect("{")
      return .list(try arguments("}").map { .cast(type, $0) })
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
      return .value(Int64(text).map { .int($0) } ?? .double(Double(text) ?? 0))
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
