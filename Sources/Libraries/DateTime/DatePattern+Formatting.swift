import Core

extension DatePattern {
  /// Formats an instant, which is given in seconds since 1970.
  /// - Parameter utcName: what `z` and `V` print for the zone at offset zero.
  public func text(seconds: Int64, nanosecond: Int, in zone: TimeZone, utcName: String = "Z")
    -> String
  {
    let time = LocalDateTime(zone.local(seconds), nanosecond: nanosecond)
    var formatter = Formatter(time: time, seconds: seconds, zone: zone, utcName: utcName)
    formatter.append(parts)
    return String(decoding: formatter.output, as: UTF8.self)
  }

  private struct Formatter {
    let time: LocalDateTime
    let seconds: Int64
    let zone: TimeZone
    let utcName: String
    var output: [UInt8] = []

    private var julianDay: Int { time.date.daysSince1970 + Calendar.unixEpochDay }

    mutating func append(_ parts: [Part]) {
      for part in parts {
        switch part {
        case .literal(let byte): output.append(byte)
        case .optional(let inner): append(inner)
        case .field(let letter, let count, _): append(letter, count)
        }
      }
    }

    private mutating func append(_ letter: Unicode.Scalar, _ count: Int) {
      func number(_ value: Int) {
        if value < 0 { output.append(UInt8(ascii: "-")) }
        ASCII.append(abs(value), digits: count, to: &output)
      }
      func year(_ year: Int) { number(count == 2 ? abs(year) % 100 : year) }
      switch letter {
      case "G": output += (time.year > 0 ? "CE" : "BCE").utf8
      case "y": year(time.year > 0 ? time.year : 1 - time.year)
      case "u": year(time.year)
      case "Y": year(Calendar.isoWeek(julianDay: julianDay).year)
      case "w": number(Calendar.isoWeek(julianDay: julianDay).week)
      case "M", "L":
        if count < 3 { return number(time.month) }
        output += name(Calendar.monthNames[time.month - 1], count).utf8
      case "d": number(time.day)
      case "D": number(Calendar.dayOfYear(year: time.year, month: time.month, day: time.day))
      case "e" where count < 3: number((Calendar.weekday(julianDay: julianDay) + 6) % 7 + 1)
      case "E", "e":
        output += name(Calendar.dayNames[Calendar.weekday(julianDay: julianDay)], count).utf8
      case "a": output += (time.hour < 12 ? "AM" : "PM").utf8
      case "H": number(time.hour)
      case "k": number((time.hour + 23) % 24 + 1)
      case "K": number(time.hour % 12)
      case "h": number((time.hour + 11) % 12 + 1)
      case "m": number(time.minute)
      case "s": number(time.second)
      case "S": number((count..<9).reduce(time.nanosecond) { value, _ in value / 10 })
      case "n": number(time.nanosecond)
      case "z", "V": appendZoneName(isAbbreviated: letter == "z")
      default: appendOffset(letter, count)
      }
    }

    private mutating func appendZoneName(isAbbreviated: Bool) {
      guard case .region(let name, let rules) = zone else {
        if zone == .utc { output += utcName.utf8 } else { appendOffset("X", 3) }
        return
      }
      output +=
        (isAbbreviated ? rules.localTimeType(atUnixSeconds: Int(seconds)).abbreviation : name).utf8
    }

    /// `+02`, `+0200`, `+02:00`, `GMT+02:00` or `Z`.
    private mutating func appendOffset(_ letter: Unicode.Scalar, _ count: Int) {
      let east = Int(zone.secondsEast(at: seconds))
      if letter == "Z", count == 4 {
        output += "GMT".utf8
        if east == 0 { return }
      }
      if east == 0, letter == "X" || letter == "Z" && count == 5 {
        return output.append(UInt8(ascii: "Z"))
      }
      output.append(UInt8(ascii: east < 0 ? "-" : "+"))
      let minutes = abs(east) / 60
      ASCII.append(minutes / 60, digits: 2, to: &output)
      if letter != "Z", count == 1, minutes % 60 == 0 { return }
      if letter == "Z" ? count > 3 : count == 3 || count > 4 { output.append(UInt8(ascii: ":")) }
      ASCII.append(minutes % 60, digits: 2, to: &output)
    }
  }
}
