import DateTime

extension Temporal {
  /// Adds a duration: months first, then days, then seconds. Components that this kind does not
  /// have are ignored.
  /// - Returns: nil if the resulting date is out of range.
  func adding(_ duration: Duration) -> Temporal? {
    guard let kind, duration.months.magnitude < 1 << 34, duration.days.magnitude < 1 << 40,
      duration.seconds.magnitude < 1 << 55
    else { return nil }
    var day = self.day ?? 0
    if kind.hasDay {
      day = CivilDate(daysSince1970: day).adding(months: duration.months).daysSince1970
      day += duration.days
    }
    guard kind.hasTime else {
      day += duration.seconds / Self.secondsPerDay
      return abs(day) < Self.dayMax ? .date(day) : nil
    }
    let (fullDays, seconds) = Calendar.floorDivide(
      Int64(duration.seconds), Int64(Self.secondsPerDay))
    let time =
      (nanoseconds ?? 0) + seconds * Self.nanosecondsPerSecond + Int64(duration.nanoseconds)
    let (carry, rest) = Calendar.floorDivide(time, Self.nanosecondsPerDay)
    day += Int(fullDays + carry)
    guard abs(day) < Self.dayMax else { return nil }
    guard let zone, zone.name != nil, kind.hasDay else {
      return Temporal(kind, day: day, nanoseconds: rest, zone: zone ?? .utc)
    }
    return addingInZone(duration) ?? Temporal(kind, day: day, nanoseconds: rest, zone: zone)
  }

  /// The day limit, which corresponds to years of up to nine digits.
  private static let dayMax = 365_250_000_000

  /// Adds months and days in local time, but seconds as elapsed time, even across a DST change.
  private func addingInZone(_ duration: Duration) -> Temporal? {
    guard case .dateTime(let day, let time, let own) = self else { return nil }
    let later =
      CivilDate(daysSince1970: day).adding(months: duration.months).daysSince1970 + duration.days
    let zone = own.at(day: later, nanoseconds: time)
    let (seconds, nanos) = Self.instant(later, time, zone)
    let (carry, rest) = Calendar.floorDivide(
      Int64(nanos + duration.nanoseconds), Self.nanosecondsPerSecond)
    return Self.dateTime(
      unixSeconds: seconds + duration.seconds + Int(carry), nanoseconds: Int(rest), zone: zone)
  }

  /// The local date and time in a zone at the given Unix time.
  static func dateTime(unixSeconds: Int, nanoseconds: Int, zone: Zone) -> Temporal {
    let zone = zone.at(unixSeconds: unixSeconds)
    let (day, seconds) = Calendar.floorDivide(
      Int64(unixSeconds + zone.offsetSeconds), Int64(secondsPerDay))
    return .dateTime(Int(day), seconds * nanosecondsPerSecond + Int64(nanoseconds), zone)
  }

  /// The same instant with the offset that its named zone has at that time. A local time in a
  /// daylight saving gap moves forward by the length of the gap.
  var normalized: Temporal {
    guard case .dateTime(let day, let time, let zone) = self, zone.name != nil else { return self }
    let (seconds, nanos) = Self.instant(day, time, zone)
    return Self.dateTime(unixSeconds: seconds, nanoseconds: nanos, zone: zone)
  }

  // Differences.

  /// The units in which a difference is expressed.
  enum Difference { case all, months, days, seconds }

  /// The duration from one value to another. A value without a date or zone takes it from the other
  /// value; a value without a time counts as midnight.
  static func between(_ first: Temporal, _ second: Temporal, in parts: Difference) -> Duration {
    let zone = first.zone ?? second.zone ?? .utc
    // A value without a date takes the other value's date.
    let firstDay = first.day ?? second.day ?? 0
    let secondDay = second.day ?? firstDay
    let start = ZonedDateTime(
      firstDay, first.nanoseconds ?? 0, first.zone ?? local(zone, first, firstDay))
    var end = ZonedDateTime(
      secondDay, second.nanoseconds ?? 0, second.zone ?? local(zone, second, secondDay))
    if parts == .seconds { return start.exactDuration(until: end) }
    if first.zone != nil, second.zone != nil { end = end.converted(to: start.zone) }
    var rest = start
    var duration = Duration.zero
    if parts != .days {
      duration.months = start.wholeMonths(until: end)
      rest = start.adding(months: duration.months)
      if parts == .months { return duration }
    }
    duration.days = rest.wholeDays(until: end)
    if parts == .days { return duration }
    rest = rest.adding(days: duration.days)
    let exact = rest.exactDuration(until: end)
    return Duration(
      months: duration.months, days: duration.days, seconds: exact.seconds,
      nanoseconds: exact.nanoseconds)
  }

  /// The zone's offset on the given day, since a named zone's offset varies by date.
  private static func local(_ zone: Zone, _ value: Temporal, _ day: Int) -> Zone {
    guard let name = zone.name else { return zone }
    return Zone.named(name, day: day, nanoseconds: value.nanoseconds ?? 0) ?? zone
  }
}

/// A local date and time together with its zone.
private struct ZonedDateTime {
  var day: Int
  var nanoseconds: Int64
  var zone: Temporal.Zone

  init(_ day: Int, _ nanoseconds: Int64, _ zone: Temporal.Zone) {
    self.day = day
    self.nanoseconds = nanoseconds
    self.zone = zone
  }

  func converted(to target: Temporal.Zone) -> ZonedDateTime {
    let (seconds, nanos) = Temporal.instant(day, nanoseconds, zone)
    let moved = Temporal.dateTime(unixSeconds: seconds, nanoseconds: nanos, zone: target)
    return ZonedDateTime(moved.day ?? day, moved.nanoseconds ?? nanoseconds, moved.zone ?? target)
  }

  func adding(months: Int) -> ZonedDateTime {
    let later = CivilDate(daysSince1970: day).adding(months: months).daysSince1970
    return ZonedDateTime(later, nanoseconds, resolved(later))
  }

  func adding(days: Int) -> ZonedDateTime {
    ZonedDateTime(day + days, nanoseconds, resolved(day + days))
  }

  private func resolved(_ day: Int) -> Temporal.Zone { zone.at(day: day, nanoseconds: nanoseconds) }

  func wholeMonths(until end: ZonedDateTime) -> Int {
    let (first, last) = (CivilDate(daysSince1970: day), CivilDate(daysSince1970: end.day))
    let months = (last.year - first.year) * 12 + last.month - first.month
    if months > 0, end.isBefore(first.day, nanoseconds, last.day) { return months - 1 }
    if months < 0, end.isAfter(first.day, nanoseconds, last.day) { return months + 1 }
    return months
  }

  private func isBefore(_ startDay: Int, _ startTime: Int64, _ currentDay: Int) -> Bool {
    (currentDay, nanoseconds) < (startDay, startTime)
  }

  private func isAfter(_ startDay: Int, _ startTime: Int64, _ currentDay: Int) -> Bool {
    (currentDay, nanoseconds) > (startDay, startTime)
  }

  func wholeDays(until end: ZonedDateTime) -> Int {
    let days = end.day - day
    if days > 0, end.nanoseconds < nanoseconds { return days - 1 }
    if days < 0, end.nanoseconds > nanoseconds { return days + 1 }
    return days
  }

  func exactDuration(until end: ZonedDateTime) -> Duration {
    let (first, firstNanos) = Temporal.instant(day, nanoseconds, zone)
    let (last, lastNanos) = Temporal.instant(end.day, end.nanoseconds, end.zone)
    return Duration(months: 0, days: 0, seconds: last - first, nanoseconds: lastNanos - firstNanos)
  }
}
