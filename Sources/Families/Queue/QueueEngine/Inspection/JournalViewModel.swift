import EngineAPI
import Storage

/// `\view queue.journal`: the tail of the journal, and the data that a power failure would lose.
struct JournalViewModel: ViewModel {
  struct Record: Equatable, Sendable {
    var lsn: UInt64
    var sizeBytes: Int
    var text: String
    var isDurable: Bool
  }

  static let recordsShownMax = 8

  var segmentFile: String
  var segmentSizeBytes: Int
  var endLSN: UInt64
  var durableLSN: UInt64
  var unsyncedRecordCount: Int
  var sync: String
  /// The number of messages stored in the journal.
  var persistentCount = 0
  /// The number of messages that exist only in memory.
  var transientCount = 0
  var transientQueueCount = 0
  var newestRecords: [Record]
  var failure: String?
  /// A description of the journal tail that the last recovery truncated, or nil if the journal was
  /// intact.
  var cut: String?

  /// Returns nil if the journal is not open yet.
  init?(_ engine: QueueEngine, recordCountMax: Int = recordsShownMax) {
    let broker = engine.broker
    guard let log = broker.wal.log else { return nil }
    segmentFile = log.fileName
    segmentSizeBytes = log.segmentSizeBytes
    endLSN = log.endLSN
    durableLSN = log.durableLSN
    unsyncedRecordCount = log.unsyncedRecordCount
    sync = broker.wal.syncPolicy.rawValue
    newestRecords = log.newestPayloads(recordCountMax).map { record, payload in
      Record(
        lsn: record.lsn, sizeBytes: record.sizeBytes,
        text: JournalEntryFormatter.text(of: payload, broker),
        isDurable: record.lsn < log.durableLSN)
    }
    failure = engine.checkpointFailure?.description
    cut = engine.recoveryReport.log.cut?.summary
    for host in broker.metadata.sortedHosts {
      for queue in host.sortedQueues {
        let contents = QueueContents(queue, broker)
        persistentCount += contents.durableCount
        transientCount += contents.transientCount
        if !queue.isDurable { transientQueueCount += 1 }
      }
    }
  }

  func figure() -> Figure {
    .log(
      title: "journal", subject: "queue",
      facts: [
        "persistent \(persistentCount)", "transient \(transientCount)", "sync=\(sync)",
      ],
      segmentFile: segmentFile, segmentSizeBytes: segmentSizeBytes,
      undurableSizeBytes: Int(endLSN - durableLSN),
      columns: [
        .init("LSN", alignsRight: true), .init("len", alignsRight: true), .init("record"),
      ],
      records: newestRecords.map {
        ([WriteAheadLog.text(ofLSN: $0.lsn), "\($0.sizeBytes)", $0.text], $0.isDurable)
      }, notes: cut.map { ["at startup, \($0)"] } ?? [], claim: claim)
  }

  var claim: Claim? {
    if let failure { return Claim("no checkpoint can be written: \(failure)", .observation) }
    let end = Experiment.Step.inspect("endLSN", of: "queue.journal", due: durableLSN)
    let gone = Experiment.Step.inspect("transientCount", of: "queue.journal", due: 0)
    let transient =
      counted(transientCount, "transient message")
    if unsyncedRecordCount > 0 {
      let records =
        unsyncedRecordCount == 1 ? "the last record" : "the last \(unsyncedRecordCount) records"
      let more = transientCount > 0 ? " and \(transient)" : ""
      return Claim(
        "a power failure now would lose \(records)\(more): the journal has not been synced yet",
        afterPowerCut: [end, gone])
    }
    let kept = Experiment.Step.inspect("persistentCount", of: "queue.journal", due: persistentCount)
    return Claim(
      transientCount == 0
        ? "a power failure now would not lose any messages"
        : "a power failure now would lose only \(transient)",
      afterPowerCut: [end, kept, gone])
  }
}

/// Formats journal records for display.
enum JournalEntryFormatter {
  private static let entriesShownMax = 3

  static func text(of payload: [UInt8], _ broker: Broker) -> String {
    payload.withUnsafeBytes { bytes in
      var reader = RecordReader(bytes)
      var words: [String] = []
      var count = 0
      var body = ""
      do throws(RecordError) {
        while !reader.isAtEnd {
          guard let entry = try entry(&reader, &body, broker) else { continue }
          count += 1
          if words.count < entriesShownMax { words.append(entry) }
        }
      } catch { words.append("…") }
      let more = count > words.count ? ", and \(count - words.count) more" : ""
      return words.joined(separator: "; ") + more
    }
  }

  /// - Parameter body: an excerpt of the most recent message entry, which later entries refer to.
  private static func entry(
    _ reader: inout RecordReader, _ body: inout String, _ broker: Broker
  ) throws(RecordError) -> String? {
    guard let kind = EntryWriter.Kind(rawValue: try reader.byte()) else {
      throw reader.makeError("an entry of an unknown kind")
    }
    switch kind {
    case .message:
      let message = try reader.message()
      body = message.excerpt
      return nil
    case .define, .drop:
      let definition = try reader.definition()
      let name =
        definition.json["name"] ?? definition.json["destination"] ?? definition.json["user"]
      let verb = kind == .define ? "define" : "drop"
      return "\(verb) \(definition.kind.displayName) \(name?.stringValue ?? "")"
    case .purge:
      let name = name(try reader.number(), broker)
      _ = try reader.list { (reader) throws(RecordError) in
        (try reader.byte(), try reader.number(UInt64.self))
      }
      return "purge \(name)"
    case .delay:
      _ = (try reader.number(UInt64.self), try reader.number(Int64.self), try reader.text())
      return "delay in \(try reader.text()): \(body)"
    case .release: return "release delayed message \(try reader.number(UInt64.self))"
    case .append:
      let name = name(try reader.number(), broker)
      _ = try reader.number(Int64.self)
      return "\(name) ← \(body)"
    case .startSegment: return "\(name(try reader.number(), broker)): new segment"
    case .removeSegment: return "\(name(try reader.number(), broker)): oldest segment deleted"
    case .stream: throw reader.makeError("only a checkpoint has a whole stream")
    case .enqueue, .remove, .deliver, .page, .counter:
      let name = name(try reader.number(), broker)
      _ = try reader.byte()
      let sequence: UInt64 = try reader.number()
      switch kind {
      case .enqueue:
        _ = (try reader.number(Int64.self), try reader.number(UInt32.self))
        return "\(name) ← \(sequence): \(body)"
      case .remove: return "\(name): \(sequence) is settled"
      default: return "\(name): \(sequence) is delivered"
      }
    }
  }

  private static func name(_ number: UInt64, _ broker: Broker) -> String {
    broker.queues[number]?.name ?? "(deleted queue)"
  }
}
