/// A statement, and where it begins.
struct Statement {
  var kind: Kind
  var start: Int

  var isExpression: Bool { if case .expression = kind { true } else { false } }

  indirect enum Kind {
    case empty
    case expression(Expression)
    case variables(VariableKind, [(pattern: Pattern, value: Expression?)])
    case function(FunctionSyntax)
    case classDefinition(ClassSyntax)
    case block(Block)
    case condition(Expression, Statement, Statement?)
    case whileLoop(Expression, Statement)
    case doLoop(Statement, Expression)
    case forLoop(ForLoop)
    case forEach(ForEach)
    case returning(Expression?)
    case breaking(label: String?)
    case continuing(label: String?)
    case throwing(Expression)
    case trying(Block, Catch?, finally: Block?)
    case switching(Expression, [SwitchCase], Block)
    case labelled(String, Statement)
  }
}

enum VariableKind {
  case variable, constant
  /// `var`: of the whole function.
  case hoisted
}

/// Statements with names of their own.
struct Block {
  var statements: [Statement]
  /// Functions are made in it, which may keep its names.
  var hasFunctions: Bool
}

/// `for (a; b; c)`.
struct ForLoop {
  var start: Statement?
  var condition: Expression?
  var step: Expression?
  var body: Statement
  var hasFunctions: Bool
}

/// `for (x of y)` and `for (x in y)`.
struct ForEach {
  /// nil: the pattern's places are there already.
  var kind: VariableKind?
  var pattern: Pattern
  var isOf: Bool
  var values: Expression
  var body: Statement
  var hasFunctions: Bool
}

struct Catch {
  var pattern: Pattern?
  var block: Block
}

struct SwitchCase {
  /// nil is `default`.
  var value: Expression?
  var statements: [Statement]
}

/// A function of any form.
final class FunctionSyntax {
  enum Form {
    /// With a `this` of its own.
    case plain
    case arrow, method
    case constructor(isDerived: Bool)
  }

  let name: String
  let form: Form
  let isAsynchronous: Bool
  let isGenerator: Bool
  let parameters: [Pattern]
  let rest: Pattern?
  let body: Block
  /// What an arrow function without braces gives.
  let result: Expression?
  let range: Range<Int>

  init(
    name: String, form: Form, isAsynchronous: Bool = false, isGenerator: Bool = false,
    parameters: [Pattern] = [], rest: Pattern? = nil, body: Block, result: Expression? = nil,
    range: Range<Int>
  ) {
    self.name = name
    self.form = form
    self.isAsynchronous = isAsynchronous
    self.isGenerator = isGenerator
    self.parameters = parameters
    self.rest = rest
    self.body = body
    self.result = result
    self.range = range
  }
}

/// A class.
final class ClassSyntax {
  struct Member {
    var isStatic: Bool
    var key: ObjectPart.Key
    var value: Value
  }

  enum Value {
    case method(FunctionSyntax)
    case getter(FunctionSyntax)
    case setter(FunctionSyntax)
    /// A field's first value, as the body of a method, so that `this` is the new object.
    case field(FunctionSyntax?)
    case staticBlock(FunctionSyntax)
  }

  let name: String?
  let parent: Expression?
  let constructor: FunctionSyntax?
  let members: [Member]
  let range: Range<Int>

  init(
    name: String?, parent: Expression?, constructor: FunctionSyntax?, members: [Member],
    range: Range<Int>
  ) {
    self.name = name
    self.parent = parent
    self.constructor = constructor
    self.members = members
    self.range = range
  }
}
