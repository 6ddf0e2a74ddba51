import EngineAPI
import SQLEngine
import SQLSyntax
import Simulation
import Topologies

/// The features that need one server's shared memory, pages or WAL. A session's private engine
/// would run them, but the result would be wrong for the cluster.
extension GatewayFeature {
  private static let functionPrefixes = [
    "pg_advisory_", "pg_try_advisory_", "pg_notify", "pg_cancel_backend", "pg_terminate_backend",
    "pg_blocking_pids", "pg_export_snapshot", "pg_current_xact_id", "pg_current_snapshot",
    "pg_xact_status", "txid_current", "txid_status", "pg_current_wal_", "pg_switch_wal",
    "loupe_wal_lsn", "pg_relation_size", "pg_table_size", "pg_indexes_size",
    "pg_total_relation_size", "pg_database_size", "pg_tablespace_size", "pg_stat_get_",
    "pg_stat_statements", "pgstat", "pg_relpages", "pg_buffercache", "pg_freespace",
    "pg_visibility", "pg_prewarm", "get_raw_page", "bt_metap", "bt_page_",
  ]

  func requireSupport() throws(EngineError) {
    switch self {
    case .command(let name): throw .refusal(name)
    // Connection pools call it, and it correctly does nothing.
    case .function("pg_advisory_unlock_all"): break
    case .function(let name) where name.hasSuffix("_replication_slot"):
      throw .refusal("logical decoding", hint: "\\flow can capture changes `by trigger`.")
    case .function(let name):
      if Self.functionPrefixes.contains(where: name.hasPrefix) { throw .refusal("\(name)()") }
    case .systemTable(let name):
      guard
        ["pg_locks", "pg_stats"].contains(name) || name.hasPrefix("pg_stat_")
          || name.hasPrefix("pg_statio_")
      else { return }
      throw .refusal(name, hint: "loupe_ranges shows each range's rows and recent writes.")
    case .systemColumn:
      throw .refusal(
        "a system column such as ctid or xmin", hint: "Identify a row by its primary key.")
    case .setting(let name, let value):
      if name == Staleness.settingName {
        _ = try Staleness(value)
      } else if name.hasPrefix("spanner.") {
        throw .refusal("the setting \(name)", hint: "There is only \(Staleness.settingName).")
      }
    }
  }
}

extension EngineError {
  static func refusal(_ feature: String, hint: String? = nil) -> EngineError {
    EngineError(
      .featureNotSupported, .unsupported, "\(feature) is not supported in the spanner topology",
      hint: hint)
  }
}

/// A value of `spanner.read_only_staleness`, which chooses the timestamp of a snapshot.
struct Staleness {
  static let settingName = GatewayEngine.stalenessSetting

  let mode: RangeTransaction.Mode
  /// How old the snapshot may be.
  let age: Tick

  init(_ text: String) throws(EngineError) {
    let words = text.lowercased().split(whereSeparator: \.isWhitespace).map(String.init)
    switch (words.first, words.count, words.last.flatMap { Ticks.parse($0) }) {
    case (nil, _, _), ("strong", 1, _): (mode, age) = (.strong, 0)
    case ("exact_staleness", 2, let time?):
      (mode, age) = (.exactStaleness(time), time)
    case ("max_staleness", 2, let time?): (mode, age) = (.maxStaleness(time), time)
    default:
      throw EngineError(
        .invalidParameterValue, .usage,
        "invalid value for parameter \"\(Self.settingName)\": \"\(text)\"",
        hint: "Use 'strong', 'exact_staleness 15s' or 'max_staleness 15s'.")
    }
  }
}
