import EngineAPI
import SQLSyntax

/// DISTINCT and set operations.
extension Planner {
  func planDistinct(_ source: PlanNode, _ columns: [ColumnID]) throws(EngineError)
    -> PlanNode
  {
    let keys = columns.map { BoundExpression.column($0, SQLType(type(of: $0))) }
    var input = source
    var isSorted = groupOrder(keys, of: input) != nil
    if !isSorted, !settings.allowsHashAggregate, !keys.isEmpty {
      input = try planSort(input, keys.map(SortTerm.init(ascending:)))
      isSorted = true
    }
    let positions = columns.compactMap { input.outputs.firstIndex(of: $0) }
    let operation = Distinct(
      input: input, columnIndexes: positions, types: positions.map { type(of: input.outputs[$0]) })
    let result = PlanNode(
      isSorted ? "Unique" : "HashAggregate", input.outputs, inputs: [input], running: operation)
    if !isSorted { result.detail.groupKeys = [keys] }
    result.facts.rows = distinctCount(keys, among: input.facts.rows)
    result.facts.cost =
      input.facts.cost + input.facts.rows * settings.operation * Double(keys.count)
    if !isSorted { result.facts.cost += PlannerSettings.penalty(settings.allowsHashAggregate) }
    result.facts.startCost = isSorted ? input.facts.startCost : input.facts.cost
    return result
  }

  /// A column's type, for comparing its values.
  func type(of id: ColumnID) -> TypeID { columnTypes[id] ?? .unknown }

  func planSetOperation(_ node: SetOperationNode, isPulled: Bool) throws(EngineError) -> PlanNode {
    var inputs: [PlanNode] = []
    var positions: [[Int]] = []
    let members = members(of: node)
    for member in members {
      pullsRows = isPulled && node.kind == .union && node.isAll
      let input = try plan(member.plan)
      let found = member.columns.compactMap { input.outputs.firstIndex(of: $0) }
      guard found.count == node.outputs.count else {
        throw .internalError("a set operation lost a column")
      }
      inputs.append(input)
      positions.append(found)
    }
    let result = PlanNode(
      Self.name(of: node), node.outputs, inputs: inputs,
      running: operation(of: node, inputs, positions))
    for (output, column) in zip(node.outputs, members[0].columns) {
      columnOrigins[output] = columnOrigins[output] ?? columnOrigins[column]
    }
    if node.kind == .union {
      if !node.isAll {
        result.detail.groupKeys = [node.outputs.map { .column($0, SQLType(type(of: $0))) }]
      }
      result.facts.rows = inputs.reduce(0) { $0 + $1.facts.rows }
    }
    return result
  }

  /// The inputs of a set operation. Nested UNIONs are flattened if the outer one removes duplicates
  /// or both are UNION ALL.
  func members(of node: SetOperationNode) -> [(plan: LogicalPlan, columns: [ColumnID])] {
    [(node.left, node.leftColumns), (node.right, node.rightColumns)].flatMap { plan, columns in
      guard node.kind == .union, case .setOperation(let inner) = plan, inner.kind == .union,
        inner.isAll || !node.isAll
      else { return [(plan, columns)] }
      let positions = columns.compactMap { inner.outputs.firstIndex(of: $0) }
      return members(of: inner).map { member in (member.plan, positions.map { member.columns[$0] })
      }
    }
  }

  private func operation(of node: SetOperationNode, _ inputs: [PlanNode], _ positions: [[Int]])
    -> any PlanOperator
  {
    let types = node.leftColumns.map { type(of: $0) }
    guard node.kind != .union else {
      let rows = Append(inputs: inputs, columnIndexes: positions)
      return node.isAll ? rows : Union(rows: rows, types: types)
    }
    return HashSetOperation(
      left: (inputs[0], positions[0]), right: (inputs[1], positions[1]), types: types,
      isExcept: node.kind == .except, isAll: node.isAll)
  }

  private static func name(of node: SetOperationNode) -> String {
    let all = node.isAll ? " All" : ""
    switch node.kind {
    case .union: return "Append"
    case .intersect: return "HashSetOp Intersect\(all)"
    case .except: return "HashSetOp Except\(all)"
    }
  }
}
