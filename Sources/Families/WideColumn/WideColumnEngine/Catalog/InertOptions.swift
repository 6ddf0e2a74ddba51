/// Finds the options of a schema statement that Loupe stores but does not act on.
enum InertOptions {
  private static let tableOptions = [
    "additional_write_policy", "allow_auto_snapshot", "caching", "cdc", "compression",
    "crc_check_chance", "incremental_backups", "max_index_interval", "memtable",
    "memtable_flush_period_in_ms", "min_index_interval",
  ]
  private static let effectiveCompactionOptions = [
    "class", "compaction_window_size", "compaction_window_unit", "enabled", "max_threshold",
    "min_threshold", "scaling_parameters",
  ]

  /// Default values are skipped, so that the output of DESCRIBE runs without notices.
  static func names(in statement: Statement) -> [String] {
    switch statement {
    case .createTable(let table): return names(in: table.options)
    case .alterTable(let alteration):
      guard case .options(let options) = alteration.change else { return [] }
      return names(in: options)
    case .createView(let view): return names(in: view.options)
    case .alterView(_, let options, _): return names(in: options)
    case .createIndex(let index):
      let options = (try? PropertyValues(properties: index.properties).map("options")) ?? []
      return options.contains { $0.key == "optimize_for" } ? ["optimize_for"] : []
    default: return []
    }
  }

  private static func names(in given: TableOptions) -> [String] {
    var (options, properties, defaults) = (given, TableProperties(), TableProperties())
    options.properties.removeAll { $0.name.text == "id" }
    guard (try? TablePropertyReader.apply(options, to: &properties, isNew: true)) != nil else {
      return []
    }
    defaults["memtable"] = "'default'"
    for name in ["allow_auto_snapshot", "incremental_backups"] { defaults[name] = "true" }
    // SSTables are never compressed.
    if properties["compression"]?.contains("'enabled': 'false'") == true {
      defaults["compression"] = properties["compression"]
    }
    var names = tableOptions.filter { properties[$0] != nil && properties[$0] != defaults[$0] }
    let compaction = (try? PropertyValues(properties: options.properties).map("compaction")) ?? []
    for entry in compaction {
      if !effectiveCompactionOptions.contains(entry.key) {
        names.append("the compaction option \(entry.key)")
      } else if entry.value.hasSuffix("DateTieredCompactionStrategy") {
        names.append("DateTieredCompactionStrategy")
      }
    }
    return names
  }
}
