/// Parses functions, object literals and classes.
extension ScriptParser {
  /// Parses a `function` declaration or expression, including an `async` prefix.
  mutating func parseFunction(isDeclaration: Bool) throws(ParseError) -> FunctionSyntax {
    let start = token.range.lowerBound
    let isAsynchronous = skipWord("async")
    advance()
    let isGenerator = skip(.times)
    let name = isDeclaration || !isPunctuator(.openParenthesis) ? try parseName() : ""
    return try parseFunctionRest(
      name: name, form: .plain, isAsynchronous: isAsynchronous, isGenerator: isGenerator, start)
  }

  /// Parses a function's parameters and body.
  mutating func parseFunctionRest(
    name: String, form: FunctionSyntax.Form, isAsynchronous: Bool = false,
    isGenerator: Bool = false, _ start: Int
  ) throws(ParseError) -> FunctionSyntax {
    let outer = context
    defer { context = outer }
    context = EnclosingContext(
      isFunction: true, isAsynchronous: isAsynchronous, isGenerator: isGenerator)
    let (parameters, rest) = try parseParameters()
    let allowedIn = allowsIn
    allowsIn = true
    defer { allowsIn = allowedIn }
    let body = try parseBlock()
    functionCount += 1
    return FunctionSyntax(
      name: name, form: form, isAsynchronous: isAsynchronous, isGenerator: isGenerator,
      parameters: parameters, rest: rest, body: body, suspensionOffsets: context.suspensionOffsets,
      range: start..<previousEnd)
  }

  mutating func parseParameters() throws(ParseError) -> ([Pattern], rest: Pattern?) {
    try expect(.openParenthesis)
    var parameters: [Pattern] = []
    var rest: Pattern?
    while !isPunctuator(.closeParenthesis) {
      if skip(.spread) {
        rest = try parseBinding()
        guard isPunctuator(.closeParenthesis) else {
          throw syntaxError("Rest parameter must be last formal parameter", token.range)
        }
        break
      }
      parameters.append(try parseDefaultedBinding())
      if !isPunctuator(.closeParenthesis) { try expect(.comma) }
    }
    advance()
    return (parameters, rest)
  }

  /// Parses the `=>` and the body of an arrow function.
  mutating func parseArrow(
    _ parameters: [Pattern], rest: Pattern?, _ start: Int, isAsynchronous: Bool
  ) throws(ParseError) -> Expression {
    guard !token.startsLine else { throw unexpected() }
    try expect(.arrow)
    let outer = context
    defer { context = outer }
    context = EnclosingContext(isFunction: true, isAsynchronous: isAsynchronous)
    var body = Block(statements: [], hasFunctions: false)
    var result: Expression?
    let before = functionCount
    if isPunctuator(.openBrace) {
      let allowedIn = allowsIn
      allowsIn = true
      body = try parseBlock()
      allowsIn = allowedIn
    } else {
      result = try parseAssignment()
      body.hasFunctions = functionCount > before
    }
    functionCount += 1
    let function = FunctionSyntax(
      name: "", form: .arrow, isAsynchronous: isAsynchronous, parameters: parameters, rest: rest,
      body: body, result: result, suspensionOffsets: context.suspensionOffsets,
      range: start..<previousEnd)
    return Expression(.function(function), function.range)
  }

  // Object literals.

  /// Parses a property key, leaving its value unparsed.
  mutating func parseKey() throws(ParseError) -> ObjectPart.Key {
    let found = token
    let key: ObjectPart.Key
    switch found.kind {
    case .name: key = .name(try nameText(of: found))
    case .string: key = .name(try stringValue(of: found))
    case .number: key = .name(NumberText.text(of: try numberValue(of: found)))
    case .bigInteger: key = .name(String(word(of: found).dropLast()))
    case .privateName: key = .privateName(word(of: found))
    case .punctuator(.openBracket):
      advance()
      let name = try parseAssignment()
      guard isPunctuator(.closeBracket) else { throw unexpected() }
      key = .computed(name)
    default: throw unexpected()
    }
    advance()
    return key
  }

  mutating func parseObject() throws(ParseError) -> Expression {
    let start = token.range.lowerBound
    advance()
    let allowedIn = allowsIn
    allowsIn = true
    defer { allowsIn = allowedIn }
    var parts: [ObjectPart] = []
    while !isPunctuator(.closeBrace) {
      parts.append(try parseObjectPart())
      if !isPunctuator(.closeBrace) { try expect(.comma) }
    }
    advance()
    return Expression(.object(parts), start..<previousEnd)
  }

  private mutating func parseObjectPart() throws(ParseError) -> ObjectPart {
    let first = token
    if skip(.spread) { return ObjectPart(key: .name(""), value: .spread(try parseAssignment())) }
    let prefix = try parseMethodPrefix()
    let key = try parseKey()
    if isPunctuator(.openParenthesis) || prefix != nil {
      let function = try parseMethod(prefix, key, first.range.lowerBound)
      let value = Expression(.function(function), function.range)
      switch prefix {
      case .getter: return ObjectPart(key: key, value: .getter(function))
      case .setter: return ObjectPart(key: key, value: .setter(function))
      default: return ObjectPart(key: key, value: .value(value))
      }
    }
    if skip(.colon) { return ObjectPart(key: key, value: .value(try parseAssignment())) }
    guard case .name(let name) = key, first.kind == .name, !Self.reserved.contains(name) else {
      throw unexpected()
    }
    guard skip(.assign) else {
      return ObjectPart(key: key, value: .shorthand(Expression(.name(name), first.range)))
    }
    let initial = try parseAssignment()
    return ObjectPart(
      key: key, value: .shorthand(Expression(.defaulted(name, initial), first.range)))
  }

  /// A modifier before a method's name.
  enum MethodPrefix { case getter, setter, asynchronous, generator, asynchronousGenerator }

  /// Parses `get`, `set`, `async` or `*`, if a method name follows.
  mutating func parseMethodPrefix() throws(ParseError) -> MethodPrefix? {
    if skip(.times) { return .generator }
    guard isWord("get") || isWord("set") || isWord("async") else { return nil }
    switch peek().kind {
    case .name, .string, .number, .privateName, .punctuator(.openBracket): break
    case .punctuator(.times) where isWord("async"): break
    default: return nil
    }
    let prefix: MethodPrefix =
      isWord("get") ? .getter : isWord("set") ? .setter : .asynchronous
    advance()
    return prefix == .asynchronous && skip(.times) ? .asynchronousGenerator : prefix
  }

  mutating func parseMethod(
    _ prefix: MethodPrefix?, _ key: ObjectPart.Key, _ start: Int,
    form: FunctionSyntax.Form = .method
  ) throws(ParseError) -> FunctionSyntax {
    let name: String
    switch key {
    case .name(let text), .privateName(let text): name = text
    case .computed: name = ""
    }
    return try parseFunctionRest(
      name: name, form: form,
      isAsynchronous: prefix == .asynchronous || prefix == .asynchronousGenerator,
      isGenerator: prefix == .generator || prefix == .asynchronousGenerator, start)
  }

  // Class definitions.

  mutating func parseClass(isDeclaration: Bool) throws(ParseError) -> ClassSyntax {
    let start = token.range.lowerBound
    advance()
    let hasName = isDeclaration || !isPunctuator(.openBrace) && !isWord("extends")
    let name = hasName ? try parseName() : nil
    let parent = skipWord("extends") ? try parseMembers() : nil
    try expect(.openBrace)
    var constructor: FunctionSyntax?
    var members: [ClassSyntax.Member] = []
    while !isPunctuator(.closeBrace) {
      if skip(.semicolon) { continue }
      if token.kind == .end { throw unexpected() }
      let member = try parseClassMember(isDerived: parent != nil, &constructor)
      if let member { members.append(member) }
    }
    advance()
    functionCount += 1
    return ClassSyntax(
      name: name, parent: parent, constructor: constructor, members: members,
      range: start..<previousEnd)
  }

  private mutating func parseClassMember(isDerived: Bool, _ constructor: inout FunctionSyntax?)
    throws(ParseError) -> ClassSyntax.Member?
  {
    let start = token.range.lowerBound
    var isStatic = false
    if isWord("static") {
      switch peek().kind {
      case .punctuator(.openParenthesis), .punctuator(.assign), .punctuator(.semicolon),
        .punctuator(.closeBrace):
        break
      default:
        advance()
        isStatic = true
      }
    }
    if isStatic, isPunctuator(.openBrace) {
      let function = try parseStaticBlock(start)
      return .init(isStatic: true, key: .name(""), value: .staticBlock(function))
    }
    let prefix = try parseMethodPrefix()
    let key = try parseKey()
    if isPunctuator(.openParenthesis) {
      if !isStatic, case .name("constructor") = key {
        guard constructor == nil else {
          throw syntaxError("A class may only have one constructor", token.range)
        }
        constructor = try parseMethod(
          nil, key, start, form: .constructor(isDerived: isDerived))
        return nil
      }
      let function = try parseMethod(prefix, key, start)
      let value: ClassSyntax.Value =
        prefix == .getter
        ? .getter(function)
        : prefix == .setter
          ? .setter(function)
          : .method(function)
      return .init(isStatic: isStatic, key: key, value: value)
    }
    let field = skip(.assign) ? try parseField(start) : nil
    try endStatement()
    return .init(isStatic: isStatic, key: key, value: .field(field))
  }

  private mutating func parseField(_ start: Int) throws(ParseError) -> FunctionSyntax {
    let outer = context
    defer { context = outer }
    context = EnclosingContext(isFunction: true, isAsynchronous: false)
    let value = try parseAssignment()
    functionCount += 1
    return FunctionSyntax(
      name: "", form: .method, body: Block(statements: [], hasFunctions: true), result: value,
      range: start..<previousEnd)
  }

  private mutating func parseStaticBlock(_ start: Int) throws(ParseError) -> FunctionSyntax {
    let outer = context
    defer { context = outer }
    context = EnclosingContext(isFunction: true, isAsynchronous: false)
    let body = try parseBlock()
    functionCount += 1
    return FunctionSyntax(name: "", form: .method, body: body, range: start..<previousEnd)
  }
}
