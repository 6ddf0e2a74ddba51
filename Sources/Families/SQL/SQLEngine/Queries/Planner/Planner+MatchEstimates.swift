import EngineAPI

/// The selectivity of prefixes, containment and full-text search.
///
/// **Source:** PostgreSQL 15, `like_support.c`, and `generic_restriction_selectivity` in
/// `selfuncs.c`. **Differs:** there are no statistics of array elements or lexemes.
extension Planner {
  /// The value of an expression without columns or parameters. Evaluating it raises no notices.
  func knownValue(_ expression: BoundExpression) -> SQLValue? {
    if case .constant(let value, _) = expression { return value }
    let isUnknown = expression.contains { part in
      switch part {
      case .column, .parameter, .subquery: true
      case .call(let call): call.volatility == .volatile || call.routineID != nil
      default: false
      }
    }
    guard !isUnknown else { return nil }
    let notices = session.evaluation.notices
    defer { session.evaluation.notices = notices }
    return try? session.evaluate(expression)
  }

  /// The fraction of rows that start with a prefix, which is nil if it is not known yet.
  func selectivity(of prefix: PatternPrefix?, in subject: BoundExpression) -> Double {
    guard let prefix, let found = statistics(of: subject) else { return DefaultEstimate.match }
    let equal = found.selectivity(equalTo: .text(prefix.text))
    guard !prefix.isExact else { return equal }
    let end = prefix.upperBound.map { found.selectivity(below: .text($0)) }
    return max(
      (end ?? 1 - found.nullFraction) - found.selectivity(below: .text(prefix.text)), equal)
  }

  /// The selectivity of a condition that a GIN index or a prefix range could serve; nil for other
  /// conditions, and for LIKE with a known pattern.
  func matchSelectivity(_ call: BoundCall) -> Double? {
    guard call.arguments.count == 2, call.routineID == nil else { return nil }
    if let (subject, pattern, syntax) = BoundExpression.call(call).patternMatch {
      guard case .text(let text)? = knownValue(pattern) else { return DefaultEstimate.match }
      guard syntax == .literal || syntax == .regularExpression else { return nil }
      let prefix = PatternPrefix(text, syntax)
      return prefix.text.isEmpty ? nil : selectivity(of: prefix, in: subject)
    }
    guard call.isOperator else { return nil }
    switch call.name {
    case "%", "<%", "%>", "<<%", "%>>": return DefaultEstimate.match
    case "@>", "<@", "&&", "?", "?|", "?&", "@@", "-|-", "<<", ">>", "&<", "&>":
      let type = call.arguments[0].type.id
      let isSearched =
        [.jsonb, .hstore, .tsvector, .tsquery].contains(type)
        || session.typeCatalog.typeInfo(type)?.isArray == true
        || call.arguments.contains { session.rangeSubtype(of: $0.type) != nil }
      guard isSearched else { return nil }
      let condition = BoundExpression.call(call)
      if let known = sampledSelectivities.first(where: { $0.condition.matches(condition) }) {
        return known.share
      }
      guard let share = sampledSelectivity(call) else { return DefaultEstimate.match }
      sampledSelectivities.append((condition, share))
      return share
    default: return nil
    }
  }

  /// Applies an operator to a column's most common values and histogram bounds.
  private func sampledSelectivity(_ call: BoundCall) -> Double? {
    guard let side = call.arguments.firstIndex(where: { statistics(of: $0) != nil }),
      case .column(let id, _) = call.arguments[side],
      let found = statistics(of: call.arguments[side]),
      let value = knownValue(call.arguments[1 - side])
    else { return nil }
    var call = call
    call.arguments[1 - side] = .constant(value, call.arguments[1 - side].type)
    guard let test = try? ExpressionCompiler([id], self).compile(.call(call)) else { return nil }
    let context = session.plainContext()
    func matches(_ value: SQLValue) -> Bool {
      if case .bool(true)? = try? test.value([value], context) { true } else { false }
    }
    let common = found.mostCommon.reduce(0) { matches($1.value) ? $0 + $1.share : $0 }
    let bounds = found.histogramBounds.dropFirst().dropLast()
    let sampled = Double(bounds.count(where: matches)) / Double(max(bounds.count, 1))
    // A value that matches no bound may still be in a few rows.
    let other = max(sampled, DefaultEstimate.match * 10 / Double(bounds.count + 10))
    return common + other * max(0, 1 - found.nullFraction - found.mostCommonFraction)
  }
}
