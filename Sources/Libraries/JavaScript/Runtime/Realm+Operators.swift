import EngineAPI

/// The general implementations of binary operators, for operands that are not both numbers.
extension Realm {
  func add(_ a: ScriptValue, _ b: ScriptValue) throws(ScriptError) -> ScriptValue {
    if case .number(let x) = a, case .number(let y) = b { return .number(x + y) }
    // Converts an operand of `+`. When concatenated with a string, a host number keeps the digits
    // that a double would lose.
    func operand(_ value: ScriptValue, beside other: ScriptValue) throws(ScriptError) -> ScriptValue
    {
      guard let object = value.object else { return value }
      let isText = object.host != nil && ScriptString(other) != nil
      let result = try primitive(of: value, prefers: isText ? .string : .none)
      if let host = object.host, host.lacksValueOf, !isText {
        throw unsupported(
          "+ would join this \(host.className) as a string instead of adding it: convert it with"
            + " Number(value) first")
      }
      if object.host != nil, let number = result.number, number.magnitude >= 0x1p53,
        let whole = Int64(try text(of: value)), Int64(exactly: number) != whole
      {
        throw unsupported("adding \(whole) as a double would round it: use BigInt(String(value))")
      }
      return result
    }
    let (left, right) = (try operand(a, beside: b), try operand(b, beside: a))
    if let x = ScriptString(left) { return try concatenate(x, try string(of: right)).value }
    if let y = ScriptString(right) { return try concatenate(try string(of: left), y).value }
    return try arithmetic(.plus, left, right)
  }

  func checkTextLength(_ count: Int) throws(ScriptError) {
    if count > Self.textLengthMax { throw rangeError("Invalid string length") }
    try charge(bytes: count)
  }

  func arithmetic(_ sign: Punctuator, _ a: ScriptValue, _ b: ScriptValue) throws(ScriptError)
    -> ScriptValue
  {
    let left = try numeric(a)
    let right = try numeric(b)
    switch (left, right) {
    case (.number(let x), .number(let y)): return .number(Self.apply(sign, x, y))
    case (.bigInteger(let x), .bigInteger(let y)): return try apply(sign, x.value, y.value)
    default:
      throw typeError("Cannot mix BigInt and other types, use explicit conversions")
    }
  }

  private func numeric(_ value: ScriptValue) throws(ScriptError) -> ScriptValue {
    let primitive = try primitive(of: value, prefers: .number)
    if case .bigInteger = primitive { return primitive }
    return .number(try number(of: primitive))
  }

  @inline(__always)
  static func apply(_ sign: Punctuator, _ x: Double, _ y: Double) -> Double {
    switch sign {
    case .plus: x + y
    case .minus: x - y
    case .times: x * y
    case .divide: x / y
    case .remainder: remainder(x, y)
    case .power: power(x, y)
    case .bitAnd: Double(int32(x) & int32(y))
    case .bitOr: Double(int32(x) | int32(y))
    case .bitXor: Double(int32(x) ^ int32(y))
    case .shiftLeft: Double(int32(x) << (int32(y) & 31))
    case .shiftRight: Double(int32(x) >> (int32(y) & 31))
    case .shiftRightUnsigned: Double(UInt32(bitPattern: int32(x)) >> UInt32(int32(y) & 31))
    default: .nan
    }
  }

  static func remainder(_ x: Double, _ y: Double) -> Double {
    if x >= 0, y > 0, x < 9e15, y < 9e15 {
      let (a, b) = (Int64(x), Int64(y))
      if Double(a) == x, Double(b) == y { return Double(a % b) }
    }
    return x.truncatingRemainder(dividingBy: y)
  }

  static func power(_ x: Double, _ y: Double) -> Double {
    if y.isNaN || x.magnitude == 1 && y.isInfinite { return .nan }
    return Math.pow(x, y)
  }

  private func apply(_ sign: Punctuator, _ x: BigDecimal, _ y: BigDecimal) throws(ScriptError)
    -> ScriptValue
  {
    func result(_ value: BigDecimal) -> ScriptValue { .bigInteger(BigInteger(value)) }
    try charge(bytes: (x.digits.count + y.digits.count) * 4)
    switch sign {
    case .plus: return result(x + y)
    case .minus: return result(x - y)
    case .times: return result(try product(x, y))
    case .divide, .remainder:
      if y.isZero { throw rangeError("Division by zero") }
      let rest = BigDecimal.remainder(x, y)
      if sign == .remainder { return result(rest) }
      return result(BigDecimal.divide(x - rest, y, scale: 0))
    case .power:
      guard let exponent = y.int64, exponent >= 0 else {
        throw rangeError("Exponent must be non-negative")
      }
      var (base, rest, product) = (x, exponent, BigDecimal.one)
      while rest > 0 {
        if rest & 1 == 1 { product = try self.product(product, base) }
        rest >>= 1
        if rest > 0 { base = try self.product(base, base) }
      }
      return result(product)
    case .shiftLeft: return result(try shifted(x, left: y))
    case .shiftRight: return result(try shifted(x, left: y.negated))
    case .bitAnd: return result(try combineBits(x, y, &))
    case .bitOr: return result(try combineBits(x, y, |))
    case .bitXor: return result(try combineBits(x, y, ^))
    default: throw typeError("BigInts have no unsigned right shift, use >> instead")
    }
  }

  /// Multiplies in pieces, so that the budget is polled on the way.
  private func product(_ x: BigDecimal, _ y: BigDecimal) throws(ScriptError) -> BigDecimal {
    guard x.leadingDecimalPosition + y.leadingDecimalPosition <= Self.bigIntegerDigitCountMax else {
      throw rangeError("Maximum BigInt size exceeded")
    }
    try countScan(bytes: 4 * x.digits.count * y.digits.count)
    let pieceCount = 256
    guard x.digits.count > pieceCount else { return x * y }
    var sum = BigDecimal.zero
    for start in stride(from: 0, to: x.digits.count, by: pieceCount) {
      try charge(bytes: StatementBudget.batchSizeBytes)
      var piece = x
      piece.digits = Array(x.digits[start...].prefix(pieceCount))
      piece.weight -= start
      piece.strip()
      sum = sum + piece * y
    }
    return sum
  }

  // Comparison operators.

  /// Evaluates `<`, `<=`, `>` and `>=`.
  func compare(_ sign: Punctuator, _ a: ScriptValue, _ b: ScriptValue) throws(ScriptError) -> Bool {
    let holds = try compareValues(sign, a, b)
    func isText(_ value: ScriptValue) -> Bool {
      value.object?.host?.lacksValueOf ?? (ScriptString(value) != nil)
    }
    guard let host = a.object?.host ?? b.object?.host, isText(a), isText(b),
      try compareValues(sign, .string(text(of: a)), .string(text(of: b))) != holds
    else { return holds }
    throw unsupported(
      "this \(host.className) would be compared as a string, with the opposite result: convert it"
        + " with Number(value) first")
  }

  private func compareValues(_ sign: Punctuator, _ a: ScriptValue, _ b: ScriptValue)
    throws(ScriptError) -> Bool
  {
    let left = try comparand(a, beside: b, prefers: .number)
    let right = try comparand(b, beside: a, prefers: .number)
    if case .string(let x) = left, case .string(let y) = right {
      let order = Self.order(x, y)
      return Self.holds(sign, Double(order), 0)
    }
    if case .bigInteger(let x) = left, case .bigInteger(let y) = right {
      return Self.holds(sign, Double(BigDecimal.compare(x.value, y.value)), 0)
    }
    if let x = ScriptString(left)?.units, let y = ScriptString(right)?.units {
      return Self.holds(sign, x == y ? 0 : x.lexicographicallyPrecedes(y) ? -1 : 1, 0)
    }
    return Self.holds(sign, try numericOrder(left, right), 0)
  }

  /// A host's 64-bit integer keeps all its digits, unless it is compared with a double.
  private func comparand(
    _ value: ScriptValue, beside other: ScriptValue, prefers preference: Preference
  ) throws(ScriptError) -> ScriptValue {
    let result = try primitive(of: value, prefers: preference)
    guard let number = result.number, number.magnitude >= 0x1p53, value.object?.host != nil,
      other.number == nil, let whole = Int64(try text(of: value)),
      let exact = BigDecimal(String(whole).utf8)
    else { return result }
    return .bigInteger(BigInteger(exact))
  }

  /// Negative, zero, positive or NaN. A `BigInt` is compared without rounding.
  private func numericOrder(_ a: ScriptValue, _ b: ScriptValue) throws(ScriptError) -> Double {
    let (x, y) = (try real(a), try real(b))
    guard x == y else { return x - y }
    func exact(_ value: ScriptValue) -> BigDecimal? {
      if case .bigInteger(let number) = value { return number.value }
      return BigDecimal((value.string ?? Math.format(x, decimals: 0)).utf8)
    }
    guard x.isFinite, x.magnitude >= 0x1p53, a.typeName == "bigint" || b.typeName == "bigint",
      let left = exact(a), let right = exact(b)
    else { return 0 }
    return Double(BigDecimal.compare(left, right))
  }

  private func real(_ value: ScriptValue) throws(ScriptError) -> Double {
    if case .bigInteger(let number) = value { return number.value.double }
    return try number(of: value)
  }

  @inline(__always)
  static func holds(_ sign: Punctuator, _ x: Double, _ y: Double) -> Bool {
    switch sign {
    case .less: x < y
    case .greater: x > y
    case .lessOrEqual: x <= y
    case .greaterOrEqual: x >= y
    default: false
    }
  }

  /// Compares strings by UTF-16 code units, and returns -1, 0 or 1.
  static func order(_ a: String, _ b: String) -> Int {
    if a.isSame(as: b) { return 0 }
    return a.utf16.lexicographicallyPrecedes(b.utf16) ? -1 : 1
  }

  /// Evaluates loose equality (`==`).
  func isEqual(_ a: ScriptValue, _ b: ScriptValue) throws(ScriptError) -> Bool {
    switch (a, b) {
    case (.number, .number), (.string, .string), (.boolean, .boolean), (.object, .object),
      (.symbol, .symbol), (.bigInteger, .bigInteger), (.sharedString, .sharedString),
      (.sharedString, .string), (.string, .sharedString):
      return a === b
    case _ where a.isNullish || b.isNullish: return a.isNullish && b.isNullish
    case (.object, _): return try isEqual(try comparand(a, beside: b, prefers: .none), b)
    case (_, .object): return try isEqual(a, try comparand(b, beside: a, prefers: .none))
    case (.symbol, _), (_, .symbol): return false
    default: return try numericOrder(a, b) == 0
    }
  }

  func isInstance(_ value: ScriptValue, of type: ScriptValue) throws(ScriptError) -> Bool {
    if type.object != nil, case .object(let test) = try get(type, hasInstanceSymbol) {
      return try call(.object(test), this: type, [value]).isTruthy
    }
    guard case .object(let constructor) = type, constructor.isCallable else {
      throw typeError("Right-hand side of 'instanceof' is not callable")
    }
    guard case .object(let object) = value else { return false }
    if case .function(let function) = constructor.content,
      case .bound(let target, _, _) = function.kind
    {
      try checkDepth()
      return try isInstance(value, of: .object(target))
    }
    guard case .object(let prototype) = try get(constructor, "prototype") else {
      throw typeError("Function has non-object prototype in instanceof check")
    }
    var holder = object.prototype
    while let current = holder {
      if current === prototype { return true }
      holder = current.prototype
    }
    return false
  }
}
