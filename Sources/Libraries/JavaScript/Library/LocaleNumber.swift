import EngineAPI

/// `toLocaleString` of numbers, in English: `1,234.5`, `$1,234.50`, `12%`.
///
/// **Source:** ECMA-402, `Intl.NumberFormat`.
struct LocaleNumber {
  private static let currencySigns = [
    "USD": "$", "EUR": "€", "GBP": "£", "JPY": "¥", "INR": "₹", "CAD": "CA$", "AUD": "A$",
    "BRL": "R$", "CNY": "CN¥", "MXN": "MX$", "KRW": "₩", "CHF": "CHF\u{A0}", "SEK": "SEK\u{A0}",
  ]

  private var (prefix, suffix) = ("", "")
  private var (fractionMin, fractionMax) = (0, 3)
  private var integerMin = 1
  private var isGrouped = true

  init(_ call: Invocation) throws(ScriptError) {
    try LocaleOptions.read(call, of: "toLocaleString") { options throws(ScriptError) in
      let style = try options.choice("style", ["decimal", "percent", "currency"])
      let currency = try options.text("currency")?.uppercased()
      // These differ from en-US only in their currency signs.
      let others = style == "currency" ? [] : ["en-gb", "en-ca", "en-au"]
      guard (["en-us"] + others).contains(options.locale) else { throw options.unsupportedLocale }
      if style == "percent" { (suffix, fractionMax) = ("%", 0) }
      if style == "currency" {
        guard let currency else {
          throw call.realm.typeError("Currency code is required with currency style.")
        }
        guard let sign = Self.currencySigns[currency] else {
          throw options.unsupported("the currency '\(currency)'")
        }
        let digits = currency == "JPY" || currency == "KRW" ? 0 : 2
        (prefix, fractionMin, fractionMax) = (sign, digits, digits)
      }
      let least = try options.integer("minimumFractionDigits", in: 0...20)
      let most = try options.integer("maximumFractionDigits", in: (least ?? 0)...20)
      fractionMin = least ?? min(fractionMin, most ?? fractionMin)
      fractionMax = most ?? max(fractionMin, fractionMax)
      integerMin = try options.integer("minimumIntegerDigits", in: 1...21) ?? 1
      isGrouped = try options.flag("useGrouping", refusing: "min2") ?? true
    }
  }

  func text(of number: Double) -> String {
    if number.isNaN { return prefix + "NaN" + suffix }
    // Rounding starts from the shortest decimal form, so 1.005 becomes 1.01.
    return text(ofDigits: NumberText.text(of: number.magnitude), isNegative: number.sign == .minus)
  }

  func text(ofDigits digits: String, isNegative: Bool) -> String {
    let sign = isNegative ? "-" : ""
    guard var number = BigDecimal(digits.utf8), digits != "Infinity" else {
      return sign + prefix + "∞" + suffix
    }
    if suffix == "%" { number = number * BigDecimal(100) }
    let parts = String(decoding: number.rounded(toScale: fractionMax, .halfUp).text, as: UTF8.self)
      .split(separator: ".")
    var fraction = parts.count > 1 ? String(parts[1]) : ""
    while fraction.last == "0" { fraction.removeLast() }
    fraction += String(repeating: "0", count: max(0, fractionMin - fraction.count))
    let whole = Array(String(repeating: "0", count: max(0, integerMin - parts[0].count)) + parts[0])
    var grouped = ""
    for (position, digit) in whole.enumerated() {
      if isGrouped, position > 0, (whole.count - position) % 3 == 0 { grouped += "," }
      grouped.append(digit)
    }
    return sign + prefix + grouped + (fraction.isEmpty ? "" : "." + fraction) + suffix
  }
}
