/// System tables and views that have no rows in Loupe, but that administration tools query.
extension SystemTables {
  static let emptyTables: [SystemTable] = [
    // Features that Loupe does not have.
    SystemTable(
      3592, "pg_shseclabel",
      "objoid oid, classoid oid, provider text, label text"
    ) { _ in [] },
    SystemTable(
      6102, "pg_subscription_rel",
      "srsubid oid, srrelid oid, srsubstate char, srsublsn pg_lsn"
    ) { _ in [] },
    SystemTable(
      12_321, "pg_stat_subscription", isView: true,
      """
      subid oid, subname name, pid int4, relid oid, received_lsn pg_lsn, \
      last_msg_send_time timestamptz, last_msg_receipt_time timestamptz, latest_end_lsn pg_lsn, \
      latest_end_time timestamptz
      """
    ) { _ in [] },
    SystemTable(
      12_322, "pg_stat_subscription_stats", isView: true,
      """
      subid oid, subname name, apply_error_count int8, sync_error_count int8, \
      stats_reset timestamptz
      """
    ) { _ in [] },
    SystemTable(
      6000, "pg_replication_origin",
      "roident oid, roname text"
    ) { _ in [] },
    SystemTable(
      12_323, "pg_replication_origin_status", isView: true,
      "local_id oid, external_id text, remote_lsn pg_lsn, local_lsn pg_lsn"
    ) { _ in [] },
    SystemTable(
      12_324, "pg_stats_ext", isView: true,
      """
      schemaname name, tablename name, statistics_schemaname name, statistics_name name, \
      statistics_owner name, attnames _name, exprs _text, kinds _char, inherited bool, \
      n_distinct text, dependencies text, most_common_vals _text, most_common_val_nulls _bool, \
      most_common_freqs _float8, most_common_base_freqs _float8
      """
    ) { _ in [] },
    SystemTable(
      12_325, "pg_stats_ext_exprs", isView: true,
      """
      schemaname name, tablename name, statistics_schemaname name, statistics_name name, \
      statistics_owner name, expr text, inherited bool, null_frac float4, avg_width int4, \
      n_distinct float4, most_common_vals text, most_common_freqs _float4, \
      histogram_bounds text, correlation float4, most_common_elems text, \
      most_common_elem_freqs _float4, elem_count_histogram _float4
      """
    ) { _ in [] },
    SystemTable(
      3429, "pg_statistic_ext_data",
      """
      stxoid oid, stxdinherit bool, stxdndistinct text, stxddependencies text, stxdmcv text, \
      stxdexpr text
      """
    ) { _ in [] },
    // Loupe reads no configuration files.
    SystemTable(
      12_326, "pg_file_settings", isView: true,
      """
      sourcefile text, sourceline int4, seqno int4, name text, setting text, applied bool, \
      error text
      """
    ) { _ in [] },
    SystemTable(
      12_327, "pg_hba_file_rules", isView: true,
      """
      line_number int4, type text, database _text, user_name _text, address text, netmask text, \
      auth_method text, options _text, error text
      """
    ) { _ in [] },
    SystemTable(
      12_328, "pg_ident_file_mappings", isView: true,
      "line_number int4, map_name text, sys_name text, pg_username text, error text"
    ) { _ in [] },
    // Calls are not counted, as with PostgreSQL's default `track_functions = none`.
    SystemTable(
      12_329, "pg_stat_user_functions", isView: true,
      """
      funcid oid, schemaname name, funcname name, calls int8, total_time float8, \
      self_time float8
      """
    ) { _ in [] },
    SystemTable(
      12_330, "pg_stat_xact_user_functions", isView: true,
      """
      funcid oid, schemaname name, funcname name, calls int8, total_time float8, \
      self_time float8
      """
    ) { _ in [] },
    // The progress views are empty, because no other statement runs during these commands.
    SystemTable(
      12_331, "pg_stat_progress_analyze", isView: true,
      """
      pid int4, datid oid, datname name, relid oid, phase text, sample_blks_total int8, \
      sample_blks_scanned int8, ext_stats_total int8, ext_stats_computed int8, \
      child_tables_total int8, child_tables_done int8, current_child_table_relid oid
      """
    ) { _ in [] },
    SystemTable(
      12_332, "pg_stat_progress_basebackup", isView: true,
      """
      pid int4, phase text, backup_total int8, backup_streamed int8, tablespaces_total int8, \
      tablespaces_streamed int8
      """
    ) { _ in [] },
    SystemTable(
      12_333, "pg_stat_progress_cluster", isView: true,
      """
      pid int4, datid oid, datname name, relid oid, command text, phase text, \
      cluster_index_relid oid, heap_tuples_scanned int8, heap_tuples_written int8, \
      heap_blks_total int8, heap_blks_scanned int8, index_rebuild_count int8
      """
    ) { _ in [] },
    SystemTable(
      12_334, "pg_stat_progress_copy", isView: true,
      """
      pid int4, datid oid, datname name, relid oid, command text, type text, \
      bytes_processed int8, bytes_total int8, tuples_processed int8, tuples_excluded int8
      """
    ) { _ in [] },
    SystemTable(
      12_335, "pg_stat_progress_create_index", isView: true,
      """
      pid int4, datid oid, datname name, relid oid, index_relid oid, command text, phase text, \
      lockers_total int8, lockers_done int8, current_locker_pid int8, blocks_total int8, \
      blocks_done int8, tuples_total int8, tuples_done int8, partitions_total int8, \
      partitions_done int8
      """
    ) { _ in [] },
    SystemTable(
      12_336, "pg_stat_progress_vacuum", isView: true,
      """
      pid int4, datid oid, datname name, relid oid, phase text, heap_blks_total int8, \
      heap_blks_scanned int8, heap_blks_vacuumed int8, index_vacuum_count int8, \
      max_dead_tuples int8, num_dead_tuples int8
      """
    ) { _ in [] },
  ]
}
