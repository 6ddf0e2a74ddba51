import EngineAPI

/// Implements the built-in `Math` object.
extension Realm {
  func makeMath() -> ScriptObject {
    let math = ScriptObject(keys: noKeys, prototype: objectPrototype)
    for (name, value) in [
      ("PI", Double.pi), ("E", Math.exp(1)), ("LN2", 0.693_147_180_559_945_3),
      ("LN10", 2.302_585_092_994_046), ("LOG2E", 1.442_695_040_888_963_4),
      ("LOG10E", 0.434_294_481_903_251_8), ("SQRT2", 2.0.squareRoot()),
      ("SQRT1_2", 0.5.squareRoot()),
    ] { math.define(.name(name), .number(value), [.isNonEnumerable, .isReadOnly]) }
    for (name, compute) in Self.plainMath {
      math.defineNonEnumerable(
        name,
        .object(
          function(name, 1) { call throws(ScriptError) in
            .number(compute(try call.realm.number(of: call[0])))
          }))
    }
    addMethods(to: math, Self.otherMath)
    return math
  }

  private static let plainMath: KeyValuePairs<String, @Sendable (Double) -> Double> = [
    "abs": { $0.magnitude }, "floor": { $0.rounded(.down) }, "ceil": { $0.rounded(.up) },
    // Ties round toward positive infinity, also for negative numbers.
    "round": { (x: Double) in x.rounded(x - x.rounded(.down) < 0.5 ? .down : .up) + 0 },
    "trunc": { $0.rounded(.towardZero) }, "sqrt": { $0.squareRoot() }, "cbrt": Math.cubeRoot,
    "sign": { $0.isNaN || $0 == 0 ? $0 : $0 < 0 ? -1 : 1 },
    "exp": Math.exp, "log": Math.log, "expm1": { Math.exp($0) - 1 }, "log1p": { Math.log(1 + $0) },
    "log10": log10, "log2": log2, "sin": Math.sin, "cos": Math.cos, "tan": Math.tan,
    "asin": Math.asin, "acos": { Double.pi / 2 - Math.asin($0) }, "atan": Math.atan,
    "sinh": { (Math.exp($0) - Math.exp(-$0)) / 2 }, "cosh": { (Math.exp($0) + Math.exp(-$0)) / 2 },
    "tanh": { x in
      if x.magnitude > 20 { return x < 0 ? -1 : 1 }
      let square = Math.exp(2 * x)
      return (square - 1) / (square + 1)
    },
    "asinh": { x in
      let value = Math.log(x.magnitude + (x * x + 1).squareRoot())
      return x < 0 ? -value : value
    },
    "acosh": { Math.log($0 + ($0 * $0 - 1).squareRoot()) },
    "atanh": { Math.log((1 + $0) / (1 - $0)) / 2 }, "fround": { Double(Float($0)) },
    "clz32": { Double(UInt32(bitPattern: Realm.int32($0)).leadingZeroBitCount) },
  ]

  /// The base-10 logarithm, corrected to be exact for powers of ten.
  private static func log10(_ x: Double) -> Double {
    let value = Math.log(x) / 2.302_585_092_994_046
    let whole = value.rounded()
    return value.isFinite && (value - whole).magnitude < 1e-9 && Math.pow(10, whole) == x
      ? whole : value
  }

  private static func log2(_ x: Double) -> Double {
    guard x > 0, x.isNormal else { return Math.log(x) / 0.693_147_180_559_945_3 }
    return Double(x.exponent) + Math.log(x.significand) / 0.693_147_180_559_945_3
  }

  private static var otherMath: KeyValuePairs<String, NativeFunction> {
    [
      "max": { call throws(ScriptError) in
        var result = -Double.infinity
        for value in call.arguments {
          let number = try call.realm.number(of: value)
          result = result.isNaN || number.isNaN ? .nan : Swift.max(result, number)
        }
        return .number(result)
      },
      "min": { call throws(ScriptError) in
        var result = Double.infinity
        for value in call.arguments {
          let number = try call.realm.number(of: value)
          result = result.isNaN || number.isNaN ? .nan : Swift.min(result, number)
        }
        return .number(result)
      },
      "pow": { call throws(ScriptError) in
        .number(power(try call.realm.number(of: call[0]), try call.realm.number(of: call[1])))
      },
      "random": { call in .number(call.realm.nextUnitRandom()) },
      "hypot": { call throws(ScriptError) in
        var sum = 0.0
        for value in call.arguments {
          let number = try call.realm.number(of: value)
          sum += number * number
        }
        return .number(sum.squareRoot())
      },
      "atan2": { call throws(ScriptError) in
        let (y, x) = (try call.realm.number(of: call[0]), try call.realm.number(of: call[1]))
        if x == 0 { return .number(y == 0 ? 0 : y > 0 ? .pi / 2 : -.pi / 2) }
        let angle = Math.atan(y / x)
        return .number(x > 0 ? angle : y >= 0 ? angle + .pi : angle - .pi)
      },
      "imul": { call throws(ScriptError) in
        let (a, b) = (try call.realm.int32(of: call[0]), try call.realm.int32(of: call[1]))
        return .number(Double(a &* b))
      },
    ]
  }
}
