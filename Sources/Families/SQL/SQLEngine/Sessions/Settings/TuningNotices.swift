import EngineAPI

/// Reports the tuning settings, storage parameters and definitions that Loupe accepts although they
/// change nothing. Each notice is sent once per session.
struct TuningNotices {
  let session: SQLSession

  /// Values that describe what Loupe does anyway. Drivers and pg_dump set many of them.
  private static let actualValues = [
    "jit": "off", "geqo": "off", "synchronize_seqscans": "off", "escape_string_warning": "off",
    "max_parallel_workers": "0", "max_parallel_workers_per_gather": "0",
    "max_parallel_maintenance_workers": "0", "enable_async_append": "off",
    "enable_gathermerge": "off", "enable_memoize": "off",
    "enable_parallel_append": "off", "enable_parallel_hash": "off",
    "stats_fetch_consistency": "none", "temp_tablespaces": "",
  ]

  /// The storage parameters of tables and indexes that have an effect.
  private static let effectiveOptions: Set<Substring> = [
    "fillfactor", "vacuum_truncate", "autovacuum_enabled", "autovacuum_vacuum_threshold",
    "autovacuum_vacuum_scale_factor", "autovacuum_vacuum_insert_threshold",
    "autovacuum_vacuum_insert_scale_factor", "security_barrier", "security_invoker",
    "autovacuum_analyze_threshold", "autovacuum_analyze_scale_factor", "vacuum_index_cleanup",
    "toast_tuple_target", "deduplicate_items", "pages_per_range", "m", "ef_construction",
  ]

  /// - Parameter value: the new value as SHOW prints it.
  func note(setting key: String, _ value: String?) {
    guard let value, let setting = SettingDefinition.all[key], !setting.hasEffect,
      value != setting.defaultValue, value != Self.actualValues[key]
    else { return }
    note("setting \"\(setting.name)\"")
  }

  /// Reports what a catalog change has added to an object.
  func note(_ change: CatalogChange) {
    guard let after = change.after else { return }
    let subjects = ignoredParts(of: after)
    guard !subjects.isEmpty else { return }
    let earlier = change.before.map(ignoredParts) ?? []
    for part in subjects where !earlier.contains(part) { note(part.subject, part.reason) }
  }

  private func note(_ subject: String, _ reason: String = "") {
    session.noteOnce("\(subject) has no effect in Loupe" + (reason.isEmpty ? "" : ": " + reason))
  }

  /// A part of a definition that has no effect.
  private struct Part: Equatable {
    var subject: String
    var reason = ""
    /// Distinguishes a changed value from the one before.
    var value = ""
  }

  private func ignoredParts(of object: CatalogObject) -> [Part] {
    switch object {
    case .relation(let relation):
      return Self.ignored(relation.options) + relation.columns.flatMap(Self.ignoredParts)
    case .index(let index):
      guard ["gist", "spgist", "bloom"].contains(index.method), index.exclusion.isEmpty,
        session.rangeKeys(of: index).isEmpty
      else {
        let targets = index.statisticsTargets.isEmpty ? [] : [Self.statisticsTarget]
        return Self.ignored(index.options) + targets
      }
      return [Part(subject: "a \(index.method) index", reason: "the planner never uses it")]
    case .routine(let routine):
      guard ![nil, 100, 1].contains(routine.cost) || ![nil, 1000].contains(routine.rows) else {
        return []
      }
      return [Part(subject: "a function's COST or ROWS", reason: "the planner ignores both")]
    case .entry(let entry) where entry.kind == .statistics:
      return [
        Part(subject: "CREATE STATISTICS", reason: "the planner treats columns as independent")
      ]
    default: return []
    }
  }

  private static let statisticsTarget = Part(
    subject: "SET STATISTICS", reason: "ANALYZE always uses the default target")

  private static func ignoredParts(of column: RelationColumn) -> [Part] {
    var parts = ignored(column.options)
    if column.statisticsTarget != nil { parts.append(statisticsTarget) }
    if column.compression == "lz4" {
      parts.append(Part(subject: "COMPRESSION lz4", reason: "sizes are computed for pglz"))
    }
    for index in parts.indices { parts[index].value += column.name }
    return parts
  }

  /// - Parameter options: storage parameters as `name=value`.
  private static func ignored(_ options: [String]) -> [Part] {
    options.compactMap { option in
      let name = option.prefix { $0 != "=" }
      return effectiveOptions.contains(name)
        ? nil : Part(subject: "storage parameter \"\(name)\"", value: option)
    }
  }
}

extension SQLSession {
  /// Sends a notice unless the session has received it before.
  func noteOnce(_ notice: String) {
    guard !sentNotices.contains(notice), settings.sends(notice: Notice(notice)) else { return }
    sentNotices.append(notice)
    self.notice(notice)
  }
}
