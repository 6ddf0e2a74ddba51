/// A plan as a tree of plain values with PostgreSQL's node types. EXPLAIN, `\view sql.plan`, `\view
/// sql.slow` and `\why` render it.
struct PlanTree: Equatable, Sendable {
  /// The planner's estimates for a node.
  struct Estimate: Equatable, Sendable {
    var startCost: Double
    var cost: Double
    var rows: Double
    var widthBytes: Int
  }

  /// A node's run-time measurements, summed over all loops.
  struct Actual: Equatable, Sendable {
    var loops: Int
    var rows: Int
    var startNanoseconds: Int64
    var nanoseconds: Int64
    /// The work of this node and its descendants.
    var work: WorkCounts
    /// The work of this node, excluding its descendants.
    var exclusiveWork: WorkCounts
    var buffers: BufferUsage
    var memorySizeBytes: Int
    var bucketCount: Int
  }

  /// What a sort would write to temporary files in PostgreSQL.
  struct Spill: Equatable, Sendable {
    var sizeBytes: Int
    /// The number of sorted runs, if each were as long as the first.
    var runCount: Int
    /// How often the rows are written: as runs, and by each merge but the last.
    var passCount: Int
    /// Whether the rows' estimated width stands in for their sizes.
    var isEstimate = false
  }

  /// A detail line below a node, such as `Filter: (a = 1)`.
  struct Detail: Equatable, Sendable {
    enum Value: Equatable, Sendable {
      case text(String)
      case list([String])
      case number(Double, decimals: Int)
    }

    var name: String
    var value: Value
    /// Whether only EXPLAIN VERBOSE shows this line.
    var isVerbose = false
  }

  /// A node's role in its parent: EXPLAIN's "Parent Relationship".
  enum Relationship: Equatable, Sendable {
    case outer, inner, member
    /// The value is the subplan's name: `SubPlan 1`, `InitPlan 1 (returns $0)` or `CTE t`.
    case subplan(String), initPlan(String)

    var name: String {
      switch self {
      case .outer: "Outer"
      case .inner: "Inner"
      case .member: "Member"
      case .subplan: "SubPlan"
      case .initPlan: "InitPlan"
      }
    }
  }

  /// PostgreSQL's name for the node type, such as `Hash Join`.
  var name: String
  /// The join type, such as `Left` or `Semi`; nil if the node is not a join.
  var joinKind: String?
  var strategy: String?
  var index: String?
  var isBackward: Bool
  var relation: String?
  var schema: String?
  var alias: String?
  var relationship: Relationship
  var estimate: Estimate
  /// Nil if the plan was not measured.
  var actual: Actual?
  var details: [Detail]
  var spill: Spill?
  /// The pages that PostgreSQL would write to temporary files for this node, and read again.
  var temporaryPageCount = 0
  /// The `Output` list of EXPLAIN VERBOSE.
  var outputs: [String]
  /// The node's conditions as text, for `\why` and the plan view.
  var conditionText: String
  var conditionCount: Int
  /// Whether a LIMIT or EXISTS above this node may stop it before its last row.
  var mayStopEarly = false
  var children: [PlanTree]

  /// Returns a copy with `mayStopEarly` set below nodes that may not read all of their input.
  func markingEarlyStops(_ isBelow: Bool = false) -> PlanTree {
    var copy = self
    switch relationship {
    case .subplan, .initPlan: copy.mayStopEarly = true
    case .outer, .inner, .member: copy.mayStopEarly = isBelow
    }
    let stops = copy.mayStopEarly || name == "Limit"
    copy.children = children.map { child in
      // Blocking nodes (sorts, hashes and aggregates) always read their whole input.
      let isWhole = ["Sort", "Hash", "HashAggregate", "Aggregate"].contains(name)
      return child.markingEarlyStops(stops && !isWhole)
    }
    return copy
  }

  /// This node and its descendants, in display order.
  var all: [PlanTree] { [self] + children.flatMap(\.all) }

  var totalTemporaryPageCount: Int {
    children.reduce(temporaryPageCount) { $0 + $1.totalTemporaryPageCount }
  }

  /// The start of the node's line, such as `Hash Left Join` or `Index Scan using i on t a`.
  func label(isVerbose: Bool = false) -> String {
    var text = name
    if let joinKind, joinKind != "Inner" {
      let isShort = name.hasSuffix(" Join")
      text = (isShort ? String(name.dropLast(5)) : name) + " \(joinKind) Join"
    }
    if let index {
      if isBackward { text += " Backward" }
      text += name == "Bitmap Index Scan" ? " on \(index)" : " using \(index)"
    }
    guard let relation, name != "Bitmap Index Scan" else { return text }
    text += " on " + (isVerbose ? schema.map { "\($0)." } ?? "" : "") + relation
    guard let alias, alias != relation else { return text }
    return text + " \(alias)"
  }
}

extension NodeDetail {
  /// All expressions that the node computes or tests, besides its outputs.
  var expressions: [BoundExpression] {
    filter + indexConditions + recheckConditions + hashConditions + mergeConditions + joinFilter
      + oneTimeFilter + indexOrder + sortKeys.map(\.expression) + groupKeys.flatMap { $0 }
  }
}
