import Core

/// Reads a duration: `P1Y2M3DT4H5M6.5S`, with signs and with fractions, or `P2012-02-02T14:37:21`.
enum DurationReader {
  static func read(_ text: [UInt8]) -> Duration? {
    var bytes = text[...]
    var sign = 1.0
    if let first = bytes.first, first == UInt8(ascii: "-") || first == UInt8(ascii: "+") {
      sign = first == UInt8(ascii: "-") ? -1 : 1
      bytes.removeFirst()
    }
    guard bytes.popFirst() == UInt8(ascii: "P"), !bytes.isEmpty else { return nil }
    if bytes.prefix(4).allSatisfy(ASCII.isDigit), bytes.dropFirst(4).first == UInt8(ascii: "-") {
      return readParts(Array(bytes), sign: Int(sign))
    }
    var (months, days, seconds) = (0.0, 0.0, 0.0)
    var isTime = false
    while !bytes.isEmpty {
      if bytes.first == UInt8(ascii: "T") {
        guard !isTime, bytes.count > 1 else { return nil }
        isTime = true
        bytes.removeFirst()
        continue
      }
      let number = bytes.prefix { ASCII.isDigit($0) || "+-.,".utf8.contains($0) }
      let digits = String(
        decoding: number.map { $0 == UInt8(ascii: ",") ? 0x2E : $0 }, as: UTF8.self)
      bytes.removeFirst(number.count)
      guard let value = Double(digits), let unit = bytes.popFirst() else { return nil }
      switch (Unicode.Scalar(unit), isTime) {
      case ("Y", false): months += value * 12
      case ("M", false): months += value
      case ("W", false): days += value * 7
      case ("D", false): days += value
      case ("H", true): seconds += value * 3600
      case ("M", true): seconds += value * 60
      case ("S", true): seconds += value
      default: return nil
      }
    }
    let whole = seconds.rounded(.towardZero)
    return Duration(
      months: sign * months, days: sign * days, seconds: sign * whole,
      nanoseconds: sign * ((seconds - whole) * 1e9).rounded())
  }

  /// `2012-02-02T14:37:21.545`: how many of each.
  private static func readParts(_ text: [UInt8], sign: Int) -> Duration? {
    let parts = text.split(separator: UInt8(ascii: "T"), maxSplits: 1)
    let date = parts[0].split(separator: UInt8(ascii: "-")).map(number)
    guard date.count == 3, let years = date[0], let months = date[1], let days = date[2],
      max(months, days) < 1 << 32
    else { return nil }
    var (seconds, nanoseconds) = (0, 0)
    if parts.count > 1 {
      guard
        let time = TemporalReader.read(Array(parts[1]), as: .localTime, defaultZone: .utc)?
          .nanoseconds
      else { return nil }
      seconds = Int(time / Temporal.nanosecondsPerSecond)
      nanoseconds = Int(time % Temporal.nanosecondsPerSecond)
    }
    return Duration(
      months: sign * (years * 12 + months), days: sign * days, seconds: sign * seconds,
      nanoseconds: sign * nanoseconds)
  }

  private static func number(_ digits: ArraySlice<UInt8>) -> Int? {
    Int(String(decoding: digits, as: UTF8.self))
  }
}
