import EngineAPI
import SQLSyntax

/// What the choice of a plan may also depend on: the sizes and placement of tables, and the values
/// of constant expressions.
protocol PlanningContext: BindingContext {
  var catalogVersion: Int { get }
  var writePlans: WritePlanCache { get }
  /// Nil outside a router.
  var shardMap: (any ShardMap)? { get }
  func placement(of table: Relation) -> Placement?
  func shardKey(of table: Relation) -> Placement.Key?
  /// The first of the columns by which a table could be sharded.
  func firstSafeShardKey(of candidates: [Int], in table: Relation) -> Int?
  func estimatedDatabase(of heap: ObjectID) -> Database
  /// For sampling a table.
  func visibility() -> Visibility
  /// For evaluating constants, and conditions on a column's statistics.
  func plainContext(_ parameters: [SQLValue]) -> ExecutionContext
}

extension PlanningContext {
  func plainContext() -> ExecutionContext { plainContext([]) }

  /// A planner for standalone expressions, such as defaults and checks.
  func plainPlanner() -> Planner { Planner(session: self, needed: [], columnTypes: [:]) }

  /// Evaluates an expression that references no columns.
  func evaluate(_ expression: BoundExpression, parameters: [SQLValue] = []) throws(EngineError)
    -> SQLValue
  {
    let evaluator = try ExpressionCompiler([], plainPlanner()).compile(expression)
    return try evaluator.evaluate(.single, plainContext(parameters))[0]
  }

  func estimatedHeap(of table: ObjectID) -> Heap? {
    catalog.objects[table]?.storageID.flatMap { estimatedDatabase(of: $0).heaps[$0] }
  }
}
