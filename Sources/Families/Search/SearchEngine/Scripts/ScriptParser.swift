import EngineAPI

/// An expression or a statement of a script.
indirect enum ScriptNode {
  case value(ScriptValue)
  case variable(String)
  case list([ScriptNode])
  case map([(ScriptNode, ScriptNode)])
  case member(ScriptNode, String, isSafe: Bool)
  case index(ScriptNode, ScriptNode)
  case call(ScriptNode?, String, [ScriptNode])
  case unary(String, ScriptNode)
  case binary(String, ScriptNode, ScriptNode)
  /// `=~` and `==~`.
  case match(ScriptNode, Pattern)
  case choice(ScriptNode, ScriptNode, ScriptNode)
  /// With the operator before `=`, empty for none.
  case assign(ScriptNode, String, ScriptNode)
  case cast(String, ScriptNode)
  /// `i++`, whose value is the one from before.
  case step(ScriptNode, String)
  case construct(String, ScriptNode?)
  // Statements.
  case declare(String, ScriptNode?)
  case block([ScriptNode])
  case condition(ScriptNode, ScriptNode, ScriptNode?)
  case loop(start: ScriptNode?, condition: ScriptNode?, step: ScriptNode?, ScriptNode)
  case each(String, ScriptNode, ScriptNode)
  case answer(ScriptNode?)
  case leave(isWhole: Bool)
}

/// Reads Painless, as far as scripts for documents need it.
struct ScriptParser {
  enum Token: Equatable {
    case name(String), number(String), text(String), sign(String), end
    case pattern(String, flags: String)
  }

  private var tokens: [Token]
  private var place = 0
  private var depth = 0
  /// Operators of a statement so far that hold what stands before them.
  private var linkCount = 0
  /// Variables that hold real numbers, whatever is assigned to them.
  private var reals: Set<String> = []
  private let source: String

  static let types = ScriptRunner.constructible.union([
    "def", "int", "long", "double", "float", "boolean", "String", "List", "Map", "Object", "byte",
    "short", "char", "Integer", "Long", "Double", "Boolean", "Set", "Collection", "SortedSet",
    "SortedMap", "var",
  ])

  init(_ source: String) throws(SearchFault) {
    self.source = source
    tokens = try Self.tokens(of: source)
  }

  static func fault(_ source: String, _ reason: String) -> SearchFault {
    SearchFault(
      "script_exception", "compile error", cause: .illegalArgument(reason),
      details: [.init("script", .string(source)), .init("lang", "painless")])
  }

  private func fault(_ reason: String) -> SearchFault { Self.fault(source, reason) }

  /// Running a script goes as deep as its expressions.
  private mutating func link() throws(SearchFault) {
    linkCount += 1
    guard linkCount <= 500 else { throw fault("a statement with more than 500 operators") }
  }

  private static func tokens(of source: String) throws(SearchFault) -> [Token] {
    var scanner = ScriptScanner(source)
    var tokens: [Token] = []
    while let token = try scanner.next() { tokens.append(token) }
    return tokens + [.end]
  }

  private var peek: Token { tokens[place] }

  private mutating func skip(_ sign: String) -> Bool {
    guard peek == .sign(sign) else { return false }
    place += 1
    return true
  }

  private mutating func skip(word: String) -> Bool {
    guard peek == .name(word) else { return false }
    place += 1
    return true
  }

  private mutating func expect(_ sign: String) throws(SearchFault) {
    guard skip(sign) else { throw fault("unexpected token, expected '\(sign)'") }
  }

  private mutating func name() throws(SearchFault) -> String {
    guard case .name(let name) = peek else { throw fault("expected a name") }
    place += 1
    return name
  }

  // Statements.

  mutating func script() throws(SearchFault) -> ScriptNode {
    var statements: [ScriptNode] = []
    while peek != .end {
      if skip(";") { continue }
      statements.append(try statement())
    }
    return .block(statements)
  }

  private mutating func statement() throws(SearchFault) -> ScriptNode {
    depth += 1
    defer { depth -= 1 }
    guard depth < 60 else { throw fault("nested deeper than 60") }
    linkCount = 0
    if skip("{") {
      var statements: [ScriptNode] = []
      while !skip("}") {
        guard peek != .end else { throw fault("unexpected end of script") }
        if !skip(";") { statements.append(try statement()) }
      }
      return .block(statements)
    }
    if skip(word: "if") {
      try expect("(")
      let condition = try expression()
      try expect(")")
      let then = try statement()
      _ = skip(";")
      return .condition(condition, then, skip(word: "else") ? try statement() : nil)
    }
    if skip(word: "for") { return try loop() }
    if skip(word: "while") {
      try expect("(")
      let condition = try expression()
      try expect(")")
      return .loop(start: nil, condition: condition, step: nil, try statement())
    }
    if skip(word: "return") {
      return .answer(
        peek == .sign(";") || peek == .end || peek == .sign("}") ? nil : try expression())
    }
    if skip(word: "break") { return .leave(isWhole: true) }
    if skip(word: "continue") { return .leave(isWhole: false) }
    return try simple()
  }

  /// A declaration or an expression.
  private mutating func simple() throws(SearchFault) -> ScriptNode {
    if case .name(let type) = peek, Self.types.contains(type) {
      var next = place + 1
      // `List<String> names`, `int[] counts`
      if tokens[next] == .sign("<") {
        while tokens[next] != .sign(">"), tokens[next] != .end { next += 1 }
        next += 1
      }
      if next + 1 < tokens.count, tokens[next] == .sign("["), tokens[next + 1] == .sign("]") {
        next += 2
      }
      if next < tokens.count, case .name(let name) = tokens[next] {
        place = next + 1
        let isReal = ["double", "float", "Double", "Float"].contains(type)
        // Another block may have had a variable of that name.
        if isReal { reals.insert(name) } else { reals.remove(name) }
        let value = skip("=") ? try expression() : nil
        return .declare(name, isReal ? value.map { .cast("double", $0) } : value)
      }
    }
    return try expression()
  }

  private mutating func loop() throws(SearchFault) -> ScriptNode {
    try expect("(")
    if case .name(let name) = peek, tokens[place + 1] == .name("in") {
      place += 2
      reals.remove(name)
      let values = try expression()
      try expect(")")
      return .each(name, values, try statement())
    }
    let start = peek == .sign(";") ? nil : try simple()
    if case .declare(let name, nil)? = start, skip(":") {
      let values = try expression()
      try expect(")")
      return .each(name, values, try statement())
    }
    try expect(";")
    let condition = peek == .sign(";") ? nil : try expression()
    try expect(";")
    let step = peek == .sign(")") ? nil : try expression()
    try expect(")")
    return .loop(start: start, condition: condition, step: step, try statement())
  }

  // Expressions.

  private mutating func expression() throws(SearchFault) -> ScriptNode {
    depth += 1
    defer { depth -= 1 }
    guard depth < 60 else { throw fault("nested deeper than 60") }
    let left = try binary(0)
    if skip("?") {
      let yes = try expression()
      try expect(":")
      return .choice(left, yes, try expression())
    }
    if skip("?:") { return .binary("?:", left, try expression()) }
    for sign in ["=", "+=", "-=", "*=", "/=", "%="] where skip(sign) {
      let value = try expression()
      if case .variable(let name) = left, sign == "=", reals.contains(name) {
        return .assign(left, "", .cast("double", value))
      }
      return .assign(left, String(sign.dropLast()), value)
    }
    return left
  }

  private static let levels = [
    ["||"], ["&&"], ["==", "!=", "===", "!=="], ["<", ">", "<=", ">="], ["+", "-"],
    ["=~", "==~"], ["*", "/", "%"],
  ]

  private mutating func binary(_ level: Int) throws(SearchFault) -> ScriptNode {
    guard level < Self.levels.count else { return try unary() }
    var left = try binary(level + 1)
    while case .sign(let sign) = peek, Self.levels[level].contains(sign) {
      place += 1
      try link()
      guard case .pattern(let text, let flags) = peek else {
        left = .binary(sign, left, try binary(level + 1))
        continue
      }
      place += 1
      left = .match(left, try Pattern(text, flags: flags, matchesWhole: sign == "==~"))
    }
    return left
  }

  private mutating func unary() throws(SearchFault) -> ScriptNode {
    for sign in ["!", "-", "+"] where skip(sign) {
      try link()
      return .unary(sign, try unary())
    }
    for sign in ["++", "--"] where skip(sign) {
      try link()
      return .assign(try unary(), String(sign.prefix(1)), .value(.int(1)))
    }
    if peek == .sign("("), place + 2 < tokens.count, case .name(let type) = tokens[place + 1],
      Self.types.contains(type), tokens[place + 2] == .sign(")")
    {
      place += 3
      try link()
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
        node = .step(node, "+")
      } else if skip("--") {
        node = .step(node, "-")
      } else {
        return node
      }
      try link()
    }
  }

  private mutating func member(of node: ScriptNode, isSafe: Bool) throws(SearchFault) -> ScriptNode
  {
    // `list.1` is `list[1]`.
    if case .number(let digits) = peek, let number = Int64(digits) {
      place += 1
      return .index(node, .value(.int(number)))
    }
    let name = try name()
    guard skip("(") else { return .member(node, name, isSafe: isSafe) }
    return .call(node, name, try arguments(")"))
  }

  private mutating func arguments(_ end: String) throws(SearchFault) -> [ScriptNode] {
    var nodes: [ScriptNode] = []
    if skip(end) { return nodes }
    repeat { nodes.append(try expression()) } while skip(",")
    try expect(end)
    return nodes
  }

  private mutating func construction() throws(SearchFault) -> ScriptNode {
    let type = try name()
    guard ScriptRunner.constructible.contains(type) else {
      throw fault("the constructor of [\(type)] is not supported")
    }
    try expect("(")
    let arguments = try arguments(")")
    guard arguments.count <= 1 else {
      throw fault("constructor [\(type), <init>/\(arguments.count)] not found")
    }
    return .construct(type, arguments.first)
  }

  private mutating func primary() throws(SearchFault) -> ScriptNode {
    let token = peek
    place += token == .end ? 0 : 1
    switch token {
    case .number(let text):
      return .value(Int64(text).map { .int($0) } ?? .double(Double(text) ?? 0))
    case .text(let text): return .value(.string(text))
    case .pattern: throw fault("unexpected pattern")
    case .sign("("):
      let inner = try expression()
      try expect(")")
      return inner
    case .sign("["):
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
    case .name("true"): return .value(.bool(true))
    case .name("false"): return .value(.bool(false))
    case .name("null"): return .value(.null)
    case .name("new"): return try construction()
    case .name(let name):
      if skip("(") { return .call(nil, name, try arguments(")")) }
      return .variable(name)
    case .end: throw fault("unexpected end of script.")
    case .sign(let sign): throw fault("unexpected token ['\(sign)'].")
    }
  }
}
