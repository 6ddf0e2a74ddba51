import Storage

/// Statistics about the WAL since the database was opened.
extension SystemTables {
  static let walTables: [SystemTable] = [
    SystemTable(
      12_380, "pg_stat_wal", isView: true,
      """
      wal_records int8, wal_fpi int8, wal_bytes numeric, wal_buffers_full int8, \
      wal_write int8=null, wal_sync int8, wal_write_time float8=null, wal_sync_time float8=null, \
      stats_reset timestamptz
      """
    ) { reader in
      let database = reader.session.database
      let counts = database.log.statistics
      let usage = database.log.model.usage - counts.earlierUsage
      let opened = database.statisticsStart
      let syncCount = (database.log.log?.syncCount ?? 0) - counts.earlierSyncCount
      let row: [SQLValue] = [
        .int(usage.recordCount), .int(usage.imageCount), .numeric(Numeric(Int64(usage.sizeBytes))),
        .int(counts.fullBufferCount), .int(syncCount), .int(counts.resetMicroseconds ?? opened),
      ]
      return [row]
    },
    // As with `archive_mode = off`, no segment is ever archived.
    SystemTable(
      12_381, "pg_stat_archiver", isView: true,
      """
      archived_count int8=0, last_archived_wal text=null, last_archived_time timestamptz=null, \
      failed_count int8=0, last_failed_wal text=null, last_failed_time timestamptz=null, \
      stats_reset timestamptz
      """
    ) { reader in [[.int(reader.session.database.statisticsStart)]] },
  ]
}
