import EngineAPI
import Storage

/// `\view kv.wal`: the tail of the log, and the part that a power failure would lose.
struct LogViewModel: ViewModel {
  static let recordsShownMax = 8

  struct Record: Equatable, Sendable {
    var lsn: UInt64
    var sizeBytes: Int
    var text: String
    var isDurable: Bool
  }

  var segmentFile: String
  var segmentSizeBytes: Int
  var endLSN: UInt64
  var writtenLSN: UInt64
  var durableLSN: UInt64
  var bufferedSizeBytes: Int
  var unsyncedRecordCount: Int
  var sync: String
  var newestRecords: [Record]
  var olderRecordCount: Int
  var snapshotFile: String?
  var failure: String?
  /// The tail that the last recovery truncated, and why; nil if the log was intact.
  var cut: String?
  /// The ways in which these records differ from Redis's append-only file.
  var differences: [String] = []

  func figure() -> Figure {
    .log(
      subject: "kv",
      facts: ["end \(text(endLSN))", "synced \(text(durableLSN))", "appendfsync \(sync)"],
      segmentFile: segmentFile, segmentSizeBytes: segmentSizeBytes,
      undurableSizeBytes: Int(endLSN - durableLSN),
      columns: [.lsn, .recordLength, .init("record")],
      records: newestRecords.map {
        ([text($0.lsn), String($0.sizeBytes), $0.text], $0.isDurable)
      }, olderRecordCount: olderRecordCount,
      notes: (cut.map { ["at startup, \($0)"] } ?? []) + differences,
      claim: claim)
  }

  var claim: Claim? {
    if let failure { return Claim("nothing can be written: \(failure)", .observation) }
    let left = Experiment.Step.inspect("endLSN", of: "kv.wal", due: durableLSN)
    if unsyncedRecordCount == 0 {
      let what = cut == nil ? "nothing" : "nothing more"
      return Claim("a power failure now would lose \(what)", afterPowerCut: [left])
    }
    let records = unsyncedRecordCount == 1 ? "WAL record" : "\(unsyncedRecordCount) WAL records"
    let share = bufferedSizeBytes == endLSN - durableLSN ? "all" : "\(bufferedSizeBytes) of them"
    let buffered =
      bufferedSizeBytes == 0 ? "" : ", \(share) still in the log buffer"
    let words =
      "a power failure now would lose the last \(records) "
      + "(\(counted(endLSN - durableLSN, "byte"))\(buffered))"
    return Claim(words, afterPowerCut: [left])
  }

  private func text(_ lsn: UInt64) -> String { WriteAheadLog.text(ofLSN: lsn) }
}

extension LogViewModel {
  /// Returns a one-line summary of a log record.
  static func summary(_ payload: [UInt8]) -> String {
    CommandLog.decode(payload).map { LoggedCommands($0).text } ?? ""
  }

  /// Returns nil if the log is not open yet.
  init?(_ engine: KeyValueEngine) throws(EngineError) {
    guard let log = engine.store.log else { return nil }
    segmentFile = log.fileName
    segmentSizeBytes = log.segmentSizeBytes
    endLSN = log.endLSN
    writtenLSN = log.writtenLSN
    durableLSN = log.durableLSN
    bufferedSizeBytes = log.bufferedSizeBytes
    unsyncedRecordCount = log.unsyncedRecordCount
    sync = engine.keyspace.settings.pointee.logSync.rawValue
    do throws(StorageError) {
      newestRecords = try log.newestRecords(Self.recordsShownMax, describe: Self.summary).map {
        Record(lsn: $0.lsn, sizeBytes: $0.sizeBytes, text: $0.words, isDurable: $0.isDurable)
      }
    } catch { throw error.engineError }
    olderRecordCount = log.segmentRecordCount - newestRecords.count
    snapshotFile = engine.recoveryReport.snapshotFile
    failure = engine.store.health.error?.description
    cut = engine.recoveryReport.log.cut?.summary
    if engine.isRingNode {
      differences.append("A node of a ring stores versions of keys, and does not use this log.")
    } else if engine.keyspace.statistics.pointee.expiredKeys > 0 {
      differences.append("Redis also logs a DEL for each key that expires.")
    }
    let names: [String] = newestRecords.map { $0.text.prefix { $0 != " " }.uppercased() }
    if names.contains(where: ["XREADGROUP", "XCLAIM", "XAUTOCLAIM"].contains) {
      differences.append("Redis logs each delivery of a stream entry as one XCLAIM.")
    }
  }
}
