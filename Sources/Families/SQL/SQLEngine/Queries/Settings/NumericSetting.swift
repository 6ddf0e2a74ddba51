import EngineAPI

/// The unit and the valid range of a setting that holds a number.
///
/// **Source:** PostgreSQL 15, guc.c (`parse_int`, `parse_real`, `convert_to_base_unit`).
struct NumericSetting {
  /// The base unit: the unit of a number that is given without one, and of the range.
  enum Unit: String {
    case milliseconds = "ms"
    case seconds = "s"
    case bytes = "B"
    case kilobytes = "kB"
    case megabytes = "MB"
    case blocks = "8kB"

    /// The units that a value may name, largest first, each with its size in base units.
    fileprivate var scale: [(name: String, size: Double)] {
      let time: [(String, Double)] = [
        ("d", 86_400_000), ("h", 3_600_000), ("min", 60_000), ("s", 1000), ("ms", 1), ("us", 0.001),
      ]
      let memory: [(String, Double)] = [
        ("TB", 0x1p30), ("GB", 0x1p20), ("MB", 0x1p10), ("kB", 1), ("B", 0x1p-10),
      ]
      return switch self {
      case .milliseconds: time
      case .seconds: time.map { ($0, $1 / 1000) }
      case .bytes: memory.map { ($0, $1 * 1024) }
      case .kilobytes: memory
      case .megabytes: memory.map { ($0, $1 / 1024) }
      case .blocks: memory.map { ($0, $1 / 8) }
      }
    }
  }

  let range: ClosedRange<Double>
  var unit: Unit?
  var isInteger = true

  /// The value of a stored text in the base unit; nil if the setting or the text is not numeric.
  static func value(of name: String, _ text: String?) -> Double? {
    guard let text, let setting = SettingDefinition.all[name]?.number else { return nil }
    return try? setting.parse(text, name: name)
  }

  /// Checks a value for SET, and returns it as SHOW prints it: in the largest unit that fits.
  /// - Throws: 22023.
  func canonical(_ text: String, name: String) throws(EngineError) -> String {
    let value = try parse(text, name: name)
    guard range.contains(value) else {
      let given = printed(value) + (unit.map { " " + $0.rawValue } ?? "")
      throw .invalidParameter(
        "\(given) is outside the valid range for parameter \"\(name)\" "
          + "(\(printed(range.lowerBound)) .. \(printed(range.upperBound)))")
    }
    guard value > 0, let scale = unit?.scale, let smallest = scale.last else {
      return printed(value)
    }
    let best = scale.first { (value / $0.size).rounded() == value / $0.size } ?? smallest
    return printed(value / best.size) + best.name
  }

  /// A number without a unit.
  func printed(_ value: Double) -> String {
    isInteger ? String(Int64(value)) : Math.format(value, significantDigits: 6)
  }

  private func parse(_ text: String, name: String) throws(EngineError) -> Double {
    guard let (number, suffix) = split(text[...].trimmingBlanks), number.isFinite else {
      throw SettingNames.invalid(name, text)
    }
    var value = number
    if !suffix.isEmpty {
      guard let scale = unit?.scale else { throw SettingNames.invalid(name, text) }
      guard let index = scale.firstIndex(where: { $0.name == suffix }) else {
        let names = scale.reversed().map { "\"\($0.name)\"" }
        let list = names.dropLast().joined(separator: ", ") + ", and " + (names.last ?? "")
        throw SettingNames.invalid(name, text, hint: "Valid units for this parameter are \(list).")
      }
      value *= scale[index].size
      // A fraction is rounded to a multiple of the next smaller unit.
      if let step = scale.dropFirst(index + 1).first?.size {
        value = (value / step).rounded(.toNearestOrEven) * step
      }
    }
    guard isInteger else { return value }
    guard let integer = Int32(exactly: value.rounded(.toNearestOrEven)) else {
      throw SettingNames.invalid(name, text, hint: "Value exceeds integer range.")
    }
    return Double(integer)
  }

  /// Separates a number from its unit. As in C, `0x10` is hexadecimal and the integer `010` octal.
  private func split(_ text: String) -> (number: Double, suffix: String)? {
    let digits =
      text.hasPrefix("0x")
      ? text.prefix { $0.isHexDigit || $0 == "x" }
      : text.prefix { $0.isNumber || "+-.eE".contains($0) }
    let isOctal = isInteger && digits.hasPrefix("0") && digits.allSatisfy(\.isNumber)
    let number = isOctal ? Int64(digits, radix: 8).map { Double($0) } : Double(digits)
    return number.map { ($0, text.dropFirst(digits.count).trimmingBlanks) }
  }
}
