import EngineAPI

/// A node of a physical plan: its operator, its inputs, its EXPLAIN description and its estimates.
///
/// A node has no execution state; ``open(_:)`` creates it. A node can therefore run many times (in
/// a correlated subquery) and reentrantly (in a recursive query).
final class PlanNode {
  /// The IDs of the output columns, in order.
  let outputs: [ColumnID]
  /// The names, conditions and keys that EXPLAIN shows.
  var detail: NodeDetail
  let inputs: [PlanNode]
  /// The table that the node scans, if any.
  let scanned: ObjectID?
  /// The planner's estimates for the node.
  var facts = NodeFacts()
  /// For an index scan, the components that a join needs for batched lookups.
  var reading: IndexReading?
  /// For a partition's scan, a test of whether this execution can skip it.
  var isPruned: ((ExecutionContext) throws(EngineError) -> Bool)?
  #if DEBUG
    /// Debug checks of the row properties that parent nodes rely on.
    var checks: [RowCheck] = []
  #endif
  private let operation: any PlanOperator
  /// The operator, if it can run row by row.
  let rowOperator: (any RowOperator)?
  let canPush: Bool

  /// - Parameter name: PostgreSQL's name for the node type.
  init(
    _ name: String, _ outputs: [ColumnID], inputs: [PlanNode] = [], scanned: ObjectID? = nil,
    running operation: any PlanOperator
  ) {
    detail = NodeDetail(name)
    self.outputs = outputs
    self.inputs = inputs
    self.scanned = scanned
    self.operation = operation
    rowOperator = operation.rowOperator
    canPush = rowOperator != nil
    if let first = inputs.first {
      facts.rows = first.facts.rows
      facts.cost = inputs.reduce(0) { $0 + $1.facts.cost }
      facts.startCost = first.facts.startCost
    }
  }

  var gather: Gather? { operation as? Gather }
  var projection: Projection? { operation as? Projection }
  var lossyScan: LossyIndexScan? { operation as? LossyIndexScan }

  var isIndexScan: Bool { operation is IndexScan || operation is IndexOnlyScan }

  /// The node's EXPLAIN label, such as `Seq Scan on t`.
  var label: String { detail.label }

  func source(ofColumnAt position: Int) -> JoinRuntimeFilter.Source? {
    operation.source(ofColumnAt: position)
  }

  /// The runtime filter source for an expression over the node's rows; nil unless it is a plain
  /// column.
  func source(of expression: any Evaluator) -> JoinRuntimeFilter.Source? {
    (expression as? ColumnEvaluator).flatMap { source(ofColumnAt: $0.index) }
  }

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    #if DEBUG
      let (rows, checkers) = (try start(context), checks.map { $0.checker(of: self, context) })
      return BatchStream { () throws(EngineError) in
        guard let batch = try rows.next() else { return nil }
        for check in checkers { try check(batch) }
        return batch
      }
    #else
      return try start(context)
    #endif
  }

  private func start(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    if try isPruned?(context) == true { return .empty }
    guard let meter = context.meter else { return try operation.open(context) }
    return try meter.measuring(self, context) { () throws(EngineError) in
      try operation.open(context)
    }
  }

  /// This node and its descendants.
  var subtree: [PlanNode] { [self] + inputs.flatMap(\.subtree) }

  func positions(of columns: [PlanColumn]) throws(EngineError) -> [Int] {
    try columns.map { (column) throws(EngineError) in
      if let position = outputs.firstIndex(of: column.id) { return position }
      throw .internalError("the plan lost the column \(column.name)")
    }
  }
}

/// A node's estimated rows and costs, and the known properties of its output.
struct NodeFacts {
  /// The estimated number of output rows.
  var rows: Double = 1000
  /// The startup cost, before the first row. Costs are in units of one sequential page read.
  var startCost: Double = 0
  var cost: Double = 0
  /// The known sort order of the output.
  var order: [SortTerm] = []
  /// Expressions that are constant across the output rows.
  var fixed: [BoundExpression] = []
}

/// Cost constants, in units of one sequential page read.
///
/// **Source:** PostgreSQL 15, `cost.h`: cpu_tuple_cost and related constants.
enum Cost {
  static let row = 0.01
  static let operation = 0.0025
  static let indexRow = 0.005
  static let page = 1.0
}
