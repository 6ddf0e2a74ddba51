import EngineAPI

/// The unit and the valid range of a setting that holds a number.
///
/// **Source:** PostgreSQL 15, guc.c (`parse_int`, `parse_real`, `convert_to_base_unit`).
struct NumericSetting {
  /// The base unit: the unit of a number that is given without one, and of the range.
  enum Unit: String {
    case milliseconds = "ms"
    case seconds = "s"
    case kilobytes = "kB"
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
      case .kilobytes: memory
      case .blocks: memory.map { ($0, $1 / 8) }
      }
    }
  }

  let range: ClosedRange<Double>
  var unit: Unit?
  var isInteger = true

  /// The value of a stored text in the base unit; nil if the setting or the text is not numeric.
  static func value(of name: String, _ text: String?) -> Double? {
    guard let text, let setting = named(name) else { return nil }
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
      throw SettingRules.invalid(name, text)
    }
    var value = number
    if !suffix.isEmpty {
      guard let scale = unit?.scale else { throw SettingRules.invalid(name, text) }
      guard let index = scale.firstIndex(where: { $0.name == suffix }) else {
        let names = scale.reversed().map { "\"\($0.name)\"" }
        let list = names.dropLast().joined(separator: ", ") + ", and " + (names.last ?? "")
        throw SettingRules.invalid(name, text, hint: "Valid units for this parameter are \(list).")
      }
      value *= scale[index].size
      // A fraction is rounded to a multiple of the next smaller unit.
      if let step = scale.dropFirst(index + 1).first?.size {
        value = (value / step).rounded(.toNearestOrEven) * step
      }
    }
    guard isInteger else { return value }
    guard let integer = Int32(exactly: value.rounded(.toNearestOrEven)) else {
      throw SettingRules.invalid(name, text, hint: "Value exceeds integer range.")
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

extension NumericSetting {
  /// The rule for a setting; nil if it holds no number, or is a constant of the server.
  static func named(_ name: String) -> NumericSetting? {
    let intMax = Double(Int32.max)
    return switch name {
    case "statement_timeout", "lock_timeout", "transaction_timeout", "idle_session_timeout",
      "idle_in_transaction_session_timeout":
      Self(range: 0...intMax, unit: .milliseconds)
    case "deadlock_timeout": Self(range: 1...intMax, unit: .milliseconds)
    case "log_min_duration_statement": Self(range: -1...intMax, unit: .milliseconds)
    case "log_min_statement_work": Self(range: -1...intMax)
    case "tcp_keepalives_idle", "tcp_keepalives_interval": Self(range: 0...intMax, unit: .seconds)
    case "tcp_keepalives_count", "max_pred_locks_per_page": Self(range: 0...intMax)
    case "max_pred_locks_per_relation": Self(range: Double(Int32.min)...intMax)
    case "work_mem": Self(range: 64...intMax, unit: .kilobytes)
    case "maintenance_work_mem": Self(range: 1024...intMax, unit: .kilobytes)
    case "temp_buffers": Self(range: 100...1_073_741_823, unit: .blocks)
    case "shared_buffers": Self(range: 16...1_073_741_823, unit: .blocks)
    case "effective_cache_size": Self(range: 1...intMax, unit: .blocks)
    case "min_parallel_table_scan_size", "min_parallel_index_scan_size":
      Self(range: 0...715_827_882, unit: .blocks)
    case "max_parallel_workers", "max_parallel_workers_per_gather",
      "max_parallel_maintenance_workers":
      Self(range: 0...1024)
    case "extra_float_digits": Self(range: -15...3)
    case "default_statistics_target", "vacuum_cost_limit": Self(range: 1...10_000)
    case "from_collapse_limit", "join_collapse_limit": Self(range: 1...intMax)
    case "seq_page_cost", "random_page_cost", "cpu_tuple_cost", "cpu_index_tuple_cost",
      "cpu_operator_cost", "parallel_setup_cost", "parallel_tuple_cost":
      Self(range: 0...Double.greatestFiniteMagnitude, isInteger: false)
    case "hash_mem_multiplier": Self(range: 1...1000, isInteger: false)
    case "vacuum_cost_delay": Self(range: 0...100, unit: .milliseconds, isInteger: false)
    default: nil
    }
  }
}
