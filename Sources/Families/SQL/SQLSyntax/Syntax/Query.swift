/// A complete query with its outer clauses: `WITH … SELECT … ORDER BY … LIMIT … FOR UPDATE`.
public struct Query: Equatable, Sendable {
  public var with: WithClause?
  public var body: QueryBody
  public var orderBy: [SortKey] = []
  public var limit: LimitClause?
  public var offset: Expression?
  public var locking: [LockingClause] = []
  public var span: SyntaxSpan

  public init(_ body: QueryBody, with: WithClause? = nil, span: SyntaxSpan = .none) {
    self.body = body
    self.with = with
    self.span = span
  }
}

/// The part of a query that produces rows: SELECT, VALUES, a set operation or a nested query.
public indirect enum QueryBody: Equatable, Sendable {
  /// A SELECT. `TABLE t` is parsed as `SELECT * FROM t`.
  case select(SelectCore)
  /// A VALUES list. The binder, not the parser, checks that all rows have the same length.
  case values([[Expression]])
  case setOperation(SetOperation)
  /// A parenthesized query with its own WITH, ORDER BY, LIMIT or locking clause.
  case nested(Query)
}

/// A set operation on two queries, such as `left UNION ALL right`.
public struct SetOperation: Equatable, Sendable {
  public var kind: Kind
  public var isAll: Bool
  public var left: QueryBody
  public var right: QueryBody
  /// The span of the UNION, INTERSECT or EXCEPT keyword.
  public var span: SyntaxSpan

  /// The set operator.
  public enum Kind: Equatable, Sendable { case union, intersect, except }
}

/// `SELECT … FROM … WHERE … GROUP BY … HAVING … WINDOW …`.
public struct SelectCore: Equatable, Sendable {
  public var distinct: Distinct = .all
  /// The select list, which may be empty.
  public var items: [SelectItem] = []
  public var into: IntoClause?
  public var from: [TableExpression] = []
  public var filter: Expression?
  public var groupBy: GroupByClause?
  public var having: Expression?
  public var windows: [NamedWindow] = []
  public var span: SyntaxSpan = .none

  public init() {}

  /// The ALL, DISTINCT or DISTINCT ON option of SELECT.
  public enum Distinct: Equatable, Sendable {
    case all
    case distinct
    /// `DISTINCT ON (…)`.
    case on([Expression])
  }
}

/// One item of a select list or RETURNING list.
public struct SelectItem: Equatable, Sendable {
  /// The output expression, which may be ``Expression/Kind/star(_:)`` or
  /// ``Expression/Kind/fields(_:)``.
  public var expression: Expression
  public var alias: Identifier?

  public init(_ expression: Expression, alias: Identifier? = nil) {
    self.expression = expression
    self.alias = alias
  }
}

/// `INTO [TEMP] [TABLE] t`.
public struct IntoClause: Equatable, Sendable {
  public var name: QualifiedName
  public var persistence: Persistence
}

/// A GROUP BY clause.
public struct GroupByClause: Equatable, Sendable {
  public var elements: [GroupingElement]
  /// True for `GROUP BY DISTINCT`.
  public var isDistinct: Bool
}

/// One item of a GROUP BY clause.
public indirect enum GroupingElement: Equatable, Sendable {
  case expression(Expression)
  /// The empty grouping set, `()`.
  case empty
  /// ROLLUP. Each element is an expression or a row of expressions, as in `ROLLUP (a, (b, c))`.
  case rollup([Expression])
  case cube([Expression])
  case sets([GroupingElement])
}

/// `WINDOW w AS (…)`.
public struct NamedWindow: Equatable, Sendable {
  public var name: Identifier
  public var specification: WindowSpecification
}

/// `LIMIT n`, `FETCH FIRST n ROWS WITH TIES`.
public struct LimitClause: Equatable, Sendable {
  /// The maximum number of rows, or nil for `LIMIT ALL`.
  public var count: Expression?
  public var withTies: Bool
}

/// `FOR UPDATE OF t NOWAIT`.
public struct LockingClause: Equatable, Sendable {
  public var strength: Strength
  /// The tables after OF. Empty means all tables in the query.
  public var tables: [QualifiedName]
  public var wait: Wait
  public var span: SyntaxSpan

  /// The row lock strength, from FOR KEY SHARE to FOR UPDATE.
  public enum Strength: Equatable, Sendable { case keyShare, share, noKeyUpdate, update }

  /// The wait policy when another transaction has locked a row.
  public enum Wait: Equatable, Sendable { case block, skipLocked, noWait }
}

/// `WITH [RECURSIVE] …`.
public struct WithClause: Equatable, Sendable {
  public var isRecursive: Bool
  public var items: [CommonTableExpression]
  public var span: SyntaxSpan

  public init(isRecursive: Bool, items: [CommonTableExpression], span: SyntaxSpan = .none) {
    self.isRecursive = isRecursive
    self.items = items
    self.span = span
  }
}

/// `name (columns) AS [NOT MATERIALIZED] (statement) SEARCH … CYCLE …`.
public struct CommonTableExpression: Equatable, Sendable {
  public var name: Identifier
  public var columns: [Identifier]
  /// Whether `[NOT] MATERIALIZED` was specified. If nil, the planner decides.
  public var isMaterialized: Bool?
  /// The body of the CTE: a query, INSERT, UPDATE or DELETE.
  public var statement: Statement
  public var search: SearchClause?
  public var cycle: CycleClause?
  public var span: SyntaxSpan

  public init(
    name: Identifier, columns: [Identifier], statement: Statement,
    isMaterialized: Bool? = nil, span: SyntaxSpan = .none
  ) {
    self.name = name
    self.columns = columns
    self.isMaterialized = isMaterialized
    self.statement = statement
    self.span = span
  }
}

/// `SEARCH DEPTH FIRST BY a, b SET c`.
public struct SearchClause: Equatable, Sendable {
  public var isBreadthFirst: Bool
  public var columns: [Identifier]
  public var sequenceColumn: Identifier
  public var span: SyntaxSpan
}

/// `CYCLE a, b SET mark TO x DEFAULT y USING path`.
public struct CycleClause: Equatable, Sendable {
  public var columns: [Identifier]
  public var markColumn: Identifier
  /// The value after TO, which marks a cycle. Defaults to `true`.
  public var markValue: Expression
  /// The value after DEFAULT, used when there is no cycle. Defaults to `false`.
  public var markDefault: Expression
  public var pathColumn: Identifier
  public var span: SyntaxSpan
}
