import EngineAPI
import SQLSyntax

/// The types `issn`, `issn13` and `upc` of the `isn` extension. A value is stored as the 13 digits
/// of its EAN-13.
///
/// **Source:** PostgreSQL 15, manual, appendix "isn". **Differs:** the ISBN, ISMN, and general
/// EAN-13 types are not implemented, because their hyphenation depends on agency tables. Weak mode
/// is also missing.
enum StandardNumber {
  private static let issnPrefix = Array("977".utf8)
  private static let zero = UInt8(ascii: "0")

  /// Parses a number. A `?` instead of the check digit computes it, and a trailing `!` corrects it.
  /// - Throws: 22P02 if the input is invalid.
  static func parse(_ text: [UInt8], as type: TypeID) throws(EngineError) -> [UInt8] {
    let title = type == .upc ? "UPC" : "ISSN"
    let shown = "\(title) number: \"\(String(decoding: text, as: UTF8.self))\""
    var digits = text.filter { !" -".utf8.contains($0) }.map { ASCII.uppercased($0) }
    let corrects = digits.last == UInt8(ascii: "!") && digits.popLast() != nil
    let given = digits.popLast() ?? 0
    let isShort = type != .upc && digits.count == 7
    if type == .upc, digits.count == 11 { digits.insert(zero, at: 0) }
    let body = isShort ? issnPrefix + digits + [zero, zero] : digits
    guard body.count == 12, body.allSatisfy(ASCII.isDigit),
      body.starts(with: type == .upc ? [zero] : issnPrefix),
      ASCII.isDigit(given) || (isShort ? "X?" : "?").utf8.contains(given)
    else { throw .sql(.invalidTextRepresentation, "invalid input syntax for \(shown)") }
    let expected = isShort ? issnCheckDigit(digits) : eanCheckDigit(body)
    guard given == expected || given == UInt8(ascii: "?") || corrects else {
      throw .sql(
        .invalidTextRepresentation,
        "invalid check digit for \(shown), should be \(Unicode.Scalar(expected))")
    }
    return body + [eanCheckDigit(body)]
  }

  static func printed(_ digits: [UInt8], as type: TypeID) -> [UInt8] {
    guard digits.count == 13, type != .upc else { return Array(digits.dropFirst()) }
    let groups =
      type == .issn
      ? [digits[3..<7], digits[7..<10] + [issnCheckDigit(Array(digits[3..<10]))]]
      : [digits[..<3], digits[3..<7], digits[7..<10], digits[10..<12], digits[12...]]
    return Array(groups.joined(separator: [UInt8(ascii: "-")]))
  }

  /// Computes the EAN-13 check digit: alternating weights of 1 and 3, modulo 10.
  private static func eanCheckDigit(_ digits: [UInt8]) -> UInt8 {
    let sum = digits.enumerated().reduce(0) { $0 + Int($1.element & 15) * ($1.offset % 2 * 2 + 1) }
    return zero + UInt8((10 - sum % 10) % 10)
  }

  /// Computes the ISSN check digit: weights from 8 down to 2, modulo 11.
  private static func issnCheckDigit(_ digits: [UInt8]) -> UInt8 {
    let sum = digits.enumerated().reduce(0) { $0 + Int($1.element & 15) * (8 - $1.offset) }
    return sum % 11 == 1 ? UInt8(ascii: "X") : zero + UInt8((11 - sum % 11) % 11)
  }
}

extension TypeID {
  static let issn = TypeID(14043)
  static let issn13 = TypeID(14045)
  static let upc = TypeID(14047)
}
