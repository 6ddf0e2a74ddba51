import EngineAPI

/// `toInteger`, `toFloat`, `toBoolean` and `toString`, each with its `List` and `OrNull` variants.
extension GraphFunction {
  /// - Parameter convert: returns nil for a value of an unsupported type.
  private static func conversions(
    _ name: String, _ result: ValueType,
    _ convert: @escaping @Sendable (GraphValue) throws(EngineError) -> GraphValue?
  ) -> [GraphFunction] {
    [
      .one(name, [], result) { (value, _) throws(EngineError) in
        guard let converted = try convert(value) else {
          throw .type(
            "Invalid input for function '\(name)()': \(value.typeName) can't be converted")
        }
        return converted
      },
      .one(name + "OrNull", [], result) { (value, _) throws(EngineError) in
        (try? convert(value)) ?? .null
      },
      .one(name + "List", [.list], .list) { (value, _) throws(EngineError) in
        .list(
          (try Lists.values(of: value) ?? []).map { (try? convert($0)) ?? .null })
      },
    ]
  }

  private static func number(of text: [UInt8]) -> Double? {
    let trimmed = String(decoding: Texts.trim(text, left: true, right: true), as: UTF8.self)
    guard trimmed.utf8.allSatisfy({ ASCII.isDigit($0) || "+-.eE".utf8.contains($0) }) else {
      return ["NaN": .nan, "Infinity": .infinity, "-Infinity": -.infinity][trimmed]
    }
    return Double(trimmed)
  }

  /// Fast path for a string of up to 18 digits and nothing else, which is common in imported files.
  private static func plainInteger(_ text: [UInt8]) -> Int64? {
    guard 1...18 ~= text.count else { return nil }
    var value: Int64 = 0
    for byte in text {
      guard ASCII.isDigit(byte) else { return nil }
      value = value * 10 + Int64(byte - 0x30)
    }
    return value
  }

  private static func integer(of number: Double) -> GraphValue {
    if number.isNaN { return .integer(0) }
    return .integer(Int64(exactly: number.rounded(.towardZero)) ?? (number < 0 ? .min : .max))
  }

  static let conversionFunctions: [GraphFunction] =
    conversions("toInteger", .integer) { (value) throws(EngineError) in
      switch value {
      case .integer: return value
      case .float(let number): return integer(of: number)
      case .boolean(let isTrue): return .integer(isTrue ? 1 : 0)
      case .text(let text):
        if let plain = plainInteger(text) { return .integer(plain) }
        let trimmed = Texts.trim(text, left: true, right: true)
        if let whole = Int64(String(decoding: trimmed, as: UTF8.self)) { return .integer(whole) }
        guard let number = number(of: text), number.isFinite else { return .null }
        guard abs(number) < 0x1p63 else {
          throw .type("integer, \(ValueText.excerpt(of: value)), is too large")
        }
        return integer(of: number)
      default: return nil
      }
    }
    + conversions("toFloat", .float) { (value) throws(EngineError) in
      switch value {
      case .integer(let number): return .float(Double(number))
      case .float: return value
      case .text(let text): return number(of: text).map { .float($0) } ?? .null
      default: return nil
      }
    }
    + conversions("toBoolean", .boolean) { (value) throws(EngineError) in
      switch value {
      case .boolean: return value
      case .integer(let number): return .boolean(number != 0)
      case .text(let text):
        let word = String(decoding: Texts.trim(text, left: true, right: true), as: UTF8.self)
        return word.lowercased() == "true"
          ? .boolean(true) : word.lowercased() == "false" ? .boolean(false) : .null
      default: return nil
      }
    }
    + conversions("toString", .text) { (value) throws(EngineError) in
      switch value {
      case .text: return value
      case .boolean, .integer, .float, .temporal, .point: return .text(ValueText.converted(value))
      default: return nil
      }
    }
}
