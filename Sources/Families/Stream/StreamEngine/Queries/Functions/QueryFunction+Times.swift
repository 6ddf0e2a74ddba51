import DateTime

extension QueryFunction {
  static let times: [QueryFunction] = [
    QueryFunction(
      "FORMAT_TIMESTAMP", 1...3, always(.text), "a timestamp formatted with a pattern", formatTime),
    QueryFunction(
      "TIMESTAMPTOSTRING", 1...3, always(.text), "a timestamp formatted with a pattern",
      formatTime),
    QueryFunction(
      "PARSE_TIMESTAMP", 2...3, always(.timestamp), "a timestamp parsed with a pattern", parseTime),
    QueryFunction(
      "STRINGTOTIMESTAMP", 2...3, always(.bigint), "a timestamp parsed with a pattern", parseTime),
    QueryFunction(
      "FROM_UNIXTIME", 1...1, always(.timestamp), "the timestamp for a Unix time in milliseconds"
    ) {
      time($0[0]).map { .integer($0) } ?? .null
    },
    QueryFunction("UNIX_TIMESTAMP", 0...1, always(.bigint), "milliseconds since 1970") {
      $0.first.flatMap(time).map { .integer($0) } ?? .null
    },
    QueryFunction(
      "CONVERT_TZ", 3...3, always(.timestamp), "a timestamp converted to another time zone"
    ) {
      values in
      guard let local = time(values[0]), let from = zone(values, 1), let to = zone(values, 2) else {
        return .null
      }
      return .integer(to.local(milliseconds: from.universal(milliseconds: local)))
    },
  ]

  /// Returns a value as epoch milliseconds; nil if it is outside the supported date range.
  private static func time(_ value: QueryValue) -> Int64? {
    value.integerValue.flatMap { $0.magnitude < 1 << 55 ? $0 : nil }
  }

  /// - Returns: nil for an unknown time zone.
  private static func zone(_ values: [QueryValue], _ index: Int) -> TimeZone? {
    guard index < values.count else { return .utc }
    return values[index].plainText.flatMap { TimeZone($0) }
  }

  private static let formatTime: Body = { values in
    guard let time = time(values[0]), let zone = zone(values, 2) else { return .null }
    guard values.count > 1 else { return .text(InstantText.text(ofMilliseconds: time)) }
    guard let pattern = values[1].plainText.flatMap({ DatePattern(query: $0) }) else {
      return .null
    }
    let (seconds, rest) = Calendar.floorDivide(time, 1000)
    return .text(
      pattern.text(seconds: seconds, nanosecond: Int(rest) * 1_000_000, in: zone, utcName: "UTC"))
  }

  private static let parseTime: Body = { values in
    guard let text = values[0].plainText, let zone = zone(values, 2),
      let pattern = values[1].plainText.flatMap({ DatePattern(query: $0) })
    else { return .null }
    return pattern.milliseconds(of: text, in: zone).map { .integer($0) } ?? .null
  }
}
