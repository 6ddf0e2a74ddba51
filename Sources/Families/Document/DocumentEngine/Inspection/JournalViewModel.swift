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

  /// Returns a one-line summary of a journal record. If it writes documents, it leaves out the
  /// implicit creation of their collection.
  static func summary(_ payload: [UInt8]) -> String {
    var (firstWrite, firstCommand): (String?, String?) = (nil, nil)
    var (writeCount, commandCount): (Int, Int) = (0, 0)
    OperationLog.visit(.init(timestamp: BSONTimestamp(0), count: 0, bytes: payload)) {
      operation, reader, _ in
      if case .command = operation { commandCount += 1 } else { writeCount += 1 }
      guard firstWrite == nil else { return }
      switch operation {
      case .insert(_, let document): firstWrite = "insert \(reader.namespace) \(text(of: document))"
      case .update(_, let key, let change, _, _):
        firstWrite = "update \(reader.namespace) \(text(of: key)) \(text(of: change))"
      case .delete(_, let key, _): firstWrite = "delete \(reader.namespace) \(text(of: key))"
      case .command(let database, let command) where firstCommand == nil:
        let (name, value) = command.first { _ in true } ?? ("", .null)
        firstCommand = "\(name) " + (name == "noop" ? "" : "\(database).") + (value.text ?? "")
      case .command: break
      }
    }
    let count: Int = writeCount > 0 ? writeCount : commandCount
    return Excerpt.of(firstWrite ?? firstCommand ?? "")
      + (count > 1 ? " and \(count - 1) more" : "")
  }

  /// Abbreviates a generated `_id`, which would leave no room for the other fields.
  private static func text(of document: BSONDocument) -> String {
    guard case .objectID(let id)? = document["_id"] else {
      return ExtendedJSONWriter.text(of: document)
    }
    let others: Substring = ExtendedJSONWriter.text(of: document.removing("_id")).dropFirst()
    return "{\"_id\":…\(id.text.suffix(4))" + (others == "}" ? "" : ",") + others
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
