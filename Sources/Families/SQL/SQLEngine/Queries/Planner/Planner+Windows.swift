import EngineAPI

/// Plans window functions.
extension Planner {
  /// - Parameter conditions: those that the caller applies to the result.
  func planWindow(
    _ logical: LogicalPlan, _ calls: [WindowCall], _ wanted: RequiredOrdering? = nil,
    _ conditions: [BoundExpression] = []
  ) throws(EngineError) -> PlanNode {
    let first = subplans.count
    let whole = try plan(logical)
    let terms = calls.last?.sortTerms ?? []
    let cost = whole.facts.cost + (terms.isEmpty ? 0 : settings.sort(rows: whole.facts.rows).total)
    let stop = conditions.lazy.compactMap { RunCondition($0, calls) }.first
    var sorted: PlanNode?
    if calls.allSatisfy({ $0.canStream && $0.sharesOrder(with: calls[0]) }) {
      var own = RequiredOrdering(terms: terms, isLimited: stop != nil)
      if let wanted, wanted.terms.isSatisfied(by: terms, fixed: []) {
        (own.rowLimit, own.isLimited) = (wanted.rowLimit, true)
      }
      if case .int(let count)? = stop.flatMap({ constant($0.bound) }) {
        own.rowLimit = min(own.rowLimit ?? .infinity, Double(max(1, count)))
      }
      sorted = try replannedInOrder(logical, own, below: cost, subplansFrom: first)
    }
    let input = sorted ?? whole
    let compiler = ExpressionCompiler(input.outputs, self)
    var compiled: [CompiledWindow] = []
    for call in calls { compiled.append(try CompiledWindow(call, compiler)) }
    for call in calls { columnOrigins[call.id] = .window(call) }
    var operation: any PlanOperator = WindowAggregation(input: input, windows: compiled)
    if sorted != nil {
      var bound: (window: Int, bound: any Evaluator)?
      if let stop { bound = (stop.window, try ExpressionCompiler([], self).compile(stop.bound)) }
      operation = SortedWindowAggregation(input: input, windows: compiled, runCondition: bound)
    }
    let result = PlanNode(
      "WindowAgg", input.outputs + calls.map(\.id), inputs: [input], running: operation)
    if sorted == nil {
      result.facts = NodeFacts(rows: input.facts.rows, startCost: cost, cost: cost)
    } else {
      result.facts.order = terms
      result.detail.runConditions = stop.map { [$0.condition] } ?? []
    }
    return result
  }
}

/// An upper bound on a rank, such as `row_number() OVER (…) <= 20`, which ends the window's input.
///
/// **Source:** PostgreSQL 15, `find_window_run_conditions`.
private struct RunCondition {
  let condition: BoundExpression
  let window: Int
  let bound: BoundExpression

  init?(_ condition: BoundExpression, _ calls: [WindowCall]) {
    guard case .call(let call) = condition, call.isOperator, call.routineID == nil,
      call.arguments.count == 2
    else { return nil }
    let side = call.arguments[0].isFixed ? 1 : 0
    let bound = call.arguments[1 - side]
    guard (side == 0 ? ["<", "<=", "="] : [">", ">=", "="]).contains(call.name),
      bound.isFixed, bound.isRepeatable, [TypeID.int2, .int4, .int8].contains(bound.type.id),
      let window = calls.firstIndex(where: { call.arguments[side].isColumn($0.id) }),
      calls[window].partitionBy.isEmpty, case .native(let function) = calls[window].function,
      function == .rowNumber || function == .rank || function == .denseRank
    else { return nil }
    (self.condition, self.window, self.bound) = (condition, window, bound)
  }
}

extension WindowCall {
  fileprivate var sortTerms: [SortTerm] { partitionBy.map(SortTerm.init(ascending:)) + orderBy }

  /// Whether a ``SortedWindowAggregation`` can return some of its values before the input ends.
  fileprivate var canStream: Bool {
    if case .aggregate(let definition) = function, definition.routine != nil { return false }
    let needsAll = lookahead == .partition || lookahead == .peers && orderBy.isEmpty
    return (!needsAll || !partitionBy.isEmpty)
      && LogicalPlan.window(.single, [self]).expressions.allSatisfy(\.isRepeatable)
  }
}
