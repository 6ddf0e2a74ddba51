import DateTime

/// The date fields parsed so far. Each number fills the next missing field, in the order set by
/// `DateStyle`.
///
///     order month, day, year    "2/3/1999"    2 ─► month, 3 ─► day, 1999 ─► year
///                               "Feb 3 99"    Feb ─► month, 3 ─► day, 99 ─► year 1999
///
/// **Source:** PostgreSQL 15, datetime.c: DecodeDate, DecodeNumber, ValidateDate.
struct DateParts {
  private let order: SQLSettings.DateOrder
  private var year: Int?
  private var month: Int?
  private var day: Int?
  private var dayOfYear: Int?
  private var julianDay: Int?
  /// Whether the month was given by name.
  private var hasTextMonth = false
  private var yearHasTwoDigits = false
  var isBeforeChrist = false

  init(order: SQLSettings.DateOrder) { self.order = order }

  var isEmpty: Bool { year == nil && month == nil && day == nil }

  var isComplete: Bool {
    julianDay != nil || (year != nil && dayOfYear != nil)
      || (year != nil && month != nil && day != nil)
  }

  mutating func take(year: Int, month: Int, day: Int, yearHasTwoDigits: Bool) {
    self.year = year
    self.month = month
    self.day = day
    self.yearHasTwoDigits = yearHasTwoDigits
  }

  mutating func takeJulianDay(_ number: Int) throws(DateTimeError) {
    if julianDay != nil || year != nil { throw .format }
    julianDay = number
  }

  mutating func takeMonth(named number: Int) throws(DateTimeError) {
    // A number that was read as the month before the month name appeared is really the day.
    if let taken = month, !hasTextMonth, day == nil, (1...31).contains(taken) {
      day = taken
    } else if month != nil {
      throw .format
    }
    hasTextMonth = true
    month = number
  }

  /// Parses a delimited date such as `1999-01-08`, `8-Jan-1999` or `1999.008`.
  mutating func take(_ text: [UInt8]) throws(DateTimeError) {
    if year != nil && month != nil { throw .format }
    var parts: [[UInt8]] = []
    var index = 0
    while index < text.count {
      let isDigitPart = DateTimeToken.isDigit(text[index])
      let isLetterPart = DateTimeToken.isLetter(text[index])
      guard isDigitPart || isLetterPart else {
        index += 1
        continue
      }
      let start = index
      while index < text.count,
        isDigitPart ? DateTimeToken.isDigit(text[index]) : DateTimeToken.isLetter(text[index])
      { index += 1 }
      parts.append(Array(text[start..<index]))
    }
    guard parts.count <= 3 else { throw .format }
    for part in parts where DateTimeToken.isLetter(part[0]) {
      guard
        case .month(let number) = DateTimeWords.meaning(of: String(decoding: part, as: UTF8.self)),
        month == nil
      else { throw .format }
      month = number
      hasTextMonth = true
    }
    for part in parts where DateTimeToken.isDigit(part[0]) {
      if isComplete { throw .format }
      _ = try takeNumber(part)
    }
    if !isComplete { throw .format }
  }

  /// Assigns a number to a date field, depending on which fields are already set.
  /// - Returns: false if the year, month and day are all set already.
  mutating func takeNumber(_ text: [UInt8]) throws(DateTimeError) -> Bool {
    guard let value = Int(String(decoding: text, as: UTF8.self)), value <= Int(Int32.max) else {
      if text.contains(46) { throw .format }
      throw .fieldOverflow
    }
    if text.count == 3, year != nil, month == nil, day == nil, (1...366).contains(value) {
      dayOfYear = value
      return true
    }
    let isLong = text.count >= 3
    switch (year != nil, month != nil, day != nil) {
    case (false, false, false):
      if isLong || order == .yearMonthDay {
        setYear(value, text)
      } else if order == .dayMonthYear {
        day = value
      } else {
        month = value
      }
    case (true, false, false): month = value
    case (false, true, false):
      if hasTextMonth, isLong || order == .yearMonthDay {
        setYear(value, text)
      } else {
        day = value
      }
    case (true, true, false):
      if hasTextMonth, isLong, yearHasTwoDigits {
        day = year
        setYear(value, text)
      } else {
        day = value
      }
    case (false, false, true): month = value
    case (false, true, true): setYear(value, text)
    case (true, true, true): return false
    case (true, false, true): throw .format
    }
    return true
  }

  private mutating func setYear(_ value: Int, _ text: [UInt8]) {
    year = value
    yearHasTwoDigits = text.count <= 2
  }

  /// Validates the date and stores it in `fields`.
  /// - Returns: whether the input contained a date.
  func finish(in fields: inout DateTimeFields) throws(DateTimeError) -> Bool {
    if let julianDay {
      (fields.year, fields.month, fields.day) = Calendar.date(julianDay: julianDay)
      return true
    }
    guard var year else {
      if month != nil || day != nil { throw .format }
      return false
    }
    if isBeforeChrist {
      if year <= 0 { throw .fieldOverflow }
      year = 1 - year
    } else if yearHasTwoDigits {
      year += year < 70 ? 2000 : 1900
    } else if year <= 0 {
      throw .fieldOverflow
    }
    fields.year = year
    if let dayOfYear {
      if dayOfYear == 366, !Calendar.isLeap(year) { throw .fieldOverflow }
      let first = Calendar.julianDay(year: year, month: 1, day: 1)
      (fields.year, fields.month, fields.day) = Calendar.date(julianDay: first + dayOfYear - 1)
      return true
    }
    guard let month, let day else { throw .format }
    if !(1...12).contains(month) || !(1...31).contains(day) { throw .monthDayOverflow }
    if day > Calendar.dayCount(year: year, month: month) { throw .fieldOverflow }
    fields.month = month
    fields.day = day
    return true
  }
}
