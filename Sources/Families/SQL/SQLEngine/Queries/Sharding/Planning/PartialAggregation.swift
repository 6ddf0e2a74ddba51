import EngineAPI
import SQLSyntax

/// Splits an aggregation into a step on each shard and one in the router.
///
///     count(x)            sum of the shards' counts
///     avg(x)              sum of their sums / sum of their counts
///     count(DISTINCT x)   the shards also group by x, and the router counts
///
/// **Source:** Gray et al., "Data Cube" (1997), on distributive and algebraic aggregates.
struct PartialAggregation {
  /// The aggregates that also combine their own results.
  private static let distributive: Set<String> = [
    "min", "max", "bool_and", "bool_or", "every", "bit_and", "bit_or", "bit_xor",
  ]

  private let planner: Planner
  private let binder: Binder
  private var partial = AggregateNode(input: .single, keys: [], calls: [])
  private var final: AggregateNode
  private var results: [LogicalPlan.Computed] = []

  var plan: LogicalPlan { .project(.aggregate(final), results) }

  /// - Returns: nil if the router needs the rows themselves.
  init?(_ node: AggregateNode, _ planner: Planner) throws(EngineError) {
    (self.planner, binder, final) = (planner, Binder(session: planner.session), node)
    let rows = ShardFragment(node.input, planner)
    guard let keys = rows.result?.keys else { return nil }
    final.calls = []
    final.keys = node.keys.map { .init(id: $0.id, expression: grouping(by: $0.expression)) }
    results =
      node.keys.map { .init(id: $0.id, expression: .column($0.id, $0.expression.type)) }
      + node.groupings.map { .init(id: $0.id, expression: .column($0.id, .int4)) }
    // No two shards have the same shard key, so their distinct keys can be counted separately.
    func isSplit(_ call: AggregateCall) -> Bool {
      node.sets == nil && call.arguments.contains { rows.pushdown.key($0, in: keys) != nil }
    }
    let regroups = node.calls.contains { $0.isDistinct && !isSplit($0) }
    for call in node.calls {
      guard case .normal = call.definition.kind, !call.definition.runsRoutines,
        let value = call.isDistinct && regroups ? regrouped(call) : try combined(call)
      else { return nil }
      results.append(.init(id: call.id, expression: value))
    }
    partial.input = node.input
    guard var fragment = ShardFragment(firstStep: partial, planner) else { return nil }
    fragment.product = "partial aggregates"
    final.input = planner.reference(to: .step(fragment), fragment.plan.outputs)
  }

  private mutating func grouping(by expression: BoundExpression) -> BoundExpression {
    if let known = partial.keys.first(where: { $0.expression.matches(expression) }) {
      return .column(known.id, expression.type)
    }
    partial.keys.append(.init(id: planner.newColumn(), expression: expression))
    return .column(partial.keys[partial.keys.count - 1].id, expression.type)
  }

  private mutating func regrouped(_ call: AggregateCall) -> BoundExpression? {
    // FILTER may guard an argument that fails.
    guard call.filter == nil || !call.arguments.contains(where: \.mayFail) else { return nil }
    var call = call
    call.map { grouping(by: $0) }
    return add(call, to: \.final)
  }

  private mutating func combined(_ call: AggregateCall) throws(EngineError) -> BoundExpression? {
    let type = call.types.result
    guard call.orderBy.isEmpty else { return nil }
    switch call.name {
    case "count": return .coalesce([try total(of: call), .constant(.int(0), .int8)], .int8)
    case "sum" where type.id < .firstBundled: return try total(of: call)
    case "avg" where [.numeric, .float8, .interval].contains(type.id):
      let argument = type.id == .float8 ? Self.cast(call.arguments[0], type) : call.arguments[0]
      var (sum, count) = (try aggregate("sum", argument), try aggregate("count", argument))
      (sum.filter, sum.isDistinct) = (call.filter, call.isDistinct)
      (count.filter, count.isDistinct) = (call.filter, call.isDistinct)
      // Without rows the sum is NULL, so nothing is divided by zero.
      return try binder.calls.resolveOperator(
        "/", Self.cast(try total(of: sum), type), try total(of: count), at: .none)
    case let name where Self.distributive.contains(name):
      var second = call
      second.arguments = [add(call, to: \.partial)]
      (second.filter, second.isDistinct) = (nil, false)
      return add(second, to: \.final)
    default: return nil
    }
  }

  /// The sum of the shards' results.
  private mutating func total(of call: AggregateCall) throws(EngineError) -> BoundExpression {
    let part = add(call, to: \.partial)
    return Self.cast(add(try aggregate("sum", part), to: \.final), call.types.result)
  }

  private mutating func add(_ call: AggregateCall, to step: WritableKeyPath<Self, AggregateNode>)
    -> BoundExpression
  {
    var call = call
    call.id = planner.newColumn()
    self[keyPath: step].calls.append(call)
    return .column(call.id, call.types.result)
  }

  private func aggregate(_ name: String, _ argument: BoundExpression) throws(EngineError)
    -> AggregateCall
  {
    let candidates = binder.session.catalog.system.functions(named: name)
    let found = try binder.calls.resolve(name, candidates, [argument], at: .none)
    guard case .aggregate(let definition) = found.definition.implementation else {
      throw .internalError("\(name) is no aggregate")
    }
    return AggregateCall(
      id: 0, name: name, definition: definition, types: found.call.types,
      arguments: found.call.arguments, directArguments: [], isDistinct: false, orderBy: [])
  }

  private static func cast(_ value: BoundExpression, _ type: SQLType) -> BoundExpression {
    value.type.id == type.id ? value : .cast(value, to: type, isExplicit: false)
  }
}
