import Core
import DateTime

/// A place in a partition, as people say it.
enum OffsetChoice: Equatable, Sendable {
  case beginning, end
  case offset(Int64)
  /// The first record that is as late, or later: milliseconds since 1970.
  case time(Int64)
  /// So many records from where a group stands.
  case shift(Int64)

  /// Reads `beginning`, `end`, `42`, `+5`, `-5`, `2024-01-01`, `2024-01-01T10:30:00`,
  /// `@1704067200000`, `PT5M` (five minutes ago).
  init?(_ text: String, now: Int64) {
    switch text.lowercased() {
    case "beginning", "earliest", "start": self = .beginning
    case "end", "latest": self = .end
    default:
      if text.hasPrefix("+") || text.hasPrefix("-"), let count = Int64(text) {
        self = .shift(count)
      } else if let offset = Int64(text), offset >= 0 {
        self = .offset(offset)
      } else if text.hasPrefix("@"), let time = Int64(text.dropFirst()) {
        self = .time(time)
      } else if let duration = Self.duration(text) {
        self = .time(now - duration)
      } else if let time = Self.moment(text) {
        self = .time(time)
      } else {
        return nil
      }
    }
  }

  static let syntax = "beginning | end | OFFSET | 2024-01-01T10:00:00 | PT5M"

  /// The offset in a partition.
  /// - Parameter current: where a group stands; shifts count from there.
  func offset(in log: PartitionLog, current: Int64? = nil) throws(EngineError) -> Int64 {
    switch self {
    case .beginning: return log.startOffset
    case .end: return log.endOffset
    case .offset(let offset): return offset
    case .time(let time): return try log.find(timestamp: time)?.offset ?? log.endOffset
    case .shift(let count):
      let (moved, isBeyond) = (current ?? log.startOffset).addingReportingOverflow(count)
      return isBeyond ? log.endOffset : min(max(moved, log.startOffset), log.endOffset)
    }
  }

  /// `PT1H30M`, `P2D` in milliseconds.
  static func duration(_ text: String) -> Int64? {
    guard text.hasPrefix("P"), text.utf8.count > 2 else { return nil }
    let units: [(UInt8, Bool, Int64)] = [
      (UInt8(ascii: "D"), false, 86_400_000), (UInt8(ascii: "H"), true, 3_600_000),
      (UInt8(ascii: "M"), true, 60_000), (UInt8(ascii: "S"), true, 1000),
    ]
    var (total, number, isTime, hasDigits) = (Int64(0), Int64(0), false, false)
    for byte in text.utf8.dropFirst() {
      if ASCII.isDigit(byte) {
        guard number < 1 << 40 else { return nil }
        number = number * 10 + Int64(byte - 48)
        hasDigits = true
      } else if byte == UInt8(ascii: "T"), !isTime, !hasDigits {
        isTime = true
      } else {
        guard hasDigits, let unit = units.first(where: { $0.0 == byte && $0.1 == isTime }) else {
          return nil
        }
        let (part, isBeyond) = number.multipliedReportingOverflow(by: unit.2)
        guard !isBeyond, part < 1 << 60, total < 1 << 60 else { return nil }
        total += part
        (number, hasDigits) = (0, false)
      }
    }
    return hasDigits ? nil : total
  }

  /// A date, or a date and a time, in UTC.
  static func moment(_ text: String) -> Int64? {
    let parts = text.replacingSuffix("Z", with: "").split { $0 == "T" || $0 == " " }
    let date = (parts.first ?? "").split(separator: "-").map { Int($0) }
    guard parts.count <= 2, date.count == 3, let year = date[0], let month = date[1],
      let day = date[2], (0...9999).contains(year)
    else { return nil }
    let civil = CivilDate(year: year, month: month, day: day)
    guard civil.isValid else { return nil }
    var milliseconds = Int64(civil.daysSince1970) * Calendar.millisecondsPerDay
    guard parts.count == 2 else { return milliseconds }
    let clock = parts[1].split(separator: ":")
    guard (2...3).contains(clock.count), let hour = Int64(clock[0]), let minute = Int64(clock[1]),
      (0..<24).contains(hour), (0..<60).contains(minute)
    else { return nil }
    milliseconds += hour * 3_600_000 + minute * 60_000
    guard clock.count == 3 else { return milliseconds }
    guard let second = Double(clock[2]), second >= 0, second < 60 else { return nil }
    return milliseconds + Int64(second * 1000)
  }
}
