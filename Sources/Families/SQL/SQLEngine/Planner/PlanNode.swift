import EngineAPI

/// A step of a physical plan: which operator runs there and over what, what EXPLAIN shows of it,
/// and what the planner expects.
///
/// A node holds no state of an execution: ``open(_:)`` makes one, so a node can run many times
/// (a correlated subquery) and inside of itself (recursion).
final class PlanNode {
  /// The numbers of the columns that it puts out, in order.
  let outputs: [ColumnID]
  /// What EXPLAIN shows of it: names, conditions, keys.
  var detail: NodeDetail
  let inputs: [PlanNode]
  /// The table that it reads.
  let scanned: ObjectID?
  /// What the planner expects of it.
  var facts = NodeFacts()
  /// Of an index scan: what a join takes it apart into.
  var reading: IndexReading?
  #if DEBUG
    /// What the nodes above rely on.
    var checks: [RowCheck] = []
  #endif
  private let operation: any PlanOperator

  /// - Parameter name: PostgreSQL's name of the node.
  init(
    _ name: String, _ outputs: [ColumnID], inputs: [PlanNode] = [], scanned: ObjectID? = nil,
    running operation: any PlanOperator
  ) {
    detail = NodeDetail(name)
    self.outputs = outputs
    self.inputs = inputs
    self.scanned = scanned
    self.operation = operation
    if let first = inputs.first {
      facts.rows = first.facts.rows
      facts.cost = inputs.reduce(0) { $0 + $1.facts.cost }
      facts.startCost = first.facts.startCost
    }
  }

  var projection: Projection? { operation as? Projection }

  /// As EXPLAIN shows it: `Seq Scan on t`.
  var label: String { detail.label }

  func source(ofColumnAt place: Int) -> JoinRuntimeFilter.Source? {
    operation.source(ofColumnAt: place)
  }

  /// The same for an expression over its rows, if that is a column.
  func source(of expression: any Evaluator) -> JoinRuntimeFilter.Source? {
    (expression as? ColumnEvaluator).flatMap { source(ofColumnAt: $0.index) }
  }

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    #if DEBUG
      return checks.reduce(try start(context)) { $1.checking($0, of: self, context) }
    #else
      return try start(context)
    #endif
  }

  private func start(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    guard let meter = context.meter else { return try operation.open(context) }
    return try meter.measuring(self, context) { () throws(EngineError) in
      try operation.open(context)
    }
  }
}

/// What the planner knows and expects of a node.
struct NodeFacts {
  /// Rows that it will put out.
  var rows: Double = 1000
  /// What comes before the first row, and all, in units of a page read in sequence.
  var startCost: Double = 0
  var cost: Double = 0
  /// The order in which rows come, as far as it is known.
  var order: [SortTerm] = []
  /// What is the same in all rows.
  var fixed: [BoundExpression] = []
}

/// What work costs, in units of a page read in sequence.
///
/// **Source:** PostgreSQL 15, `cost.h`: cpu_tuple_cost and its kin.
enum Cost {
  static let row = 0.01
  static let operation = 0.0025
  static let indexRow = 0.005
  static let page = 1.0
}
