import DateTime

/// Parses a duration: `P1Y2M3DT4H5M6.5S`, with optional signs and fractions, or
/// `P2012-02-02T14:37:21`.
enum DurationReader {
  static func read(_ text: [UInt8]) -> Duration? {
    var scanner = DateScanner(text[...])
    let sign = Double(scanner.sign())
    let body = scanner.rest
    if scanner.skip("P"), scanner.number(digits: 4...4) != nil, scanner.isAt("-") {
      return readParts(body, sign: Int(sign))
    }
    let duration = ISODuration(body, .plusAndComma)
    guard duration.failure == nil, duration.components.allSatisfy(\.hasDesignator) else {
      return nil
    }
    var (months, days, seconds) = (0.0, 0.0, 0.0)
    for component in duration.components {
      switch component.unit {
      case .year: months += component.value * 12
      case .month: months += component.value
      case .week: days += component.value * 7
      case .day: days += component.value
      case .hour: seconds += component.value * 3600
      case .minute: seconds += component.value * 60
      case .second: seconds += component.value
      }
    }
    let whole = seconds.rounded(.towardZero)
    return Duration(
      months: sign * months, days: sign * days, seconds: sign * whole,
      nanoseconds: sign * ((seconds - whole) * 1e9).rounded())
  }

  /// Parses the form `P2012-02-02T14:37:21.545`, whose time must be a valid time of day.
  private static func readParts(_ text: ArraySlice<UInt8>, sign: Int) -> Duration? {
    let parts = text.split(separator: UInt8(ascii: "T"), maxSplits: 1)
    let date = ISODuration(parts[0])
    let counts = date.components.compactMap(\.integer).map(Int.init)
    guard date.failure == nil, counts.count == 3, max(counts[1], counts[2]) < 1 << 32,
      let time = parts.count > 1
        ? TemporalReader.read(Array(parts[1]), as: .localTime)?.nanoseconds : 0
    else { return nil }
    return Duration(
      months: sign * (counts[0] * 12 + counts[1]), days: sign * counts[2], seconds: 0,
      nanoseconds: sign * Int(time))
  }
}
