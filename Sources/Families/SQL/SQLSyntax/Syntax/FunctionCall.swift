/// A function call, such as `f(a, b => 1)` or `count(*) FILTER (…) OVER w`, or special syntax that
/// is rewritten to one.
public struct FunctionCall: Equatable, Sendable {
  public var name: QualifiedName
  public var arguments: [Argument]
  /// True for `f(*)`.
  public var isStar = false
  /// True for `f(DISTINCT …)`.
  public var isDistinct = false
  /// Whether the last argument is marked VARIADIC, as in `f(a, VARIADIC b)`.
  public var isVariadic = false
  /// The sort keys of `f(… ORDER BY …)`, or of `f(…) WITHIN GROUP (ORDER BY …)` if
  /// ``isWithinGroup`` is set.
  public var orderBy: [SortKey] = []
  public var isWithinGroup = false
  public var filter: Expression?
  public var over: Window?
  /// Whether this is a `pg_catalog` function written with special syntax, such as `EXTRACT(… FROM
  /// …)` or `x AT TIME ZONE …`.
  public var isSpecialSyntax = false

  public init(_ name: QualifiedName, _ arguments: [Argument] = [], isSpecialSyntax: Bool = false) {
    self.name = name
    self.arguments = arguments
    self.isSpecialSyntax = isSpecialSyntax
  }

  /// A positional or named argument.
  public struct Argument: Equatable, Sendable {
    /// The parameter name in `name => value`, or nil for a positional argument.
    public var name: Identifier?
    public var value: Expression

    public init(name: Identifier? = nil, _ value: Expression) {
      self.name = name
      self.value = value
    }
  }

  /// The window in an OVER clause.
  public enum Window: Equatable, Sendable {
    /// `OVER w`, which uses the named window unchanged.
    case named(Identifier)
    /// `OVER (…)`.
    case specification(WindowSpecification)
  }
}

/// A window definition: `(base PARTITION BY … ORDER BY … frame)`.
public struct WindowSpecification: Equatable, Sendable {
  /// The name of an existing window that this one extends.
  public var base: Identifier?
  public var partitionBy: [Expression] = []
  public var orderBy: [SortKey] = []
  /// The frame clause, or nil for the default frame, from the first row through the current row's
  /// last peer.
  public var frame: WindowFrame?
  public var span: SyntaxSpan = .none

  public init() {}
}

/// A window frame clause, such as `ROWS BETWEEN … AND … EXCLUDE …`.
public struct WindowFrame: Equatable, Sendable {
  public var mode: Mode
  public var start: Bound
  /// The frame end. Defaults to CURRENT ROW if there is no BETWEEN.
  public var end: Bound
  public var hasBetween: Bool
  public var exclusion: Exclusion
  public var span: SyntaxSpan = .none

  /// The frame mode: ROWS, RANGE or GROUPS.
  public enum Mode: Equatable, Sendable { case rows, range, groups }

  /// The start or end of a window frame.
  public enum Bound: Equatable, Sendable {
    case unboundedPreceding, unboundedFollowing, currentRow
    case preceding(Expression)
    case following(Expression)
  }

  /// The EXCLUDE option of a window frame.
  public enum Exclusion: Equatable, Sendable { case none, currentRow, group, ties }
}

/// One ORDER BY key.
public struct SortKey: Equatable, Sendable {
  public var expression: Expression
  public var direction: Direction
  public var nulls: Nulls

  public init(
    _ expression: Expression, direction: Direction = .unspecified, nulls: Nulls = .unspecified
  ) {
    self.expression = expression
    self.direction = direction
    self.nulls = nulls
  }

  /// The sort direction.
  public enum Direction: Equatable, Sendable {
    /// No direction was given, which means ascending.
    case unspecified
    case ascending, descending
    /// An explicit ordering operator, such as `USING >`.
    case using(OperatorName)
  }

  /// The NULLS FIRST or NULLS LAST option.
  public enum Nulls: Equatable, Sendable {
    /// The default: nulls sort last in ascending order and first in descending order.
    case unspecified
    case first, last
  }
}

/// An XML function with special syntax. It is parsed only so that it can be rejected by name as
/// unsupported.
public struct XMLExpression: Equatable, Sendable {
  /// The function name, such as `xmlelement`, `xmlforest` or `xmlparse`.
  public var name: String
  public var arguments: [Expression]
  public var attributes: [FunctionCall.Argument]
  /// Names and keywords in the call, such as the element or processing instruction name, `DOCUMENT`
  /// or `CONTENT`.
  public var words: [String]
  public var type: TypeName?
}
