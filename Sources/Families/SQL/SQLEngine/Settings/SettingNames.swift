import EngineAPI

/// Settings that SHOW knows, with what they are until SET.
enum SettingNames {
  /// Set where a driver has connected.
  static let client = "loupe.client"
  /// The channels of LISTEN.
  static let channels = "loupe.channels"
  static let defaults: [String: String] = [
    "search_path": "\"$user\", public", "timezone": "UTC", "datestyle": "ISO, MDY",
    "intervalstyle": "postgres", "client_encoding": "UTF8", "server_encoding": "UTF8",
    "server_version": "15.18", "server_version_num": "150018",
    "standard_conforming_strings": "on", "extra_float_digits": "1", "bytea_output": "hex",
    "transaction_isolation": "read committed", "transaction_read_only": "off",
    "default_transaction_isolation": "read committed", "default_transaction_read_only": "off",
    "lock_timeout": "0", "deadlock_timeout": "1s", "default_transaction_deferrable": "off",
    "transaction_deferrable": "off", "statement_timeout": "0", "enable_seqscan": "on",
    "enable_indexscan": "on", "enable_hashjoin": "on", "enable_mergejoin": "on",
    "enable_nestloop": "on", "enable_sort": "on", "enable_hashagg": "on",
    "enable_bitmapscan": "on", "enable_indexonlyscan": "on", "work_mem": "4MB",
    "integer_datetimes": "on", "in_hot_standby": "off", "is_superuser": "on",
    "application_name": "", "client_min_messages": "notice", "max_connections": "100",
    "max_prepared_transactions": "\(PreparedTransaction.countMax)",
    "constraint_exclusion": "partition", "row_security": "on", "synchronous_commit": "on",
    "durability": "fsync", "role": "none", "session_authorization": "postgres",
    "synchronous_standby_names": "", "primary_conninfo": "", "log_min_duration_statement": "-1",
    "log_min_statement_work": "1000",
  ].merging(planner) { first, _ in first }.merging(dumps) { first, _ in first }

  /// What pg_dump sets before anything else, in all its versions since 8, and what clients set that
  /// expect a server of their own.
  private static let dumps: [String: String] = [
    "max_index_keys": "32", "max_identifier_length": "63", "max_function_args": "100",
    "block_size": "8192", "wal_block_size": "8192", "segment_size": "1GB", "ssl": "off",
    "lc_collate": "C", "lc_ctype": "C", "shared_buffers": "128MB", "wal_level": "logical",
    "password_encryption": "scram-sha-256",
    "check_function_bodies": "on", "default_tablespace": "", "temp_tablespaces": "",
    "default_table_access_method": "heap", "default_toast_compression": "pglz",
    "default_with_oids": "off", "escape_string_warning": "on", "xmloption": "content",
    "xmlbinary": "base64", "transaction_timeout": "0", "idle_session_timeout": "0",
    "session_replication_role": "origin", "synchronize_seqscans": "on",
    "quote_all_identifiers": "off", "array_nulls": "on", "backslash_quote": "safe_encoding",
    "lc_messages": "C", "lc_monetary": "C", "lc_numeric": "C", "lc_time": "C",
    "default_text_search_config": "pg_catalog.english", "log_statement": "none",
    "log_min_messages": "warning", "log_min_error_statement": "error", "jit": "on",
    "tcp_keepalives_idle": "0", "tcp_keepalives_interval": "0", "tcp_keepalives_count": "0",
    "temp_buffers": "8MB", "vacuum_cost_limit": "200", "max_parallel_maintenance_workers": "2",
  ]

  /// What no SET changes: what the server is, where and as whom the session is connected, and by
  /// which number it knows the role that SET ROLE has looked up.
  private static let fixed: Set<String> = [
    "server_version", "server_version_num", "server_encoding", "loupe.database", "loupe.user",
    "loupe.role", "loupe.session_authorization", SettingNames.client, "in_hot_standby",
  ]
  private static let decidedAtStart: Set<String> = [
    "max_connections", "max_locks_per_transaction", "max_pred_locks_per_transaction",
    "max_prepared_transactions",
  ]

  /// - Throws: 55P02 for a setting that SET and RESET leave alone.
  static func requireChangeable(_ name: String) throws(EngineError) {
    if name == "synchronous_standby_names" || name == "primary_conninfo" {
      throw .sql(
        "55P02", "parameter \"\(name)\" cannot be changed now",
        hint: "In a cluster, use ALTER SYSTEM SET and then SELECT pg_reload_conf().")
    }
    guard fixed.contains(name) || decidedAtStart.contains(name) else { return }
    throw .sql(
      "55P02",
      "parameter \"\(name)\" cannot be changed"
        + (decidedAtStart.contains(name) ? " without restarting the server" : ""))
  }

  /// Whether EXPLAIN (SETTINGS) speaks of it.
  static func isOfPlanner(_ name: String) -> Bool {
    name.hasPrefix("enable_") || name == "work_mem" || name == "search_path"
      || planner[name] != nil
  }

  /// What PostgreSQL's planner weighs, with its defaults. ``PlannerSettings`` says which of them
  /// this planner knows; the others can be set and shown.
  private static let planner: [String: String] = [
    "seq_page_cost": "1", "random_page_cost": "4", "cpu_tuple_cost": "0.01",
    "cpu_index_tuple_cost": "0.005", "cpu_operator_cost": "0.0025",
    "parallel_setup_cost": "1000", "parallel_tuple_cost": "0.1",
    "min_parallel_table_scan_size": "8MB", "min_parallel_index_scan_size": "512kB",
    "parallel_leader_participation": "on", "force_parallel_mode": "off",
    "max_parallel_workers_per_gather": "2", "max_parallel_workers": "8",
    "effective_cache_size": "4GB", "default_statistics_target": "100",
    "from_collapse_limit": "8", "join_collapse_limit": "8", "geqo": "on",
    "plan_cache_mode": "auto", "enable_material": "on", "enable_memoize": "on",
    "enable_incremental_sort": "on", "enable_parallel_append": "on",
    "enable_parallel_hash": "on", "enable_partition_pruning": "on",
    "enable_partitionwise_join": "off", "enable_partitionwise_aggregate": "off",
    "enable_gathermerge": "on", "enable_tidscan": "on", "enable_async_append": "on",
    "idle_in_transaction_session_timeout": "0", "max_pred_locks_per_transaction": "64",
    "max_pred_locks_per_page": "2", "max_pred_locks_per_relation": "-2",
    "max_locks_per_transaction": "64", "hash_mem_multiplier": "2",
    "maintenance_work_mem": "64MB", "vacuum_cost_delay": "0", "autovacuum": "on",
  ]
}
