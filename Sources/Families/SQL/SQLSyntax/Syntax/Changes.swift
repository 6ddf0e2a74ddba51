/// `INSERT INTO t (…) … ON CONFLICT … RETURNING …`.
public struct InsertStatement: Equatable, Sendable {
  public var with: WithClause?
  public var table: QualifiedName
  public var alias: Identifier?
  /// The target columns. Empty means all columns, in table order.
  public var columns: [AssignmentTarget] = []
  public var overriding: Overriding?
  public var source: Source
  public var onConflict: OnConflict?
  public var returning: [SelectItem] = []

  /// The `OVERRIDING USER VALUE` or `OVERRIDING SYSTEM VALUE` clause.
  public enum Overriding: Equatable, Sendable { case user, system }

  /// The source of the inserted rows.
  public enum Source: Equatable, Sendable {
    case defaultValues
    /// `VALUES …` or any other query. `DEFAULT` is allowed as a value.
    case query(Query)
  }

  /// An ON CONFLICT clause.
  public struct OnConflict: Equatable, Sendable {
    /// The conflict target, or nil to handle any conflict.
    public var target: Target?
    public var action: Action
    public var span: SyntaxSpan

    /// The conflict target: the columns of a unique index, or a named constraint.
    public enum Target: Equatable, Sendable {
      /// Index columns with an optional predicate, such as `(a, lower(b)) WHERE …`.
      case index([IndexElement], filter: Expression?)
      case constraint(Identifier)
    }

    /// The conflict action: DO NOTHING or DO UPDATE.
    public enum Action: Equatable, Sendable {
      case nothing
      case update([Assignment], filter: Expression?)
    }
  }
}

/// The target of an assignment, such as `a`, `a[1]` or `a.field`.
public struct AssignmentTarget: Equatable, Sendable {
  public var column: Identifier
  public var path: [Step] = []

  /// One field selection or subscript applied to the target column.
  public enum Step: Equatable, Sendable {
    case field(Identifier)
    case subscripted(Expression.Subscript)
  }

  public var span: SyntaxSpan { column.span }
}

/// One assignment in a SET clause.
public enum Assignment: Equatable, Sendable {
  /// `a = value`; the value may be DEFAULT.
  case single(AssignmentTarget, Expression)
  /// A multiple-column assignment, such as `(a, b) = (1, 2)` or `(a, b) = (SELECT …)`. The parser
  /// accepts any expression as the source.
  case multiple([AssignmentTarget], Expression)
}

/// `UPDATE t SET … FROM … WHERE … RETURNING …`.
public struct UpdateStatement: Equatable, Sendable {
  public var with: WithClause?
  public var table: TableReference
  public var assignments: [Assignment]
  public var from: [TableExpression] = []
  /// The WHERE condition, which may be ``Expression/Kind/currentOf(_:)``.
  public var filter: Expression?
  public var returning: [SelectItem] = []
}

/// `DELETE FROM t USING … WHERE … RETURNING …`.
public struct DeleteStatement: Equatable, Sendable {
  public var with: WithClause?
  public var table: TableReference
  public var using: [TableExpression] = []
  /// The WHERE condition, which may be ``Expression/Kind/currentOf(_:)``.
  public var filter: Expression?
  public var returning: [SelectItem] = []
}

/// `MERGE INTO t USING s ON … WHEN …`.
public struct MergeStatement: Equatable, Sendable {
  public var with: WithClause?
  public var table: TableReference
  public var source: TableExpression
  public var condition: Expression
  public var branches: [Branch]

  /// One `WHEN [NOT] MATCHED` clause of MERGE.
  public struct Branch: Equatable, Sendable {
    public var isMatched: Bool
    public var filter: Expression?
    public var action: Action
    public var span: SyntaxSpan
  }

  /// The action of a WHEN clause in MERGE.
  public enum Action: Equatable, Sendable {
    case doNothing
    case delete
    case update([Assignment])
    /// The INSERT action. An empty `values` list means DEFAULT VALUES.
    case insert(
      columns: [AssignmentTarget], overriding: InsertStatement.Overriding?, values: [Expression])
  }
}

/// `COPY t (…) FROM STDIN WITH (…)`.
public struct CopyStatement: Equatable, Sendable {
  public var source: Source
  public var direction: Direction
  public var endpoint: Endpoint
  /// The COPY options. Legacy option syntax is converted to the current form.
  public var options: [OptionSetting] = []
  /// The WHERE condition of COPY FROM.
  public var filter: Expression?

  /// The table or query that COPY operates on.
  public enum Source: Equatable, Sendable {
    case table(QualifiedName, columns: [Identifier])
    /// A query, or a DML statement with RETURNING.
    case statement(Statement)
  }

  /// The direction of the copy: COPY FROM or COPY TO.
  public enum Direction: Equatable, Sendable { case from, to }

  /// The file, program or standard stream that COPY reads or writes.
  public enum Endpoint: Equatable, Sendable {
    /// STDIN or STDOUT.
    case standard
    case file(String)
    case program(String)
  }
}

/// `TRUNCATE t, ONLY u RESTART IDENTITY CASCADE`.
public struct TruncateStatement: Equatable, Sendable {
  public var tables: [TableReference]
  public var restartsIdentity: Bool
  public var behavior: DropBehavior?
}
