/// The status views of streaming replication. They are empty in a standalone engine.
extension SystemTables {
  static let replicationTables: [SystemTable] = [
    SystemTable(
      12_060, "pg_stat_replication", isView: true,
      "pid int4=null, usesysid oid=10, usename name=postgres, application_name text,"
        + " client_addr inet=null, client_hostname text=null, client_port int4=null,"
        + " backend_start timestamptz=null, backend_xmin xid=null, state text, sent_lsn pg_lsn,"
        + " write_lsn pg_lsn, flush_lsn pg_lsn, replay_lsn pg_lsn, write_lag interval,"
        + " flush_lag interval, replay_lag interval, sync_priority int4, sync_state text,"
        + " reply_time timestamptz"
    ) { reader in (reader.session.replication?.host?.senderStatuses ?? []).map(senderRow) },
    SystemTable(
      12_066, "pg_stat_wal_receiver", isView: true,
      "pid int4=null, status text=streaming, receive_start_lsn pg_lsn, receive_start_tli int4,"
        + " written_lsn pg_lsn, flushed_lsn pg_lsn, received_tli int4,"
        + " last_msg_send_time timestamptz=null, last_msg_receipt_time timestamptz,"
        + " latest_end_lsn pg_lsn, latest_end_time timestamptz=null, slot_name text=null,"
        + " sender_host text, sender_port int4, conninfo text"
    ) { reader in receiverRows(reader.session) },
  ]

  private static func senderRow(_ sender: WALSenderStatus) -> [SQLValue] {
    func lag(_ microseconds: Int64?) -> SQLValue {
      microseconds.map { SQLValue.interval(Interval(microseconds: $0)) } ?? .null
    }
    let flushed = LogSequenceNumber.value(sender.flushLSN)
    return [
      .text(sender.name), .text(sender.state), LogSequenceNumber.value(sender.sentLSN), flushed,
      flushed, LogSequenceNumber.value(sender.replayLSN), lag(sender.flushLag),
      lag(sender.flushLag), lag(sender.replayLag), .int(sender.priority), .text(sender.syncState),
      timestamp(sender.replyTime),
    ]
  }

  private static func receiverRows(_ session: SQLSession) -> [[SQLValue]] {
    guard let host = session.replication?.host, let receiver = host.receiverStatus else {
      return []
    }
    let flushed = LogSequenceNumber.value(session.access.logEndLSN)
    let row: [SQLValue] = [
      LogSequenceNumber.value(receiver.startLSN), .int(receiver.startTimeline), flushed, flushed,
      .int(host.timelines.current), timestamp(receiver.receiptTime),
      LogSequenceNumber.value(receiver.latestEndLSN), .text(receiver.host), .int(receiver.port),
      CatalogReader.optional(session.setting("primary_conninfo")),
    ]
    return [row]
  }

  private static func timestamp(_ microsecondsSince1970: Int64) -> SQLValue {
    .int(microsecondsSince1970 - DateTimeText.epochMicroseconds)
  }
}
