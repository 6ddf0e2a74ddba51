import EngineAPI

/// Equality and ordering. Each has two forms: three-valued logic for expressions, where null is
/// unknown, and a total order for DISTINCT and ORDER BY.
extension GraphValue {
  /// Evaluates `a = b` in three-valued logic; nil means unknown.
  static func equals(_ a: GraphValue, _ b: GraphValue) -> Bool? {
    switch (a, b) {
    case (.null, _), (_, .null): return nil
    case (.boolean(let a), .boolean(let b)): return a == b
    case (.integer(let a), .integer(let b)): return a == b
    case (.float(let a), .float(let b)): return a == b
    case (.integer(let a), .float(let b)): return isEqual(a, b)
    case (.float(let a), .integer(let b)): return isEqual(b, a)
    case (.text(let a), .text(let b)): return a == b
    case (.list(let a), .list(let b)): return equals(a, b)
    case (.bytes, _), (_, .bytes): return equals(a.unpacked, b.unpacked)
    case (.map(let a), .map(let b)): return equals(a, b)
    case (.node(let a), .node(let b)): return a == b
    case (.relationship(let a), .relationship(let b)): return a == b
    case (.path(let a), .path(let b)): return a == b
    case (.temporal(let a), .temporal(let b)): return a == b
    case (.point(let a), .point(let b)): return a == b
    default: return false
    }
  }

  private static func isEqual(_ integer: Int64, _ float: Double) -> Bool {
    Int64(exactly: float) == integer
  }

  private static func equals(_ a: [GraphValue], _ b: [GraphValue]) -> Bool? {
    guard a.count == b.count else { return false }
    var isKnown = true
    for (first, second) in zip(a, b) {
      switch equals(first, second) {
      case false?: return false
      case nil: isKnown = false
      case true?: break
      }
    }
    return isKnown ? true : nil
  }

  private static func equals(_ a: GraphMap, _ b: GraphMap) -> Bool? {
    guard a.entries.count == b.entries.count else { return false }
    var isKnown = true
    for entry in a.entries {
      guard let other = b[entry.name] else { return false }
      switch equals(entry.value, other) {
      case false?: return false
      case nil: isKnown = false
      case true?: break
      }
    }
    return isKnown ? true : nil
  }

  /// The result of comparing two values with `<`, `<=`, `>` or `>=`.
  enum Relation {
    case less, equal, greater
    /// One operand is NaN, so only `<>` is true.
    case unordered
  }

  /// Compares two values of the same type; nil if the result is unknown or the types differ.
  static func relation(_ a: GraphValue, _ b: GraphValue) -> Relation? {
    switch (a, b) {
    case (.integer(let a), .integer(let b)): return order(a, b)
    case (.float(let a), .float(let b)): return a.isNaN || b.isNaN ? .unordered : order(a, b)
    case (.integer(let a), .float(let b)): return order(a, b)
    case (.float(let a), .integer(let b)):
      return switch order(b, a) {
      case .less: .greater
      case .greater: .less
      case let same: same
      }
    case (.text(let a), .text(let b)): return order(a, b)
    case (.boolean(let a), .boolean(let b)): return order(a ? 1 : 0, b ? 1 : 0)
    case (.list(let a), .list(let b)):
      for (first, second) in zip(a, b) {
        guard let relation = relation(first, second) else { return nil }
        if relation != .equal { return relation }
      }
      return order(a.count, b.count)
    case (.bytes, _), (_, .bytes): return relation(a.unpacked, b.unpacked)
    case (.temporal(let a), .temporal(let b)): return Temporal.relation(a, b)
    default: return nil
    }
  }

  private static func order<Value: Comparable>(_ a: Value, _ b: Value) -> Relation {
    a < b ? .less : a == b ? .equal : .greater
  }

  private static func order(_ a: [UInt8], _ b: [UInt8]) -> Relation {
    a == b ? .equal : a.lexicographicallyPrecedes(b) ? .less : .greater
  }

  /// Compares an integer with a float exactly, even if a double cannot represent the integer.
  private static func order(_ integer: Int64, _ float: Double) -> Relation {
    if float.isNaN { return .unordered }
    if float >= 9_223_372_036_854_775_808 { return .less }
    if float < -9_223_372_036_854_775_808 { return .greater }
    let whole = Int64(float.rounded(.towardZero))
    if integer != whole { return order(integer, whole) }
    return order(Double(whole), float)
  }

  // The total order.

  /// The rank of the value's type in the global sort order: maps first, null last.
  private var rank: Int {
    switch self {
    case .map: 0
    case .node: 1
    case .relationship: 2
    case .list, .bytes: 3
    case .path: 4
    case .point: 5
    case .temporal(let value): 6 + value.rank
    case .text: 20
    case .boolean: 21
    case .integer, .float: 22
    case .null: 23
    }
  }

  /// Whether `a` sorts before `b` in ascending order. Defined for any two values.
  static func precedes(_ a: GraphValue, _ b: GraphValue) -> Bool { compare(a, b) < 0 }

  /// Negative if `a` sorts first, and 0 if ORDER BY and DISTINCT treat the values as equal.
  static func compare(_ a: GraphValue, _ b: GraphValue) -> Int {
    switch (a, b) {
    case (.integer(let a), .integer(let b)): return a < b ? -1 : a == b ? 0 : 1
    case (.text(let a), .text(let b)): return a == b ? 0 : a.lexicographicallyPrecedes(b) ? -1 : 1
    case (.null, .null): return 0
    case (.float(let a), .float(let b)) where a.isNaN || b.isNaN:
      return a.isNaN && b.isNaN ? 0 : a.isNaN ? 1 : -1
    case (.float(let a), .integer) where a.isNaN: return 1
    case (.integer, .float(let b)) where b.isNaN: return -1
    case (.node(let a), .node(let b)): return a == b ? 0 : a < b ? -1 : 1
    case (.relationship(let a), .relationship(let b)): return a == b ? 0 : a < b ? -1 : 1
    case (.path(let a), .path(let b)):
      return a == b ? 0 : a.numbers.lexicographicallyPrecedes(b.numbers) ? -1 : 1
    case (.list(let a), .list(let b)): return compare(a, b)
    case (.bytes, _), (_, .bytes): return compare(a.unpacked, b.unpacked)
    case (.map(let a), .map(let b)): return compare(a, b)
    case (.point(let a), .point(let b)): return a == b ? 0 : Point.precedes(a, b) ? -1 : 1
    case (.temporal(let a), .temporal(let b)) where a.rank == b.rank:
      return Temporal.compare(a, b)
    default: break
    }
    let (first, second) = (a.rank, b.rank)
    if first != second { return first - second }
    return switch relation(a, b) {
    case .less: -1
    case .greater: 1
    default: 0
    }
  }

  private static func compare(_ a: [GraphValue], _ b: [GraphValue]) -> Int {
    for (first, second) in zip(a, b) {
      let order = compare(first, second)
      if order != 0 { return order }
    }
    return a.count - b.count
  }

  private static func compare(_ a: GraphMap, _ b: GraphMap) -> Int {
    let first = a.entries.sorted { $0.name.precedesName($1.name) }
    let second = b.entries.sorted { $0.name.precedesName($1.name) }
    for (one, other) in zip(first, second) {
      if !one.name.isSameName(as: other.name) { return one.name.precedesName(other.name) ? -1 : 1 }
      let order = compare(one.value, other.value)
      if order != 0 { return order }
    }
    return first.count - second.count
  }
}
