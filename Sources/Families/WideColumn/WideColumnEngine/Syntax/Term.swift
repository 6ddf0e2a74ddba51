import EngineAPI

/// A value expression in a statement: a constant, bind marker, call, literal or arithmetic
/// operation.
struct Term: Equatable, Sendable {
  indirect enum Kind: Equatable, Sendable {
    case null
    case constant(Constant)
    /// A bind marker, `?` or `:name`, with its zero-based index in the statement.
    case marker(index: Int, name: String?)
    case call(QualifiedName, [Term])
    case list([Term])
    /// A set literal. `{}` also parses as a set, and becomes an empty map where a map is expected.
    case set([Term])
    case map([MapEntry])
    case tuple([Term])
    case userValue([FieldEntry])
    /// A type hint: `(int) ?`.
    case hint(TypeName, Term)
    case arithmetic(ArithmeticOperator, Term, Term)
    case negation(Term)
  }

  /// One entry of a map literal.
  struct MapEntry: Equatable, Sendable {
    var key: Term
    var value: Term
  }

  /// One field of a user type literal.
  struct FieldEntry: Equatable, Sendable {
    var name: Identifier
    var value: Term
  }

  var kind: Kind
  var span: SourceSpan
}

/// A constant as written. Its type is inferred from the context.
struct Constant: Equatable, Sendable {
  enum Kind: Equatable, Sendable {
    case string, integer, uuid, float, boolean, hexadecimal, duration
  }

  var kind: Kind
  /// The source text, with the quotes removed if it is a string.
  var text: String
}

/// The arithmetic operators of Cassandra 4.0, from lowest to highest precedence.
enum ArithmeticOperator: String, Equatable, Sendable {
  case plus = "+"
  case minus = "-"
  case times = "*"
  case divide = "/"
  case remainder = "%"

  /// The name of Cassandra's function for the operator, for error messages.
  var functionName: String {
    switch self {
    case .plus: "_add"
    case .minus: "_substract"
    case .times: "_multiply"
    case .divide: "_divide"
    case .remainder: "_modulo"
    }
  }
}
