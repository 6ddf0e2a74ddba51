import EngineAPI

/// The state of a write-ahead log, as `\view wal` draws it.
public struct LogViewModel: ViewModel {
  /// One WAL record, as the view lists it.
  public struct RecordState: Equatable, Sendable {
    public var lsn: UInt64
    public var sizeBytes: Int
    /// A description of the record, supplied by the log's owner.
    public var words: String
    public var isDurable: Bool
    public var isWritten: Bool
  }

  public var subject: String
  /// The view's name without the family prefix.
  public var title = "wal"
  public var file: String
  public var segmentBase: UInt64
  public var durableLSN: UInt64
  public var writtenLSN: UInt64
  public var endLSN: UInt64
  public var unsyncedRecordCount: Int
  public var syncCount: Int
  /// A short label for the sync policy, such as `sync=group`.
  public var policy: String
  /// The newest records, oldest first.
  public var records: [RecordState]
  public var olderRecordCount: Int
  /// Describes the torn tail that the last recovery truncated; nil if the log was intact.
  public var cut: String?

  public func figure() -> Figure {
    .log(
      title: title, subject: subject,
      facts: ["end \(Self.text(endLSN))", "flushed \(Self.text(durableLSN))", policy],
      segmentFile: file, segmentSizeBytes: Int(endLSN - segmentBase),
      undurableSizeBytes: Int(endLSN - durableLSN),
      columns: [.lsn, .recordLength, .init("record")],
      records: records.map { ([Self.text($0.lsn), "\($0.sizeBytes)", $0.words], $0.isDurable) },
      olderRecordCount: olderRecordCount, notes: cut.map { ["at startup, \($0)"] } ?? [],
      flushLabel: unsyncedRecordCount > 0 ? "flush" : nil, claim: claim)
  }

  public var claim: Claim? {
    let left = Experiment.Step.inspect("endLSN", of: "\(subject).\(title)", due: durableLSN)
    let words =
      switch unsyncedRecordCount {
      case 0: cut == nil ? "nothing" : "nothing more"
      case 1: "the last record"
      default: "the last \(unsyncedRecordCount) records"
      }
    return Claim("a power failure now would lose \(words)", afterPowerCut: [left])
  }

  private static func text(_ lsn: UInt64) -> String { WriteAheadLog.text(ofLSN: lsn) }
}

extension WriteAheadLog {
  /// Builds a view of the newest records in the current segment.
  /// - Parameters:
  ///   - countMax: the maximum number of records.
  ///   - cut: the torn tail that recovery truncated.
  ///   - describe: returns the description of a payload.
  /// - Throws: `.device` if the segment can't be read.
  public func viewModel(
    subject: String, policy: String, countMax: Int, cut: LogRecovery.Cut? = nil,
    describe: ([UInt8]) -> String
  ) throws(StorageError) -> LogViewModel {
    let records = try newestRecords(countMax, describe: describe)
    return LogViewModel(
      subject: subject, file: fileName, segmentBase: segmentBase, durableLSN: durableLSN,
      writtenLSN: writtenLSN, endLSN: endLSN, unsyncedRecordCount: unsyncedRecordCount,
      syncCount: syncCount, policy: policy, records: records,
      olderRecordCount: segmentRecordCount - records.count, cut: cut?.summary)
  }

  /// A record of this size is decoded only once while it stays among the newest.
  static let largeRecordSizeBytes = 16 << 10

  /// The newest records of the current segment, oldest first.
  /// - Parameter describe: returns the description of a payload.
  /// - Complexity: O(`countMax`), whatever the size of the log.
  public func newestRecords(_ countMax: Int, describe: ([UInt8]) -> String) throws(StorageError)
    -> [LogViewModel.RecordState]
  {
    var records: [LogViewModel.RecordState] = []
    var large: [LSN: String] = [:]
    for entry in newest.newest(countMax) where entry.lsn >= segmentBase {
      var text = largeRecordTexts[entry.lsn]
      if text == nil {
        text = try readPayload(at: entry.lsn, sizeBytes: entry.sizeBytes).map(describe)
      }
      guard let text else { continue }
      if entry.sizeBytes >= Self.largeRecordSizeBytes { large[entry.lsn] = text }
      records.append(
        LogViewModel.RecordState(
          lsn: entry.lsn, sizeBytes: entry.sizeBytes, words: text,
          isDurable: entry.lsn < durableLSN, isWritten: entry.lsn < writtenLSN))
    }
    largeRecordTexts = large
    return records
  }

  /// The newest records that can still be read, oldest first, with their payloads.
  public func newestPayloads(_ countMax: Int) -> [(record: RecordRing.Entry, payload: [UInt8])] {
    newest.newest(countMax).compactMap { record in
      payload(at: record.lsn, sizeBytes: record.sizeBytes).map { (record, $0) }
    }
  }
}
