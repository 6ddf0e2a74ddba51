/// An expression, and where it stands.
final class Expression {
  let kind: Kind
  /// In UTF-8 offsets of the script.
  let range: Range<Int>

  init(_ kind: Kind, _ range: Range<Int>) {
    self.kind = kind
    self.range = range
  }

  enum Kind {
    case number(Double)
    case bigInteger(String)
    case string(String)
    case boolean(Bool)
    case null
    /// Texts between the values of a template: one more than these.
    case template([String], [Expression])
    case taggedTemplate(Expression, texts: [String?], raw: [String], [Expression])
    case regularExpression(pattern: String, flags: String)
    case name(String)
    case this
    case newTarget
    /// nil is a hole.
    case array([Expression?])
    case object([ObjectPart])
    /// An array or object of constants, in the host's own form.
    case data(any DeferredProperties, isArray: Bool)
    case function(FunctionSyntax)
    case classDefinition(ClassSyntax)
    case prefix(ScriptSign, Expression)
    case typeOf(Expression)
    case void(Expression)
    case delete(Expression)
    /// `++` or `--`.
    case step(Double, isPrefix: Bool, Expression)
    /// Operators of one rank, from left to right: never nested by their number.
    case infix(Expression, [(sign: Operator, Expression)])
    case logical(Expression, [(sign: ScriptSign, Expression)])
    case assign(Pattern, Expression)
    case update(ScriptSign, Expression, Expression)
    case conditional(Expression, Expression, Expression)
    case call(Expression, [Expression], isOptional: Bool)
    case superCall([Expression])
    case new(Expression, [Expression])
    case member(Expression, String, isOptional: Bool)
    case element(Expression, Expression, isOptional: Bool)
    case privateMember(Expression, String)
    case superMember(Expression)
    /// Where `?.` leads to if there is nothing.
    case chain(Expression)
    case sequence([Expression])
    case spread(Expression)
    case awaiting(Expression)
    case yield(Expression?, isDelegating: Bool)
    /// `a = 1` in `{a = 1}`: a pattern's default, an error anywhere else.
    case defaulted(String, Expression)
    /// In its own parentheses, so it is no pattern.
    case enclosed(Expression)
  }

  /// An operator between two values.
  enum Operator {
    case sign(ScriptSign)
    case isInstance, isIn
  }
}

/// One part of an object literal.
struct ObjectPart {
  enum Key {
    case name(String)
    case computed(Expression)
    case privateName(String)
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

/// What takes a value apart: a name, a place, or a structure of them.
indirect enum Pattern {
  case name(String, Range<Int>)
  /// A member or element that exists.
  case place(Expression)
  case array([Pattern?], rest: Pattern?, Range<Int>)
  case object([(key: ObjectPart.Key, Pattern)], rest: Pattern?, Range<Int>)
  case defaulted(Pattern, Expression)

  /// The names that it declares.
  func collectNames(into names: inout [String]) {
    switch self {
    case .name(let name, _): names.append(name)
    case .place: break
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
