import EngineAPI

/// Math functions.
extension ESQLFunction {
  /// Converts a count or an index to `Int`, clamped to plus or minus one billion.
  static func clampedInt(_ value: ESQLValue) -> Int {
    Int(Int64(clampedTo: min(max(value.number ?? 0, -1e9), 1e9)))
  }

  private static func rounding(_ rule: FloatingPointRoundingRule) -> ESQLFunction {
    ESQLFunction(1, 1, of: widest) { arguments, _ in
      guard case .double(let value) = arguments[0] else { return arguments[0] }
      return .double(value.rounded(rule))
    }
  }

  /// - Parameter digits: the number of decimal digits to keep. A negative value rounds to the left
  ///   of the decimal point.
  private static func rounded(_ value: ESQLValue, digits: Int) -> ESQLValue {
    if case .int(let number) = value { return rounded(number, digits: -digits) }
    guard let number = value.number else { return .null }
    let scale = Math.pow(10, Double(digits))
    let rounded = (number * scale).rounded() / scale
    return .double(rounded.isFinite ? rounded : number)
  }

  private static func rounded(_ number: Int64, digits: Int) -> ESQLValue {
    guard digits > 0 else { return .int(number) }
    guard digits < 20 else { return .int(0) }
    let step = (0..<digits).reduce(UInt64(1)) { step, _ in step * 10 }
    let rest = number.magnitude % step
    let (size, overflows) = (number.magnitude - rest).addingReportingOverflow(
      rest >= step - rest ? step : 0)
    guard !overflows, let result = Int64(exactly: size) else { return .null }
    return .int(number < 0 ? -result : result)
  }

  private static func pair(_ body: @escaping @Sendable (Double, Double) -> Double) -> ESQLFunction {
    ESQLFunction(2, 2, .double) { arguments, _ in
      let result = body(arguments[0].number ?? .nan, arguments[1].number ?? .nan)
      return result.isFinite ? .double(result) : .null
    }
  }

  static let numbers: [String: ESQLFunction] = [
    "abs": ESQLFunction(1, 1, of: widest) { arguments, _ in
      if case .int(let value) = arguments[0] {
        return Int64(exactly: value.magnitude).map { .int($0) } ?? .null
      }
      return arguments[0].number.map { .double($0.magnitude) } ?? .null
    },
    "ceil": rounding(.up), "floor": rounding(.down),
    "round": ESQLFunction(1, 2, of: { $0.first ?? .null }) { arguments, _ in
      rounded(arguments[0], digits: arguments.count > 1 ? clampedInt(arguments[1]) : 0)
    },
    "signum": number { $0 == 0 ? 0 : $0 < 0 ? -1 : 1 },
    "sqrt": number { $0.squareRoot() }, "cbrt": number(Math.cubeRoot), "exp": number(Math.exp),
    "sin": number(Math.sin), "cos": number(Math.cos), "tan": number(Math.tan),
    "asin": number(Math.asin), "acos": number(Math.acos),
    "atan": number(Math.atan), "sinh": number(Math.sinh),
    "cosh": number(Math.cosh),
    "tanh": number(Math.tanh),
    "atan2": pair(Math.atan2), "hypot": pair(Math.hypot),
    "pow": pair(Math.pow), "log10": number(Math.log10),
    "log": ESQLFunction(1, 2, .double) { arguments, _ in
      let values = arguments.compactMap(\.number)
      let result =
        values.count > 1 ? Math.log(values[1]) / Math.log(values[0]) : Math.log(values.first ?? -1)
      return result.isFinite ? .double(result) : .null
    },
    "pi": ESQLFunction(0, 0, .double) { _, _ in .double(.pi) },
    "tau": ESQLFunction(0, 0, .double) { _, _ in .double(2 * .pi) },
    "e": ESQLFunction(0, 0, .double) { _, _ in .double(2.718281828459045) },
    "to_degrees": number { $0 * 180 / .pi }, "to_radians": number { $0 * .pi / 180 },
  ]
}
