import SQLSyntax

/// Identifies a plan column. IDs are unique within a statement.
typealias ColumnID = Int

/// An output column of a plan.
struct PlanColumn: Equatable, Sendable {
  var id: ColumnID
  var name: String
  var type: SQLType
}

/// A statement's relational operator tree, with all names, types and coercions resolved.
///
/// Plans refer to columns by ID, not by position, so a node can be moved or pruned without changing
/// its ancestors. An ID that no descendant produces is an outer reference.
indirect enum LogicalPlan: Sendable {
  /// One row without columns: SELECT without FROM.
  case single
  /// No rows: `WHERE false`.
  case nothing([ColumnID])
  case scan(TableScan)
  case values([ColumnID], rows: [[BoundExpression]])
  case functions(FunctionScan)
  case filter(LogicalPlan, BoundExpression)
  /// Computes the listed columns and drops all others.
  case project(LogicalPlan, [Computed])
  case join(JoinNode)
  case aggregate(AggregateNode)
  case window(LogicalPlan, [WindowCall])
  /// Expands set-returning calls in lockstep, and keeps the input's columns.
  case projectSet(LogicalPlan, [Computed])
  case sort(LogicalPlan, [SortTerm])
  case limit(LimitNode)
  /// Keeps the first row for each distinct value of the columns.
  case distinct(LogicalPlan, [ColumnID])
  case setOperation(SetOperationNode)
  /// Scans a common table expression's rows under new column IDs.
  case commonTable(index: Int, columns: [ColumnID])
  /// Defines common table expressions for a plan.
  case with([CommonTable], LogicalPlan)
  case lockRows(LogicalPlan, [RowLock])
  case modify(ModifyNode)

  /// An expression and the ID of its result column.
  struct Computed: Sendable {
    var id: ColumnID
    var expression: BoundExpression
  }
}

/// A scan of the table rows that are visible to the statement.
struct TableScan: Sendable {
  /// The attribute numbers of system columns, as in pg_attribute.
  enum System {
    static let ctid = -1
    static let xmin = -2
    static let cmin = -3
    static let xmax = -4
    static let cmax = -5
    static let tableoid = -6
    /// The row version's index, which UPDATE, DELETE and FOR UPDATE use to locate the row.
    static let version = -100
    /// A ``RowAddress``, which locates a row version in an inheritance or partition tree.
    static let address = -101
  }

  struct Output: Sendable {
    var id: ColumnID
    /// An index into the table's columns, or one of ``System``.
    var attribute: Int
  }

  var relation: ObjectID
  /// The table's alias in the statement, if any.
  var alias: String?
  var outputs: [Output]
  /// Whether child tables are scanned too.
  var includesChildren = false
}

/// Functions in FROM, evaluated in lockstep. Shorter results are padded with NULL.
struct FunctionScan: Sendable {
  struct Item: Sendable {
    var call: BoundExpression
    var outputs: [ColumnID]
    /// Whether the call returns a composite, which is expanded into columns.
    var isComposite: Bool
  }

  var items: [Item]
  var ordinality: ColumnID?
}

/// A join of two plans.
struct JoinNode: Sendable {
  enum Kind: Sendable { case inner, left, right, full, semi, anti }

  var kind: Kind
  var left: LogicalPlan
  var right: LogicalPlan
  var condition: BoundExpression?
  /// Whether the right side may reference columns of the left side.
  var isLateral = false
}

/// GROUP BY and aggregates.
struct AggregateNode: Sendable {
  var input: LogicalPlan
  var keys: [LogicalPlan.Computed]
  /// Indices into `keys`, a list for each grouping set; nil for one set of all keys.
  var sets: [[Int]]?
  var calls: [AggregateCall]
  /// GROUPING(…): indices into `keys`, most significant first.
  var groupings: [(id: ColumnID, keys: [Int])] = []
}

/// One sort key.
struct SortTerm: Sendable {
  var expression: BoundExpression
  var isDescending: Bool
  var nullsFirst: Bool
}

/// OFFSET and LIMIT.
struct LimitNode: Sendable {
  var input: LogicalPlan
  var count: BoundExpression?
  var offset: BoundExpression?
  /// The sort keys that define ties, for FETCH … WITH TIES.
  var ties: [SortTerm]?
  /// Whether the node limits nothing, and only encloses a view with `security_barrier`.
  var isSecurityBarrier = false
}

/// UNION, INTERSECT, EXCEPT.
struct SetOperationNode: Sendable {
  var kind: SetOperation.Kind
  var isAll: Bool
  var left: LogicalPlan
  var right: LogicalPlan
  var leftColumns: [ColumnID]
  var rightColumns: [ColumnID]
  var outputs: [ColumnID]
}

/// A common table expression.
struct CommonTable: Sendable {
  var index: Int
  var name: String
  var plan: LogicalPlan
  /// The plan's outputs in order.
  var columns: [ColumnID]
  var recursion: Recursion?
  /// Whether this is a data-modifying CTE, which runs to completion even if it is never read.
  var isModifying = false
  /// Whether the runs of a rule's action for all written rows read the same result.
  var isShared = false
  /// The types of ``columns``, if the plan may replace its only reference.
  var inlinedTypes: [SQLType]?

  /// The recursive term of WITH RECURSIVE.
  struct Recursion: Sendable {
    var step: LogicalPlan
    var columns: [ColumnID]
    /// True for UNION, false for UNION ALL.
    var isDistinct: Bool
  }
}

/// A row lock requested by FOR UPDATE, FOR SHARE or a similar clause.
struct RowLock: Sendable {
  var relation: ObjectID
  var version: ColumnID
  var strength: RowLockStrength
  var wait: LockingClause.Wait
  var joined = JoinedRows()
}

extension SortTerm {
  var keyTerm: KeyOrder.Term {
    KeyOrder.Term(
      type: expression.type.comparedAs, isDescending: isDescending, nullsFirst: nullsFirst)
  }
}
