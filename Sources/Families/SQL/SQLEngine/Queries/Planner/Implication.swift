import EngineAPI

/// Proves that every row that satisfies a condition also satisfies a partial index's predicate.
///
/// A proof uses only constants, never parameters or settings, so it holds for a cached plan.
///
/// **Source:** PostgreSQL 15, `predicate_implied_by` in `predtest.c`.
struct Implication {
  /// The most steps of one proof. Nested ANDs and ORs can take exponential time.
  private static let stepCountMax = 20_000
  /// The types whose constants are compared by value.
  private static let orderedTypes: [TypeID] = [
    .bool, .int2, .int4, .int8, .numeric, .float4, .float8, .text, .varchar, .bpchar, .date,
    .timestamp, .timestamptz, .time, .interval, .uuid,
  ]

  private let session: any PlanningContext
  private var stepCount = 0

  init(_ session: any PlanningContext) { self.session = session }

  mutating func proves(_ goal: BoundExpression, from given: BoundExpression) -> Bool {
    stepCount += 1
    guard stepCount < Self.stepCountMax else { return false }
    if given.matches(goal) { return true }
    let (goal, given) = (Self.expanded(goal), Self.expanded(given))
    if case .and(let parts) = goal { return parts.allSatisfy { proves($0, from: given) } }
    if case .or(let parts) = given { return parts.allSatisfy { proves(goal, from: $0) } }
    if case .or(let parts) = goal, parts.contains(where: { proves($0, from: given) }) {
      return true
    }
    if case .and(let parts) = given { return parts.contains { proves(goal, from: $0) } }
    if case .isNull(let operand, isNegated: true) = goal {
      // For a row value, the predicate also tests each field.
      let isRow = operand.type.id == .record || session.typeCatalog.isRow(operand.type.id)
      return !isRow && Self.rejectsNull(given, in: operand.withoutRelabeling)
    }
    return comparison(given, implies: goal)
  }

  /// Spells out a short list: `a IN (1, 2)` becomes `a = 1 OR a = 2`.
  private static func expanded(_ condition: BoundExpression) -> BoundExpression {
    guard case .quantified(let list) = condition else { return condition }
    let elements: [BoundExpression]
    switch list.array {
    case .array(let parts, _, isNested: false): elements = parts
    case .constant(.array(let array), _):
      elements = array.elements.prefix(101).map { .constant($0, SQLType(array.elementType)) }
    default: return condition
    }
    guard (1...100).contains(elements.count) else { return condition }
    let parts: [BoundExpression] = elements.map { element in
      var call = list.call
      call.arguments = [list.left, element]
      return .call(call)
    }
    return list.isAll ? .and(parts) : .or(parts)
  }

  private static func rejectsNull(_ condition: BoundExpression, in operand: BoundExpression) -> Bool
  {
    func passesNull(_ expression: BoundExpression) -> Bool {
      if expression.matches(operand) { return true }
      switch expression {
      case .call(let call): return call.isStrict && call.arguments.contains(where: passesNull)
      case .cast(let inner, _, _), .not(let inner): return passesNull(inner)
      default: return false
      }
    }
    switch condition {
    case .quantified(let list): return !list.isAll && list.call.isStrict && passesNull(list.left)
    case .isTruth(let inner, .some, isNegated: false), .isNull(let inner, isNegated: true),
      .not(.isNull(let inner, isNegated: false)):
      return passesNull(inner)
    default: return passesNull(condition)
    }
  }

  private func comparison(_ given: BoundExpression, implies goal: BoundExpression) -> Bool {
    guard let known = KeyComparison(given, where: { !$0.isFixed }),
      let wanted = KeyComparison(goal, where: { !$0.isFixed }),
      known.operand.withoutRelabeling.matches(wanted.operand.withoutRelabeling),
      case let type = Self.comparedType(known, in: given),
      type == Self.comparedType(wanted, in: goal),
      let a = constant(of: known), let b = constant(of: wanted)
    else { return false }
    guard Self.orderedTypes.contains(known.operand.type.id) else {
      return known.symbol == wanted.symbol && a.isIdentical(to: b)
    }
    // With `b` at 0 and `a` at -2, 0 or 2, these points represent every position of the operand.
    let position = 2 * ValueOrder.compare(a, b, as: type).signum()
    return (-3...3).allSatisfy {
      !KeyComparison.holds(known.symbol, for: $0 - position)
        || KeyComparison.holds(wanted.symbol, for: $0)
    }
  }

  private static func comparedType(_ test: KeyComparison, in condition: BoundExpression) -> TypeID {
    guard case .call(let call) = condition, call.isComparison else { return .bool }
    return test.operand.type.collated(call.types.collation).comparedAs
  }

  private func constant(of test: KeyComparison) -> SQLValue? {
    guard let value = test.exactValue(as: test.operand.type.id),
      let known = session.immutableValue(of: value), !known.isNull
    else { return nil }
    return known
  }
}

extension PlanningContext {
  /// The value of an expression, if it is the same in every run of a plan.
  func immutableValue(of expression: BoundExpression) -> SQLValue? {
    if case .constant(let value, _) = expression { return value }
    let mayVary = expression.contains { part in
      switch part {
      case .constant, .array: false
      case .call(let call): call.volatility != .immutable
      case .cast(let operand, let type, _): !KeyEncoding.areKeyCompatible(operand.type.id, type.id)
      default: true
      }
    }
    return mayVary ? nil : plainPlanner().knownValue(expression)
  }

  /// Removes the arms of ORs that constants decide, as in `a = 7 OR 7 IS NULL`.
  func withoutDecidedArms(_ conditions: [BoundExpression]) -> [BoundExpression] {
    conditions.flatMap { condition -> [BoundExpression] in
      guard case .or(let arms) = condition else { return [condition] }
      let truths: [Bool?] = arms.map(truth)
      if truths.contains(true) { return [] }
      let open: [BoundExpression] = zip(arms, truths).filter { $0.1 == nil }.map(\.0)
      if open.count == 1 { return withoutDecidedArms(open[0].conjuncts) }
      return [open.isEmpty ? condition : .or(open)]
    }
  }

  /// Whether a condition accepts every row or none; nil if that is not known.
  private func truth(of condition: BoundExpression) -> Bool? {
    switch condition {
    case .isNull(let operand, let isNegated):
      guard let value = immutableValue(of: operand) else { return nil }
      if case .record = value { return nil }
      return value.isNull != isNegated
    case .and(let parts): return parts.contains { truth(of: $0) == false } ? false : nil
    default: return immutableValue(of: condition)?.isIdentical(to: .bool(true))
    }
  }
}
