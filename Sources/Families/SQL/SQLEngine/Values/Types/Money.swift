import EngineAPI
import SQLSyntax

/// The `money` type: a 64-bit number of cents, written as in the `C` locale: `-$1,234.56`.
///
/// **Source:** PostgreSQL 15, manual, "Monetary Types". **Differs:** no other currency format is
/// available, so text is refused while `lc_monetary` names a locale that has one.
enum Money {
  static let outOfRange = EngineError.outOfRange("money")

  /// - Throws: 0A000 if the session's `lc_monetary` does not write amounts in this format.
  private static func requireDollarLocale(_ context: EvaluationContext) throws(EngineError) {
    guard let locale = context.catalog.setting("lc_monetary") else { return }
    let language = locale.prefix { $0 != "." }
    guard ["", "C", "POSIX", "en_US"].contains(language) else {
      throw .sql(
        .featureNotSupported, "money in the format of locale \"\(locale)\" is not supported",
        hint: "Set lc_monetary to C or en_US.")
    }
  }

  /// Accepts `12.345`, `$1,000.00`, `-$5`, `$-5`, `5-` and `($5)`. A third decimal rounds.
  /// - Throws: 22P02, 22003.
  static func parse(_ text: [UInt8], _ context: EvaluationContext) throws(EngineError) -> Int64 {
    try requireDollarLocale(context)
    var rest = text[...]
    func skipSymbol() {
      rest = rest.drop(while: ASCII.isSpace)
      if rest.first == UInt8(ascii: "$") { rest = rest.dropFirst().drop(while: ASCII.isSpace) }
    }
    skipSymbol()
    var isNegative = rest.first == UInt8(ascii: "-") || rest.first == UInt8(ascii: "(")
    if isNegative || rest.first == UInt8(ascii: "+") { rest = rest.dropFirst() }
    skipSymbol()
    let magnitude = takeCents(from: &rest)
    guard rest.allSatisfy({ ASCII.isSpace($0) || ")-+$".utf8.contains($0) }) else {
      throw .invalidText(text, for: "money")
    }
    if rest.contains(UInt8(ascii: "-")) { isNegative = true }
    guard let cents = Int64(exactly: isNegative ? -magnitude : magnitude) else {
      throw .sql(
        .numericValueOutOfRange,
        "value \"\(String(decoding: text, as: UTF8.self))\" is out of range for type money"
      )
    }
    return cents
  }

  /// Reads digits, commas and a decimal point. An amount that is too large saturates.
  private static func takeCents(from rest: inout ArraySlice<UInt8>) -> Int128 {
    let digits = UInt8(ascii: "0")...UInt8(ascii: "9")
    var (cents, decimalCount, hasPoint) = (Int128(0), 0, false)
    while let byte = rest.first {
      if digits.contains(byte), decimalCount < 2 {
        cents = min(cents * 10 + Int128(byte & 15), 1 << 64)
        if hasPoint { decimalCount += 1 }
      } else if byte == UInt8(ascii: "."), !hasPoint {
        hasPoint = true
      } else if byte != UInt8(ascii: ",") {
        break
      }
      rest = rest.dropFirst()
    }
    if let byte = rest.first, digits.contains(byte), byte >= UInt8(ascii: "5") { cents += 1 }
    rest = rest.drop(while: digits.contains)
    for _ in decimalCount..<2 { cents *= 10 }
    return cents
  }

  static func printed(_ cents: Int64, _ context: EvaluationContext) throws(EngineError) -> [UInt8] {
    try requireDollarLocale(context)
    var text = Array((cents < 0 ? "-$" : "$").utf8)
    let dollars = Array(String(cents.magnitude / 100).utf8)
    for (index, digit) in dollars.enumerated() {
      if index > 0, (dollars.count - index) % 3 == 0 { text.append(UInt8(ascii: ",")) }
      text.append(digit)
    }
    let fraction = UInt8(cents.magnitude % 100)
    return text + [UInt8(ascii: "."), 48 + fraction / 10, 48 + fraction % 10]
  }

  /// Casts an integer or a `numeric` to cents.
  static func cents(of value: SQLValue) throws(EngineError) -> Int64 {
    let dollars: Numeric
    if case .numeric(let number) = value {
      dollars = number
    } else {
      dollars = Numeric(value.integer)
    }
    return try Numeric.integer(try Numeric.multiply(dollars, Numeric(Int64(100))), "bigint")
  }

  /// Casts cents to `numeric`.
  static func dollars(of cents: Int64) -> Numeric { Numeric(BigDecimal(cents, scale: 2)) }
}
