import DateTime

extension TimeZone {
  /// Parses a time zone in a query: `Europe/London`, `UTC`, `+2`, `-0230` or `+02:30`.
  init?(_ name: String) {
    var scanner = DateScanner(name.count == 2 ? "\(name.prefix(1))0\(name.suffix(1))" : name)
    if let east = scanner.utcOffset(hourMax: 18), scanner.isAtEnd {
      self = .fixed(secondsEast: east)
    } else if ["Z", "UTC", "GMT"].contains(name.uppercased()) {
      self = .utc
    } else {
      self.init(region: name)
    }
  }
}

extension DatePattern {
  /// Queries do not support eras, weeks, days of the year or nanoseconds.
  init?(query pattern: String) { self.init(pattern, excluding: "GYweDn") }

  /// - Parameter zone: the time zone to use if the text has none.
  func milliseconds(of text: String, in zone: TimeZone) -> Int64? {
    guard let parsed = parse(text, zoneNamed: { TimeZone($0) }), parsed.time.year <= 9999 else {
      return nil
    }
    return (parsed.zone ?? zone).universal(milliseconds: parsed.time.localMilliseconds)
  }
}

extension QueryValue {
  /// Parses a timestamp that may be partial, as in `2024-03`, or end with an offset from UTC.
  static func timestamp(_ text: String) -> QueryValue {
    if let time = OffsetChoice.timestamp(text) { return .integer(time) }
    var scanner = DateScanner(text)
    guard let fields = ISO8601([.partialDate, .hourOnly, .anyFractionLength]).dateTime(&scanner),
      let east = scanner.isAtEnd ? 0 : scanner.utcOffset(hourMax: 18), scanner.isAtEnd
    else { return .null }
    return .integer(fields.resolved().localMilliseconds - Int64(east) * 1000)
  }
}
