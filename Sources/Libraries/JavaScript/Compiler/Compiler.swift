import EngineAPI

/// Compiles a syntax tree into nested closures that execute it.
///
///     a + 1   ─►   { scope in scope.values[3] + 1 }
///
/// Variables are resolved to slots at compile time. A block's variables use slots in the enclosing
/// function's scope; the block gets its own ``Scope`` only if closures capture them in a loop.
///
/// **Source:** Feeley & Lapalme, "Using closures for code generation", 1987.
final class Compiler {
  typealias ParseError = ScriptParser.ParseError
  typealias Evaluation = FunctionCode.Evaluation
  typealias Execution = FunctionCode.Execution
  typealias Assignment = (Scope, ScriptValue) throws(ScriptError) -> Void

  /// Closures are wrapped in structs, because a bare closure in an array is called through a thunk.
  struct Step { let run: Execution }
  struct Part {
    let value: Evaluation
    var isSpread = false
  }
  struct Target { let assign: Assignment }

  let realm: Realm
  let text: UnsafeBufferPointer<UInt8>
  let textNumber: Int32
  let stack: StackMeter
  var layout = ScopeLayout(parent: nil, isFunction: true)
  /// The innermost symbol table; nil at the top level, where variables are global.
  var names: SymbolTable?
  /// Whether the code being compiled is inside a loop of the current function.
  var isInLoop = false
  var isInFunction = false
  var isInStaticMethod = false
  var isInAsynchronousFunction = false
  /// Whether the code is in a class, or under a `"use strict"` directive.
  var isStrict = false
  /// The private names that the enclosing classes declare.
  var privateNames: Set<String> = []
  /// See ``FunctionSyntax/suspensionOffsets``.
  var suspensionOffsets: [Int] = []
  /// The enclosing statement labels. `loopLabels` holds those attached to the next loop.
  var labels: [(name: String, number: Int)] = []
  var loopLabels: [Int] = []
  private var labelCount = 0
  /// The source ranges of the literals that may differ between statements of the same shape.
  private let literalRanges: [Range<Int>]
  /// The indexes in `literalRanges` that the compiled code reads at run time.
  private(set) var usedLiterals: Set<Int> = []

  init(
    _ realm: Realm, _ text: UnsafeBufferPointer<UInt8>, textNumber: Int32, stack: StackMeter,
    literalRanges: [Range<Int>]
  ) {
    self.literalRanges = literalRanges
    self.realm = realm
    self.text = text
    self.textNumber = textNumber
    self.stack = stack
  }

  func position(_ range: Range<Int>) -> ScriptPosition {
    ScriptPosition(textNumber: textNumber, offset: Int32(clamping: range.lowerBound))
  }

  func checkDepth(_ range: Range<Int>) throws(ParseError) {
    if stack.isExhausted {
      throw ParseError(message: "Maximum call stack size exceeded", range: range, isTooDeep: true)
    }
  }

  /// The index of the parameterized literal at `range`; nil if it is not parameterized.
  func literalIndex(at range: Range<Int>) -> Int? {
    guard let number = literalRanges.firstIndex(where: { $0.lowerBound == range.lowerBound }) else {
      return nil
    }
    usedLiterals.insert(number)
    return number
  }

  func newLabel(_ name: String) -> Int {
    labelCount += 1
    labels.append((name, labelCount))
    return labelCount
  }

  // Top-level scripts.

  /// Compiles a whole script. Its top-level declarations become globals.
  func script(_ block: Block, suspensionOffsets: [Int]) throws(ParseError) -> (
    run: Execution, slotCount: Int
  ) {
    (isStrict, self.suspensionOffsets) = (block.hasStrictDirective, suspensionOffsets)
    try declareGlobals(block.statements)
    if !suspensionOffsets.isEmpty {
      let body = try resumable(block.statements)
      let run: Execution = { scope throws(ScriptError) in
        try scope.realm.runToEnd(body, scope)
        return .normal
      }
      return (run, layout.count)
    }
    let functions = try functionDeclarations(block.statements)
    let body = try list(block.statements)
    return (functions.isEmpty ? body : Self.sequence(functions + [Step(run: body)]), layout.count)
  }

  private func declareGlobals(_ statements: [Statement]) throws(ParseError) {
    var hoisted: [String] = []
    Declarations.hoisted(in: statements, into: &hoisted)
    hoisted += Declarations.functions(in: statements).map(\.name)
    for name in hoisted {
      let variable = realm.globals[name] ?? Realm.Variable(.undefined)
      (variable.isConstant, variable.textNumber) = (false, textNumber)
      realm.globals[name] = variable
    }
    var seen: Set<String> = []
    for (name, isConstant) in Declarations.lexical(in: statements) {
      guard seen.insert(name).inserted, !hoisted.contains(name) else {
        throw ParseError(message: "Identifier '\(name)' has already been declared", range: 0..<0)
      }
      // As in other REPLs, a variable from an earlier statement may be redeclared.
      let variable = realm.globals[name] ?? Realm.Variable(.absent)
      (variable.value, variable.isConstant, variable.textNumber) = (.absent, isConstant, textNumber)
      realm.globals[name] = variable
    }
  }

  // Block scoping.

  /// Compiles a block with its own lexical declarations.
  func block(_ block: Block) throws(ParseError) -> Execution {
    try withLexicalScope(
      lexical: Declarations.lexical(in: block.statements),
      functions: Declarations.functions(in: block.statements), hasFunctions: block.hasFunctions
    ) { () throws(ParseError) in
      let functions = try functionDeclarations(block.statements)
      let body = try list(block.statements)
      return functions.isEmpty ? body : Self.sequence(functions + [Step(run: body)])
    }
  }

  /// Compiles code in a new lexical scope. A run-time scope is allocated only if closures may
  /// capture its variables per iteration.
  func withLexicalScope(
    lexical: [(name: String, isConstant: Bool)], functions: [FunctionSyntax], hasFunctions: Bool,
    isFresh: Bool = false, _ compile: () throws(ParseError) -> Execution
  ) throws(ParseError) -> Execution {
    if lexical.isEmpty, functions.isEmpty { return try compile() }
    let (outerNames, outerLayout) = (names, layout)
    defer { (names, layout) = (outerNames, outerLayout) }
    let isOwnScope = hasFunctions && (isInLoop || isFresh)
    let own = try openLexicalScope(lexical: lexical, functions: functions, isOwnScope: isOwnScope)
    let body = withDeadZone(try compile(), own)
    guard isOwnScope else { return body }
    let count = layout.count
    return { scope throws(ScriptError) in
      let inner = Scope(count: count, parent: scope, realm: scope.realm)
      defer { inner.releaseOwnFunctions() }
      return try body(inner)
    }
  }

  /// Opens a lexical scope with these declarations. The caller restores ``names`` and ``layout``.
  func openLexicalScope(
    lexical: [(name: String, isConstant: Bool)], functions: [FunctionSyntax], isOwnScope: Bool
  ) throws(ParseError) -> SymbolTable {
    if isOwnScope { layout = ScopeLayout(parent: layout, isFunction: false) }
    let own = SymbolTable(parent: names)
    names = own
    try declare(lexical, in: own)
    for function in functions { own.declare(function.name, Binding(layout)) }
    return own
  }

  func declare(_ lexical: [(name: String, isConstant: Bool)], in own: SymbolTable)
    throws(ParseError)
  {
    for (name, isConstant) in lexical {
      if own.bindings[name] != nil {
        throw ParseError(message: "Identifier '\(name)' has already been declared", range: 0..<0)
      }
      own.declare(name, Binding(layout, isConstant: isConstant, isDeclared: false))
    }
  }

  /// Wraps `body` to mark as uninitialized the variables that need a temporal dead zone check.
  func withDeadZone(_ body: @escaping Execution, _ own: SymbolTable) -> Execution {
    let slots = own.all.filter(\.isReadEarly).map(\.slot)
    if slots.isEmpty { return body }
    return { scope throws(ScriptError) in
      for slot in slots { scope.values[slot] = .absent }
      return try body(scope)
    }
  }

  /// Compiles hoisted function declarations, which run before the block's first statement.
  func functionDeclarations(_ statements: [Statement]) throws(ParseError) -> [Step] {
    var result: [Step] = []
    for function in Declarations.functions(in: statements) {
      let value = try self.function(function, isDeclaration: true)
      let assign = try assignment(to: function.name, function.range, isDeclaration: true)
      result.append(
        Step { scope throws(ScriptError) in
          try assign(scope, try value(scope))
          return .normal
        })
    }
    return result
  }

  func list(_ statements: [Statement]) throws(ParseError) -> Execution {
    var parts: [Step] = []
    parts.reserveCapacity(statements.count)
    for statement in statements {
      switch statement.kind {
      case .empty, .function: break
      default: parts.append(Step(run: try self.statement(statement)))
      }
    }
    return Self.sequence(parts)
  }

  static func sequence(_ parts: [Step]) -> Execution {
    switch parts.count {
    case 0: return { _ in .normal }
    case 1: return parts[0].run
    case 2:
      let (first, second) = (parts[0].run, parts[1].run)
      return { scope throws(ScriptError) in
        let end = try first(scope)
        guard case .normal = end else { return end }
        return try second(scope)
      }
    default:
      return { scope throws(ScriptError) in
        for part in parts {
          let end = try part.run(scope)
          guard case .normal = end else { return end }
        }
        return .normal
      }
    }
  }
}
