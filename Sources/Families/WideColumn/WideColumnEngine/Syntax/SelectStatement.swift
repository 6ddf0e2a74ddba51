import EngineAPI

/// `SELECT … FROM …`
struct SelectStatement: Equatable, Sendable {
  /// The selection clause.
  enum Selection: Equatable, Sendable {
    /// `SELECT *`
    case all
    case items([SelectItem])
  }

  struct Ordering: Equatable, Sendable {
    var column: Identifier
    var isDescending: Bool
    /// The vector after `ANN OF`.
    var nearestTo: Term?
  }

  var isJSON: Bool
  var isDistinct: Bool
  var selection: Selection
  var table: QualifiedName
  var relations: [Relation]
  var groupBy: [Identifier]
  var orderBy: [Ordering]
  var perPartitionLimit: Term?
  var limit: Term?
  var allowsFiltering: Bool
}

/// A selector with an optional alias.
struct SelectItem: Equatable, Sendable {
  var selector: Selector
  var alias: Identifier?
}

/// An expression that computes one result column.
struct Selector: Equatable, Sendable {
  indirect enum Kind: Equatable, Sendable {
    case column(Identifier)
    /// A constant, a bind marker, or a collection of them.
    case term(Term)
    /// `count(*)` and `count(1)`
    case countRows
    case writeTime(Identifier)
    case timeToLive(Identifier)
    case cast(Selector, TypeName)
    case call(QualifiedName, [Selector])
    /// `u.field`
    case field(Selector, Identifier)
    /// `m['key']`
    case element(Selector, Term)
    /// A collection slice, `m['a'..'c']`. Either bound may be omitted.
    case slice(Selector, from: Term?, to: Term?)
    case list([Selector])
    /// A set literal, including the empty literal `{}`.
    case set([Selector])
    case map([MapEntry])
    case tuple([Selector])
    case userValue([FieldEntry])
    case hint(TypeName, Selector)
    case arithmetic(ArithmeticOperator, Selector, Selector)
    case negation(Selector)
  }

  struct MapEntry: Equatable, Sendable {
    var key: Selector
    var value: Selector
  }

  struct FieldEntry: Equatable, Sendable {
    var name: Identifier
    var value: Selector
  }

  var kind: Kind
  var span: SourceSpan
}
