/// What calls do besides giving a value, which decides how many rows they may be made for, and
/// when.
extension BoundExpression {
  /// Volatile, and still without an effect that anybody could see.
  private static let harmless: Set<String> = [
    "random", "gen_random_uuid", "uuidv4", "uuidv7", "clock_timestamp", "timeofday", "pg_sleep",
  ]
  /// Calls that have a value whatever they get. Every other may fail for one row and not for the
  /// next: sums overflow, and nothing can be divided by 0.
  private static let total: Set<String> = [
    "=", "<>", "<", "<=", ">", ">=", "lower", "upper", "length", "char_length", "octet_length",
    "btrim", "ltrim", "rtrim", "date_part", "extract", "starts_with",
  ]
  /// Their patterns must not end with a backslash.
  private static let likeOperators: Set<String> = ["~~", "!~~", "~~*", "!~~*"]

  /// How many calls there are whose effects others can see, outside of inner queries.
  var effectCount: Int {
    var count = children.reduce(0) { $0 + $1.effectCount }
    if case .call(let call) = self, call.volatility == .volatile,
      !Self.harmless.contains(call.name)
    {
      count += 1
    }
    return count
  }

  /// Whether it may run statements: a function that users made.
  var runsStatements: Bool {
    contains { part in
      guard case .call(let call) = part, case .routine = call.body else { return false }
      return call.volatility == .volatile
    }
  }

  /// Whether it may fail for some rows and not for others. Then it is computed for no row that a
  /// condition before it has left out. What is the same for all rows fails for all or for none.
  var mayFail: Bool {
    switch self {
    case .call(let call):
      if case .routine = call.body { return true }
      let isLike = Self.likeOperators.contains(call.name) && call.arguments.last?.isFixed == true
      if !isLike, !Self.total.contains(call.name), !isFixed { return true }
    case .quantified(let quantified):
      if !Self.total.contains(quantified.call.name) { return true }
    case .cast(let operand, let type, _):
      if !operand.type.id.alwaysFits(type), !isFixed { return true }
    case .domain, .subquery, .array(_, _, isNested: true): return true
    default: break
    }
    return children.contains(where: \.mayFail)
  }
}

extension TypeID {
  /// Whether each of its values has one in another type.
  fileprivate func alwaysFits(_ type: SQLType) -> Bool {
    guard type.modifier == SQLType.noModifier else { return false }
    let integers: [TypeID] = [.int2, .int4, .int8]
    if let place = integers.firstIndex(of: self) {
      return integers[place...].contains(type.id) || [.numeric, .float8, .text].contains(type.id)
    }
    return self == type.id || type.id == .text || type.id == .varchar
  }
}

extension LogicalPlan {
  /// Whether rows are made by calls that may run statements.
  var runsStatements: Bool { makesRows(with: \.runsStatements) }

  /// Whether rows are made by calls whose effects others can see.
  var hasEffects: Bool { makesRows { $0.effectCount > 0 } }

  private func makesRows(with isMeant: (BoundExpression) -> Bool) -> Bool {
    switch self {
    case .project, .filter, .values, .projectSet:
      expressions.contains(where: isMeant) || inputs.contains { $0.makesRows(with: isMeant) }
    default: false
    }
  }
}

extension ModifyNode {
  /// Whether RETURNING has effects, and so is computed for each row before the next is written.
  var returnsEachRow: Bool { returning?.contains { $0.expression.effectCount > 0 } ?? false }
}
