import DataFormats
import EngineAPI

extension GraphFunction {
  private static let numbers: [ValueType] = [.integer, .float]

  private static func real(
    _ name: String, _ compute: @escaping @Sendable (Double) -> Double
  ) -> GraphFunction {
    .one(name, numbers, .float) { (value, _) throws(EngineError) in
      .float(compute(try number(value, in: name)))
    }
  }

  private static func number(_ value: GraphValue, in name: String) throws(EngineError) -> Double {
    guard let number = Arithmetic.number(value) else {
      throw .type("Invalid input for function '\(name)()': expected a Float")
    }
    return number
  }

  private static func constant(_ name: String, _ value: Double) -> GraphFunction {
    .many(name, 0...0, .float) { (_, _) throws(EngineError) in .float(value) }
  }

  static let numberFunctions: [GraphFunction] = [
    .one("abs", numbers, .any) { (value, _) throws(EngineError) in
      switch value {
      case .integer(.min): throw .arithmetic("long overflow: abs(\(Int64.min))")
      case .integer(let number): return .integer(abs(number))
      case .float(let number): return .float(abs(number))
      default: throw .type("Invalid input for function 'abs()': expected a number")
      }
    },
    .one("sign", numbers, .integer) { (value, _) throws(EngineError) in
      let number = try number(value, in: "sign")
      return .integer(number > 0 ? 1 : number < 0 ? -1 : 0)
    },
    real("ceil") { $0.rounded(.up) }, real("floor") { $0.rounded(.down) },
    real("sqrt") { $0.squareRoot() }, real("exp", Math.exp), real("log", Math.log),
    real("log10", Math.log10), real("sin", Math.sin), real("cos", Math.cos), real("tan", Math.tan),
    real("cot") { 1 / Math.tan($0) }, real("asin", Math.asin),
    real("acos", Math.acos), real("atan", Math.atan),
    real("degrees") { $0 * 180 / .pi }, real("radians") { $0 * .pi / 180 },
    real("haversin") { (1 - Math.cos($0)) / 2 },
    real("sinh", Math.sinh),
    real("cosh", Math.cosh),
    real("tanh", Math.tanh), constant("pi", .pi),
    constant("e", 2.718281828459045),
    .one("isNaN", numbers, .boolean) { (value, _) throws(EngineError) in
      .boolean(try number(value, in: "isNaN").isNaN)
    },
    .typed("atan2", [.number, .number], .float) { (arguments, _) throws(EngineError) in
      let (y, x) = (try number(arguments[0], in: "atan2"), try number(arguments[1], in: "atan2"))
      return .float(Math.atan2(y, x))
    },
    .typed("round", [.number, .number, .string], optionalCount: 2, .float) {
      (arguments, _) throws(EngineError) in try round(arguments)
    },
    .many("rand", 0...0, .float) { (_, frame) throws(EngineError) in
      .float(Double(frame.context.random.next() >> 11) / Double(1 << 53))
    },
    .many("randomUUID", 0...0, .text) { (_, frame) throws(EngineError) in
      var bytes: [UInt8] = []
      for _ in 0..<2 {
        withUnsafeBytes(of: frame.context.random.next()) { bytes.append(contentsOf: $0) }
      }
      bytes[6] = bytes[6] & 0x0F | 0x40
      bytes[8] = bytes[8] & 0x3F | 0x80
      return .text(UUIDText.text(bytes))
    },
    .many("timestamp", 0...0, .integer) { (_, frame) throws(EngineError) in
      .integer(frame.context.now)
    },
  ]

  /// Java's rounding modes.
  private enum RoundingMode: String, CaseIterable {
    case up = "UP", down = "DOWN", ceiling = "CEILING", floor = "FLOOR"
    case halfUp = "HALF_UP", halfDown = "HALF_DOWN", halfEven = "HALF_EVEN"
  }

  /// Implements `round(value, precision, mode)`.
  private static func round(_ arguments: [GraphValue]) throws(EngineError) -> GraphValue {
    let value = try number(arguments[0], in: "round")
    let precision = arguments.count > 1 ? try number(arguments[1], in: "round") : 0
    guard precision >= 0 else { throw .argument("round() requires a non-negative precision") }
    // No double has more than 350 decimal places.
    let scale = Int(min(precision, 350))
    // Without a mode, ties between whole numbers go toward positive infinity.
    guard arguments.count > 2 || scale > 0 else {
      let below = value.rounded(.down)
      return .float(value - below >= 0.5 ? below + 1 : below)
    }
    let name = arguments.count > 2 ? ValueText.plain(arguments[2]).uppercased() : "HALF_UP"
    guard let mode = RoundingMode(rawValue: name) else {
      let names = RoundingMode.allCases.map(\.rawValue).joined(separator: ", ")
      throw .argument("Unknown rounding mode. Valid values are: \(names).")
    }
    guard let decimal = BigDecimal(value.description.utf8) else { return .float(value) }
    return .float(rounded(decimal, scale: scale, mode).double)
  }

  private static func rounded(_ value: BigDecimal, scale: Int, _ mode: RoundingMode) -> BigDecimal {
    let inner = value.truncated(toScale: scale)
    if inner == value { return inner }
    let outer = inner + BigDecimal(value.isNegative ? -1 : 1, scale: scale)
    return switch mode {
    case .up: outer
    case .down: inner
    case .ceiling: value.isNegative ? inner : outer
    case .floor: value.isNegative ? outer : inner
    case .halfUp: value.rounded(toScale: scale)
    case .halfDown: value - inner == outer - value ? inner : value.rounded(toScale: scale)
    case .halfEven: value.rounded(toScale: scale, .halfEven)
    }
  }
}
