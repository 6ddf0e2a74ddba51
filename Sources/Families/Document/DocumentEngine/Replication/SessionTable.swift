import EngineAPI

/// The replies to each logical session's last retryable write or commit. The entries are replicated
/// in the oplog with their writes, so a new primary can reply to a retry without applying it again.
///
/// An entry is `{id, txnNumber, stmtId, date, reply}`. A router that splits a batch gives each part
/// its own `stmtId`.
///
/// **Source:** MongoDB 7.0 manual, "Retryable Writes" and the `config.transactions` collection.
struct SessionTable {
  private struct Record {
    var number: Int
    var milliseconds: Int64
    var entries: [Int: BSONDocument] = [:]
  }

  /// MongoDB's `logicalSessionTimeoutMinutes`.
  private static let lifetimeMilliseconds: Int64 = 30 * 60_000

  private var records: [[UInt8]: Record] = [:]
  /// Expired sessions are removed when the table reaches this size.
  private var sweepCount = 1024

  /// - Returns: nil unless the command is retryable.
  static func entry(for command: BSONDocument, _ reply: BSONDocument, at milliseconds: Int64)
    -> BSONDocument?
  {
    guard command.isRetryableWrite, let id = command.sessionID,
      let number = command["txnNumber"]?.integer
    else { return nil }
    return [
      "id": .binary(id, subtype: 4), "txnNumber": .integer(number),
      "stmtId": .integer(command["stmtId"]?.integer ?? 0), "date": .date(milliseconds),
      "reply": .document(reply),
    ]
  }

  mutating func add(_ entry: BSONDocument) {
    guard let id = entry["id"]?.binary, let number = entry["txnNumber"]?.integer,
      case .date(let now)? = entry["date"]
    else { return }
    if records[id]?.number != number { records[id] = Record(number: number, milliseconds: now) }
    records[id]?.entries[entry["stmtId"]?.integer ?? 0] = entry
    guard records.count >= sweepCount else { return }
    records = records.filter { now - $0.value.milliseconds < Self.lifetimeMilliseconds }
    sweepCount = max(sweepCount, records.count * 2)
  }

  /// The reply that a retryable command got the first time; nil if it has changed nothing yet.
  /// - Throws: `TransactionTooOld`.
  func reply(to command: BSONDocument) throws(EngineError) -> BSONDocument? {
    guard let number = command["txnNumber"]?.integer, let id = command.sessionID,
      let record = records[id], number <= record.number
    else { return nil }
    guard number == record.number else {
      throw .server(
        .transactionTooOld,
        "Retryable write with txnNumber \(number) is prohibited on session because a newer"
          + " retryable write with txnNumber \(record.number) has already started on this session.")
    }
    guard command.isRetryableWrite else { return nil }
    if command.firstName == "abortTransaction" {
      throw .server(
        .transactionCommitted, "Transaction with { txnNumber: \(number) } has been committed.")
    }
    return record.entries[command["stmtId"]?.integer ?? 0]?["reply"]?.document
  }

  /// The last transaction number of each session.
  var numbers: [[UInt8]: Int] { records.mapValues(\.number) }

  /// All entries, in a fixed order.
  var entries: [BSONDocument] {
    records.sorted { $0.key.lexicographicallyPrecedes($1.key) }.flatMap { _, record in
      record.entries.sorted { $0.key < $1.key }.map(\.value)
    }
  }
}
