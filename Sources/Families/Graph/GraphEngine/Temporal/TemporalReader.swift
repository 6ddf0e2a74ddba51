import DateTime

/// Parses temporal values in the ISO 8601 forms that Cypher accepts.
enum TemporalReader {
  private static let syntax = ISO8601(
    [.basicFormat, .partialDate, .weekOrdinalAndQuarterDates, .hourOnly, .decimalComma],
    signedYearDigits: 4...9)

  /// - Returns: nil if the text is not a value of this kind. Without a zone it is in UTC.
  static func read(_ text: [UInt8], as kind: Temporal.Kind) -> Temporal? {
    var scanner = DateScanner(text[...])
    if !kind.hasDay { _ = scanner.skip("T") }
    let fields =
      kind.hasDay
      ? (kind.hasTime ? syntax.dateTime(&scanner) : syntax.date(&scanner)) : syntax.time(&scanner)
    guard let time = fields?.resolved() else { return nil }
    let (day, nanoseconds) = (time.date.daysSince1970, time.nanosecondOfDay)
    guard scanner.isAtEnd || kind.hasZone && fields?.hour != nil,
      let zone = scanner.isAtEnd ? .utc : zone(&scanner, day, nanoseconds)
    else { return nil }
    return Temporal(kind, day: day, nanoseconds: nanoseconds, zone: zone).normalized
  }

  /// Reads the rest of the text: `Z`, `+01:00`, `+01:00[Europe/Paris]` or `[Europe/Paris]`.
  private static func zone(_ scanner: inout DateScanner, _ day: Int, _ nanoseconds: Int64)
    -> Temporal.Zone?
  {
    var offset: Int?
    if !scanner.isAt("[") {
      offset = scanner.skip("Z") ? 0 : scanner.utcOffset(hourMax: 18, allowsSeconds: true)
      guard let offset else { return nil }
      if scanner.isAtEnd { return Temporal.Zone(name: nil, offsetSeconds: offset) }
    }
    guard scanner.skip("["), scanner.rest.last == UInt8(ascii: "]") else { return nil }
    let name = String(decoding: scanner.rest.dropLast(), as: UTF8.self)
    var zone = Temporal.Zone.named(name, day: day, nanoseconds: nanoseconds)
    // When a DST change repeats an hour, the offset resolves the ambiguity.
    if let offset { zone?.offsetSeconds = offset }
    return zone
  }

  /// Parses a standalone zone: `+01:00` or `Europe/Paris`.
  static func zone(_ text: [UInt8], day: Int, nanoseconds: Int64) -> Temporal.Zone? {
    var scanner = DateScanner(text[...])
    return zone(&scanner, day, nanoseconds)
      ?? .named(String(decoding: text, as: UTF8.self), day: day, nanoseconds: nanoseconds)
  }
}

extension Temporal.Zone {
  /// Looks up a named zone and its offset at a local time.
  /// - Returns: nil if the zone name is unknown.
  static func named(_ name: String, day: Int, nanoseconds: Int64) -> Temporal.Zone? {
    // Neo4j reads `America/Los Angeles` as `America/Los_Angeles`.
    let spelled =
      name.utf8.contains(0x20) ? name.split(separator: " ").joined(separator: "_") : name
    guard let (name, rules) = TimeZoneTable.zone(named: spelled) else { return nil }
    let local = day * Temporal.secondsPerDay + Int(nanoseconds / Temporal.nanosecondsPerSecond)
    // As in Java, a time that occurs twice means its first occurrence.
    let earlier = rules.localTimeType(atUnixSeconds: local - Temporal.secondsPerDay).secondsEast
    let isValid = rules.localTimeType(atUnixSeconds: local - earlier).secondsEast == earlier
    return Temporal.Zone(
      name: name, offsetSeconds: isValid ? earlier : rules.secondsEast(atLocalSeconds: local))
  }

  /// This zone at a local time. If that time occurs twice, the zone keeps its offset.
  func at(day: Int, nanoseconds: Int64) -> Temporal.Zone {
    guard let name, at(unixSeconds: Temporal.instant(day, nanoseconds, self).seconds) != self else {
      return self
    }
    return Self.named(name, day: day, nanoseconds: nanoseconds) ?? self
  }

  /// This zone with the offset that applies at the given Unix time.
  func at(unixSeconds: Int) -> Temporal.Zone {
    guard let name, let rules = TimeZoneTable.zone(named: name)?.rules else { return self }
    return Temporal.Zone(
      name: name, offsetSeconds: rules.localTimeType(atUnixSeconds: unixSeconds).secondsEast)
  }
}
