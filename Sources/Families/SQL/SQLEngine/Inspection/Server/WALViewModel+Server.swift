import EngineAPI
import Storage

/// The end of a real server's WAL, read with `pg_walinspect`, which reads only flushed records.
extension WALViewModel {
  private static let readSizeBytes: UInt64 = 32 << 10

  @Sendable static func read(_ reader: PostgresReader, _: [String]) throws(EngineError)
    -> ServerReading
  {
    let version = try reader.row("SELECT current_setting('server_version_num')").number(0) ?? 0
    guard version >= 150_000 else {
      throw EngineError(
        "view", .unsupported, "this view needs pg_walinspect, which came with PostgreSQL 15",
        hint: "On the server's machine, pg_waldump prints the same records.")
    }
    let schema = try reader.schema(ofExtension: "pg_walinspect")
    // A standby can read only what it has replayed, and cannot name a position's file.
    let state = try reader.row(
      """
      SELECT CASE WHEN standby THEN flushed ELSE pg_current_wal_insert_lsn() END - '0/0',
        flushed - '0/0', CASE WHEN NOT standby THEN pg_walfile_name(flushed) END,
        (flushed - '0/0') % pg_size_bytes(current_setting('wal_segment_size')),
        current_setting('fsync')::bool, standby
      FROM pg_is_in_recovery() AS standby, LATERAL (SELECT CASE WHEN standby
        THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_flush_lsn() END) AS own (flushed)
      """)
    let (end, flushed) = (UInt64(state[0]) ?? 0, UInt64(state[1]) ?? 0)
    // An older segment may have been recycled.
    let start = flushed - min(readSizeBytes, UInt64(state[3]) ?? 0, flushed)
    var rows: [PostgresReader.Row] = []
    try reader.rows("SAVEPOINT wal")
    do throws(EngineError) {
      rows = try reader.rows(
        """
        SELECT start_lsn - '0/0', record_length, xid, resource_manager, record_type,
          pg_filenode_relation(0, (SELECT m[2]::oid FROM regexp_match(block_ref,
            'rel \\d+/(\\d+)/(\\d+)') AS m WHERE m[1] = (SELECT oid::text FROM pg_database
            WHERE datname = current_database())))
        FROM (SELECT * FROM \(schema).pg_get_wal_records_info('\(text(start))', '\(text(flushed))')
          ORDER BY start_lsn DESC LIMIT \(recordsShownMax)) AS newest ORDER BY start_lsn
        """)
    } catch {
      // A range without the start of a record is an error.
      guard error.message.contains("valid record") || start == flushed else { throw error }
      try reader.rows("ROLLBACK TO wal")
    }
    let open = try PostgresActivity(reader).backends.compactMap(\.transaction).sorted()
    let model = WALViewModel(
      segmentFile: state.flag(5) ? "standby" : state[2],
      segmentSizeBytes: (state.number(3) ?? 0) + Int(end - min(end, flushed)),
      endLSN: max(end, flushed), durableLSN: flushed, durabilities: [], records: rows.map(record),
      openTransactions: open)
    guard !state.flag(5) else {
      return ServerReading(
        model, gaps: ["older records", "records that are received, but not replayed"],
        conclusion: "this standby has replayed its primary's WAL up to \(text(flushed))")
    }
    let unread = ByteText.size(Int(end - min(end, flushed)))
    return ServerReading(
      model, gaps: ["older records", end > flushed ? "\(unread) that are not flushed" : nil],
      conclusion: !state.flag(4)
        ? "fsync is off, so a power failure could lose or corrupt even the flushed records"
        : end > flushed ? "a power failure now would lose \(unread) of WAL" : nil)
  }

  private static func record(_ row: PostgresReader.Row) -> Record {
    let operation = row[3] == "Transaction" ? row[4] : "\(row[3]) \(row[4])"
    return Record(
      lsn: UInt64(row[0]) ?? 0, sizeBytes: row.number(1) ?? 0,
      text: LogRecordSummary(
        transaction: row[2] == "0" ? "" : row[2], operation: operation, target: row[5]),
      isDurable: true)
  }
}

extension LogRecordSummary {
  fileprivate init(transaction: String, operation: String, target: String) {
    (self.transaction, self.operation, self.target, change) = (transaction, operation, target, "")
  }
}
