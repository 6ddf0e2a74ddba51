/// Arithmetic on mixed numeric types. The result has the wider operand type, and is promoted
/// further on overflow.
///
///     int + int      ─► int, or long
///     long + long    ─► long, or double
///     any + decimal  ─► decimal
///
/// **Source:** MongoDB 7.0, expression.cpp and safe_num.cpp.
enum Arithmetic {
  static func add(_ a: BSONNumber, _ b: BSONNumber) -> BSONNumber {
    switch (a, b) {
    case (.int32(let first), .int32(let second)): return narrow(Int64(first) + Int64(second))
    case (.double(let first), .double(let second)): return .double(first + second)
    case (.decimal, _), (_, .decimal): return .decimal(a.decimal + b.decimal)
    case (.double, _), (_, .double): return .double(a.double + b.double)
    default:
      let (sum, overflow) = a.whole.addingReportingOverflow(b.whole)
      return overflow ? .double(a.double + b.double) : .int64(sum)
    }
  }

  static func subtract(_ a: BSONNumber, _ b: BSONNumber) -> BSONNumber {
    switch (a, b) {
    case (.int32(let first), .int32(let second)): return narrow(Int64(first) - Int64(second))
    case (.double(let first), .double(let second)): return .double(first - second)
    case (.decimal, _), (_, .decimal): return .decimal(a.decimal - b.decimal)
    case (.double, _), (_, .double): return .double(a.double - b.double)
    default:
      let (difference, overflow) = a.whole.subtractingReportingOverflow(b.whole)
      return overflow ? .double(a.double - b.double) : .int64(difference)
    }
  }

  static func multiply(_ a: BSONNumber, _ b: BSONNumber) -> BSONNumber {
    switch (a, b) {
    case (.int32(let first), .int32(let second)): return narrow(Int64(first) * Int64(second))
    case (.double(let first), .double(let second)): return .double(first * second)
    case (.decimal, _), (_, .decimal): return .decimal(a.decimal * b.decimal)
    case (.double, _), (_, .double): return .double(a.double * b.double)
    default:
      let (product, overflow) = a.whole.multipliedReportingOverflow(by: b.whole)
      return overflow ? .double(a.double * b.double) : .int64(product)
    }
  }

  /// Returns `value` as an int if it fits, and as a long otherwise.
  @inline(__always)
  static func narrow(_ value: Int64) -> BSONNumber {
    Int32(exactly: value).map { .int32($0) } ?? .int64(value)
  }
}

extension BSONNumber {
  /// The value of an int or long, or 0 for the other types.
  @inline(__always)
  var whole: Int64 {
    switch self {
    case .int32(let value): Int64(value)
    case .int64(let value): value
    default: 0
    }
  }

  var isWhole: Bool {
    switch self {
    case .int32, .int64: true
    default: false
    }
  }

  var isDecimal: Bool { if case .decimal = self { true } else { false } }
}

/// A running sum that adds integers exactly and doubles with compensated summation.
///
/// **Source:** Knuth's TwoSum, as in MongoDB 7.0, summation.cpp.
struct RunningSum {
  private var whole: Int128 = 0
  private var double = 0.0
  private var compensation = 0.0
  private var decimal: Decimal128?
  private var hasLong = false
  private var hasDouble = false

  @inline(__always)
  mutating func add(_ number: BSONNumber) {
    switch number {
    case .int32(let value): whole &+= Int128(value)
    case .int64(let value):
      hasLong = true
      whole &+= Int128(value)
    case .double(let value):
      hasDouble = true
      add(double: value)
    case .decimal(let value): decimal = (decimal ?? .zero) + value
    }
  }

  /// Returns the combination of this sum and `other`.
  func adding(_ other: RunningSum) -> RunningSum {
    var sum = self
    sum.whole &+= other.whole
    sum.add(double: other.double)
    sum.compensation += other.compensation
    if let decimal = other.decimal { sum.add(.decimal(decimal)) }
    (sum.hasLong, sum.hasDouble) = (hasLong || other.hasLong, hasDouble || other.hasDouble)
    return sum
  }

  @inline(__always)
  private mutating func add(double value: Double) {
    let sum = double + value
    let rounded = sum - double
    let error = (double - (sum - rounded)) + (value - rounded)
    double = sum
    if error.isFinite { compensation += error }
  }

  /// The total of the integers and doubles, as a double and its rounding error.
  private var binary: (sum: Double, remainder: Double) {
    var copy = self
    let high = Double(whole)
    copy.add(double: high)
    copy.add(double: Double(whole - Int128(high)))
    let sum = copy.double + copy.compensation
    return (sum, sum.isFinite ? copy.compensation - (sum - copy.double) : 0)
  }

  var number: BSONNumber {
    let integer = hasDouble ? nil : Int64(exactly: whole)
    if let decimal {
      if let integer { return .decimal(decimal + Decimal128(integer)) }
      let (sum, remainder) = binary
      return .decimal(decimal + (Decimal128(allDigitsOf: sum) + Decimal128(allDigitsOf: remainder)))
    }
    guard let integer else { return .double(binary.sum) }
    return hasLong ? .int64(integer) : Arithmetic.narrow(integer)
  }

  /// Numbers that add up to this sum without its rounding error.
  var terms: [BSONNumber] {
    let decimals = decimal.map { [BSONNumber.decimal($0)] } ?? []
    guard !hasDouble, let integer = Int64(exactly: whole) else {
      return [.double(binary.sum), .double(binary.remainder)] + decimals
    }
    return [hasLong ? .int64(integer) : Arithmetic.narrow(integer)] + decimals
  }

  /// Returns the sum divided by `count`.
  func mean(_ count: Int) -> BSONValue {
    if case .decimal(let total) = number {
      return .decimal128(total / Decimal128(Int64(count)))
    }
    return .double(binary.sum / Double(count))
  }
}
