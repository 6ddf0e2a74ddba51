import DateTime
import Testing

@Suite struct ISO8601Tests {
  /// Returns the normalized value, or nil unless the whole text parses.
  private func read(_ text: String, _ syntax: ISO8601) -> String? {
    var scanner = DateScanner(text)
    guard let fields = syntax.dateTime(&scanner), scanner.isAtEnd else { return nil }
    return InstantText.text(ofMilliseconds: fields.resolved().localMilliseconds)
  }

  private static let forms: [(ISO8601.Options, String, String)] = [
    (.basicFormat, "20240115T103000", "2024-01-15T10:30:00.000Z"),
    (.optionalSeparators, "2024-0115T1030:01", "2024-01-15T10:30:01.000Z"),
    (.partialDate, "2024", "2024-01-01T00:00:00.000Z"),
    (.partialDate, "2024-02T10:30", "2024-02-01T10:30:00.000Z"),
    (.weekOrdinalAndQuarterDates, "2020-W01-1", "2019-12-30T00:00:00.000Z"),
    (.weekOrdinalAndQuarterDates, "2020-W53", "2020-12-28T00:00:00.000Z"),
    (.weekOrdinalAndQuarterDates, "2024-366", "2024-12-31T00:00:00.000Z"),
    (.weekOrdinalAndQuarterDates, "2015-Q2-60", "2015-05-30T00:00:00.000Z"),
    (.dayOverflow, "2023-02-31", "2023-03-03T00:00:00.000Z"),
    (.singleDigits, "2024-1-5T9:3:1", "2024-01-05T09:03:01.000Z"),
    (.singleDigitHour, "2024-01-15T9:03", "2024-01-15T09:03:00.000Z"),
    (.spaceSeparator, "2024-01-15 10:30", "2024-01-15T10:30:00.000Z"),
    (.lowercaseSeparator, "2024-01-15t10:30", "2024-01-15T10:30:00.000Z"),
    (.emptyTime, "2024-01-15T", "2024-01-15T00:00:00.000Z"),
    (.hourOnly, "2024-01-15T10", "2024-01-15T10:00:00.000Z"),
    (.hour24, "2024-01-15T24:00", "2024-01-16T00:00:00.000Z"),
    (.leapSecond, "2016-12-31T23:59:60", "2017-01-01T00:00:00.000Z"),
    (.decimalComma, "2024-01-15T10:30:01,001", "2024-01-15T10:30:01.001Z"),
    (.anyFractionLength, "2024-01-15T10:30:00.", "2024-01-15T10:30:00.000Z"),
    (.anyFractionLength, "2024-01-15T10:30:00.9999999999", "2024-01-15T10:30:00.999Z"),
  ]

  @Test(arguments: forms)
  func `each optional syntax is accepted only with its option`(
    option: ISO8601.Options, text: String, expected: String
  ) {
    #expect(read(text, ISO8601(option)) == expected)
    #expect(read(text, ISO8601([])) == nil)
  }

  @Test(arguments: [
    "", "T", "2024-", "2024-00-01", "2024-13-01", "2024-01-00", "2024-01-32", "2023-366",
    "2021-W53", "2024-W01-8", "2024-Q5", "2024-Q1-92", "2024-01-15T25", "2024-01-15T10:",
    "2024-01-15T10:60", "2024-01-15T10:30:61", "2024-01-15T10.5", "+2024-01-15", "２０２４",
  ])
  func `no option accepts a malformed date`(text: String) {
    #expect(read(text, ISO8601(ISO8601.Options(rawValue: .max))) == nil)
  }

  @Test func `a signed year has a separately configured digit count`() {
    let syntax = ISO8601([], signedYearDigits: 6...6)
    #expect(read("-000001-03-04", syntax) == "-0001-03-04T00:00:00.000Z")
    #expect(read("-0001-03-04", syntax) == nil)
  }

  @Test(
    arguments: [
      ("+01", 3600), ("-0530", -19_800), ("+01:00:30", 3630), ("+18:00", 64_800), ("+19", nil),
      ("+01:60", nil), ("+1", nil), ("+01:", nil), ("+010", nil), ("01:00", nil),
    ] as [(String, Int?)])
  func `offsets are seconds east of UTC`(text: String, expected: Int?) {
    var scanner = DateScanner(text)
    #expect(scanner.utcOffset(hourMax: 18, allowsSeconds: true) == expected)
  }

  private static let durations: [(String, ISODuration.Options, String)] = [
    ("P1Y2M3W4D", [], "1.0 year, 2.0 month, 3.0 week, 4.0 day"),
    ("PT5H-6M.5S", [], "5.0 hour, -6.0 minute, 0.5 second"),
    ("P0001-02T04:05", [], "1.0 year, 2.0 month, 4.0 hour, 5.0 minute"),
    ("P00010203.5", [], "1.0 year, 2.0 month, 3.5 day"),
    ("P1DT-040506", [], "1.0 day, -4.0 hour, -5.0 minute, -6.0 second"),
    ("P+1,5D", .plusAndComma, "1.5 day"), ("P+1D", [], "syntax"),
    ("P1e3D", .exponent, "1000.0 day"), ("P1e3D", [], "syntax"),
    ("P1DT", .emptyTime, "1.0 day"), ("P1DT", [], "1.0 day, syntax"),
    ("P1Y1e16X", .exponent, "1.0 year, overflow"), ("P1Y2", [], "1.0 year, syntax"),
    ("P", [], "syntax"), ("P.D", [], "syntax"), ("P1H", [], "syntax"), ("PT1D", [], "syntax"),
    ("P1-2-3-4", [], "1.0 year, 2.0 month, 3.0 day, syntax"),
  ]

  @Test(arguments: durations)
  func `a duration is parsed into components`(
    text: String, options: ISODuration.Options, expected: String
  ) {
    let duration = ISODuration(ArraySlice(text.utf8), options, magnitudeMax: 1e15)
    var words = duration.components.map { "\($0.value) \($0.unit)" }
    if let failure = duration.failure { words.append("\(failure)") }
    #expect(words.joined(separator: ", ") == expected)
  }

  @Test func `only plain digits are an exact integer`() {
    let duration = ISODuration(ArraySlice("P-1Y2.0MT9223372036854775807S".utf8))
    #expect(duration.components.map(\.integer) == [nil, nil, .max])
  }
}
