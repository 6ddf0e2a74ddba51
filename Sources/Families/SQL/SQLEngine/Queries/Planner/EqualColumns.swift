/// The sets of columns that a join's equalities have made equal. After `a = b` and `b = c`, the
/// condition `a = c` removes no row, so it must not lower an estimate.
///
/// **Source:** PostgreSQL 15, `EquivalenceClass`. **Differs:** no equalities are derived.
struct EqualColumns {
  /// The two columns of an equality, as bits.
  typealias Pair = UInt64

  private var columns: [ColumnID] = []
  private var sets: [UInt64] = []
  private var equalities: [(ends: Set<ColumnID>, pair: Pair)] = []

  /// Numbers the columns, and knows no equality yet.
  /// - Returns: nil if no condition follows from the others.
  init?(ifRedundant conditions: [BoundExpression]) {
    guard conditions.count > 2 else { return nil }
    var isRedundant = false
    for condition in conditions {
      guard let (a, b) = Self.ends(of: condition), columns.count < 63 else { continue }
      for id in [a, b] where !columns.contains(id) { columns.append(id) }
      guard let pair = pair(of: condition) else { continue }
      equalities.append(([a, b], pair))
      if !add(pair) { isRedundant = true }
    }
    guard isRedundant else { return nil }
    sets = []
  }

  private static func ends(of condition: BoundExpression) -> (ColumnID, ColumnID)? {
    guard condition.isEquality, case .call(let call) = condition, call.arguments.count == 2,
      case .column(let a, _) = call.arguments[0].withoutRelabeling,
      case .column(let b, _) = call.arguments[1].withoutRelabeling
    else { return nil }
    return (a, b)
  }

  /// - Returns: nil for any condition other than an equality of two columns.
  func pair(of condition: BoundExpression) -> Pair? {
    guard let (a, b) = Self.ends(of: condition), let first = columns.firstIndex(of: a),
      let second = columns.firstIndex(of: b)
    else { return nil }
    return 1 << first | 1 << second
  }

  /// - Returns: false if the columns were already equal.
  mutating func add(_ pair: Pair) -> Bool {
    guard !sets.contains(where: { $0 & pair == pair }) else { return false }
    let merged = sets.reduce(pair) { $1 & pair == 0 ? $0 : $0 | $1 }
    sets.removeAll { $0 & pair != 0 }
    sets.append(merged)
    return true
  }

  /// The state after the equalities inside each input of a join.
  func within(_ left: Set<ColumnID>, _ right: Set<ColumnID>) -> EqualColumns {
    var known = self
    for (ends, pair) in equalities where ends.isSubset(of: left) || ends.isSubset(of: right) {
      _ = known.add(pair)
    }
    return known
  }
}
