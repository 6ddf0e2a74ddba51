import EngineAPI

/// Parses Painless. Declared types are checked when the script runs.
struct ScriptParser {
  enum Token: Equatable {
    case name(String), number(String), text(String), symbol(String), end
    case pattern(String, flags: String)

    var isName: Bool { if case .name = self { true } else { false } }
  }

  private var tokens: [Token]
  var position = 0
  var depth = 0
  /// The number of chained operators in the current statement, which limits the expression depth.
  private var operatorCount = 0
  /// The declared types of numeric variables.
  var numericTypes: [String: String] = [:]
  /// The declared types of the variables whose assignments are checked.
  var checkedTypes: [String: String] = [:]
  /// The variables that the script uses, and those that it declares in any scope.
  var usedNames: [String] = []
  private(set) var declaredNames: Set<String> = []
  /// The compile errors that a stored script may predate.
  var mistakes: [String] = []
  /// The declared functions, keyed by name and arity: `twice/1`.
  private(set) var functions: [String: ScriptFunction] = [:]
  private let source: String

  static let numbers: Set<String> = [
    "int", "long", "double", "float", "byte", "short", "char",
  ]
  static let types = ScriptRunner.constructible.union(numbers).union([
    "def", "boolean", "void", "var", "Object", "String", "CharSequence", "Number",
    "Integer",
    "Long", "Double", "Float", "Boolean", "Iterable", "Collection", "List", "Set", "SortedSet",
    "Map",
    "SortedMap", "ZonedDateTime", "Instant", "LocalDate", "LocalDateTime",
  ])

  init(_ source: String) throws(SearchError) {
    self.source = source
    var scanner = ScriptScanner(source)
    tokens = []
    while let token = try scanner.next() { tokens.append(token) }
    if let escape = scanner.invalidEscape {
      mistakes.append(
        "unexpected character [\(escape)]. Only a backslash or a quote can be escaped.")
    }
  }

  static func compileError(_ source: String, _ reason: String) -> SearchError {
    SearchError(
      "script_exception", "compile error", cause: .illegalArgument(reason),
      details: [.init("script", .string(source)), .init("lang", "painless")])
  }

  func compileError(_ reason: String) -> SearchError { Self.compileError(source, reason) }

  /// Counts a chained operator against the limit, because evaluating expressions is recursive.
  mutating func countOperator() throws(SearchError) {
    operatorCount += 1
    guard operatorCount <= 500 else {
      throw compileError("a statement with more than 500 operators")
    }
  }

  func token(at index: Int) -> Token { index < tokens.count ? tokens[index] : .end }

  var peek: Token { token(at: position) }

  mutating func skip(_ sign: String) -> Bool {
    guard peek == .symbol(sign) else { return false }
    position += 1
    return true
  }

  private mutating func skip(word: String) -> Bool {
    guard peek == .name(word) else { return false }
    position += 1
    return true
  }

  mutating func expect(_ sign: String) throws(SearchError) {
    guard skip(sign) else { throw compileError("unexpected token, expected '\(sign)'") }
  }

  mutating func name() throws(SearchError) -> String {
    guard case .name(let name) = peek else { throw compileError("expected a name") }
    position += 1
    return name
  }

  // Types and declarations.

  /// The index after a type such as `int[]`, `Map.Entry` or `List<String>`.
  func typeEnd(from start: Int) -> Int? {
    guard case .name(let type) = token(at: start),
      Self.types.contains(type) || type.first?.isUppercase == true
    else { return nil }
    var next = start + 1
    if token(at: next) == .symbol("."), token(at: next + 1) == .name("Entry") { next += 2 }
    if token(at: next) == .symbol("<") {
      var open = 0
      repeat {
        if case .symbol(let sign) = token(at: next), sign != "," {
          guard ["<", ">", ">>"].contains(sign) else { return nil }
          open += sign == "<" ? 1 : -sign.count
        }
        next += 1
      } while open > 0 && next < min(tokens.count, start + 32)
    }
    while token(at: next) == .symbol("["), token(at: next + 1) == .symbol("]") { next += 2 }
    return next
  }

  /// Skips a type if a name follows it.
  private mutating func declaredType() -> String? {
    guard case .name(let type) = peek, let end = typeEnd(from: position), token(at: end).isName,
      token(at: end) != .name("instanceof"), token(at: end) != .name("in")
    else { return nil }
    defer { position = end }
    return end == position + 1 ? type : "def"
  }

  /// Reads the name of a new variable.
  mutating func declare(_ type: String?) throws(SearchError) -> String {
    let name = try name()
    numericTypes[name] = type.flatMap(Self.numeric)
    checkedTypes[name] = type.flatMap { ScriptValue.checkedTypes.contains($0) ? $0 : nil }
    declaredNames.insert(name)
    return name
  }

  /// Parses the value that is assigned to a variable.
  mutating func value(for name: String) throws(SearchError) -> ScriptNode {
    let value = try expression()
    return checkedTypes[name].map { .typeCheck($0, value) } ?? value
  }

  private static func numeric(_ type: String) -> String? {
    numbers.contains(type.lowercased()) ? type.lowercased() : nil
  }

  static func initialValue(_ type: String) -> ScriptValue {
    type == "boolean"
      ? .bool(false) : numbers.contains(type) ? ScriptValue.int(0).cast(to: type) : .null
  }

  /// The parameters after an opening parenthesis.
  mutating func parameters() throws(SearchError) -> [(name: String, type: String?)] {
    var parameters: [(name: String, type: String?)] = []
    if skip(")") { return parameters }
    repeat {
      let name = try declare(declaredType())
      parameters.append((name, numericTypes[name] ?? checkedTypes[name]))
    } while skip(",")
    try expect(")")
    return parameters
  }

  // Statements.

  mutating func script() throws(SearchError) -> ScriptNode {
    while let end = typeEnd(from: position), token(at: end + 1) == .symbol("("),
      let type = declaredType()
    {
      let name = try name()
      try expect("(")
      let parameters = try parameters()
      functions["\(name)/\(parameters.count)"] = ScriptFunction(
        parameters: parameters, body: try statement(), resultType: Self.numeric(type))
      (numericTypes, checkedTypes) = ([:], [:])
    }
    var statements: [ScriptNode] = []
    while peek != .end {
      if skip(";") { continue }
      statements.append(try statement())
    }
    return .block(statements)
  }

  private mutating func parenthesized() throws(SearchError) -> ScriptNode {
    try expect("(")
    let node = try expression()
    try expect(")")
    return node
  }

  mutating func statement() throws(SearchError) -> ScriptNode {
    depth += 1
    defer { depth -= 1 }
    guard depth < 60 else { throw compileError("nested deeper than 60") }
    // The statements of a lambda count toward the statement around it.
    let outerLinkCount = operatorCount
    defer { operatorCount = outerLinkCount }
    if skip(";") { return .block([]) }
    if skip("{") {
      var statements: [ScriptNode] = []
      while !skip("}") {
        guard peek != .end else { throw compileError("unexpected end of script") }
        if !skip(";") { statements.append(try statement()) }
      }
      return .block(statements)
    }
    if skip(word: "if") {
      let (condition, then) = (try parenthesized(), try statement())
      _ = skip(";")
      return .condition(condition, then, skip(word: "else") ? try statement() : nil)
    }
    if skip(word: "for") { return try loop() }
    if skip(word: "while") {
      return .loop(start: nil, condition: try parenthesized(), step: nil, try statement())
    }
    if skip(word: "do") {
      let body = try statement()
      guard skip(word: "while") else { throw compileError("unexpected token, expected 'while'") }
      return .doWhile(body, condition: try parenthesized())
    }
    if skip(word: "try") { return try tryStatement() }
    if skip(word: "throw") { return .throwStatement(try expression()) }
    if skip(word: "return") {
      return .returnStatement(
        peek == .symbol(";") || peek == .end || peek == .symbol("}") ? nil : try expression())
    }
    if skip(word: "break") { return .loopExit(isWhole: true) }
    if skip(word: "continue") { return .loopExit(isWhole: false) }
    return try simpleStatement()
  }

  private mutating func tryStatement() throws(SearchError) -> ScriptNode {
    let body = try statement()
    var handlers: [(type: String, name: String, body: ScriptNode)] = []
    while skip(word: "catch") {
      try expect("(")
      let (type, name) = (try name(), try declare(nil))
      try expect(")")
      handlers.append((type, name, try statement()))
    }
    guard !handlers.isEmpty else { throw compileError("unexpected token, expected 'catch'") }
    return .tryCatch(body, handlers)
  }

  /// Parses variable declarations or an expression statement.
  private mutating func simpleStatement() throws(SearchError) -> ScriptNode {
    guard let type = declaredType() else { return try expression() }
    var declarations: [ScriptNode] = []
    repeat {
      let name = try declare(type)
      let value = skip("=") ? try value(for: name) : .value(Self.initialValue(type))
      declarations.append(.declare(name, numericTypes[name].map { .cast($0, value) } ?? value))
    } while skip(",")
    return .block(declarations)
  }

  private mutating func loop() throws(SearchError) -> ScriptNode {
    try expect("(")
    let before = position
    let type = declaredType()
    if peek.isName, [.name("in"), .symbol(":")].contains(token(at: position + 1)) {
      let name = try declare(type)
      position += 1
      let values = try expression()
      try expect(")")
      return .forEach(name, type: numericTypes[name], values, try statement())
    }
    position = before
    let start = peek == .symbol(";") ? nil : try simpleStatement()
    try expect(";")
    let condition = peek == .symbol(";") ? nil : try expression()
    try expect(";")
    let step = peek == .symbol(")") ? nil : try expression()
    try expect(")")
    return .loop(start: start, condition: condition, step: step, try statement())
  }
}
