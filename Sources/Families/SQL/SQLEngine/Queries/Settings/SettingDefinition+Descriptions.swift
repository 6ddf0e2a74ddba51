/// The descriptions in SHOW ALL and pg_settings. Every setting that has an effect has its own.
extension SettingDefinition {
  var summary: String {
    if let own = Self.summaries[key] { return own }
    if Self.plannerSwitches.contains(key) { return "Lets the planner use this kind of plan node." }
    if key.hasPrefix("lc_"), context != .internal { return Self.localeSummary }
    if isFixed { return "Loupe supports only the default value." }
    return context == .internal ? "A read-only property of the server." : "Has no effect in Loupe."
  }

  var hasEffect: Bool {
    Self.summaries[key] != nil || Self.plannerSwitches.contains(key) || isFixed
      || Self.unlistedWithEffect.contains(key) || key.hasPrefix("pg_trgm.") || key.hasPrefix("lc_")
  }

  private static let localeSummary = "Accepts only the locales C, POSIX and en_US."

  private static let unlistedWithEffect = [
    "role", "seed", "session_authorization", "hnsw.ef_search", "plpgsql.check_asserts",
    "plpgsql.variable_conflict",
  ]

  private static let plannerSwitches = [
    "enable_seqscan", "enable_indexscan", "enable_indexonlyscan", "enable_bitmapscan",
    "enable_nestloop", "enable_hashjoin", "enable_mergejoin", "enable_sort", "enable_hashagg",
    "enable_material", "enable_tidscan", "enable_partition_pruning",
  ]

  private static let summaries: [String: String] = [
    "application_name": "The client's name in pg_stat_activity.",
    "autovacuum": "Vacuums and analyzes tables automatically.",
    "autovacuum_analyze_scale_factor":
      "The share of changed rows that starts an automatic ANALYZE.",
    "autovacuum_analyze_threshold": "The number of changed rows that starts an automatic ANALYZE.",
    "autovacuum_naptime": "The time between two rounds of autovacuum.",
    "autovacuum_vacuum_scale_factor": "The share of dead rows that starts an automatic VACUUM.",
    "autovacuum_vacuum_threshold": "The number of dead rows that starts an automatic VACUUM.",
    "bytea_output": "The output format of bytea values.",
    "check_function_bodies": "Whether CREATE FUNCTION checks the function's body.",
    "client_encoding": "The character encoding that the client uses.",
    "client_min_messages": "The lowest severity of messages that are sent to the client.",
    "cpu_index_tuple_cost": "The planner's cost of processing one index entry.",
    "cpu_operator_cost": "The planner's cost of evaluating one operator or function.",
    "cpu_tuple_cost": "The planner's cost of processing one row.",
    "datestyle": "The output format of dates, and the field order of ambiguous input.",
    "deadlock_timeout": "In a deadlock, the session with the lowest value is the victim.",
    "default_table_access_method": "The access method of new tables; only heap exists.",
    "default_tablespace": "The tablespace of new tables; only pg_default exists.",
    "default_text_search_config": "The text search configuration to use if a call names none.",
    "default_transaction_deferrable": "Whether new transactions are deferrable.",
    "default_transaction_isolation": "The isolation level of new transactions.",
    "default_transaction_read_only": "Whether new transactions are read-only.",
    "durability": "When COMMIT syncs the WAL: fsync (at once), group (within 200 ms) or none.",
    "extra_float_digits": "The precision of floating-point output.",
    "hash_mem_multiplier": "The multiple of work_mem that EXPLAIN ANALYZE allows a hash table.",
    "idle_in_transaction_session_timeout":
      "Disconnects a client that is idle in a transaction for this long; 0 disables it.",
    "idle_session_timeout":
      "Disconnects a client that is idle outside a transaction for this long; 0 disables it.",
    "intervalstyle": "The output format of intervals.",
    "lock_timeout": "The longest time that a statement waits for one lock; 0 disables it.",
    "log_min_duration_statement":
      "The minimum duration of a statement in \\view sql.slow; -1 disables it.",
    "log_min_statement_work":
      "The minimum units of work of a statement in \\view sql.slow; -1 disables it.",
    "max_connections": "The maximum number of client connections.",
    "max_locks_per_transaction": "Sizes the shared lock table.",
    "max_replication_slots": "The maximum number of replication slots.",
    "superuser_reserved_connections": "The connections that only superusers may use.",
    "loupe.buffer_policy": "Loupe's own: how the buffer cache model chooses a page to evict.",
    "loupe.index_page_keys": "Loupe's own: the keys in a page of a new B-tree; 0 for the default.",
    "max_prepared_transactions": "The maximum number of prepared transactions.",
    "password_encryption": "The hash that is used to store new passwords.",
    "pg_stat_statements.max": "The maximum number of statements in pg_stat_statements.",
    "pg_stat_statements.track": "Whether pg_stat_statements counts a client's statements.",
    "pg_stat_statements.track_utility": "Whether pg_stat_statements counts utility statements.",
    "primary_conninfo": "The server from which a standby streams WAL.",
    "quote_all_identifiers": "Whether quote_ident() and format() quote every name.",
    "plan_cache_mode": "Whether a repeated statement gets a generic plan or custom plans.",
    "random_page_cost": "The planner's cost of reading one page out of order.",
    "row_security": "If off, a query that a row security policy would filter fails instead.",
    "search_path": "The schemas that are searched for unqualified names.",
    "seq_page_cost": "The planner's cost of reading one page in order.",
    "server_encoding": "The character encoding of the database.",
    "server_version": "The PostgreSQL version that Loupe implements.",
    "server_version_num": "The PostgreSQL version as an integer.",
    "session_replication_role": "If replica, ordinary triggers and foreign key checks are skipped.",
    "shared_buffers": "The size of the buffer cache model.",
    "standard_conforming_strings": "If off, a backslash in a string literal starts an escape.",
    "statement_timeout": "The longest time that a statement may take; 0 disables it.",
    "synchronous_commit": "Whether COMMIT waits for the disk and for standbys.",
    "synchronous_standby_names": "The standbys that COMMIT waits for.",
    "timezone": "The time zone in which timestamps are read and printed.",
    "transaction_deferrable": "Whether the current transaction is deferrable.",
    "transaction_isolation": "The isolation level of the current transaction.",
    "transaction_read_only": "Whether the current transaction is read-only.",
    "work_mem": "The size beyond which EXPLAIN ANALYZE reports that a sort or hash would spill.",
    "xmloption": "Whether xml input must be a whole document.",
  ]
}
