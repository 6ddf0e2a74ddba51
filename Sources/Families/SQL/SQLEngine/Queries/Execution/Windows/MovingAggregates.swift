import EngineAPI

/// An aggregate that is updated incrementally as rows enter and leave the window frame.
///
/// **Source:** PostgreSQL 15, moving-aggregate mode (`xaggr.sgml`), for the aggregates that can
/// remove a row without changing the result's digits. PostgreSQL recomputes minima and maxima; here
/// they keep a queue of candidate rows.
protocol MovingAggregate {
  mutating func add(_ row: Int) throws(EngineError)
  mutating func remove(_ row: Int) throws(EngineError)
  func value() throws(EngineError) -> SQLValue
}

enum MovingAggregates {
  /// - Parameter removesOutOfOrder: whether rows may leave the frame in a different order than they
  ///   entered.
  /// - Returns: nil if the aggregate cannot remove rows.
  static func make(_ call: WindowCall, _ arguments: [ColumnVector], removesOutOfOrder: Bool)
    -> (any MovingAggregate)?
  {
    let type = call.types.arguments.first?.comparedAs
    switch call.name {
    case "count": return MovingCount(column: arguments.first)
    case "sum", "avg":
      let isAverage = call.name == "avg"
      switch type {
      case .int2?, .int4?, .int8?, .numeric?:
        return MovingSum(
          column: arguments[0], isAverage: isAverage, isInteger: call.types.result.id == .int8)
      case .interval?: return MovingIntervalSum(column: arguments[0], isAverage: isAverage)
      default: return nil
      }
    case "var_pop", "var_samp", "variance", "stddev_pop", "stddev_samp", "stddev":
      guard call.types.result.id == .numeric else { return nil }
      return MovingVariance(
        values: MovingSum(column: arguments[0], isAverage: false, isInteger: false),
        isSample: !call.name.hasSuffix("_pop"), isStandardDeviation: call.name.hasPrefix("stddev"))
    case "min", "max", "bool_and", "bool_or", "every":
      guard !removesOutOfOrder, let type else { return nil }
      // False sorts before true, so `bool_or` is a maximum.
      let isGreatest = call.name == "max" || call.name == "bool_or"
      return MovingExtreme(column: arguments[0], type: type, sign: isGreatest ? 1 : -1)
    default: return nil
    }
  }
}

private struct MovingCount: MovingAggregate {
  let column: ColumnVector?
  private var count = 0

  init(column: ColumnVector?) { self.column = column }

  mutating func add(_ row: Int) { if column?.isNull(at: row) != true { count += 1 } }
  mutating func remove(_ row: Int) { if column?.isNull(at: row) != true { count -= 1 } }
  func value() -> SQLValue { .int(count) }
}

/// Moving sum or average of integers or numerics, which stays exact as rows are added and removed.
private struct MovingSum: MovingAggregate {
  let column: ColumnVector
  let isAverage: Bool
  /// True if the result type is bigint.
  let isInteger: Bool
  private(set) var count: Int64 = 0
  /// The sum of the integers, or of the coefficients of numerics that share one scale.
  private var coefficients: Int128 = 0
  /// The sum of the values not covered by `coefficients`.
  private var total = Numeric.zero
  /// The number of values with each scale. The largest scale in use is the scale of the sum.
  private var scales: [Int] = []
  private var nanCount = 0
  private var infinityCount = 0
  private var negativeInfinityCount = 0

  init(column: ColumnVector, isAverage: Bool, isInteger: Bool) {
    self.column = column
    self.isAverage = isAverage
    self.isInteger = isInteger
  }

  mutating func add(_ row: Int) throws(EngineError) { try change(row, 1) }
  mutating func remove(_ row: Int) throws(EngineError) { try change(row, -1) }

  private mutating func change(_ row: Int, _ sign: Int) throws(EngineError) {
    guard !column.isNull(at: row) else { return }
    count += Int64(sign)
    switch column.storage {
    case .ints(let values), .decimals(let values, _):
      coefficients += Int128(values[row]) * Int128(sign)
    default:
      switch column[row] {
      case .int(let value): coefficients += Int128(value) * Int128(sign)
      case .numeric(.nan): nanCount += sign
      case .numeric(.infinity): infinityCount += sign
      case .numeric(.negativeInfinity): negativeInfinityCount += sign
      case .numeric(let value):
        total = try sign > 0 ? Numeric.add(total, value) : Numeric.subtract(total, value)
        let scale = value.displayScale
        while scales.count <= scale { scales.append(0) }
        scales[scale] += sign
      default: break
      }
    }
  }

  func value() throws(EngineError) -> SQLValue {
    if count == 0 { return .null }
    if isInteger {
      guard let sum = Int64(exactly: coefficients) else { throw .outOfRange("bigint") }
      return .int(sum)
    }
    let sum = try sum()
    return .numeric(isAverage ? try Numeric.divide(sum, Numeric(count)) : sum)
  }

  func sum() throws(EngineError) -> Numeric {
    if nanCount > 0 || infinityCount > 0 && negativeInfinityCount > 0 { return .nan }
    if infinityCount > 0 { return .infinity }
    if negativeInfinityCount > 0 { return .negativeInfinity }
    if let scale = scales.lastIndex(where: { $0 > 0 }) { return total.truncated(toScale: scale) }
    var scale: Int16 = 0
    if case .decimals(_, let own) = column.storage { scale = own }
    return try NumericSumAccumulator.numeric(coefficients, scale: scale)
  }
}

/// The variance or standard deviation of exact numbers.
private struct MovingVariance: MovingAggregate {
  var values: MovingSum
  let isSample: Bool
  let isStandardDeviation: Bool
  /// The sum of squares of the finite values.
  var squares = Numeric.zero

  mutating func add(_ row: Int) throws(EngineError) {
    try values.add(row)
    squares = try Numeric.add(squares, square(at: row))
  }

  mutating func remove(_ row: Int) throws(EngineError) {
    try values.remove(row)
    squares = try Numeric.subtract(squares, square(at: row))
  }

  private func square(at row: Int) throws(EngineError) -> Numeric {
    switch values.column[row] {
    case .int(let number): try Numeric.multiply(Numeric(number), Numeric(number))
    case .numeric(let number) where number.decimal != nil: try Numeric.multiply(number, number)
    default: .zero
    }
  }

  func value() throws(EngineError) -> SQLValue {
    let sum = try values.sum()
    return try NumericVarianceState.result(
      count: values.count, sum: sum, squares: squares.truncated(toScale: 2 * sum.displayScale),
      isSample: isSample, isStandardDeviation: isStandardDeviation)
  }
}

private struct MovingIntervalSum: MovingAggregate {
  let column: ColumnVector
  let isAverage: Bool
  var sum = Interval()
  var count = 0

  mutating func add(_ row: Int) throws(EngineError) {
    guard case .interval(let span) = column[row] else { return }
    (sum, count) = (try IntervalMath.add(sum, span), count + 1)
  }

  mutating func remove(_ row: Int) throws(EngineError) {
    guard case .interval(let span) = column[row] else { return }
    (sum, count) = (try IntervalMath.subtract(sum, span), count - 1)
  }

  func value() throws(EngineError) -> SQLValue {
    if count == 0 { return .null }
    return .interval(isAverage ? try IntervalMath.divide(sum, by: Double(count)) : sum)
  }
}

/// Moving minimum or maximum, using a monotonic queue of the rows that no later row beats.
private struct MovingExtreme: MovingAggregate {
  let column: ColumnVector
  let type: TypeID
  let sign: Int
  private let threshold: Int
  /// The candidate rows in frame order. Each value is at least as extreme as the next.
  private var candidates: [Int] = []
  private var first = 0

  init(column: ColumnVector, type: TypeID, sign: Int) {
    self.column = column
    self.type = type
    self.sign = sign
    threshold = ExtremeAccumulator.threshold(for: type)
  }

  mutating func add(_ row: Int) {
    guard !column.isNull(at: row) else { return }
    let value = column[row]
    while candidates.count > first,
      ValueOrder.compare(value, column[candidates[candidates.count - 1]], as: type) * sign
        >= threshold
    {
      candidates.removeLast()
    }
    candidates.append(row)
  }

  mutating func remove(_ row: Int) {
    if first < candidates.count, candidates[first] == row { first += 1 }
    if first > 1024, first * 2 > candidates.count {
      candidates.removeFirst(first)
      first = 0
    }
  }

  func value() -> SQLValue { first < candidates.count ? column[candidates[first]] : .null }
}
