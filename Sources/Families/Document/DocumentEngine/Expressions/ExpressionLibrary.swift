import EngineAPI

/// The expression operators whose operands are all evaluated eagerly, grouped by topic.
enum ExpressionLibrary {
  static let table: [String: ExpressionOperator] = {
    var table: [String: ExpressionOperator] = [:]
    let topics = [
      arithmetic, trigonometry, comparisons, conditions, strings, arrays, sets, conversions, bits,
      accumulators, objects,
    ]
    for topic in topics { table.merge(topic) { first, _ in first } }
    return table
  }()

  /// Whether a value is missing, null or undefined.
  @inline(__always)
  static func isNull(_ value: BSONValue?) -> Bool { value?.isNull ?? true }

  /// Returns the name of an operand's type, for error messages.
  static func typeName(_ value: BSONValue?) -> String { value?.type.name ?? "missing" }

  static func text(_ value: BSONValue?) -> String {
    value.map { ExtendedJSONWriter.text(of: $0) } ?? "missing"
  }

  /// Returns the value as an integer if it is an integral number that fits in 32 bits, and nil
  /// otherwise.
  static func int32(_ value: BSONValue?) -> Int? {
    value?.integer.flatMap { Int32(exactly: $0) }.map { Int($0) }
  }
}

// MARK: - Arithmetic

extension ExpressionLibrary {
  static let arithmetic: [String: ExpressionOperator] = [
    "$add": ExpressionOperator(ExpressionOperator.anyCount, binary: add, addAll),
    "$subtract": .two(subtract),
    "$multiply": ExpressionOperator(ExpressionOperator.anyCount, binary: multiply, multiplyAll),
    "$divide": .two(divide), "$mod": .two(remainder), "$abs": .one(abs), "$ceil": .one(ceil),
    "$floor": .one(floor), "$round": ExpressionOperator(1...2, round),
    "$trunc": ExpressionOperator(1...2, truncate), "$sqrt": .one(squareRoot),
    "$pow": .two(power), "$exp": .one(exponential), "$ln": .one(naturalLogarithm),
    "$log10": .one(decimalLogarithm), "$log": .two(logarithm),
  ]

  @Sendable
  static func add(_ a: BSONValue?, _ b: BSONValue?) throws(EngineError) -> BSONValue? {
    if let first = a?.number, let second = b?.number {
      return Arithmetic.add(Arithmetic.add(.int32(0), first), second).value
    }
    return try sum([a, b])
  }

  @Sendable
  private static func addAll(_ operands: [BSONValue?], _: ExpressionScope)
    throws(EngineError) -> BSONValue?
  { try sum(operands) }

  /// Adds from left to right. After a date, each operand is rounded to milliseconds.
  private static func sum(_ operands: [BSONValue?]) throws(EngineError) -> BSONValue? {
    var total = BSONNumber.int32(0)
    var date: Int64?
    for operand in operands {
      if let number = operand?.number {
        if let time = date {
          date = try moved(time, by: number)
        } else {
          total = Arithmetic.add(total, number)
        }
      } else if case .date(let milliseconds)? = operand {
        if date != nil { throw .server(16612, "only one date allowed in an $add expression") }
        date = try moved(milliseconds, by: total)
      } else if isNull(operand) {
        return .null
      } else {
        throw .server(
          .typeMismatch, "$add only supports numeric or date types, not \(typeName(operand))")
      }
    }
    return date.map { .date($0) } ?? total.value
  }

  private static func moved(_ date: Int64, by number: BSONNumber, sign: Int128 = 1)
    throws(EngineError) -> Int64
  {
    let offset: Int64? =
      switch number {
      case .double(let value): Int64(exactly: value.rounded())
      case .decimal(let value): value.cut(toScale: 0, .halfEven).integer
      default: number.whole
      }
    guard let result = offset.flatMap({ Int64(exactly: Int128(date) + sign * Int128($0)) }) else {
      throw .server(.overflow, "date overflow")
    }
    return result
  }

  @Sendable
  static func subtract(_ a: BSONValue?, _ b: BSONValue?) throws(EngineError) -> BSONValue? {
    if let first = a?.number, let second = b?.number {
      return Arithmetic.subtract(first, second).value
    }
    if isNull(a) || isNull(b) { return .null }
    guard case .date(let date)? = a else {
      throw .server(
        .typeMismatch, "can't $subtract \(typeName(b)) from \(typeName(a))")
    }
    if case .date(let other)? = b { return .int64(date &- other) }
    guard let number = b?.number else {
      throw .server(.typeMismatch, "can't $subtract \(typeName(b)) from Date")
    }
    return .date(try moved(date, by: number, sign: -1))
  }

  @Sendable
  static func multiply(_ a: BSONValue?, _ b: BSONValue?) throws(EngineError) -> BSONValue? {
    if let first = a?.number, let second = b?.number {
      return Arithmetic.multiply(first, second).value
    }
    for operand in [a, b] where operand?.number == nil {
      if isNull(operand) { break }
      throw .server(
        .typeMismatch, "$multiply only supports numeric types, not \(typeName(operand))")
    }
    return .null
  }

  @Sendable
  private static func multiplyAll(_ operands: [BSONValue?], _: ExpressionScope)
    throws(EngineError) -> BSONValue?
  {
    var product: BSONValue? = .int32(1)
    for operand in operands { product = try multiply(product, operand) }
    return product
  }

  @Sendable
  static func divide(_ a: BSONValue?, _ b: BSONValue?) throws(EngineError) -> BSONValue? {
    if isNull(a) || isNull(b) { return .null }
    guard let first = a?.number, let second = b?.number else {
      throw .server(
        .typeMismatch,
        "$divide only supports numeric types, not \(typeName(a)) and \(typeName(b))")
    }
    if second.isDecimal || first.isDecimal {
      guard !second.decimal.isZero else { throw .server(.badValue, "can't $divide by zero") }
      return .decimal128(first.decimal / second.decimal)
    }
    guard second.double != 0 else { throw .server(.badValue, "can't $divide by zero") }
    return .double(first.double / second.double)
  }

  @Sendable
  static func remainder(_ a: BSONValue?, _ b: BSONValue?) throws(EngineError) -> BSONValue? {
    if isNull(a) || isNull(b) { return .null }
    guard let first = a?.number, let second = b?.number else {
      throw .server(
        16611, "$mod only supports numeric types, not \(typeName(a)) and \(typeName(b))")
    }
    if first.isDecimal || second.isDecimal {
      guard !second.decimal.isZero else { throw .server(5_733_415, "can't $mod by zero") }
      return .decimal128(.remainder(first.decimal, second.decimal))
    }
    guard second.double != 0 else { throw .server(16610, "can't $mod by zero") }
    // An integral double is treated as an integer divisor.
    if first.isWhole, let divisor = second.value.integer.map({ Int64($0) }) {
      // `Int64.min % -1` would overflow.
      let result = divisor == -1 ? 0 : first.whole % divisor
      if case .int32 = first, second.value.type != .int64 { return .int32(Int32(result)) }
      return .int64(result)
    }
    return .double(first.double.truncatingRemainder(dividingBy: second.double))
  }

  /// Returns a numeric operand, or nil if it is null or missing. Throws for any other type.
  static func number(_ value: BSONValue?, _ name: String) throws(EngineError)
    -> BSONNumber?
  {
    if isNull(value) { return nil }
    guard let number = value?.number else {
      throw .server(28765, "\(name) only supports numeric types, not \(typeName(value))")
    }
    return number
  }

  @Sendable
  private static func abs(_ value: BSONValue?) throws(EngineError) -> BSONValue? {
    switch try number(value, "$abs") {
    case nil: return .null
    case .int32(let number): return Arithmetic.narrow(Int64(number.magnitude)).value
    case .int64(let number):
      guard number != .min else { throw .server(28680, "can't take $abs of long long min") }
      return .int64(Int64(number.magnitude))
    case .double(let number): return .double(number.magnitude)
    case .decimal(let number): return .decimal128(number.magnitude)
    }
  }

  @Sendable
  private static func ceil(_ value: BSONValue?) throws(EngineError) -> BSONValue? {
    switch try number(value, "$ceil") {
    case nil: .null
    case .double(let number): .double(number.rounded(.up))
    case .decimal(let number): .decimal128(number.roundedToInteger { $0.ceiling })
    default: value
    }
  }

  @Sendable
  private static func floor(_ value: BSONValue?) throws(EngineError) -> BSONValue? {
    switch try number(value, "$floor") {
    case nil: .null
    case .double(let number): .double(number.rounded(.down))
    case .decimal(let number): .decimal128(number.roundedToInteger { $0.floor })
    default: value
    }
  }

  @Sendable
  private static func round(_ operands: [BSONValue?], _: ExpressionScope)
    throws(EngineError) -> BSONValue?
  { try roundToScale(operands, .halfEven, "$round") }

  @Sendable
  private static func truncate(_ operands: [BSONValue?], _: ExpressionScope)
    throws(EngineError) -> BSONValue?
  { try roundToScale(operands, .towardsZero, "$trunc") }

  private static func roundToScale(
    _ operands: [BSONValue?], _ rounding: BigDecimal.Rounding, _ name: String
  ) throws(EngineError) -> BSONValue? {
    if isNull(operands[0]) { return .null }
    guard let number = operands[0]?.number else {
      throw .server(51081, "\(name) only supports numeric types, not \(typeName(operands[0]))")
    }
    var scale = 0
    if operands.count == 2 {
      if isNull(operands[1]) { return .null }
      guard let precision = operands[1]?.double else {
        throw .server(16004, "can't convert from BSON type \(typeName(operands[1])) to long")
      }
      guard let found = int32(operands[1]) else {
        throw .server(
          precision.magnitude < 0x1p63 ? 51082 : 31109,
          "precision argument to \(name) must be a integral value")
      }
      guard (-20...100).contains(found) else {
        throw .server(
          51083, "cannot apply \(name) with precision value \(found) value must be in [-20, 100]")
      }
      scale = found
    }
    switch number {
    case .decimal(let value): return .decimal128(value.cut(toScale: scale, rounding))
    case .double(let value):
      guard value.isFinite else { return .double(value) }
      if scale == 0 {
        return .double(value.rounded(rounding == .halfEven ? .toNearestOrEven : .towardZero))
      }
      guard let exact = BigDecimal(exactly: value) else { return .double(value) }
      return .double(
        Double(signOf: value, magnitudeOf: exact.rounded(toScale: scale, rounding).double))
    case .int32, .int64:
      if scale >= 0 { return operands[0] }
      let rounded = BigDecimal(number.whole).rounded(toScale: scale, rounding)
      guard let whole = rounded.int64 else {
        throw .server(51080, "invalid conversion from Decimal128 result in \(name)")
      }
      if case .int32 = number { return Arithmetic.narrow(whole).value }
      return .int64(whole)
    }
  }

  @Sendable
  private static func squareRoot(_ value: BSONValue?) throws(EngineError) -> BSONValue? {
    guard let number = try number(value, "$sqrt") else { return .null }
    guard number.isNaN || number.double >= 0 else {
      throw .server(28714, "$sqrt's argument must be greater than or equal to 0")
    }
    if case .decimal(let value) = number { return .decimal128(value.squareRoot) }
    return .double(number.double.squareRoot())
  }
}
