import EngineAPI
import SQLSyntax

/// The patterns of to_char and to_number for numbers.
///
/// **Source:** PostgreSQL 15, manual table 9.28.
enum NumberPattern: FormatPattern, Equatable {
  case comma, point, zero, nine, blank, decimalPoint, exponent, fill, group, currency
  case minus, plus, angleBrackets, sign, plusMinus, spelled, shift
  case roman(isUpper: Bool)
  case ordinal(isUpper: Bool)
  /// The `C` pattern, which PostgreSQL accepts but ignores.
  case isoCurrency

  static var takesModifiers: Bool { false }

  static let byFirstByte: [UInt8: [(name: String, pattern: NumberPattern)]] = {
    let upper: [(name: String, pattern: NumberPattern)] = [
      ("B", .blank), ("C", .isoCurrency), ("D", .decimalPoint), ("EEEE", .exponent),
      ("FM", .fill), ("G", .group), ("L", .currency), ("MI", .minus), ("PL", .plus),
      ("PR", .angleBrackets), ("RN", .roman(isUpper: true)), ("SG", .plusMinus),
      ("SP", .spelled), ("S", .sign), ("TH", .ordinal(isUpper: true)), ("V", .shift),
    ]
    let lower = upper.map { name, pattern in
      switch pattern {
      case .roman: (name: name.lowercased(), pattern: NumberPattern.roman(isUpper: false))
      case .ordinal: (name: name.lowercased(), pattern: NumberPattern.ordinal(isUpper: false))
      default: (name: name.lowercased(), pattern: pattern)
      }
    }
    let symbols: [(name: String, pattern: NumberPattern)] = [
      (",", .comma), (".", .point), ("0", .zero), ("9", .nine),
    ]
    return Dictionary(grouping: upper + lower + symbols) { $0.name.utf8.first ?? 0 }
  }()
}

/// The overall properties of a numeric template, derived from its patterns.
///
/// **Source:** PostgreSQL 15, formatting.c: NUMDesc_prepare.
struct NumberLayout {
  /// The position of the `S` sign relative to the digits.
  enum SignPosition { case none, before, after }

  typealias Template = FormatTemplate<NumberPattern>

  let nodes: [Template.Node]
  /// The number of digit positions before the decimal point.
  var wholeDigits = 0
  /// The number of digit positions after the decimal point.
  var decimals = 0
  /// The number of digit positions after `V`. The value is shifted left by this many decimal
  /// digits.
  var shiftDigits = 0
  var fills = false
  var hasDecimalPoint = false
  var hasZero = false
  /// The 1-based position of the first `0` pattern, or 0 if there is none.
  var zeroStart = 0
  var zeroEnd = 0
  var signPosition = SignPosition.none
  /// The number of digit positions before `S`.
  var digitsBeforeSign = 0
  var hasSign = false
  var hasPlus = false
  var hasMinus = false
  var hasBrackets = false
  var hasShift = false
  var isBlank = false
  var isRoman = false
  var isExponential = false

  /// - Throws: 42601 if the template combines incompatible patterns.
  init(_ text: [UInt8]) throws(EngineError) {
    nodes = Template(text).nodes
    for node in nodes {
      if case .pattern(let pattern, _, _) = node { try add(pattern) }
    }
  }

  private static func syntaxError(_ message: String) -> EngineError { .sql(.syntaxError, message) }

  private mutating func add(_ pattern: NumberPattern) throws(EngineError) {
    if isExponential, pattern != .exponent {
      throw Self.syntaxError("\"EEEE\" must be the last pattern used")
    }
    switch pattern {
    case .nine, .zero: try addDigit(pattern)
    case .blank: isBlank = isBlank || (wholeDigits == 0 && decimals == 0 && !hasZero)
    case .point, .decimalPoint:
      if hasDecimalPoint { throw Self.syntaxError("multiple decimal points") }
      if hasShift { throw Self.syntaxError("cannot use \"V\" and decimal point together") }
      hasDecimalPoint = true
    case .fill: fills = true
    case .shift:
      if hasDecimalPoint { throw Self.syntaxError("cannot use \"V\" and decimal point together") }
      hasShift = true
    case .roman: isRoman = true
    case .exponent: try addExponent()
    default: try addSign(pattern)
    }
  }

  private mutating func addDigit(_ pattern: NumberPattern) throws(EngineError) {
    if hasBrackets {
      throw Self.syntaxError("\"\(pattern == .zero ? "0" : "9")\" must be ahead of \"PR\"")
    }
    if pattern == .nine, hasShift {
      shiftDigits += 1
      return
    }
    if pattern == .zero, !hasZero, !hasDecimalPoint {
      hasZero = true
      zeroStart = wholeDigits + 1
    }
    if hasDecimalPoint { decimals += 1 } else { wholeDigits += 1 }
    if pattern == .zero { zeroEnd = wholeDigits + decimals }
  }

  private mutating func addSign(_ pattern: NumberPattern) throws(EngineError) {
    let name: String
    switch pattern {
    case .sign:
      if hasSign { throw Self.syntaxError("cannot use \"S\" twice") }
      if hasPlus || hasMinus || hasBrackets {
        throw Self.syntaxError("cannot use \"S\" and \"PL\"/\"MI\"/\"SG\"/\"PR\" together")
      }
      hasSign = true
      signPosition = hasDecimalPoint ? .after : .before
      digitsBeforeSign = hasDecimalPoint ? 0 : wholeDigits
      return
    case .angleBrackets:
      if hasSign || hasPlus || hasMinus {
        throw Self.syntaxError("cannot use \"PR\" and \"S\"/\"PL\"/\"MI\"/\"SG\" together")
      }
      hasBrackets = true
      return
    case .minus:
      hasMinus = true
      name = "MI"
    case .plus:
      hasPlus = true
      name = "PL"
    case .plusMinus:
      (hasPlus, hasMinus) = (true, true)
      name = "SG"
    default: return
    }
    if hasSign { throw Self.syntaxError("cannot use \"S\" and \"\(name)\" together") }
  }

  private mutating func addExponent() throws(EngineError) {
    if isExponential { throw Self.syntaxError("cannot use \"EEEE\" twice") }
    if isBlank || fills || hasSign || hasBrackets || hasMinus || hasPlus || isRoman || hasShift {
      throw .sql(
        .syntaxError, "\"EEEE\" is incompatible with other formats",
        detail: "\"EEEE\" may only be used together with digit and decimal point patterns.")
    }
    isExponential = true
  }
}
