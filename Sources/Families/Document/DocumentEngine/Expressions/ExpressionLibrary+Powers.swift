import EngineAPI

/// Power, logarithm and trigonometric operators.
extension ExpressionLibrary {
  private static func map(
    _ number: BSONNumber, _ body: (Double) -> Double, decimal: (Decimal128) -> Decimal128
  ) -> BSONValue {
    if case .decimal(let value) = number { return .decimal128(decimal(value)) }
    return .double(body(number.double))
  }

  @Sendable
  static func power(_ a: BSONValue?, _ b: BSONValue?) throws(EngineError) -> BSONValue? {
    if isNull(a) || isNull(b) { return .null }
    guard let base = a?.number else {
      throw .server(28762, "$pow's base must be numeric, not \(typeName(a))")
    }
    guard let exponent = b?.number else {
      throw .server(28763, "$pow's exponent must be numeric, not \(typeName(b))")
    }
    guard base.double != 0 || !(exponent.double < 0) else {
      throw .server(28764, "$pow cannot take a base of 0 and a negative exponent")
    }
    if base.isDecimal || exponent.isDecimal {
      return .decimal128(DecimalMath.power(base.decimal, exponent.decimal))
    }
    let result = Math.pow(base.double, exponent.double)
    guard base.isWhole, exponent.isWhole else { return .double(result) }
    guard let whole = integerPower(base.whole, exponent.whole) else { return .double(result) }
    if case .int32 = base, case .int32 = exponent { return Arithmetic.narrow(whole).value }
    return .int64(whole)
  }

  /// - Returns: nil if the result is fractional or does not fit in 64 bits.
  private static func integerPower(_ base: Int64, _ exponent: Int64) -> Int64? {
    if base == 1 { return 1 }
    if base == -1 { return exponent % 2 == 0 ? 1 : -1 }
    guard exponent >= 0 else { return nil }
    var result: Int64 = 1
    guard base != 0 else { return exponent == 0 ? 1 : 0 }
    for _ in 0..<min(exponent, 64) {
      let (next, overflow) = result.multipliedReportingOverflow(by: base)
      if overflow { return nil }
      result = next
    }
    return exponent > 64 ? nil : result
  }

  @Sendable
  static func exponential(_ value: BSONValue?) throws(EngineError) -> BSONValue? {
    try number(value, "$exp").map { map($0, Math.exp, decimal: DecimalMath.exponential) } ?? .null
  }

  private static func positive(_ value: BSONValue?, _ name: String, _ code: Int)
    throws(EngineError) -> BSONNumber?
  {
    guard let number = try number(value, name) else { return nil }
    guard number.isNaN || BSONNumber.compare(number, .int32(0)) > 0 else {
      throw .server(code, "\(name)'s argument must be a positive number, but is \(text(value))")
    }
    return number
  }

  @Sendable
  static func naturalLogarithm(_ value: BSONValue?) throws(EngineError) -> BSONValue? {
    try positive(value, "$ln", 28766).map { map($0, Math.log) { DecimalMath.logarithm($0) } }
      ?? .null
  }

  @Sendable
  static func decimalLogarithm(_ value: BSONValue?) throws(EngineError) -> BSONValue? {
    try positive(value, "$log10", 28761).map {
      map($0, Math.log10) { DecimalMath.logarithm($0, isCommon: true) }
    } ?? .null
  }

  @Sendable
  static func logarithm(_ a: BSONValue?, _ b: BSONValue?) throws(EngineError) -> BSONValue? {
    if isNull(a) || isNull(b) { return .null }
    guard let value = a?.number else {
      throw .server(28756, "$log's argument must be numeric, not \(typeName(a))")
    }
    guard let base = b?.number else {
      throw .server(28757, "$log's base must be numeric, not \(typeName(b))")
    }
    guard value.isNaN || value.double > 0 else {
      throw .server(28758, "$log's argument must be a positive number, but is \(text(a))")
    }
    guard base.isNaN || base.double > 0 && base.double != 1 else {
      throw .server(
        28759, "$log's base must be a positive number not equal to 1, but is \(text(b))")
    }
    guard base.isDecimal || value.isDecimal, !base.isNaN, !value.isNaN else {
      return .double(Math.log(value.double) / Math.log(base.double))
    }
    return .decimal128(DecimalMath.logarithm(value.decimal) / DecimalMath.logarithm(base.decimal))
  }
}

// MARK: - Trigonometry

extension ExpressionLibrary {
  static let trigonometry: [String: ExpressionOperator] = [
    "$sin": angle("$sin", isBounded: true, Math.sin),
    "$cos": angle("$cos", isBounded: true, Math.cos),
    "$tan": angle("$tan", isBounded: true, Math.tan),
    "$asin": angle("$asin", in: -1...1, Math.asin),
    "$acos": angle("$acos", in: -1...1, Math.acos),
    "$atan": angle("$atan", Math.atan),
    "$sinh": angle("$sinh", Math.sinh),
    "$cosh": angle("$cosh", Math.cosh),
    "$tanh": angle("$tanh", Math.tanh),
    "$asinh": angle("$asinh", Math.asinh),
    "$acosh": angle("$acosh", in: 1 ... .infinity, Math.acosh),
    "$atanh": angle("$atanh", in: -1...1, Math.atanh),
    "$degreesToRadians": scaling(
      "$degreesToRadians", .pi / 180, "0.01745329251994329576923690768488613"),
    "$radiansToDegrees": scaling(
      "$radiansToDegrees", 180 / .pi, "57.29577951308232087679815481410517"),
    "$atan2": .two(arcTangent),
  ]

  private static func scaling(_ name: String, _ factor: Double, _ digits: String)
    -> ExpressionOperator
  {
    let decimal = Decimal128(digits) ?? .zero
    return .one { (value) throws(EngineError) in
      guard let number = try number(value, name) else { return .null }
      return map(number, { $0 * factor }, decimal: { $0 * decimal })
    }
  }

  /// - Parameters:
  ///   - isBounded: whether infinite arguments are an error.
  ///   - range: the function's domain. Arguments outside it are an error.
  private static func angle(
    _ name: String, isBounded: Bool = false,
    in range: ClosedRange<Double> = -.infinity ... .infinity,
    _ body: @escaping @Sendable (Double) -> Double
  ) -> ExpressionOperator {
    .one { (value) throws(EngineError) in
      guard let number = try number(value, name) else { return .null }
      let double = number.double
      if !double.isNaN, !range.contains(double) || isBounded && !double.isFinite {
        let bounds = isBounded ? "(-inf,inf)" : "[\(range.lowerBound),\(range.upperBound)]"
        throw .server(
          50989, "cannot apply \(name) to \(text(value)), value must be in \(bounds)")
      }
      return map(number, body) {
        DecimalMath.apply($0, DecimalMath.trigonometry[name] ?? { _ in nil }, fallback: body)
      }
    }
  }

  @Sendable
  private static func arcTangent(_ a: BSONValue?, _ b: BSONValue?) throws(EngineError) -> BSONValue?
  {
    if isNull(a) || a?.isNumber == true && isNull(b) { return .null }
    guard let first = a?.number, let second = b?.number else {
      throw .server(
        a?.isNumber == true ? 51045 : 51044,
        "$atan2 only supports numeric types, not \(typeName(a)) and \(typeName(b))")
    }
    let isDecimal = first.isDecimal || second.isDecimal
    if isDecimal, let angle = DecimalMath.angle(y: first.decimal, x: second.decimal) {
      return .decimal128(angle)
    }
    let result: Double = Math.atan2(first.double, second.double)
    return isDecimal ? .decimal128(Decimal128.zero.mapDouble { _ in result }) : .double(result)
  }
}
