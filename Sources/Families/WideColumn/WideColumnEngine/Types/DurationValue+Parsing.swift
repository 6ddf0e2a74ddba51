import DateTime
import EngineAPI

extension DurationValue {
  /// Parses `1y2mo3w4d5h6m7s8ms9us10ns`, `P1Y2M3DT4H5M6S`, `P3W` or `P0001-02-03T04:05:06`, with an
  /// optional minus sign; nil for any other text.
  init?(_ text: String) {
    guard let value = Builder(text)?.value else { return nil }
    self = value
  }

  /// The error for a duration that is well formed but too long; nil for any other text.
  static func overflow(in text: String) -> String? {
    Builder(text)?.overflowingPart.map {
      "Invalid duration. The total number of \($0) must be less or equal to \(Int32.max)"
    }
  }

  /// Whether a text is a duration, even if it is too long.
  static func isWellFormed(_ text: String) -> Bool { Builder(text) != nil }

  private static let units = [
    ("y", "years"), ("mo", "months"), ("w", "weeks"), ("d", "days"), ("h", "hours"),
    ("m", "minutes"), ("s", "seconds"), ("ms", "milliseconds"), ("us", "microseconds"),
    ("ns", "nanoseconds"),
  ]

  /// The error message for repeated or misordered units, as in `1d2d` or `1d2mo`; nil for any other
  /// text.
  static func unitOrderError(in text: String) -> String? {
    var last = -1
    var rest = text.lowercased().replacing("µ", with: "u")[...]
    if rest.hasPrefix("-") { rest.removeFirst() }
    while !rest.isEmpty {
      rest = rest.drop { $0.isASCII && $0.isNumber }
      let word = rest.prefix { !($0.isASCII && $0.isNumber) }
      guard let unitIndex = units.firstIndex(where: { $0.0 == word }) else { return nil }
      if unitIndex == last {
        return "Invalid duration. The \(units[unitIndex].1) are specified multiple times"
      }
      if unitIndex < last {
        return "Invalid duration. The \(units[last].1) should be after \(units[unitIndex].1)"
      }
      last = unitIndex
      rest = rest.dropFirst(word.count)
    }
    return nil
  }

  /// Accumulates the components of a duration during parsing.
  private struct Builder {
    var isNegative: Bool
    private var months: Int64 = 0
    private var days: Int64 = 0
    private var nanoseconds: Int64 = 0
    private(set) var overflowingPart: String?

    init?(_ text: String) {
      var bytes = Array(text.utf8)
      isNegative = bytes.first == UInt8(ascii: "-")
      if isNegative { bytes.removeFirst() }
      guard let first = bytes.first,
        first | 0x20 == UInt8(ascii: "p") ? readISO(bytes) : readUnits(bytes)
      else { return nil }
    }

    var value: DurationValue? {
      let sign: Int64 = isNegative ? -1 : 1
      guard overflowingPart == nil, let months = Int32(exactly: months * sign),
        let days = Int32(exactly: days * sign)
      else { return nil }
      return DurationValue(months: months, days: days, nanoseconds: nanoseconds * sign)
    }

    private mutating func add(_ count: Int64, _ unit: Int64, to part: WritableKeyPath<Self, Int64>)
    {
      let (product, isProductOver) = count.multipliedReportingOverflow(by: unit)
      let (sum, isSumOver) = self[keyPath: part].addingReportingOverflow(product)
      self[keyPath: part] = sum
      if isProductOver || isSumOver || sum > Int64(Int32.max) && part != \.nanoseconds {
        overflowingPart =
          overflowingPart ?? (part == \.months ? "months" : part == \.days ? "days" : "nanoseconds")
      }
    }

    private func number(_ scanner: inout ByteScanner) -> Int64? {
      let start = scanner.offset
      scanner.skip(while: ASCII.isDigit)
      return Int64(String(decoding: scanner.bytes[start..<scanner.offset], as: UTF8.self))
    }

    /// Parses numbers with units, which must be in decreasing order of size.
    mutating func readUnits(_ bytes: [UInt8]) -> Bool {
      var scanner = ByteScanner(bytes)
      let units = ["y", "mo", "w", "d", "h", "m", "s", "ms", "us", "ns"]
      var next = 0
      while !scanner.isAtEnd {
        guard let count = number(&scanner) else { return false }
        let start = scanner.offset
        scanner.skip { !ASCII.isDigit($0) }
        var unit = String(
          decoding: scanner.bytes[start..<scanner.offset].map(ASCII.lowercased), as: UTF8.self)
        if unit == "µs" { unit = "us" }
        guard let unitIndex = units.firstIndex(of: unit), unitIndex >= next else { return false }
        next = unitIndex + 1
        addUnit(unit, count)
      }
      return next > 0
    }

    private mutating func addUnit(_ unit: String, _ count: Int64) {
      switch unit {
      case "y": add(count, 12, to: \.months)
      case "mo": add(count, 1, to: \.months)
      case "w": add(count, 7, to: \.days)
      case "d": add(count, 1, to: \.days)
      default:
        for known in DurationValue.unitNanoseconds where known.unit == unit {
          add(count, known.count, to: \.nanoseconds)
        }
      }
    }

    /// Parses ISO 8601: integers with designators, or all six fields of the alternative format.
    mutating func readISO(_ bytes: [UInt8]) -> Bool {
      let duration = ISODuration(bytes.map(ASCII.uppercased)[...])
      let positionalCount = duration.components.count { !$0.hasDesignator }
      let mixesWeeks =
        duration.components.count > 1 && duration.components.contains { $0.unit == .week }
      guard duration.failure == nil, !mixesWeeks, positionalCount == 0 || positionalCount == 6
      else {
        return false
      }
      for component in duration.components {
        guard let count = component.integer else { return false }
        switch component.unit {
        case .year: addUnit("y", count)
        case .month: addUnit("mo", count)
        case .week: addUnit("w", count)
        case .day: addUnit("d", count)
        case .hour: addUnit("h", count)
        case .minute: addUnit("m", count)
        case .second: addUnit("s", count)
        }
      }
      return true
    }
  }
}
