import DataFormats
import EngineAPI

/// Reads the WITH clause of a table or a materialized view.
///
/// **Source:** Cassandra 4.0, `TableAttributes` and `TableParams`, for the validation rules, the
/// error messages and the normalized form of values.
enum TablePropertyReader {
  /// Removes and returns the `ID = …` option, which DESCRIBE … WITH INTERNALS and backups emit.
  static func takeID(from options: inout TableOptions) throws(EngineError) -> [UInt8]? {
    guard let index = options.properties.firstIndex(where: { $0.name.text == "id" }) else {
      return nil
    }
    let text = try PropertyValues(properties: options.properties).text("id")
    let property = options.properties.remove(at: index)
    guard let id = text.flatMap({ UUIDText.bytes(of: $0) }) else {
      throw .configuration("Invalid table id", at: property.name.span)
    }
    return id
  }

  /// - Parameter isNew: whether the table is being created. Otherwise, unspecified options keep
  ///   their values.
  static func apply(
    _ options: TableOptions, to properties: inout TableProperties, isNew: Bool
  ) throws(EngineError) {
    try checkNames(options.properties)
    let values = PropertyValues(properties: options.properties)
    // Validate the options against the defaults of a new table first, even for ALTER TABLE.
    var fresh = TableProperties()
    try set(values, in: &fresh)
    if try values.double("bloom_filter_fp_chance") == nil,
      fresh["compaction"]?.contains("LeveledCompactionStrategy") == true
    {
      fresh["bloom_filter_fp_chance"] = "0.1"
    }
    try check(fresh)
    if isNew {
      properties = fresh
    } else {
      try set(values, in: &properties)
      try checkIntervals(properties)
    }
  }

  private static func checkNames(_ properties: [Property]) throws(EngineError) {
    let known =
      TableProperties.defaults.map(\.key) + TableProperties.newerOptionNames + [
        "comment", "default_time_to_live", "gc_grace_seconds", TableProperties.memtableRowsName,
      ]
    for property in properties where !known.contains(property.name.text) {
      let name = property.name.text
      throw .syntax(
        "Unknown property '\(name)'", at: property.name.span,
        hint: name.hasSuffix("read_repair_chance")
          ? "Cassandra 4.0 removed this option. Leave it out."
          : NearestName.hint(name, among: known))
    }
  }

  private static func set(
    _ values: PropertyValues, in properties: inout TableProperties
  ) throws(EngineError) {
    for name in ["bloom_filter_fp_chance", "crc_check_chance"] {
      if let number = try values.double(name) { properties[name] = JavaNumber.text(number) }
    }
    for name in ["max_index_interval", "memtable_flush_period_in_ms", "min_index_interval"] {
      if let number = try values.integer(name) { properties[name] = "\(number)" }
    }
    if let count = try values.integer(TableProperties.memtableRowsName) {
      let (name, counts) = (TableProperties.memtableRowsName, TableProperties.memtableRowCounts)
      guard counts.contains(count) else {
        throw .configuration(
          "\(name) must be from 0, for no limit, to \(counts.upperBound) (got \(count))")
      }
      properties[name] = "\(count)"
    }
    for name in ["additional_write_policy", "speculative_retry"] {
      if let text = try values.text(name) {
        properties[name] = "'\(try RetryPolicy.normalForm(of: text))'"
      }
    }
    try setMaps(values, in: &properties)
    for name in ["allow_auto_snapshot", "cdc", "incremental_backups"] {
      if let isOn = try values.boolean(name) { properties[name] = "\(isOn)" }
    }
    if let name = try values.text("memtable") {
      guard ["default", "skiplist", "trie"].contains(name) else {
        throw .configuration("Memtable configuration \"\(name)\" not found.")
      }
      properties["memtable"] = "'\(name)'"
    }
    if let text = try values.text("read_repair") {
      guard ["BLOCKING", "NONE"].contains(text.uppercased()) else {
        throw .configuration(
          "No enum constant org.apache.cassandra.service.reads.repair.ReadRepairStrategy."
            + text.uppercased())
      }
      properties["read_repair"] = "'\(text.uppercased())'"
    }
    if let text = try values.text("comment") { properties.comment = text }
    if let seconds = try values.integer("default_time_to_live") {
      properties.defaultTimeToLiveSeconds = seconds
    }
    if let seconds = try values.integer("gc_grace_seconds") { properties.graceSeconds = seconds }
  }

  private static func setMaps(_ values: PropertyValues, in properties: inout TableProperties)
    throws(EngineError)
  {
    if let entries = try values.map("caching") {
      properties["caching"] = literal(try caching(entries))
    }
    if let entries = try values.map("compaction") {
      var reader = CompactionReader(entries)
      properties["compaction"] = literal(try reader.read())
    }
    if let entries = try values.map("compression") {
      var reader = CompressionReader(entries)
      // Before Cassandra 3, this was an option of the compression.
      if let text = reader.take("crc_check_chance") {
        guard let chance = Double(text) else {
          throw .syntax("Invalid double value \(text) for crc_check_chance.'", at: nil)
        }
        if try values.text("crc_check_chance") == nil {
          properties["crc_check_chance"] = JavaNumber.text(chance)
        }
      }
      properties["compression"] = literal(try reader.read())
    }
    if let entries = try values.map("extensions") { properties["extensions"] = literal(entries) }
  }

  /// A map of options as CQL, in the order of its keys.
  static func literal(_ entries: [Property.Entry]) -> String {
    let sorted = entries.sorted { $0.key.utf8.lexicographicallyPrecedes($1.key.utf8) }
    func quoted(_ text: String) -> String { CQLType.text.literal(Array(text.utf8)) }
    return "{\(sorted.map { "\(quoted($0.key)): \(quoted($0.value))" }.joined(separator: ", "))}"
  }

  // MARK: - Bounds

  private static func check(_ properties: TableProperties) throws(EngineError) {
    let chance = properties["bloom_filter_fp_chance"].flatMap { Double($0) } ?? 0
    guard chance > 6.71e-5, chance <= 1 else {
      throw .configuration(
        "bloom_filter_fp_chance must be larger than 6.71E-5 and less than or equal to 1.0 (got"
          + " \(JavaNumber.text(chance)))")
    }
    let checked = properties["crc_check_chance"].flatMap { Double($0) } ?? 0
    guard checked >= 0, checked <= 1 else {
      throw .configuration(
        "crc_check_chance must be larger than or equal to 0 and smaller than or equal to 1.0 (got"
          + " \(JavaNumber.text(checked)))")
    }
    let lifetime = properties.defaultTimeToLiveSeconds
    try checkMinimum("default_time_to_live", lifetime, 0)
    guard lifetime <= WriteTime.timeToLiveSecondsMax else {
      throw .configuration(
        "default_time_to_live must be less than or equal to \(WriteTime.timeToLiveSecondsMax) (got"
          + " \(lifetime))")
    }
    try checkMinimum("gc_grace_seconds", properties.graceSeconds, 0)
    try checkIntervals(properties)
    try checkMinimum(
      "memtable_flush_period_in_ms", properties.number("memtable_flush_period_in_ms"), 0)
  }

  private static func checkIntervals(_ properties: TableProperties) throws(EngineError) {
    let least = properties.number("min_index_interval")
    let most = properties.number("max_index_interval")
    try checkMinimum("min_index_interval", least, 1)
    guard most >= least else {
      throw .configuration(
        "max_index_interval must be greater than or equal to min_index_interval (\(least)) (got"
          + " \(most))")
    }
  }

  private static func checkMinimum(
    _ name: String, _ value: Int32, _ least: Int32
  ) throws(EngineError) {
    guard value >= least else {
      throw .configuration("\(name) must be greater than or equal to \(least) (got \(value))")
    }
  }

  // MARK: - Caching

  private static func caching(
    _ entries: [Property.Entry]
  ) throws(EngineError) -> [Property.Entry] {
    var keys = "NONE"
    var rows = "NONE"
    for entry in entries {
      let word = entry.value.uppercased()
      let isWord = word == "ALL" || word == "NONE"
      switch entry.key {
      case "keys":
        guard isWord else {
          throw .configuration(
            "Invalid value '\(entry.value)' for caching sub-option 'keys': only 'ALL' and 'NONE'"
              + " are allowed")
        }
        keys = word
      case "rows_per_partition":
        let count = entry.value.utf8.allSatisfy(ASCII.isDigit) ? Int32(entry.value) : nil
        guard isWord || count != nil else {
          throw .configuration(
            "Invalid value '\(entry.value)' for caching sub-option 'rows_per_partition': only"
              + " 'ALL', 'NONE', and integer values are allowed")
        }
        rows = count == 0 ? "NONE" : count == .max ? "ALL" : count.map { "\($0)" } ?? word
      default: break
      }
    }
    let unknown = entries.map(\.key).filter { $0 != "keys" && $0 != "rows_per_partition" }
    guard unknown.isEmpty else {
      throw .configuration(
        "Invalid caching sub-options [\(unknown.joined(separator: ", "))]: only 'keys' and"
          + " 'rows_per_partition' are allowed")
    }
    return [.init(key: "keys", value: keys), .init(key: "rows_per_partition", value: rows)]
  }
}

extension TableProperties {
  /// The value of an option that has already been validated as an integer.
  fileprivate func number(_ name: String) -> Int32 { self[name].flatMap { Int32($0) } ?? 0 }
}
