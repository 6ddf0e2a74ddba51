import EngineAPI
import Storage

/// `\view sql.wal`: the most recent WAL records, and which of them a power failure would lose.
struct WALViewModel: ViewModel {
  static let recordsShownMax = 9
  /// The maximum number of open transactions listed by ID. Beyond it, only a count is shown.
  static let namesShownMax = 4

  struct Record: Equatable, Sendable {
    var lsn: UInt64
    var sizeBytes: Int
    var text: LogRecordSummary
    /// For a COMMIT record, its durability level, if still known.
    var promise: Durability?
    var isDurable: Bool
  }

  var segmentFile: String
  var segmentSizeBytes: Int
  var endLSN: UInt64
  var durableLSN: UInt64
  /// A real server reveals none of the optional counts.
  var bufferedSizeBytes: Int?
  /// The distinct durability levels of the open sessions.
  var durabilities: [Durability]
  var records: [Record]
  var olderRecordCount: Int?
  /// The open transactions that have written, which a crash would roll back.
  var openTransactions: [TransactionID]
  /// The number of COMMIT records since the last checkpoint, and how many of them are not yet
  /// durable.
  var commitCount: Int?
  var lostCommitCount: Int?
  var checkpointFile: String?
  var failure: String?
  /// Whether LSNs advance with the WAL that PostgreSQL would write (``WALPositions``).
  var isModeled = false
  /// The unlogged tables that have rows.
  var unloggedTables: [String] = []

  func figure() -> Figure {
    .log(
      subject: "sql",
      facts: [
        "end \(Self.text(endLSN))", "flushed \(Self.text(durableLSN))",
      ]
        + (durabilities.isEmpty
          ? [] : ["durability " + durabilities.map(\.rawValue).joined(separator: ", ")]),
      segmentFile: segmentFile, segmentSizeBytes: segmentSizeBytes,
      undurableSizeBytes: Int(endLSN - durableLSN),
      columns: [.lsn, .recordLength] + Self.recordColumns,
      records: records.map { record in
        let cells = Self.cells(record.text, durability: record.promise)
        return ([Self.text(record.lsn), "\(record.sizeBytes)"] + cells, record.isDurable)
      }, olderRecordCount: olderRecordCount ?? 0, notes: isModeled ? [Self.modelNote] : [],
      claim: claim)
  }

  private static let modelNote: String =
    "Since a query read the WAL position, lengths are those of PostgreSQL's WAL."

  static let recordColumns: [FigureTable.Heading] = [
    .init("txn", alignsRight: true, meaning: "the transaction that wrote the record"),
    .init("record"),
  ]

  /// A record's cells under ``recordColumns``.
  static func cells(_ text: LogRecordSummary, durability: Durability?) -> [String] {
    [text.transaction.isEmpty ? "" : "T\(text.transaction)", describe(text, durability)]
  }

  /// Formats a record as, for example, `UPDATE stock (A1) qty 9 → 8`.
  private static func describe(_ text: LogRecordSummary, _ durability: Durability?) -> String {
    guard text.operation != "COMMIT" else {
      guard let durability, durability != .fsync else { return text.operation }
      return "COMMIT (durability \(durability.rawValue))"
    }
    return [text.operation, text.target, text.change].filter { !$0.isEmpty }.joined(separator: " ")
  }

  var claim: Claim? {
    if let failure {
      return Claim("no statement can run until the database is reopened: \(failure)", .observation)
    }
    var parts: [String] = []
    let (commitCount, lostCommitCount) = (commitCount ?? 0, lostCommitCount ?? 0)
    if lostCommitCount > 0 {
      parts.append(
        lostCommitCount == 1
          ? "lose 1 acknowledged commit"
          : "lose \(lostCommitCount) acknowledged commits")
    }
    if openTransactions.count > Self.namesShownMax {
      parts.append("roll back \(openTransactions.count) open transactions")
    } else if !openTransactions.isEmpty {
      let names = openTransactions.map { "T\($0)" }.joined(separator: ", ")
      parts.append("roll back \(names)")
    }
    if unloggedTables.count > 1 {
      parts.append("empty \(unloggedTables.count) unlogged tables")
    } else if let name = unloggedTables.first {
      parts.append("empty the unlogged table \(name)")
    }
    if parts.isEmpty { parts = ["lose nothing"] }
    // Modeled LSNs can skip ahead in a restart, and emptying a table is logged.
    let end: [Experiment.Step] =
      isModeled || !unloggedTables.isEmpty
      ? [] : [.inspect("endLSN", of: "sql.wal", due: durableLSN)]
    return Claim(
      "a power failure now would " + parts.joined(separator: " and "),
      afterPowerCut: end + [
        .inspect("committedCount", of: "sql.recovery", due: commitCount - lostCommitCount)
      ])
  }

  /// Formats an LSN in PostgreSQL's notation.
  static func text(_ lsn: UInt64) -> String { WriteAheadLog.text(ofLSN: lsn) }
}

extension WALViewModel {
  /// Returns nil if the WAL is not open yet.
  init?(_ engine: SQLEngine, recordCountMax: Int = recordsShownMax) {
    let database = engine.database
    guard let log = database.log.log else { return nil }
    let session = SQLSession(name: "wal", number: 0, engine: engine)
    segmentFile = log.fileName
    let positions: WALPositions = database.walPositions
    endLSN = positions.lsn(at: log.endLSN)
    durableLSN = min(endLSN, positions.lsn(at: log.durableLSN))
    segmentSizeBytes = Int(endLSN - min(durableLSN, positions.lsn(at: log.segmentBase)))
    isModeled = positions.isModeled
    bufferedSizeBytes = log.bufferedSizeBytes
    durabilities = Durability.allCases.filter { level in
      engine.sessions.contains { $0.settings.durability == level }
    }
    if durabilities.isEmpty { durabilities = [session.settings.durability] }
    let newest: [(record: RecordRing.Entry, payload: [UInt8])] =
      log.newestPayloads(2 * recordCountMax)
    var (shown, unloggedCount): ([Record], Int) = ([], 0)
    for (written, payload) in newest.reversed() where shown.count < recordCountMax {
      guard let record = try? LogRecord(payload), !record.isShift else { continue }
      guard !record.isHidden(in: database) else {
        unloggedCount += 1
        continue
      }
      shown.append(
        Record(
          lsn: positions.lsn(at: written.lsn),
          sizeBytes: positions.sizeBytes(
            ofRecordAt: written.lsn, storedSizeBytes: written.sizeBytes),
          text: LogRecordSummary(record, database, session),
          promise: database.log.recentCommits.first { $0.lsn == written.lsn }?.durability,
          isDurable: written.lsn < log.durableLSN))
    }
    records = shown.reversed()
    olderRecordCount = max(
      0, log.segmentRecordCount - database.log.shiftRecordCount - unloggedCount - shown.count)
    unloggedTables = database.catalog.userRelations.filter {
      $0.isUnlogged && $0.kind == .table && database.heaps[$0.heap]?.liveCount ?? 0 > 0
    }.map(\.name)
    let prepared = engine.prepared.compactMap(\.holder.transaction?.id)
    openTransactions = database.log.writing.subtracting(prepared).sorted()
    commitCount = database.log.commitCount
    lostCommitCount = database.log.lostCommitCount
    checkpointFile = engine.recoveryReport.checkpointFile
    failure = engine.failure?.message
  }
}
