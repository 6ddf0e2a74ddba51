import DateTime
import Testing

@Suite struct TimeTests {
  private func check(_ holds: Bool, _ what: String) { #expect(holds, "\(what)") }

  private func checkEqual<Value: Equatable>(_ actual: Value, _ expected: Value, _ what: String) {
    #expect(actual == expected, "\(what)")
  }

  @Test func `consecutive day numbers map to consecutive calendar dates`() {
    var date = CivilDate(daysSince1970: -1_000_000)
    for day in -999_999..<1_000_000 {
      let next = CivilDate(daysSince1970: day)
      let isNextDay =
        next.day == date.day + 1 && next.month == date.month
        || next.day == 1 && date.day == Calendar.dayCount(year: date.year, month: date.month)
      if !isNextDay || next.daysSince1970 != day || !next.isValid {
        check(false, "\(date.text) \(next.text)")
        return
      }
      date = next
    }
    checkEqual(CivilDate(year: 2024, month: 1, day: 31).adding(months: 13).text, "2025-02-28", "")
    checkEqual(CivilDate(year: 0, month: 1, day: 31).adding(months: -2).text, "-0001-11-30", "")
  }

  @Test func `zone offsets follow the rules, and each local time maps to one instant`() throws {
    let zone = try #require(TimeZoneTable.zone(named: "europe/berlin"))
    checkEqual(zone.name, "Europe/Berlin", "name")
    for (seconds, expected) in [
      (1_700_000_000, "CET 3600"), (1_720_000_000, "CEST 7200"), (-2_000_000_000, "CET 3600"),
      (4_090_000_000, "CEST 7200"),
    ] {
      let kind = zone.rules.localTimeType(atUnixSeconds: seconds)
      checkEqual("\(kind.abbreviation) \(kind.secondsEast)", expected, "\(seconds)")
    }
    // 2024-03-31 02:30 is skipped by daylight saving time, and 2024-10-27 02:30 occurs twice.
    checkEqual(zone.rules.secondsEast(atLocalSeconds: 1_711_852_200), 3600, "spring")
    checkEqual(zone.rules.secondsEast(atLocalSeconds: 1_729_996_200), 3600, "autumn")
    checkEqual(TimeZoneTable.zone(named: "US/Eastern")?.name, "US/Eastern", "another name")
    for name in TimeZoneTable.names {
      check(TimeZoneTable.zone(named: name)?.name == name, name)
    }
  }

  /// The expected values are from Python's `zoneinfo`.
  @Test(arguments: [
    ("America/Vancouver", 1_797_336_000, -25_200), ("America/Vancouver", 1_765_800_000, -28_800),
    ("Europe/Amsterdam", -1_262_304_000, 1172), ("Europe/Berlin", 813_715_200, 3600),
    ("Europe/Berlin", 845_337_600, 7200),
    // October 28, 2054. A fifth Sunday of that month would be November 1.
    ("Europe/Berlin", 2_676_801_600, 3600),
  ])
  func `zones have recent rules and their own history`(name: String, seconds: Int64, east: Int64) {
    #expect(TimeZone(region: name)?.secondsEast(at: seconds) == east)
  }

  @Test func `a time zone rule is parsed completely or rejected`() throws {
    for (text, seconds, expected) in [
      ("EST5EDT", 1_720_000_000, "EDT -14400"), ("<+03>-3", 0, "+03 10800"),
      ("CET-1CEST,M3.5.0,M10.5.0/3", 1_720_000_000, "CEST 7200"),
    ] {
      let kind = TimeZoneRules(try #require(PosixZoneRule(text))).localTimeType(
        atUnixSeconds: seconds)
      checkEqual("\(kind.abbreviation) \(kind.secondsEast)", expected, text)
    }
    for text in [
      "", "EST", "EST5EDT,M13.1.0,M11.1.0", "EST5EDT,M3.6.0,M11.1.0", "EST5EDT,M3.1.7,M11.1.0",
      "EST5EDT,/,/", "EST5EDT,M3.2.0", "EST5EDT,J60,J300", "EST5EDT,M3.2.0/x,M11.1.0",
      "EST99999999999999999999EDT",
    ] { check(PosixZoneRule(text) == nil, text) }
  }

  @Test func `instants are formatted as in ECMAScript, or with plain years`() {
    for (milliseconds, expected) in [
      (0, "1970-01-01T00:00:00.000Z"), (-1, "1969-12-31T23:59:59.999Z"),
      (253_402_300_800_000, "+010000-01-01T00:00:00.000Z"),
      (-62_198_755_200_000, "-000001-01-01T00:00:00.000Z"),
    ] as [(Int64, String)] {
      checkEqual(
        InstantText.text(ofMilliseconds: milliseconds, extendsYear: true), expected, expected)
    }
    checkEqual(
      InstantText.text(ofMilliseconds: 253_402_300_800_000, separator: " "),
      "10000-01-01 00:00:00.000Z", "plain")
  }
}
