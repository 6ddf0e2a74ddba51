/// The compile-time slot layout of one ``Scope``.
final class ScopeLayout {
  let parent: ScopeLayout?
  /// Whether this is a function's scope, with its own `this` and `arguments`.
  let isFunction: Bool
  /// The number of slots. Slot 0 holds `this`.
  private(set) var count = 1
  var slots = SpecialSlots()

  init(parent: ScopeLayout?, isFunction: Bool) {
    self.parent = parent
    self.isFunction = isFunction
  }

  func addSlot() -> Int {
    defer { count += 1 }
    return count
  }
}

/// A variable's compile-time information.
final class Binding {
  let layout: ScopeLayout
  let slot: Int
  let isConstant: Bool
  /// Whether the declaration has been compiled, so that later references need no initialization
  /// check.
  var isDeclared: Bool
  /// Whether a reference precedes the declaration, and so needs a temporal dead zone check.
  var isReadEarly = false

  init(_ layout: ScopeLayout, isConstant: Bool = false, isDeclared: Bool = true) {
    self.layout = layout
    self.isConstant = isConstant
    self.isDeclared = isDeclared
    slot = layout.addSlot()
  }
}

/// The symbol table of one lexical scope.
final class SymbolTable {
  let parent: SymbolTable?
  private(set) var bindings: [String: Binding] = [:]
  /// The bindings, in declaration order.
  private(set) var all: [Binding] = []

  init(parent: SymbolTable?) { self.parent = parent }

  func declare(_ name: String, _ binding: Binding) {
    bindings[name] = binding
    all.append(binding)
  }

  func binding(of name: String) -> Binding? {
    var names: SymbolTable? = self
    while let current = names {
      if let found = current.bindings[name] { return found }
      names = current.parent
    }
    return nil
  }
}

/// Collects the declarations in statements, for hoisting.
enum Declarations {
  /// The names that a block declares directly with `let`, `const` or `class`.
  static func lexical(in statements: [Statement]) -> [(name: String, isConstant: Bool)] {
    var result: [(name: String, isConstant: Bool)] = []
    for statement in statements {
      switch statement.kind {
      case .variables(let kind, let variables) where kind != .hoisted:
        var names: [String] = []
        for variable in variables { variable.pattern.collectNames(into: &names) }
        result += names.map { ($0, kind == .constant) }
      case .classDefinition(let definition):
        if let name = definition.name { result.append((name, false)) }
      default: break
      }
    }
    return result
  }

  static func functions(in statements: [Statement]) -> [FunctionSyntax] {
    statements.compactMap { if case .function(let function) = $0.kind { function } else { nil } }
  }

  /// Collects the names declared with `var`, including those in nested blocks and loops.
  static func hoisted(in statements: [Statement], into names: inout [String]) {
    for statement in statements { hoisted(in: statement, into: &names) }
  }

  private static func hoisted(in statement: Statement, into names: inout [String]) {
    switch statement.kind {
    case .variables(.hoisted, let variables):
      for variable in variables { variable.pattern.collectNames(into: &names) }
    case .block(let block): hoisted(in: block.statements, into: &names)
    case .condition(_, let first, let second):
      hoisted(in: first, into: &names)
      if let second { hoisted(in: second, into: &names) }
    case .whileLoop(_, let body), .doLoop(let body, _), .labelled(_, let body):
      hoisted(in: body, into: &names)
    case .forLoop(let loop):
      if let start = loop.start { hoisted(in: start, into: &names) }
      hoisted(in: loop.body, into: &names)
    case .forEach(let loop):
      if loop.kind == .hoisted { loop.pattern.collectNames(into: &names) }
      hoisted(in: loop.body, into: &names)
    case .trying(let block, let handler, let finally):
      hoisted(in: block.statements, into: &names)
      if let handler { hoisted(in: handler.block.statements, into: &names) }
      if let finally { hoisted(in: finally.statements, into: &names) }
    case .switching(_, _, let all): hoisted(in: all.statements, into: &names)
    default: break
    }
  }
}
