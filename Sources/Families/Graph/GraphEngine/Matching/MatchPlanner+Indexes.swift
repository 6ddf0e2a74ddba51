import EngineAPI

/// Finds the conditions that an index can serve.
extension MatchPlanner {
  struct FoundSeek {
    enum Operation { case equal, oneOf, prefix, compared(Comparison.Operator) }

    var index: Int
    /// The position, among the pattern's conditions, of the one that this seek serves.
    var condition: Int
    var key: String
    var operation: Operation
    var value: Expression
  }

  /// Whether all variables of an expression are bound at this point of the plan.
  func isBound(_ expression: Expression) -> Bool {
    let slots = expression.freeVariables.compactMap { graph.scope[$0]?.slot }
    let known = Set(knownNodes.map { graph.nodes[$0].slot })
    return slots.allSatisfy { known.contains($0) || !graph.newSlots.contains($0) }
  }

  /// An index seek for one of the node's property conditions, preferring equality.
  func seek(for node: Int) -> FoundSeek? {
    let seeks = seeks(for: node)
    return seeks.first { if case .equal = $0.operation { true } else { false } } ?? seeks.first
  }

  func seeks(for node: Int) -> [FoundSeek] {
    guard choices.usesIndexes else { return [] }
    let labels = graph.nodes[node].labels.flatMap(\.required)
    var seeks: [FoundSeek] = []
    for (conditionIndex, condition) in graph.conditions.enumerated() {
      guard let (key, operation, value) = test(condition.expression, of: graph.nodes[node].name),
        isBound(value)
      else { continue }
      for label in labels {
        guard let index = store.index(onLabel: label, key: key) else { continue }
        seeks.append(
          FoundSeek(
            index: index, condition: conditionIndex, key: key, operation: operation, value: value))
      }
    }
    return seeks
  }

  /// Decomposes a predicate such as `n.key = value` into its key, operation and value.
  func test(_ expression: Expression, of variable: String)
    -> (key: String, FoundSeek.Operation, Expression)?
  {
    func key(_ expression: Expression) -> String? {
      expression.variableProperty.flatMap { $0.variable == variable ? $0.key : nil }
    }
    switch expression.kind {
    case .comparison(let left, let others) where others.count == 1 && others[0].operation == .equal:
      if let key = key(left) { return (key, .equal, others[0].right) }
      return key(others[0].right).map { ($0, .equal, left) }
    case .comparison:
      return limits(in: expression, of: variable).first.map {
        ($0.key, .compared($0.operation), $0.value)
      }
    case .binary(.isIn, let left, let right): return key(left).map { ($0, .oneOf, right) }
    case .binary(.startsWith, let left, let right): return key(left).map { ($0, .prefix, right) }
    case .binary(.or, let left, let right):
      guard expression.isRepeatable, let first = list(allowedBy: left, of: variable),
        let second = list(allowedBy: right, of: variable), first.key.isSameName(as: second.key)
      else { return nil }
      return (
        first.key, .oneOf, Expression(first.values.joined(second.values), at: expression.span)
      )
    default: return nil
    }
  }

  /// The values that an equality, an IN, or an OR of those allows for a property, as a list.
  private func list(allowedBy expression: Expression, of variable: String)
    -> (key: String, values: Expression)?
  {
    switch test(expression, of: variable) {
    case (let key, .equal, let value)?: (key, Expression(.list([value]), at: value.span))
    case (let key, .oneOf, let values)?: (key, values)
    default: nil
    }
  }

  /// The inequalities of a comparison as `variable.key < value`, where the value is known.
  private func limits(in expression: Expression, of variable: String)
    -> [(key: String, operation: Comparison.Operator, value: Expression)]
  {
    guard case .comparison(let first, let others) = expression.kind else { return [] }
    var limits: [(key: String, operation: Comparison.Operator, value: Expression)] = []
    for (left, other) in zip([first] + others.map(\.right), others)
    where other.operation != .equal && other.operation != .unequal {
      for (side, operation, value) in [
        (left, other.operation, other.right), (other.right, other.operation.flipped, left),
      ] {
        guard let property = side.variableProperty, property.variable == variable, isBound(value),
          value.isRepeatable
        else { continue }
        limits.append((property.key, operation, value))
      }
    }
    return limits
  }

  /// The estimated number of entries that a seek finds.
  func estimate(of seek: FoundSeek) -> Double {
    let count = Double(statistics.count(of: .entries(seek.index)))
    let perValue = count / max(1, Double(statistics.count(of: .values(seek.index))))
    switch seek.operation {
    case .equal: return perValue
    case .oneOf: return min(count, perValue * seek.value.estimatedLength)
    case .prefix, .compared: return count * graph.conditions[seek.condition].expression.selectivity
    }
  }

  /// Compiles a seek for the node or the relationship named `variable`.
  func compiled(_ found: FoundSeek, on variable: String) throws(EngineError) -> IndexSeek {
    var seek = try bounds(of: found, on: variable)
    seek.isCorrelated = !found.value.freeVariables.isEmpty
    return seek
  }

  private func bounds(of found: FoundSeek, on variable: String) throws(EngineError) -> IndexSeek {
    let value = try compile(found.value, graph.scope)
    let name = store.indexes[found.index].definition.labels[0] + "(" + found.key + ")"
    switch found.operation {
    case .equal: return IndexSeek(index: found.index, bounds: .equal(value), words: name + " = …")
    case .oneOf: return IndexSeek(index: found.index, bounds: .oneOf(value), words: name + " IN …")
    case .prefix:
      return IndexSeek(index: found.index, bounds: .prefix(value), words: name + " STARTS WITH …")
    case .compared(let operation):
      var (lower, upper): (IndexSeek.Bound?, IndexSeek.Bound?)
      for condition in graph.conditions {
        for limit in limits(in: condition.expression, of: variable)
        where limit.key.isSameName(as: found.key) {
          let bound = IndexSeek.Bound(
            value: try compile(limit.value, graph.scope),
            isInclusive: limit.operation == .greaterOrEqual || limit.operation == .lessOrEqual)
          let isLower = limit.operation == .greater || limit.operation == .greaterOrEqual
          if isLower { lower = lower ?? bound } else { upper = upper ?? bound }
        }
      }
      return IndexSeek(
        index: found.index, bounds: .range(lower: lower, upper: upper),
        words: name + " \(operation.rawValue) …")
    }
  }
}

extension Expression {
  /// The elements of two lists, where a null list has none.
  fileprivate func joined(_ other: Expression) -> Kind {
    if case .list(let first) = kind, case .list(let second) = other.kind {
      return .list(first + second)
    }
    func orEmpty(_ list: Expression) -> Expression {
      let arguments = [list, Expression(.list([]), at: list.span)]
      return Expression(.function("coalesce", arguments, isDistinct: false), at: list.span)
    }
    return .binary(.add, orEmpty(self), orEmpty(other))
  }
}
