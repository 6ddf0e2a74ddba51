/// A plan node's description for EXPLAIN: its names, conditions and keys, but not its costs or
/// measurements.
///
/// Expressions refer to columns by ID, and ``ColumnOrigin`` gives each ID a name. Each condition
/// has only one role: an index condition is not repeated in ``filter``.
///
/// Two nodes that PostgreSQL lacks are folded into their input for display. `Project` computes
/// columns, and becomes the input's output list. `Filter` evaluates conditions that could not be
/// pushed down, and its ``filter`` is shown on the input.
struct NodeDetail: Sendable {
  /// PostgreSQL's name for the node type, such as `Index Scan`, `Hash Join` or `HashAggregate`.
  var name: String
  /// The table, function or CTE that the node scans.
  var target: Target?
  /// The index that the node scans.
  var index: IndexName?
  /// The join type; nil if the node is not a join.
  var join: JoinNode.Kind?

  /// EXPLAIN's `Filter`: conditions evaluated on each row of a scan, group or result.
  var filter: [BoundExpression] = []
  /// The conditions shown as `Index Cond`.
  var indexConditions: [BoundExpression] = []
  /// `Order By` of a vector index scan.
  var indexOrder: [BoundExpression] = []
  /// The `Recheck Cond` of a bitmap heap scan.
  var recheckConditions: [BoundExpression] = []
  /// The `Hash Cond` of a hash join.
  var hashConditions: [BoundExpression] = []
  /// The `Merge Cond` of a merge join.
  var mergeConditions: [BoundExpression] = []
  /// EXPLAIN's `Join Filter`: the remaining conditions, evaluated on each pair of rows.
  var joinFilter: [BoundExpression] = []
  /// The conditions shown as `One-Time Filter`.
  var oneTimeFilter: [BoundExpression] = []
  /// The `Run Condition` of a window, which ends its input.
  var runConditions: [BoundExpression] = []
  /// The `Sort Key` of a sort or merge.
  var sortKeys: [SortTerm] = []
  /// For an incremental sort's `Presorted Key`, the number of ``sortKeys`` that the input is sorted
  /// by.
  var presortedCount = 0
  /// EXPLAIN's `Group Key`: one list for each grouping set.
  var groupKeys: [[BoundExpression]] = []
  /// For a WITH node, the CTEs that its inputs define, in order.
  var commonTables: [CommonTableName] = []
  /// Whether each input runs once, as an `InitPlan`.
  var hasInitialInputs = false
  /// Whether a sort under a LIMIT keeps only the top rows (`top-N heapsort`).
  var isTopN = false

  /// The scanned relation and its alias.
  struct Target: Sendable {
    var relation: ObjectID?
    /// The relation's actual name.
    var name: String
    /// The alias in the statement; equal to ``name`` if there is none.
    var alias: String
    /// The table's columns in this statement; nil unless the node scans a table.
    var scan: TableScan?
  }

  /// A CTE. A recursive CTE has a second input for its recursive term.
  struct CommonTableName: Sendable {
    var name: String
    var isRecursive: Bool
  }

  /// An index and its scan direction.
  struct IndexName: Sendable {
    var id: ObjectID
    var name: String
    var isBackward = false
  }

  init(_ name: String) { self.name = name }

  /// The start of the node's EXPLAIN line, such as `Index Scan Backward using i on t a`.
  var label: String {
    var text = name
    if let join, join != .inner {
      // PostgreSQL writes `Hash Left Join`, but `Nested Loop Left Join`.
      let isShort = name.hasSuffix(" Join")
      text = (isShort ? String(name.dropLast(5)) : name) + join.label
    }
    if let index {
      if index.isBackward { text += " Backward" }
      text += name.hasPrefix("Bitmap") ? " on \(index.name)" : " using \(index.name)"
    }
    guard let target else { return text }
    text += " on \(target.name)"
    return target.alias == target.name ? text : text + " \(target.alias)"
  }
}

/// The source of a plan column, which determines how EXPLAIN prints it.
enum ColumnOrigin: Sendable {
  /// A column of a FROM item.
  case table(alias: String, name: String)
  case expression(BoundExpression)
  case aggregate(AggregateCall)
  case window(WindowCall)
}

/// A planned subquery in an expression: a `SubPlan`, or an `InitPlan` if it is uncorrelated.
struct SubplanNode {
  /// Identifies the subquery: the same object as its ``BoundSubquery/plan``.
  var query: PlanBox
  var node: PlanNode
  var kind: BoundSubquery.Kind
  /// Whether the subquery runs only once, as an `InitPlan`.
  var isInitial: Bool
  /// Whether the subquery's results are stored in a hash table (`hashed SubPlan`).
  var isHashed: Bool
}
