/// The side effects and errors of calls, which limit when and for which rows they may be evaluated.
extension BoundExpression {
  /// Volatile functions that have no observable side effects.
  private static let effectFreeFunctions: Set<String> = [
    "random", "gen_random_uuid", "uuidv4", "uuidv7", "clock_timestamp", "timeofday", "pg_sleep",
  ]
  /// Functions that never fail. Any other call may fail for some rows, for example by overflow or
  /// division by zero.
  private static let infallibleFunctions: Set<String> = [
    "=", "<>", "<", "<=", ">", ">=", "lower", "upper", "length", "char_length", "octet_length",
    "btrim", "ltrim", "rtrim", "date_part", "extract", "starts_with",
  ]
  /// The LIKE operators, which fail only if the pattern ends with a backslash.
  private static let likeOperators: Set<String> = ["~~", "!~~", "~~*", "!~~*"]

  /// The number of calls with observable side effects. A correlated subquery counts as one at most.
  var effectCount: Int {
    var count = children.reduce(0) { $0 + $1.effectCount }
    if case .call(let call) = self, call.volatility == .volatile,
      !Self.effectFreeFunctions.contains(call.name)
    {
      count += 1
    }
    if case .subquery(let subquery) = self, subquery.plan.plan.hasAnyEffect, !subquery.isClosed {
      count += 1
    }
    return count
  }

  /// Whether the expression calls a volatile user-defined function, which may run statements.
  var runsStatements: Bool {
    contains { part in
      guard case .call(let call) = part, case .routine = call.body else { return false }
      return call.volatility == .volatile
    }
  }

  /// Whether evaluation may fail for some rows but not others. Such an expression must not be
  /// evaluated for rows that an earlier condition rejects. A constant expression does not count.
  var mayFail: Bool {
    switch self {
    case .call(let call):
      if case .routine = call.body { return true }
      let isLike = Self.likeOperators.contains(call.name) && call.arguments.last?.isFixed == true
      if !isLike, !Self.infallibleFunctions.contains(call.name), !isFixed { return true }
    case .quantified(let quantified):
      if !Self.infallibleFunctions.contains(quantified.call.name) { return true }
    case .cast(let operand, let type, _):
      if !operand.type.id.alwaysFits(type), !isFixed { return true }
    case .domain, .subquery, .array(_, _, isNested: true): return true
    default: break
    }
    return children.contains(where: \.mayFail)
  }

  /// Whether the expression calls a STABLE function, whose result can vary between statements.
  var isStable: Bool {
    // The text of these types depends on settings, such as `DateStyle`.
    let formatted: [TypeID] = [.date, .timestamp, .timestamptz, .interval, .money]
    let local: [TypeID] = [.date, .timestamp]
    return contains { part in
      switch part {
      case .call(let call) where call.name == "||" && call.volatility == .stable:
        return call.arguments.contains { formatted.contains($0.type.id) }
      case .call(let call): return call.volatility == .stable
      case .cast(let operand, let type, _):
        let (from, to) = (operand.type.id, type.id)
        return formatted.contains(from) && [.text, .varchar, .bpchar].contains(to)
          || from == .timestamptz && local.contains(to)
          || to == .timestamptz && local.contains(from)
      default: return false
      }
    }
  }

  fileprivate func onlyReads(orCalls names: Set<String>) -> Bool {
    switch self {
    case .call(let call):
      if case .routine = call.body { return false }
      guard call.volatility != .volatile || names.contains(call.name) else { return false }
    case .subquery(let subquery):
      guard subquery.plan.plan.onlyReads(orCalls: names) else { return false }
    default: break
    }
    return children.allSatisfy { $0.onlyReads(orCalls: names) }
  }
}

extension TypeID {
  /// Whether every value of this type can be cast to `type` without error.
  fileprivate func alwaysFits(_ type: SQLType) -> Bool {
    guard type.modifier == SQLType.noModifier else { return false }
    let integers: [TypeID] = [.int2, .int4, .int8]
    if let rank = integers.firstIndex(of: self) {
      return integers[rank...].contains(type.id) || [.numeric, .float8, .text].contains(type.id)
    }
    return self == type.id || type.id == .text || type.id == .varchar
  }
}

extension LogicalPlan {
  /// Whether the plan produces rows through calls that may run statements.
  var runsStatements: Bool { producesRows(with: \.runsStatements) }

  /// Whether the plan produces rows through calls with observable side effects.
  var hasEffects: Bool { producesRows { $0.effectCount > 0 } }

  fileprivate var hasAnyEffect: Bool {
    expressions.contains { $0.effectCount > 0 } || inputs.contains(where: \.hasAnyEffect)
  }

  private func producesRows(with predicate: (BoundExpression) -> Bool) -> Bool {
    switch self {
    case .project, .filter, .values, .projectSet:
      expressions.contains(where: predicate) || inputs.contains { $0.producesRows(with: predicate) }
    default: false
    }
  }

  /// Whether the plan has no side effects: it writes and locks no rows, and calls no function that
  /// uses sequences or random numbers or that runs statements.
  var canBePulled: Bool { onlyReads(orCalls: []) }

  /// Like ``canBePulled``, but allows calls of some built-in functions.
  func onlyReads(orCalls names: Set<String>) -> Bool {
    switch self {
    case .modify, .lockRows: return false
    default: break
    }
    return expressions.allSatisfy { $0.onlyReads(orCalls: names) }
      && inputs.allSatisfy { $0.onlyReads(orCalls: names) }
  }
}

extension ModifyNode {
  /// Whether RETURNING has side effects, and so must be evaluated for each row before the next is
  /// written.
  var returnsEachRow: Bool { returning?.contains { $0.expression.effectCount > 0 } ?? false }
}
