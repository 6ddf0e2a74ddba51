import EngineAPI

/// The recovery report of a ``SnapshotLog``.
public struct SnapshotLogRecovery: ViewModel {
  /// The maximum number of replayed records that the report lists.
  static let shownCountMax = 8

  /// The name of the engine that owns the log.
  public let subject: String
  /// A summary of the snapshot's contents; nil if there was no snapshot.
  public internal(set) var snapshotContents: String?
  /// A summary of the store's contents after replay.
  public internal(set) var contents = ""
  public internal(set) var log = LogRecovery()
  /// The newest replayed records.
  public internal(set) var records: [Record] = []

  /// The LSN and description of a replayed record.
  public struct Record: Equatable, Sendable {
    public var lsn: UInt64
    public var words: String
  }

  init(subject: String) { self.subject = subject }

  public var claim: Claim? {
    let isOne = contents.hasPrefix("1 ") && !contents.split(separator: " ").contains("and")
    return Claim(
      "\(contents) \(isOne ? "was" : "were") recovered; " + log.tailSummary,
      .observation)
  }

  public func figure() -> Figure {
    let rows = records.map { FigureTable.Row([WriteAheadLog.text(ofLSN: $0.lsn), $0.words]) }
    return .panel(
      Figure.Panel(
        title: "recovery", subject: subject,
        facts: [
          counted(log.recordCount, "record"), "\(log.sizeBytes) B",
          snapshotContents.map { "\($0) from a snapshot" } ?? "no snapshot",
        ],
        body: .table(
          FigureTable(
            [.init("LSN", alignsRight: true), .init("record")], rows: rows,
            omittedCount: log.recordCount - records.count, omittedWhat: "earlier records")),
        claim: claim))
  }
}
