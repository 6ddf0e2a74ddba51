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
  typealias Fault = ScriptParser.Fault
  typealias Evaluation = FunctionCode.Evaluation
  typealias Execution = FunctionCode.Execution
  typealias Assignment = (Scope, ScriptValue) throws(ScriptFault) -> Void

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
  var layout = Layout(parent: nil, isFunction: true)
  /// The innermost symbol table; nil at the top level, where variables are global.
  var names: Names?
  /// Whether the code being compiled is inside a loop of the current function.
  var isInLoop = false
  var isInFunction = false
  var isInStaticMethod = false
  /// The enclosing statement labels. `loopLabels` holds those attached to the next loop.
  var labels: [(name: String, number: Int)] = []
  var loopLabels: [Int] = []
  private var labelCount = 0
  /// The source ranges of the literals that may differ between statements of the same shape.
  private let dataRanges: [Range<Int>]
  /// The indexes in `literalRanges` that the compiled code reads at run time.
  private(set) var usedData: Set<Int> = []

  init(
    _ realm: Realm, _ text: UnsafeBufferPointer<UInt8>, textNumber: Int32, stack: StackMeter,
    dataRanges: [Range<Int>]
  ) {
    self.dataRanges = dataRanges
    self.realm = realm
    self.text = text
    self.textNumber = textNumber
    self.stack = stack
  }

  func place(_ range: Range<Int>) -> ScriptPlace {
    ScriptPlace(textNumber: textNumber, offset: Int32(clamping: range.lowerBound))
  }

  func checkDepth(_ range: Range<Int>) throws(Fault) {
    if stack.isExhausted {
      throw Fault(message: "Maximum call stack size exceeded", range: range, isTooDeep: true)
    }
  }

  /// The index of the parameterized literal at `range`; nil if it is not parameterized.
  func dataNumber(at range: Range<Int>) -> Int? {
    guard let number = dataRanges.firstIndex(where: { $0.lowerBound == range.lowerBound }) else {
      return nil
    }
    usedData.insert(number)
    return number
  }

  func newLabel(_ name: String) -> Int {
    labelCount += 1
    labels.append((name, labelCount))
    return labelCount
  }

  // Top-level scripts.

  /// Compiles a whole script. Its top-level declarations become globals.
  func script(_ block: Block) throws(Fault) -> (run: Execution, slotCount: Int) {
    try declareGlobals(block.statements)
    let functions = try functionDeclarations(block.statements)
    let body = try list(block.statements)
    return (functions.isEmpty ? body : Self.sequence(functions + [Step(run: body)]), layout.count)
  }

  private func declareGlobals(_ statements: [Statement]) throws(Fault) {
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
        throw Fault(message: "Identifier '\(name)' has already been declared", range: 0..<0)
      }
      // As in other REPLs, a variable from an earlier statement may be redeclared.
      let variable = realm.globals[name] ?? Realm.Variable(.absent)
      (variable.value, variable.isConstant, variable.textNumber) = (.absent, isConstant, textNumber)
      realm.globals[name] = variable
    }
  }

  // Block scoping.

  /// Compiles a block with its own lexical declarations.
  func block(_ block: Block) throws(Fault) -> Execution {
    try inOwnNames(
      lexical: Declarations.lexical(in: block.statements),
      functions: Declarations.functions(in: block.statements), hasFunctions: block.hasFunctions
    ) { () throws(Fault) in
      let functions = try functionDeclarations(block.statements)
      let body = try list(block.statements)
      return functions.isEmpty ? body : Self.sequence(functions + [Step(run: body)])
    }
  }

  /// Compiles code in a new lexical scope. A run-time scope is allocated only if closures may
  /// capture its variables per iteration.
  func inOwnNames(
    lexical: [(name: String, isConstant: Bool)], functions: [FunctionSyntax], hasFunctions: Bool,
    isFresh: Bool = false, _ compile: () throws(Fault) -> Execution
  ) throws(Fault) -> Execution {
    if lexical.isEmpty, functions.isEmpty { return try compile() }
    let (outerNames, outerLayout) = (names, layout)
    defer { (names, layout) = (outerNames, outerLayout) }
    let isOwnScope = hasFunctions && (isInLoop || isFresh)
    let own = try openNames(lexical: lexical, functions: functions, isOwnScope: isOwnScope)
    let body = guarded(try compile(), own)
    guard isOwnScope else { return body }
    let count = layout.count
    return { scope throws(ScriptFault) in
      let inner = Scope(count: count, parent: scope, realm: scope.realm)
      defer { inner.releaseOwnFunctions() }
      return try body(inner)
    }
  }

  /// Opens a lexical scope with these declarations. The caller restores ``names`` and ``layout``.
  func openNames(
    lexical: [(name: String, isConstant: Bool)], functions: [FunctionSyntax], isOwnScope: Bool
  ) throws(Fault) -> Names {
    if isOwnScope { layout = Layout(parent: layout, isFunction: false) }
    let own = Names(parent: names)
    names = own
    try declare(lexical, in: own)
    for function in functions { own.declare(function.name, Binding(layout)) }
    return own
  }

  func declare(_ lexical: [(name: String, isConstant: Bool)], in own: Names) throws(Fault) {
    for (name, isConstant) in lexical {
      if own.bindings[name] != nil {
        throw Fault(message: "Identifier '\(name)' has already been declared", range: 0..<0)
      }
      own.declare(name, Binding(layout, isConstant: isConstant, isDeclared: false))
    }
  }

  /// Wraps `body` to mark as uninitialized the variables that need a temporal dead zone check.
  func guarded(_ body: @escaping Execution, _ own: Names) -> Execution {
    let slots = own.all.filter(\.isReadEarly).map(\.slot)
    if slots.isEmpty { return body }
    return { scope throws(ScriptFault) in
      for slot in slots { scope.values[slot] = .absent }
      return try body(scope)
    }
  }

  /// Compiles hoisted function declarations, which run before the block's first statement.
  func functionDeclarations(_ statements: [Statement]) throws(Fault) -> [Step] {
    var result: [Step] = []
    for function in Declarations.functions(in: statements) {
      let value = try self.function(function)
      let assign = try assignment(to: function.name, function.range, isDeclaration: true)
      result.append(
        Step { scope throws(ScriptFault) in
          try assign(scope, try value(scope))
          return .normal
        })
    }
    return result
  }

  func list(_ statements: [Statement]) throws(Fault) -> Execution {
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
      return { scope throws(ScriptFault) in
        let end = try first(scope)
        guard case .normal = end else { return end }
        return try second(scope)
      }
    default:
      return { scope throws(ScriptFault) in
        for part in parts {
          let end = try part.run(scope)
          guard case .normal = end else { return end }
        }
        return .normal
      }
    }
  }
}
