import EngineAPI
import SQLSyntax

extension SQLRange {
  static let empty = SQLRange(
    isEmpty: true, lower: nil, upper: nil, lowerIsInclusive: false, upperIsInclusive: false)

  /// The canonical form of the range. Discrete ranges get an inclusive lower and an exclusive upper
  /// bound.
  /// - Throws: 22000 if the bounds are in the wrong order.
  func canonical(discreteSubtype: TypeID?) throws(EngineError) -> SQLRange {
    if isEmpty { return .empty }
    var result = self
    if lower == nil { result.lowerIsInclusive = false }
    if upper == nil { result.upperIsInclusive = false }
    if let lower, let upper {
      let order = ValueOrder.compare(lower, upper, as: boundOrder)
      if order > 0 {
        throw .sql(
          .dataException, "range lower bound must be less than or equal to range upper bound")
      }
      if order == 0, !(lowerIsInclusive && upperIsInclusive) { return .empty }
    }
    guard let subtype = discreteSubtype else { return result }
    if let lower, !result.lowerIsInclusive, Self.isDiscrete(lower, subtype) {
      result.lower = .int(try Self.successor(lower.integer, subtype))
      result.lowerIsInclusive = true
    }
    if let upper, result.upperIsInclusive, Self.isDiscrete(upper, subtype) {
      result.upper = .int(try Self.successor(upper.integer, subtype))
      result.upperIsInclusive = false
    }
    if let lower = result.lower, let upper = result.upper,
      ValueOrder.compare(lower, upper, as: boundOrder) >= 0
    {
      return .empty
    }
    return result
  }

  private static func isDiscrete(_ value: SQLValue, _ subtype: TypeID) -> Bool {
    subtype != .date || DateTimeRange.isFinite(date: value.integer)
  }

  private static func successor(_ value: Int64, _ subtype: TypeID) throws(EngineError) -> Int64 {
    let limit =
      subtype == .int8 ? Int64.max : subtype == .date ? DateTimeRange.dateEnd - 1 : Int64(Int32.max)
    if value == limit {
      throw subtype == .int4
        ? .outOfRange("integer")
        : subtype == .int8
          ? .outOfRange("bigint") : .sql(.datetimeFieldOverflow, "date out of range")
    }
    return value + 1
  }

  /// Compares lower bounds: an infinite one is lowest, an inclusive one below an exclusive one.
  static func compareLower(_ a: SQLRange, _ b: SQLRange) -> Int {
    guard let x = a.lower, let y = b.lower else {
      return (a.lower == nil ? 0 : 1) - (b.lower == nil ? 0 : 1)
    }
    let order = ValueOrder.compare(x, y, as: a.boundOrder)
    if order != 0 { return order }
    return (a.lowerIsInclusive ? 0 : 1) - (b.lowerIsInclusive ? 0 : 1)
  }

  static func compareUpper(_ a: SQLRange, _ b: SQLRange) -> Int {
    guard let x = a.upper, let y = b.upper else {
      return (a.upper == nil ? 1 : 0) - (b.upper == nil ? 1 : 0)
    }
    let order = ValueOrder.compare(x, y, as: a.boundOrder)
    if order != 0 { return order }
    return (a.upperIsInclusive ? 1 : 0) - (b.upperIsInclusive ? 1 : 0)
  }

  /// Compares the upper bound of `a` with the lower bound of `b`: negative if they share no point,
  /// 0 if they share exactly that point, and positive if `a` extends past it.
  static func compareUpperToLower(_ a: SQLRange, _ b: SQLRange) -> Int {
    guard let x = a.upper, let y = b.lower else { return 1 }
    let order = ValueOrder.compare(x, y, as: a.boundOrder)
    if order != 0 { return order }
    return a.upperIsInclusive && b.lowerIsInclusive ? 0 : -1
  }

  static func overlaps(_ a: SQLRange, _ b: SQLRange) -> Bool {
    !a.isEmpty && !b.isEmpty && compareUpperToLower(a, b) >= 0
      && compareUpperToLower(b, a) >= 0
  }

  /// Whether `b` starts exactly where `a` ends, with no gap and no overlap.
  static func isAdjacentBefore(_ a: SQLRange, _ b: SQLRange) -> Bool {
    guard !a.isEmpty, !b.isEmpty, let x = a.upper, let y = b.lower else { return false }
    return ValueOrder.compare(x, y, as: a.boundOrder) == 0
      && a.upperIsInclusive != b.lowerIsInclusive
  }

  static func compare(_ a: SQLRange, _ b: SQLRange) -> Int {
    if a.isEmpty || b.isEmpty { return (a.isEmpty ? 0 : 1) - (b.isEmpty ? 0 : 1) }
    let order = compareLower(a, b)
    return order != 0 ? order : compareUpper(a, b)
  }

  /// Normalizes ranges into a multirange: sorts them, drops empty ones, and merges those that
  /// overlap or are adjacent.
  static func merged(_ ranges: [SQLRange]) -> [SQLRange] {
    let sorted = ranges.filter { !$0.isEmpty }.sorted { compare($0, $1) < 0 }
    var result: [SQLRange] = []
    for range in sorted {
      guard var last = result.last,
        overlaps(last, range) || isAdjacentBefore(last, range)
      else {
        result.append(range)
        continue
      }
      if compareUpper(last, range) < 0 {
        last.upper = range.upper
        last.upperIsInclusive = range.upperIsInclusive
      }
      result[result.count - 1] = last
    }
    return result
  }
}
