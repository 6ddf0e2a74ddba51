/// An expression node with its source range.
final class Expression {
  /// The compiler rewrites the parts that precede an `await` or a `yield`.
  var kind: Kind
  /// UTF-8 offsets into the script.
  let range: Range<Int>

  init(_ kind: Kind, _ range: Range<Int>) {
    self.kind = kind
    self.range = range
  }

  func copy() -> Expression { Expression(kind, range) }

  enum Kind {
    case number(Double)
    case bigInteger(String)
    case string(String)
    case boolean(Bool)
    case null
    /// A template literal. It has one more string part than expressions.
    case template([String], [Expression])
    case taggedTemplate(Expression, texts: [String?], raw: [String], [Expression])
    case regularExpression(pattern: String, flags: String)
    case name(String)
    case this
    case newTarget
    /// An array literal. A nil element is a hole, as in `[1, , 3]`.
    case array([Expression?])
    case object([ObjectPart])
    /// A constant array or object literal, in the host's native representation.
    case data(any DeferredProperties, isArray: Bool)
    case function(FunctionSyntax)
    case classDefinition(ClassSyntax)
    case prefix(Punctuator, Expression)
    case typeOf(Expression)
    case void(Expression)
    case delete(Expression)
    /// `++` or `--`.
    case step(Double, isPrefix: Bool, Expression)
    /// Operators of equal precedence, left to right. The list is flat to limit tree depth.
    case infix(Expression, [(sign: Operator, Expression)])
    case logical(Expression, [(sign: Punctuator, Expression)])
    case assign(Pattern, Expression)
    case update(Punctuator, Expression, Expression)
    case conditional(Expression, Expression, Expression)
    case call(Expression, [Expression], isOptional: Bool)
    case superCall([Expression])
    case new(Expression, [Expression])
    case member(Expression, String, isOptional: Bool)
    case element(Expression, Expression, isOptional: Bool)
    case privateMember(Expression, String, isOptional: Bool)
    case superMember(Expression)
    /// An optional chain: the expression that `?.` short-circuits on null or undefined.
    case chain(Expression)
    case sequence([Expression])
    case spread(Expression)
    case awaiting(Expression)
    case yield(Expression?, isDelegating: Bool)
    /// `a = 1` in `{a = 1}`: a default value in a destructuring pattern, an error elsewhere.
    case defaulted(String, Expression)
    /// A parenthesized expression, which cannot be a destructuring pattern.
    case parenthesized(Expression)
    /// A part that has been evaluated already, with its `this` if it is called, and its text for
    /// error messages.
    case temporary(Binding, receiver: Binding?, text: String)
  }

  /// A binary operator.
  enum Operator {
    case sign(Punctuator)
    case isInstance, isIn
  }
}

/// One entry of an object literal.
struct ObjectPart {
  enum Key {
    case name(String)
    case computed(Expression)
    case privateName(String)

    var expression: Expression? { if case .computed(let key) = self { key } else { nil } }
  }

  enum Value {
    case value(Expression)
    case getter(FunctionSyntax)
    case setter(FunctionSyntax)
    /// `{a}`, or `{a = 1}` of a pattern.
    case shorthand(Expression)
    case spread(Expression)
  }

  var key: Key
  var value: Value
}

/// A binding or assignment target: a name, a property reference or a destructuring pattern.
indirect enum Pattern {
  case name(String, Range<Int>)
  /// A reference to an object member or array element.
  case reference(Expression)
  case array([Pattern?], rest: Pattern?, Range<Int>)
  case object([(key: ObjectPart.Key, Pattern)], rest: Pattern?, Range<Int>)
  case defaulted(Pattern, Expression)

  var range: Range<Int> {
    switch self {
    case .name(_, let range), .array(_, _, let range), .object(_, _, let range): range
    case .reference(let target): target.range
    case .defaulted(let inner, let initial): inner.range.lowerBound..<initial.range.upperBound
    }
  }

  /// Appends the names that the pattern binds.
  func collectNames(into names: inout [String]) {
    switch self {
    case .name(let name, _): names.append(name)
    case .reference: break
    case .array(let parts, let rest, _):
      for case .some(let part) in parts { part.collectNames(into: &names) }
      rest?.collectNames(into: &names)
    case .object(let parts, let rest, _):
      for part in parts { part.1.collectNames(into: &names) }
      rest?.collectNames(into: &names)
    case .defaulted(let part, _): part.collectNames(into: &names)
    }
  }
}
