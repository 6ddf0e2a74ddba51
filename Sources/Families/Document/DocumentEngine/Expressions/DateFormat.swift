import DateTime
import EngineAPI

/// Formats dates with a format string such as `%Y-%m-%d`.
///
/// **Source:** MongoDB 7.0 manual, "Format Specifiers" of `$dateToString`.
enum DateFormat {
  static func check(_ format: String, isForParsing: Bool = false) throws(EngineError) {
    var bytes = Array(format.utf8)[...]
    while let byte = bytes.popFirst() {
      guard byte == UInt8(ascii: "%") else { continue }
      guard let letter = bytes.popFirst() else {
        throw .server(18535, "Unmatched '%' at end of format string")
      }
      guard (isForParsing ? "dGHjLmMSuVYzZ%bB" : "dGHjLmMSuUVwYzZ%bB").utf8.contains(letter) else {
        throw .server(
          18536, "Invalid format character '%\(Unicode.Scalar(letter))' in format string")
      }
    }
  }

  static func text(_ instant: Int64, _ format: String, _ zone: TimeZone) throws(EngineError)
    -> String
  {
    let time = LocalTime(zone.local(milliseconds: instant))
    guard (0...9999).contains(time.date.year) else {
      throw .server(
        18537, "$dateToString is only defined on year 0-9999, tried to use year \(time.date.year)")
    }
    let minutes = zone.secondsEast(atMilliseconds: instant) / 60
    var output: [UInt8] = []
    var bytes = Array(format.utf8)[...]
    while let byte = bytes.popFirst() {
      guard byte == UInt8(ascii: "%"), let letter = bytes.popFirst() else {
        output.append(byte)
        continue
      }
      append(letter, time, minutesEast: minutes, to: &output)
    }
    return String(decoding: output, as: UTF8.self)
  }

  private static func append(
    _ letter: UInt8, _ time: LocalTime, minutesEast minutes: Int, to output: inout [UInt8]
  ) {
    func put(_ number: Int, _ digits: Int) { ASCII.append(number, digits: digits, to: &output) }
    switch Unicode.Scalar(letter) {
    case "d": put(time.date.day, 2)
    case "G": put(time.isoWeek.year, 4)
    case "H": put(time.hour, 2)
    case "j": put(time.dayOfYear, 3)
    case "L": put(time.millisecond, 3)
    case "m": put(time.date.month, 2)
    case "M": put(time.minute, 2)
    case "S": put(time.second, 2)
    case "u": put(time.isoDayOfWeek, 1)
    case "U": put(time.week, 2)
    case "V": put(time.isoWeek.week, 2)
    case "w": put(time.dayOfWeek, 1)
    case "Y": put(time.date.year, 4)
    case "b": output.append(contentsOf: Calendar.monthNames[time.date.month - 1].utf8.prefix(3))
    case "B": output.append(contentsOf: Calendar.monthNames[time.date.month - 1].utf8)
    case "z":
      output.append(UInt8(ascii: minutes < 0 ? "-" : "+"))
      put(abs(minutes) / 60, 2)
      put(abs(minutes) % 60, 2)
    case "Z": output.append(contentsOf: String(minutes).utf8)
    default: output.append(letter)
    }
  }
}
