import DateTime
import Testing

@Suite struct DatePatternTests {
  /// The expected strings come from Java 17, with the era names of the root locale.
  @Test(arguments: [
    ("y yy yyyy uuuu G", "2024 24 2024 2024 CE"), ("M MM MMM MMMM", "7 07 Jul July"),
    ("d dd D EEE EEEE", "3 03 185 Wed Wednesday"), ("H k K h a", "0 24 0 12 AM"),
    ("m ss S SSS SSSSSS n", "5 09 0 007 007000 7000000"),
    ("X XX XXX XXXX XXXXX", "+02 +0200 +02:00 +0200 +02:00"),
    ("Z ZZZ ZZZZ ZZZZZ", "+0200 +0200 GMT+02:00 +02:00"), ("z VV", "CEST Europe/Berlin"),
    ("h 'o''clock' ''[mm]", "12 o'clock '05"),
  ])
  func `pattern letters are formatted as in Java`(source: String, expected: String) throws {
    let zone = try #require(TimeZone(region: "Europe/Berlin"))
    let text = DatePattern(source)?.text(seconds: 1_719_957_909, nanosecond: 7_000_000, in: zone)
    #expect(text == expected)
  }

  @Test func `a zero offset and a year before 1 have special formats`() {
    let pattern = DatePattern("X x Z ZZZZ uuuu yyyy G z")
    let text = pattern?.text(seconds: -62_198_755_200, nanosecond: 0, in: .utc)
    #expect(text == "Z +00 +0000 GMT -0001 0002 BCE Z")
  }

  @Test func `an invalid pattern is rejected`() {
    for source in ["b", "'a", "[d", "d]", "dddddddddd", String(repeating: "[", count: 99_999)] {
      #expect(DatePattern(source) == nil)
    }
    #expect(DatePattern("yyyy-DDD", excluding: "D") == nil)
  }

  private func parse(_ text: String, _ source: String, isLenient: Bool = false) -> String? {
    DatePattern(source)?.parse(text, isLenient: isLenient) { TimeZone(region: $0) }.map {
      let zone = $0.zone ?? .utc
      return InstantText.text(
        ofMilliseconds: zone.universal(milliseconds: $0.time.localMilliseconds))
    }
  }

  @Test(
    arguments: [
      ("yyyyMMddHHmmssSSS", "20240115103000123", "2024-01-15T10:30:00.123Z"),
      ("M/d/yy ha", "1/5/24 12PM", "2024-01-05T12:00:00.000Z"),
      ("EEE, d MMMM yyyy", "Mon, 15 January 2024", "2024-01-15T00:00:00.000Z"),
      ("yyyy-DDD", "2024-060", "2024-02-29T00:00:00.000Z"),
      ("yyyy[-MM[-dd]]", "2024-03", "2024-03-01T00:00:00.000Z"),
      ("Hmm", "930", "1970-01-01T09:30:00.000Z"), ("Hmm", "1030", "1970-01-01T10:30:00.000Z"),
      ("kk:mm", "24:10", "1970-01-01T00:10:00.000Z"),
      ("HH '['VV']'", "10 [Europe/Berlin]", "1970-01-01T09:00:00.000Z"),
      ("yyyy-MM-dd", "2023-02-29", nil), ("yyyy-MM", "2024-13", nil), ("MM", "1", nil),
      ("h a", "1 XM", nil), ("HH", "10 ", nil), ("VV", "Nowhere", nil), ("mm", "60", nil),
      ("d\0V", "1", nil),
    ] as [(String, String, String?)])
  func `a string is parsed according to its pattern`(
    source: String, text: String, expected: String?
  ) {
    #expect(parse(text, source) == expected)
    #expect(parse(text, source, isLenient: true) == expected)
  }

  @Test(arguments: [
    ("ss.SSS", "01.5", "1970-01-01T00:00:01.500Z"), ("HH", "24", "1970-01-02T00:00:00.000Z"),
    ("HH a", "03 PM", "1970-01-01T15:00:00.000Z"),
  ])
  func `some strings need lenient parsing`(source: String, text: String, expected: String) {
    #expect(parse(text, source) == nil)
    #expect(parse(text, source, isLenient: true) == expected)
  }

  @Test func `rounding up fills in only the time of day`() {
    let time = DatePattern("yyyy-MM")?.parse("2024-02", roundsUp: true) { _ in nil }?.time
    #expect(time == LocalDateTime(1_706_831_999, nanosecond: 999_999_999))
  }
}
