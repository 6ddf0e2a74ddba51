/// The parsed body of a PL/pgSQL function.
///
///     [#option]
///     [<<label>>] [DECLARE …] BEGIN … [EXCEPTION …] END
///
/// **Source:** PostgreSQL 15, `pl_gram.y`; manual, chapter 43.
public struct PLpgSQLFunction: Equatable, Sendable {
  public var block: PLpgSQLBlock
  /// The `#variable_conflict` option, or nil for the default, `error`.
  public var conflict: Conflict?
  /// The number of expressions in the body. Each `PLpgSQLExpression.number` is less than this.
  public var expressionCount: Int

  /// How to resolve a name that matches both a column and a variable.
  public enum Conflict: Equatable, Sendable { case error, useVariable, useColumn }
}

/// `DECLARE … BEGIN … EXCEPTION … END`.
public struct PLpgSQLBlock: Equatable, Sendable {
  public var label: Identifier?
  public var declarations: [PLpgSQLDeclaration] = []
  public var statements: [PLpgSQLStatement] = []
  /// The exception handlers. Empty if there is no EXCEPTION clause.
  public var handlers: [Handler] = []

  /// `WHEN condition OR … THEN …`.
  public struct Handler: Equatable, Sendable {
    public var conditions: [Condition]
    public var statements: [PLpgSQLStatement]
  }

  /// An error condition that a handler catches, by name or by SQLSTATE.
  public enum Condition: Equatable, Sendable {
    case named(Identifier)
    case state(String)
  }
}

/// One declaration in a DECLARE section.
public struct PLpgSQLDeclaration: Equatable, Sendable {
  public var name: Identifier
  public var kind: Kind
  public var line: Int

  /// The kind of declaration: variable, alias or cursor.
  public enum Kind: Equatable, Sendable {
    case variable(Variable)
    /// `ALIAS FOR name` or `ALIAS FOR $1`.
    case alias([Identifier])
    case cursor(Cursor)
  }

  /// `name CONSTANT type NOT NULL := value`.
  public struct Variable: Equatable, Sendable {
    public var type: VariableType
    public var collation: QualifiedName?
    public var isConstant = false
    public var isNotNull = false
    public var initial: PLpgSQLExpression?
  }

  /// The type of a variable.
  public enum VariableType: Equatable, Sendable {
    case named(TypeName)
    /// `variable%TYPE`, `table.column%TYPE`.
    case like([Identifier], isArray: Bool)
    /// `table%ROWTYPE`.
    case row(QualifiedName)
  }

  /// `name CURSOR (parameters) FOR query`.
  public struct Cursor: Equatable, Sendable {
    public var parameters: [Parameter]
    public var query: PLpgSQLExpression
    public var isScrollable: Bool?

    /// A parameter of a bound cursor.
    public struct Parameter: Equatable, Sendable {
      public var name: Identifier
      public var type: TypeName
    }
  }
}

/// A SQL expression or query embedded in a PL/pgSQL body.
public struct PLpgSQLExpression: Equatable, Sendable {
  /// The source text, reported as the `query` field of errors.
  public var text: String
  /// The parsed text. An expression is wrapped in a SELECT.
  public var statement: Statement
  /// The expression's index within the function, under which the engine caches its compiled form.
  public var number: Int
}

/// An assignment target: a variable, or a field, element or slice of one.
public struct PLpgSQLTarget: Equatable, Sendable {
  /// `variable`, `block.variable`, `record.field`.
  public var path: [Identifier]
  /// The subscripts and the field selections that follow them, in order.
  public var parts: [Part] = []

  public init(path: [Identifier]) { self.path = path }

  /// A subscript `[i]`, a slice `[a:b]`, or a `.field` after a subscript.
  public enum Part: Equatable, Sendable {
    case element(PLpgSQLExpression)
    case slice(PLpgSQLExpression?, PLpgSQLExpression?)
    case field(Identifier)
  }
}
