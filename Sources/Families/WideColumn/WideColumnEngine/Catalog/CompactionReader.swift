import DataFormats
import EngineAPI

/// Reads `compaction = {…}`.
///
/// **Source:** Cassandra 4.0, `CompactionParams` and the `validateOptions` of its strategies.
struct CompactionReader {
  private let given: [Property.Entry]
  private var options: [String: String]

  private static let package = "org.apache.cassandra.db.compaction."

  /// Options that all strategies accept.
  private static let common = [
    "enabled", "log_all", "max_threshold", "min_threshold", "only_purge_repaired_tombstones",
    "provide_overlapping_tombstones", "tombstone_compaction_interval", "tombstone_threshold",
    "unchecked_tombstone_compaction",
  ]

  private static let sizeTiered = ["bucket_high", "bucket_low", "min_sstable_size"]

  /// The strategy-specific options, by strategy name.
  private static let strategies: [String: [String]] = [
    "SizeTieredCompactionStrategy": [],
    "LeveledCompactionStrategy": ["fanout_size", "single_sstable_uplevel", "sstable_size_in_mb"],
    "TimeWindowCompactionStrategy": [
      "compaction_window_size", "compaction_window_unit",
      "expired_sstable_check_frequency_seconds", "timestamp_resolution",
      "unsafe_aggressive_sstable_expiration",
    ],
    "UnifiedCompactionStrategy": [
      "base_shard_count", "expired_sstable_check_frequency_seconds", "flush_size_override",
      "max_sstables_to_compact", "overlap_inclusion_method", "scaling_parameters", "sstable_growth",
      "target_sstable_size", "unsafe_aggressive_sstable_expiration",
    ],
    "DateTieredCompactionStrategy": [
      "base_time_seconds", "max_sstable_age_days", "max_window_size_seconds",
      "timestamp_resolution",
    ],
  ]

  init(_ entries: [Property.Entry]) {
    given = entries
    options = Dictionary(entries.map { ($0.key, $0.value) }) { $1 }
  }

  mutating func read() throws(EngineError) -> [Property.Entry] {
    guard let written = options.removeValue(forKey: "class") else {
      throw .configuration("Missing sub-option 'class' for the 'compaction' option")
    }
    let name = written.contains(".") ? written : Self.package + written
    let strategy = String(name.dropFirst(Self.package.count))
    guard name.hasPrefix(Self.package), let own = Self.strategies[strategy] else {
      throw .configuration("Unable to find compaction strategy class '\(name)'")
    }
    let overlap = (options["provide_overlapping_tombstones"] ?? "NONE").uppercased()
    guard ["NONE", "ROW", "CELL"].contains(overlap) else {
      throw .configuration(
        "Invalid value \(overlap) for 'provide_overlapping_tombstones' compaction sub-option - must"
          + " be one of the following [NONE, ROW, CELL].")
    }
    try checkCommon()
    switch strategy {
    case "LeveledCompactionStrategy": try checkLeveled()
    case "TimeWindowCompactionStrategy": try checkTimeWindow()
    default: break
    }
    let isUnified = strategy == "UnifiedCompactionStrategy"
    if isUnified { try checkUnified() } else { try checkSizeTiered() }
    let known = Self.common + Self.sizeTiered + own
    let unknown = given.map(\.key).filter { $0 != "class" && !known.contains($0) }
    guard unknown.isEmpty else {
      throw .configuration(
        "Properties specified [\(unknown.joined(separator: ", "))] are not understood by"
          + " \(strategy)")
    }
    if !isUnified { try checkThresholds() }
    options["class"] = name
    return options.map { .init(key: $0.key, value: $0.value) }
  }

  // MARK: - Values

  private func integer(_ name: String) throws(EngineError) -> Int? {
    guard let text = options[name] else { return nil }
    guard let number = Int(text) else {
      throw .configuration("\(text) is not a parsable int (base10) for \(name)")
    }
    return number
  }

  private func float(_ name: String, _ type: String) throws(EngineError) -> Double? {
    guard let text = options[name] else { return nil }
    guard let number = Double(text) else {
      throw .configuration("\(text) is not a parsable \(type) for \(name)")
    }
    return number
  }

  private func isBoolean(_ name: String) -> Bool {
    options[name].map { ["true", "false"].contains($0.lowercased()) } ?? true
  }

  // MARK: - Checks

  private func checkCommon() throws(EngineError) {
    if let share = try float("tombstone_threshold", "int (base10)"), share < 0 {
      let millionths = Int((min(-share, 1e9) * 1e6).rounded())
      let fraction = String(String(1_000_000 + millionths % 1_000_000).dropFirst())
      throw .configuration(
        "tombstone_threshold must be greater than 0, but was -\(millionths / 1_000_000).\(fraction)"
      )
    }
    if let seconds = try integer("tombstone_compaction_interval"), seconds < 0 {
      throw .configuration(
        "tombstone_compaction_interval must be greater than 0, but was \(seconds)")
    }
    if !isBoolean("unchecked_tombstone_compaction") {
      throw .configuration(
        "'unchecked_tombstone_compaction' should be either 'true' or 'false', not"
          + " '\(options["unchecked_tombstone_compaction"] ?? "")'")
    }
    if !isBoolean("log_all") {
      throw .configuration(
        "'log_all' should either be 'true' or 'false', not \(options["log_all"] ?? "")")
    }
    if !isBoolean("enabled") {
      throw .configuration(
        "enabled should either be 'true' or 'false', not \(options["enabled"] ?? "")")
    }
  }

  private func checkSizeTiered() throws(EngineError) {
    if let size = try integer("min_sstable_size"), size < 0 {
      throw .configuration("min_sstable_size must be non negative: \(size)")
    }
    let low = try float("bucket_low", "float") ?? 0.5
    let high = try float("bucket_high", "float") ?? 1.5
    guard high > low else {
      throw .configuration(
        "bucket_high value (\(JavaNumber.text(high))) is less than or equal to the bucket_low"
          + " value (\(JavaNumber.text(low)))")
    }
  }

  private func checkLeveled() throws(EngineError) {
    for name in ["sstable_size_in_mb", "fanout_size"] {
      if let size = try integer(name), size < 1 {
        throw .configuration("\(name) must be larger than 0, but was \(size)")
      }
    }
  }

  /// **Source:** Cassandra 5.0, `UnifiedCompactionStrategy`.
  private func checkUnified() throws(EngineError) {
    for text in (options["scaling_parameters"] ?? "T4").split(
      separator: ",", omittingEmptySubsequences: false)
    where Self.scalingParameter(text) == nil {
      throw .configuration("Scaling parameter \(text) must match N|L[0-9]+|T[0-9]+|[+-]?[0-9]+")
    }
    for name in ["base_shard_count", "expired_sstable_check_frequency_seconds"] {
      if let count = try integer(name), count <= 0 {
        throw .configuration("Invalid configuration, \(name) should be positive: \(count)")
      }
    }
    _ = try integer("max_sstables_to_compact")
  }

  /// The parameter W of unified compaction: tiered with a fan factor of 2 + W, or leveled if W is
  /// negative. Returns nil for invalid text.
  static func scalingParameter(_ written: Substring) -> Int? {
    let text = written.filter { $0 != " " }
    guard text.first == "T" || text.first == "L" else {
      return text == "N" ? 0 : Int32(text).map { Int($0) }
    }
    guard let factor = Int32(text.dropFirst()), factor >= 2 else { return nil }
    return text.first == "T" ? Int(factor) - 2 : 2 - Int(factor)
  }

  private func checkTimeWindow() throws(EngineError) {
    let units = [
      ("timestamp_resolution", ["SECONDS", "MILLISECONDS", "MICROSECONDS", "NANOSECONDS"]),
      ("compaction_window_unit", ["MINUTES", "HOURS", "DAYS"]),
    ]
    for (name, valid) in units {
      if let unit = options[name], !valid.contains(unit) {
        throw .configuration("\(unit) is not valid for \(name)")
      }
    }
    if let size = try integer("compaction_window_size"), size < 1 {
      throw .configuration("\(size) must be greater than 1 for compaction_window_size")
    }
    if let seconds = try integer("expired_sstable_check_frequency_seconds"), seconds < 0 {
      throw .configuration(
        "expired_sstable_check_frequency_seconds must not be negative, but was \(seconds)")
    }
    let name = "unsafe_aggressive_sstable_expiration"
    guard let unsafe = options[name] else { return }
    guard isBoolean(name) else {
      throw .configuration("\(name) is not 'true' or 'false' (\(unsafe))")
    }
    guard unsafe.lowercased() == "false" else {
      throw .configuration(
        "\(name) is requested but not allowed, restart cassandra with"
          + " -Dcassandra.allow_unsafe_aggressive_sstable_expiration=true to allow it")
    }
  }

  /// Validates `min_threshold` and `max_threshold`, and fills in their defaults.
  private mutating func checkThresholds() throws(EngineError) {
    var bounds: [Int] = []
    for (name, usual) in [("min_threshold", "4"), ("max_threshold", "32")] {
      let text = options[name] ?? usual
      options[name] = text
      guard !text.isEmpty, text.utf8.allSatisfy(ASCII.isDigit) else {
        throw .configuration(
          "Invalid value \(text) for '\(name)' compaction sub-option - must be an integer")
      }
      bounds.append(Int(text) ?? .max)
    }
    guard bounds[0] > 0, bounds[1] > 0 else {
      throw .configuration(
        "Disabling compaction by setting compaction thresholds to 0 has been removed, set the"
          + " compaction option 'enabled' to false instead.")
    }
    guard bounds[0] > 1 else {
      throw .configuration("Min compaction threshold cannot be less than 2 (got \(bounds[0]))")
    }
    guard bounds[0] <= bounds[1] else {
      throw .configuration(
        "Min compaction threshold (got \(bounds[0])) cannot be greater than max compaction"
          + " threshold (got \(bounds[1]))")
    }
  }
}
