import EngineAPI
import Storage

/// `\view doc.journal`: the newest journal records, and the unsynced writes that a power failure
/// would lose.
struct JournalViewModel: ViewModel {
  private static let recordsShownMax = 8

  struct Entry: Equatable, Sendable {
    var lsn: UInt64
    var sizeBytes: Int
    var words: String
    var isDurable: Bool
  }

  var file: String
  var endLSN: UInt64
  var durableLSN: UInt64
  var segmentSizeBytes: Int
  var unsyncedRecordCount: Int
  var entries: [Entry]
  var olderRecordCount: Int

  init?(_ engine: DocumentEngine) throws(EngineError) {
    guard let log = engine.wal else { return nil }
    file = log.fileName
    endLSN = log.endLSN
    durableLSN = log.durableLSN
    segmentSizeBytes = log.segmentSizeBytes
    unsyncedRecordCount = log.unsyncedRecordCount
    do throws(StorageError) {
      entries = try log.newestRecords(Self.recordsShownMax, describe: Self.summary).map {
        Entry(lsn: $0.lsn, sizeBytes: $0.sizeBytes, words: $0.words, isDurable: $0.isDurable)
      }
    } catch { throw error.engineError }
    olderRecordCount = log.segmentRecordCount - entries.count
  }

  /// Returns a one-line summary of a journal record.
  static func summary(_ payload: [UInt8]) -> String {
    var (first, count) = ("", 0)
    OperationLog.visit(.init(timestamp: BSONTimestamp(0), count: 0, bytes: payload)) {
      operation, reader, _ in
      count += 1
      guard count == 1 else { return }
      switch operation {
      case .insert(_, let document):
        first =
          "insert \(reader.namespace) "
          + (document["_id"].map { ExtendedJSONWriter.text(of: $0) } ?? "")
      case .update(_, let key, let change, _, _):
        first =
          "update \(reader.namespace) " + ExtendedJSONWriter.text(of: key) + " "
          + ExtendedJSONWriter.text(of: change)
      case .delete(_, let key, _):
        first = "delete \(reader.namespace) " + ExtendedJSONWriter.text(of: key)
      case .command(let database, let command):
        let (name, value) = command.first { _ in true } ?? ("", .null)
        first = "\(name) \(database).\(value.text ?? "")"
      }
    }
    return Excerpt.of(first) + (count > 1 ? " and \(count - 1) more" : "")
  }

  func figure() -> Figure {
    let text = WriteAheadLog.text(ofLSN:)
    return .log(
      title: "journal", subject: "doc",
      facts: ["end \(text(endLSN))", "durable \(text(durableLSN))"], segmentFile: file,
      segmentSizeBytes: segmentSizeBytes, undurableSizeBytes: Int(endLSN - durableLSN),
      columns: [.lsn, .recordLength, .init("record")],
      records: entries.map { ([text($0.lsn), "\($0.sizeBytes)", $0.words], $0.isDurable) },
      olderRecordCount: olderRecordCount, claim: claim)
  }

  var claim: Claim? {
    let words =
      switch unsyncedRecordCount {
      case 0: "nothing"
      case 1: "the last write"
      default: "the last \(unsyncedRecordCount) writes"
      }
    return Claim(
      "a power failure now would lose \(words)",
      afterPowerCut: [.inspect("endLSN", of: "doc.journal", due: durableLSN)])
  }
}
