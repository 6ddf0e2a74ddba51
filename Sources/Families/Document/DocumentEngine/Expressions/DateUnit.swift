import DateTime
import EngineAPI

/// A time unit for `$dateAdd`, `$dateDiff` and `$dateTrunc`.
///
/// Days and longer units follow the time zone's calendar. Shorter units are fixed durations in UTC.
enum DateUnit: String {
  case year, quarter, month, week, day, hour, minute, second, millisecond

  typealias Operands = SpecialExpressions.Operands

  /// The maximum distance from the year 2000, in months. Dates beyond it overflow 64-bit
  /// milliseconds.
  private static let monthCountMax = 3_400_000_000

  /// The unit's length in UTC. Not meaningful for months, quarters and years.
  var milliseconds: Int64 {
    switch self {
    case .week: 604_800_000
    case .day: 86_400_000
    case .hour: 3_600_000
    case .minute: 60_000
    case .second: 1000
    default: 1
    }
  }

  /// The number of months in the unit, or 0 for units shorter than a month.
  var months: Int {
    switch self {
    case .year: 12
    case .quarter: 3
    case .month: 1
    default: 0
    }
  }

  private var isTimeOfDayUnit: Bool {
    switch self {
    case .hour, .minute, .second, .millisecond: true
    default: false
    }
  }

  /// - Parameter name: the operator or stage, for errors.
  init(_ value: BSONValue?, _ name: String) throws(EngineError) {
    guard let text = value?.text else {
      throw .server(
        5_439_013,
        "\(name) requires 'unit' to be a string, but got "
          + ExpressionLibrary.typeName(value))
    }
    guard let unit = DateUnit(rawValue: text) else {
      throw .server(
        .failedToParse,
        "\(name) parameter 'unit' value cannot be recognized as a time unit: \(text)")
    }
    self = unit
  }

  /// Returns the `startOfWeek` operand as a weekday number, where 0 is Sunday.
  private static func startOfWeek(_ operands: Operands, _ name: String) throws(EngineError) -> Int {
    guard operands.has("startOfWeek") else { return 0 }
    guard let text = operands["startOfWeek"]?.text else {
      throw .server(
        5_439_015,
        "\(name) requires 'startOfWeek' to be a string, but got "
          + ExpressionLibrary.typeName(operands["startOfWeek"]))
    }
    let word = text.lowercased()
    let found = Calendar.dayNames.firstIndex { day in
      day.lowercased() == word || day.lowercased().prefix(3) == word
    }
    guard let found else {
      throw .server(
        5_439_016,
        "\(name) parameter 'startOfWeek' value cannot be recognized as a day of a"
          + " week: \(text)")
    }
    return found
  }

  private static func zone(_ operands: Operands, _ name: String) throws(EngineError) -> TimeZone? {
    try ExpressionLibrary.zone(operands["timezone"], isGiven: operands.has("timezone"), name)
  }

  // MARK: - Adding

  static func add(_ operands: Operands, _ name: String, sign: Int) throws(EngineError) -> BSONValue?
  {
    for part in ["startDate", "unit", "amount"] where ExpressionLibrary.isNull(operands[part]) {
      return .null
    }
    guard let zone = try zone(operands, name) else { return .null }
    let unit = try DateUnit(operands["unit"], name)
    guard case let start = operands["startDate"],
      let instant = try? ExpressionLibrary.instant(start)
    else {
      throw .server(
        5_166_403, "\(name) requires startDate to be convertible to a date")
    }
    guard let amount = operands["amount"]?.integer, amount != .min else {
      throw .server(5_166_405, "\(name) expects integer amount of time units")
    }
    return .date(try unit.adding(sign * amount, to: instant, zone, name))
  }

  func adding(_ amount: Int, to instant: Int64, _ zone: TimeZone, _ name: String)
    throws(EngineError) -> Int64
  {
    let overflow = EngineError.server(5_166_406, "\(name) overflowed")
    let perYear = months > 0 ? 12 / Double(months) : 31_556_952_000 / Double(milliseconds)
    guard Double(amount).magnitude / perYear <= 584_942_417 else {
      throw .server(5_976_500, "invalid dateAdd 'amount' parameter value: \(amount) \(rawValue)")
    }
    if isTimeOfDayUnit {
      let (product, isLarge) = Int64(amount).multipliedReportingOverflow(by: milliseconds)
      let (result, isLarger) = instant.addingReportingOverflow(product)
      if isLarge || isLarger { throw overflow }
      return result
    }
    // Any larger amount is outside the range of dates.
    guard amount.magnitude < 4_000_000_000 else { throw overflow }
    var time = LocalTime(zone.local(milliseconds: instant))
    if months > 0 {
      guard (amount * months).magnitude < 3_500_000_000 else { throw overflow }
      time.date = time.date.adding(months: amount * months)
    } else {
      let days = self == .week ? amount * 7 : amount
      time.date = CivilDate(daysSince1970: time.date.daysSince1970 + days)
    }
    guard (-290_000_000...290_000_000).contains(time.date.year) else { throw overflow }
    // An ambiguous local time keeps the UTC offset of the start date.
    let sameOffset = time.local &- Int64(zone.secondsEast(atMilliseconds: instant)) * 1000
    return zone.local(milliseconds: sameOffset) == time.local
      ? sameOffset : zone.universal(milliseconds: time.local)
  }

  // MARK: - Differences

  static func difference(_ operands: Operands) throws(EngineError) -> BSONValue? {
    let name = "$dateDiff"
    for part in ["startDate", "endDate", "unit"] where ExpressionLibrary.isNull(operands[part]) {
      return .null
    }
    let unit = try DateUnit(operands["unit"], name)
    if unit == .week, operands.has("startOfWeek"),
      ExpressionLibrary.isNull(operands["startOfWeek"])
    {
      return .null
    }
    guard let zone = try zone(operands, name) else { return .null }
    let first = unit == .week ? try startOfWeek(operands, name) : 0
    var instants: [Int64] = []
    for part in ["startDate", "endDate"] {
      guard let instant = try? ExpressionLibrary.instant(operands[part]) else {
        throw .server(
          5_166_307,
          "$dateDiff requires '\(part)' to be a date, but got "
            + ExpressionLibrary.typeName(operands[part]))
      }
      instants.append(instant)
    }
    return .int64(unit.boundaries(from: instants[0], to: instants[1], zone, startOfWeek: first))
  }

  /// Counts the unit boundaries crossed between two instants.
  private func boundaries(from start: Int64, to end: Int64, _ zone: TimeZone, startOfWeek: Int)
    -> Int64
  {
    func floor(_ value: Int64, _ unit: Int64) -> Int64 {
      Calendar.floorDivide(value, unit).quotient
    }
    if self == .millisecond { return end &- start }
    if isTimeOfDayUnit {
      // Align the boundaries to the start's UTC offset, so that a DST change does not add one.
      let offset = Int64(zone.secondsEast(atMilliseconds: start)) * 1000
      return floor(end &+ offset, milliseconds) - floor(start &+ offset, milliseconds)
    }
    let (first, second) = (
      LocalTime(zone.local(milliseconds: start)).date, LocalTime(zone.local(milliseconds: end)).date
    )
    if months > 0 {
      let unit = Int64(months)
      return floor(Int64(second.year * 12 + second.month - 1), unit)
        - floor(Int64(first.year * 12 + first.month - 1), unit)
    }
    if self == .day { return Int64(second.daysSince1970 - first.daysSince1970) }
    // 1970-01-01 was a Thursday.
    let shift = Int64(4 - startOfWeek + 7)
    return floor(Int64(second.daysSince1970) + shift, 7)
      - floor(Int64(first.daysSince1970) + shift, 7)
  }

  // MARK: - Truncating

  static func truncate(_ operands: Operands) throws(EngineError) -> BSONValue? {
    let name = "$dateTrunc"
    for part in ["date", "unit"] where ExpressionLibrary.isNull(operands[part]) { return .null }
    let unit = try DateUnit(operands["unit"], name)
    var size = 1
    if operands.has("binSize") {
      if ExpressionLibrary.isNull(operands["binSize"]) { return .null }
      guard let found = operands["binSize"]?.integer else {
        throw .server(
          5_439_017,
          "$dateTrunc requires 'binSize' to be a 64-bit integer, but got"
            + " value '\(ExpressionLibrary.text(operands["binSize"]))'")
      }
      guard found > 0 else {
        throw .server(
          5_439_018,
          "$dateTrunc requires 'binSize' to be greater than 0, but got"
            + " value \(found)")
      }
      size = found
    }
    if unit == .week, operands.has("startOfWeek"),
      ExpressionLibrary.isNull(operands["startOfWeek"])
    {
      return .null
    }
    guard let zone = try zone(operands, name) else { return .null }
    let first = unit == .week ? try startOfWeek(operands, name) : 0
    guard let instant = try? ExpressionLibrary.instant(operands["date"]) else {
      throw .server(
        5_439_012,
        "$dateTrunc requires 'date' to be a date, but got "
          + ExpressionLibrary.typeName(operands["date"]))
    }
    return .date(try unit.start(of: instant, zone, size, startOfWeek: first))
  }

  /// Returns the start of the bin that contains `instant`. Bins are aligned to 2000-01-01.
  private func start(of instant: Int64, _ zone: TimeZone, _ size: Int, startOfWeek: Int)
    throws(EngineError) -> Int64
  {
    guard size < 100_000_000_000 else {
      throw .server(5_439_006, "$dateTrunc: 'binSize' of \(size) is too large")
    }
    func floor(_ value: Int, _ unit: Int) -> Int {
      Int(Calendar.floorDivide(Int64(value), Int64(unit)).quotient) * unit
    }
    let reference = CivilDate(year: 2000, month: 1, day: 1).daysSince1970
    if isTimeOfDayUnit {
      let start = zone.universal(milliseconds: Int64(reference) * Calendar.millisecondsPerDay)
      let (unit, isLarge) = milliseconds.multipliedReportingOverflow(by: Int64(size))
      if isLarge { throw .server(5_439_006, "$dateTrunc: 'binSize' of \(size) is too large") }
      let (offset, isFar) = instant.subtractingReportingOverflow(start)
      let rest = offset % unit
      let (result, isEarly) = instant.subtractingReportingOverflow(rest < 0 ? rest + unit : rest)
      if isFar || isEarly { throw .server(5_439_000, "dateTrunc overflowed") }
      return result
    }
    let date = LocalTime(zone.local(milliseconds: instant)).date
    if months > 0 {
      let count = floor((date.year - 2000) * 12 + date.month - 1, months * size)
      guard count.magnitude < Self.monthCountMax else { return .max }
      let start = CivilDate(year: 2000, month: 1, day: 1).adding(months: count)
      return zone.universal(milliseconds: LocalTime(date: start, milliseconds: 0).local)
    }
    // 2000-01-01 was a Saturday. Week bins are aligned to the first week that starts on or after
    // it.
    let first = self == .week ? reference + (startOfWeek + 1) % 7 : reference
    let day = first + floor(date.daysSince1970 - first, size * (self == .week ? 7 : 1))
    guard day.magnitude < Self.monthCountMax * 30 else { return .max }
    return zone.universal(
      milliseconds: LocalTime(date: CivilDate(daysSince1970: day), milliseconds: 0).local)
  }
}

/// Implements `$dateFromParts`. Out-of-range parts carry over into the next larger unit.
enum DateParts {
  static let names = [
    "year", "month", "day", "hour", "minute", "second", "millisecond", "isoWeekYear", "isoWeek",
    "isoDayOfWeek",
  ]

  @Sendable
  static func dateFromParts(_ operands: SpecialExpressions.Operands, _: ExpressionScope)
    throws(EngineError) -> BSONValue?
  {
    let isISO = operands.has("isoWeekYear")
    guard isISO || operands.has("year") else {
      throw .server(
        40516, "$dateFromParts requires either 'year' or 'isoWeekYear' to be present")
    }
    let foreign = isISO ? ["year", "month", "day"] : ["isoWeek", "isoDayOfWeek"]
    if let wrong = foreign.first(where: operands.has) {
      throw .server(
        isISO && wrong != "year" ? 40525 : 40489,
        "$dateFromParts does not allow mixing natural dates with ISO dates (\(wrong))")
    }
    guard
      let zone = try ExpressionLibrary.zone(
        operands["timezone"], isGiven: operands.has("timezone"), "$dateFromParts")
    else { return .null }
    var parts: [String: Int] = [:]
    for name in names where operands.has(name) {
      if ExpressionLibrary.isNull(operands[name]) { return .null }
      guard let number = operands[name]?.integer else {
        throw .server(
          40515,
          "'\(name)' must evaluate to an integer, found "
            + "\(ExpressionLibrary.typeName(operands[name])) with value "
            + ExpressionLibrary.text(operands[name]))
      }
      try check(name, number)
      parts[name] = number
    }
    func part(_ name: String, _ usual: Int) -> Int { parts[name] ?? usual }
    let days: Int
    if isISO {
      days =
        Calendar.isoYearStart(part("isoWeekYear", 1)) - Calendar.unixEpochDay
        + (part("isoWeek", 1) - 1) * 7 + part("isoDayOfWeek", 1) - 1
    } else {
      let first = CivilDate(year: part("year", 1), month: 1, day: 1)
        .adding(months: part("month", 1) - 1)
      days = first.daysSince1970 + part("day", 1) - 1
    }
    let seconds = part("hour", 0) * 3600 + part("minute", 0) * 60 + part("second", 0)
    let local =
      Int64(days) * Calendar.millisecondsPerDay + Int64(seconds) * 1000
      + Int64(part("millisecond", 0))
    return .date(zone.universal(milliseconds: local))
  }

  private static func check(_ name: String, _ number: Int) throws(EngineError) {
    if name == "year" || name == "isoWeekYear" {
      guard (1...9999).contains(number) else {
        throw .server(
          name == "year" ? 40523 : 31095,
          "'\(name)' must evaluate to an integer in the range 1 to 9999, found \(number)")
      }
    } else if name == "second" || name == "millisecond" {
      guard number.magnitude < 1 << 50 else {
        throw .server(31095, "'\(name)' value \(number) is out of range")
      }
    } else if !(-32768...32767).contains(number) {
      throw .server(
        31034,
        "'\(name)' must evaluate to a value in the range [-32768, 32767]; value \(number)"
          + " is not in range")
    }
  }
}
