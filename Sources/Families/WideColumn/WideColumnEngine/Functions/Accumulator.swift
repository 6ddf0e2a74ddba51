import EngineAPI

/// The running state of an aggregate function. Nulls are ignored, except by `count(*)`.
enum Accumulator {
  case count(Int64, ofRows: Bool)
  case extreme([UInt8]?, CQLType, isMaximum: Bool)
  case sum(Sum, CQLType)
  case average(Sum, count: Int64, CQLType)
  /// Cassandra rounds the average of decimals after each value.
  case runningAverage(BigDecimal, count: Int64)

  init(_ aggregate: Aggregate) {
    switch aggregate {
    case .countRows: self = .count(0, ofRows: true)
    case .count: self = .count(0, ofRows: false)
    case .minimum(let type): self = .extreme(nil, type, isMaximum: false)
    case .maximum(let type): self = .extreme(nil, type, isMaximum: true)
    case .sum(let type): self = .sum(Sum(type), type)
    case .average(.decimal): self = .runningAverage(.zero, count: 0)
    case .average(let type): self = .average(Sum(type), count: 0, type)
    }
  }

  /// Accumulates one row's value.
  mutating func add(_ value: [UInt8]?) throws(EngineError) {
    if case .count(let count, true) = self {
      self = .count(count + 1, ofRows: true)
      return
    }
    guard let value else { return }
    switch self {
    case .count(let count, let ofRows): self = .count(count + 1, ofRows: ofRows)
    case .extreme(let best, let type, let isMaximum):
      let order = best.map { type.compare(value, $0) } ?? (isMaximum ? 1 : -1)
      if isMaximum ? order > 0 : order < 0 {
        self = .extreme(value, type, isMaximum: isMaximum)
      }
    case .sum(var sum, let type):
      guard let number = Numeric(value, of: type) else { return }
      try sum.add(number)
      self = .sum(sum, type)
    case .average(var sum, let count, let type):
      guard let number = Numeric(value, of: type) else { return }
      try sum.add(number)
      self = .average(sum, count: count + 1, type)
    case .runningAverage(let average, let count):
      guard let number = BigDecimal(bytes: value) else { return }
      guard let gap = number.subtracting(average),
        let step = gap.divided(
          by: BigDecimal(count + 1), scale: gap.displayScale, rounding: .halfEven),
        let next = average.adding(step)
      else { throw .functionFailed("the average of a decimal column has too many digits") }
      self = .runningAverage(next, count: count + 1)
    }
  }

  var result: [UInt8]? {
    switch self {
    case .count(let count, _): BigEndian.bytes(count)
    case .extreme(let best, _, _): best
    case .sum(let sum, let type): sum.total(as: type)
    case .average(let sum, let count, let type): sum.average(over: count, as: type)
    case .runningAverage(let average, _): average.bytes
    }
  }

  /// A running sum: exact for integers, and with Kahan compensation for floating-point numbers.
  enum Sum {
    case integer(Int64)
    /// An integer sum that needs more than 64 bits.
    case varint(BigDecimal)
    case floatingPoint(KahanSum)
    case decimal(BigDecimal)

    init(_ type: CQLType) {
      switch type {
      case .float, .double: self = .floatingPoint(KahanSum())
      case .decimal: self = .decimal(.zero)
      default: self = .integer(0)
      }
    }

    mutating func add(_ number: Numeric) throws(EngineError) {
      switch self {
      case .integer(let total):
        if case .integer(let value) = number {
          let (sum, overflow) = total.addingReportingOverflow(value)
          if !overflow {
            self = .integer(sum)
            return
          }
        }
        self = .varint(BigDecimal(total) + (number.integer ?? .zero))
      case .varint(let total): self = .varint(total + (number.integer ?? .zero))
      case .floatingPoint(var sum):
        sum.add(number.double)
        self = .floatingPoint(sum)
      case .decimal(let total):
        guard let next = number.decimal.flatMap({ total.adding($0) }) else {
          throw .functionFailed("the sum of a decimal column has too many digits")
        }
        self = .decimal(next)
      }
    }

    func total(as type: CQLType) -> [UInt8]? {
      switch self {
      case .integer(let total): Numeric.integer(total).bytes(as: type)
      case .varint(let total): Numeric.varint(total).bytes(as: type)
      case .floatingPoint(let sum): Numeric.double(sum.total).bytes(as: type)
      case .decimal(let total): total.bytes
      }
    }

    /// Decimal averages use ``Accumulator/runningAverage(_:count:)`` instead.
    func average(over count: Int64, as type: CQLType) -> [UInt8]? {
      if count == 0 { return Numeric.integer(0).bytes(as: type) }
      switch self {
      case .integer(let total): return Numeric.integer(total / count).bytes(as: type)
      case .varint(let total):
        let quotient = BigDecimal.divide(total, BigDecimal(count), scale: 0, .towardsZero)
        return Numeric.varint(quotient).bytes(as: type)
      case .floatingPoint(let sum): return Numeric.double(sum.average(over: count)).bytes(as: type)
      case .decimal: return nil
      }
    }
  }

  /// **Source:** Cassandra 4.0, `AggregateFcts.FloatSumAggregate` and `FloatAvgAggregate`.
  struct KahanSum {
    private static let scale = 0x1p64
    private var sum = 0.0
    private var correction = 0.0
    /// Stays infinite where the correction would turn an infinity into NaN.
    private var simple = 0.0
    /// Stays finite where the sum of finite values overflows.
    private var scaled = 0.0

    mutating func add(_ value: Double) {
      let corrected = value - correction
      let next = sum + corrected
      (sum, correction) = (next, (next - sum) - corrected)
      simple += value
      scaled += value / Self.scale
    }

    var total: Double {
      let total = sum + correction
      return total.isNaN && simple.isInfinite ? simple : total
    }

    func average(over count: Int64) -> Double {
      total.isFinite ? total / Double(count) : scaled / Double(count) * Self.scale
    }
  }
}
