/// A statement node with its start offset.
struct Statement {
  var kind: Kind
  var start: Int
  /// An offset at or after the end of the statement.
  var end = Int.max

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
  /// `var`, which is function-scoped.
  case hoisted
}

/// A statement list with its own lexical scope.
struct Block {
  var statements: [Statement]
  /// Whether the block defines functions, which may capture its variables.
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
  /// nil if the loop assigns to existing targets instead of declaring variables.
  var kind: VariableKind?
  var pattern: Pattern
  var isOf: Bool
  var isAsynchronous: Bool
  var values: Expression
  var body: Statement
  var hasFunctions: Bool
}

struct Catch {
  var pattern: Pattern?
  var block: Block
}

struct SwitchCase {
  /// nil for the `default` case.
  var value: Expression?
  var statements: [Statement]
}

/// The syntax tree of a function, arrow function, method or constructor.
final class FunctionSyntax {
  enum Form {
    /// An ordinary function, which has its own `this`.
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
  /// The expression body of an arrow function without braces.
  let result: Expression?
  /// The offsets of its own `await` and `yield` keywords, in ascending order.
  let suspensionOffsets: [Int]
  let range: Range<Int>

  init(
    name: String, form: Form, isAsynchronous: Bool = false, isGenerator: Bool = false,
    parameters: [Pattern] = [], rest: Pattern? = nil, body: Block, result: Expression? = nil,
    suspensionOffsets: [Int] = [], range: Range<Int>
  ) {
    self.name = name
    self.form = form
    self.isAsynchronous = isAsynchronous
    self.isGenerator = isGenerator
    self.parameters = parameters
    self.rest = rest
    self.body = body
    self.result = result
    self.suspensionOffsets = suspensionOffsets
    self.range = range
  }
}

/// The syntax tree of a class definition.
final class ClassSyntax {
  struct Member {
    var isStatic: Bool
    var key: ObjectPart.Key
    var value: Value

    var isStaticInitializer: Bool {
      switch value {
      case .field, .staticBlock: isStatic
      case .method, .getter, .setter: false
      }
    }
  }

  enum Value {
    case method(FunctionSyntax)
    case getter(FunctionSyntax)
    case setter(FunctionSyntax)
    /// A field initializer, wrapped in a method so that `this` is the new object.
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
