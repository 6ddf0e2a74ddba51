import Core

/// A parser for one dialect of ISO 8601 dates and times.
///
/// Without options it reads `2024-01-15`, optionally followed by `T10:30`, `T10:30:00` or
/// `T10:30:00.123456789`. Each database accepts a different set of further forms, which the options
/// describe. The parser stops before the time zone, because zone names differ as well; use
/// ``DateScanner/utcOffset(hourMax:allowsSeconds:)`` for a numeric one.
public struct ISO8601: Sendable {
  /// The forms that a dialect accepts.
  public struct Options: OptionSet, Sendable {
    public let rawValue: UInt16
    public init(rawValue: UInt16) { self.rawValue = rawValue }

    /// Accepts `20240115` and `103000`. A date or a time has either all of its separators or none.
    public static var basicFormat: Self { Self(rawValue: 1 << 0) }
    /// Accepts any separator being omitted individually, as in `2024-0115`.
    public static var optionalSeparators: Self { Self(rawValue: 1 << 1) }
    /// Accepts `2024` and `2024-01`.
    public static var partialDate: Self { Self(rawValue: 1 << 2) }
    /// Accepts `2024-W03-1`, `2024-015` and `2024-Q1-15`. They are returned as a day of January.
    public static var weekOrdinalAndQuarterDates: Self { Self(rawValue: 1 << 3) }
    /// Every month has days up to the 31st, which carry over into the next month.
    public static var dayOverflow: Self { Self(rawValue: 1 << 4) }
    /// Accepts fields without leading zeros, as in `2024-1-5T9:3:0`.
    public static var singleDigits: Self { Self(rawValue: 1 << 5) }
    /// Accepts an hour without a leading zero, as in `9:03`.
    public static var singleDigitHour: Self { Self(rawValue: 1 << 6) }
    /// Accepts a space instead of `T`, as in `2024-01-15 10:30`.
    public static var spaceSeparator: Self { Self(rawValue: 1 << 7) }
    /// Accepts a lowercase `t`, as in `2024-01-15t10:30`.
    public static var lowercaseSeparator: Self { Self(rawValue: 1 << 8) }
    /// Accepts a trailing `T` with no time, as in `2024-01-15T`.
    public static var emptyTime: Self { Self(rawValue: 1 << 9) }
    /// Accepts a time without minutes, as in `T10`.
    public static var hourOnly: Self { Self(rawValue: 1 << 10) }
    /// The hour may be 24.
    public static var hour24: Self { Self(rawValue: 1 << 11) }
    /// The second may be 60.
    public static var leapSecond: Self { Self(rawValue: 1 << 12) }
    /// Accepts a comma before the fraction, as in `10:30:00,5`.
    public static var decimalComma: Self { Self(rawValue: 1 << 13) }
    /// A fraction has any number of digits, or none. Digits after the ninth are ignored.
    public static var anyFractionLength: Self { Self(rawValue: 1 << 14) }
  }

  private let options: Options
  private let yearDigits: ClosedRange<Int>
  private let signedYearDigits: ClosedRange<Int>?

  /// - Parameter signedYearDigits: the length of a year after `+` or `-`; nil rejects a sign.
  public init(
    _ options: Options, yearDigits: ClosedRange<Int> = 4...4,
    signedYearDigits: ClosedRange<Int>? = nil
  ) {
    (self.options, self.yearDigits, self.signedYearDigits) = (options, yearDigits, signedYearDigits)
  }

  /// Reads a date and, if one follows, a time.
  public func dateTime(_ scanner: inout DateScanner) -> DateFields? {
    guard var fields = date(&scanner) else { return nil }
    guard
      scanner.isAt("T") || options.contains(.spaceSeparator) && scanner.isAt(" ")
        || options.contains(.lowercaseSeparator) && scanner.isAt("t")
    else { return fields }
    if ASCII.isDigit(scanner.peek(1)) {
      scanner.advance()
      return readTime(&scanner, into: &fields) ? fields : nil
    }
    if options.contains(.emptyTime), scanner.rest.count == 1 { scanner.advance() }
    return fields
  }

  /// Reads a date; nil if it is malformed.
  public func date(_ scanner: inout DateScanner) -> DateFields? {
    guard let digits = scanner.isAtSign ? signedYearDigits : yearDigits else { return nil }
    let sign = scanner.sign()
    guard let year = scanner.number(digits: digits) else { return nil }
    var fields = DateFields()
    fields.year = sign * year
    let isExtended = scanner.isAt("-")
    let hasMonth = hasField(&scanner, after: "-", isExtended)
    if options.contains(.weekOrdinalAndQuarterDates),
      scanner.isAt("W") || scanner.isAt("Q") || scanner.digitCount == 3
    {
      (fields.month, fields.day) = (1, dayOfYear(&scanner, fields.year, isExtended))
      return fields.day == nil ? nil : fields
    }
    guard hasMonth else { return options.contains(.partialDate) ? fields : nil }
    guard let month = field(&scanner, atMost: 12), month > 0 else { return nil }
    fields.month = month
    guard hasField(&scanner, after: "-", isExtended) else {
      return options.contains(.partialDate) && (isExtended || options.contains(.basicFormat))
        ? fields : nil
    }
    let last =
      options.contains(.dayOverflow) ? 31 : Calendar.dayCount(year: fields.year, month: month)
    guard let day = field(&scanner, atMost: last), day > 0 else { return nil }
    fields.day = day
    return fields
  }

  /// Reads a time of day; nil if it is malformed.
  public func time(_ scanner: inout DateScanner) -> DateFields? {
    var fields = DateFields()
    return readTime(&scanner, into: &fields) ? fields : nil
  }

  /// Reads the part of a week, quarter or ordinal date that follows the year. The first week of a
  /// year may start in the year before, so the result may be 0 or less.
  private func dayOfYear(_ scanner: inout DateScanner, _ year: Int, _ isExtended: Bool) -> Int? {
    let isWeek = scanner.skip("W")
    let days: Int?
    if isWeek || scanner.skip("Q") {
      guard let period = scanner.number(digits: isWeek ? 2...2 : 1...1),
        let day = hasField(&scanner, after: "-", isExtended)
          ? scanner.number(digits: isWeek ? 1...1 : 2...2) : 1
      else { return nil }
      days =
        isWeek
        ? Calendar.day(ofWeek: period, weekday: day, in: year)
        : Calendar.day(ofQuarter: period, day: day, in: year)
    } else {
      days = scanner.number(digits: 3...3).flatMap { Calendar.day(ofYear: $0, in: year) }
    }
    return days.map { $0 - CivilDate(year: year, month: 1, day: 1).daysSince1970 + 1 }
  }

  private func readTime(_ scanner: inout DateScanner, into fields: inout DateFields) -> Bool {
    let hourDigits = options.isDisjoint(with: [.singleDigits, .singleDigitHour]) ? 2...2 : 1...2
    guard let hour = scanner.number(digits: hourDigits),
      hour <= (options.contains(.hour24) ? 24 : 23)
    else { return false }
    fields.hour = hour
    let isExtended = scanner.isAt(":")
    guard hasField(&scanner, after: ":", isExtended) else { return options.contains(.hourOnly) }
    fields.minute = field(&scanner, atMost: 59)
    guard fields.minute != nil else { return false }
    guard hasField(&scanner, after: ":", isExtended) else { return true }
    fields.second = field(&scanner, atMost: options.contains(.leapSecond) ? 60 : 59)
    guard fields.second != nil else { return false }
    guard scanner.skip(".") || options.contains(.decimalComma) && scanner.skip(",") else {
      return true
    }
    let hasAnyLength = options.contains(.anyFractionLength)
    fields.nanosecond = scanner.fraction(digits: hasAnyLength ? 0...9 : 1...9)
    if hasAnyLength { scanner.advance(by: scanner.digitCount) }
    return fields.nanosecond != nil
  }

  /// Whether another field follows. Consumes its separator.
  private func hasField(
    _ scanner: inout DateScanner, after separator: Unicode.Scalar, _ isExtended: Bool
  ) -> Bool {
    if options.contains(.optionalSeparators) { return scanner.skip(separator) || scanner.isAtDigit }
    if isExtended { return scanner.skip(separator) }
    return options.contains(.basicFormat) && scanner.isAtDigit
  }

  private func field(_ scanner: inout DateScanner, atMost limit: Int) -> Int? {
    scanner.number(digits: options.contains(.singleDigits) ? 1...2 : 2...2)
      .flatMap { $0 <= limit ? $0 : nil }
  }
}
