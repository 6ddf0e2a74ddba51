import DateTime

/// Parses ISO 8601 dates, such as `2024-01-15T10:30:00.000Z` and `2024-01-15`.
enum ISODate {
  /// Returns milliseconds since the Unix epoch, or nil if `text` is not a valid date. The default
  /// time zone is UTC.
  /// - Parameter rollsOver: whether February 30 rolls over into March, as in JavaScript's `Date`.
  static func milliseconds(of text: String, rollsOver: Bool = false) -> Int64? {
    let syntax = ISO8601(
      [
        .optionalSeparators, .partialDate, .spaceSeparator, .lowercaseSeparator, .hourOnly, .hour24,
        .leapSecond, .decimalComma, .anyFractionLength, rollsOver ? .dayOverflow : [],
      ], signedYearDigits: 6...6)
    var scanner = DateScanner(text)
    guard let fields = syntax.dateTime(&scanner), fields.month != nil || fields.hour == nil,
      scanner.isAtEnd || fields.hour != nil
    else { return nil }
    let isUTC = scanner.isAtEnd || scanner.skip("Z") || scanner.skip("z")
    guard let east = isUTC ? 0 : scanner.utcOffset(hourMax: nil), scanner.isAtEnd else {
      return nil
    }
    return fields.resolved().localMilliseconds - Int64(east) * 1000
  }
}
