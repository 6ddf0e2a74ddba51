import EngineAPI

/// A logical replication slot: the WAL position up to which a consumer has received all changes.
///
///     log   ──┬────────────┬─────────┬──────────► end
///             restart      confirmed
///             │            └ transactions that committed before here have been consumed
///             └ the oldest record of a transaction that commits later: the log is kept from here
///
/// A rollback never moves a slot back. Its position is stored in the WAL, so it survives a crash,
/// although it may lag by a few transactions, which are then delivered again.
///
/// **Source:** PostgreSQL 15, manual, 49.2 "Logical Decoding Concepts".
/// **Differs:** slot positions are written to the WAL, not only at checkpoints.
struct ReplicationSlot: Equatable, Sendable {
  var name: String
  var plugin: OutputPlugin
  /// The slot's database. Changes in other databases are not decoded.
  var database: ObjectID
  var restart: UInt64
  var confirmed: UInt64
}

/// A WAL record that is needed only for logical decoding.
///
/// | first byte | meaning | payload |
/// | --- | --- | --- |
/// | 0 | slot created or advanced | name, plugin, database, restart, confirmed |
/// | 1 | slot dropped | name |
/// | 2 | TRUNCATE | transaction, subtransaction, heaps, RESTART IDENTITY and CASCADE flags |
/// | 3 | table rewritten | transaction, subtransaction, new heap |
enum LogicalDecodingRecord: Equatable, Sendable {
  case slot(ReplicationSlot)
  case dropped(String)
  case truncated([ObjectID], restartsSequences: Bool, cascades: Bool, LogRecord.Writer)
  /// A table rewrite: the rows that the transaction has inserted into the heap so far are copies.
  case copied(ObjectID, LogRecord.Writer)
}

extension LogicalDecodingRecord {
  init(_ reader: inout RecordReader) throws(RecordError) {
    switch try reader.byte() {
    case 0:
      let name = try reader.text()
      guard let plugin = OutputPlugin(rawValue: try reader.text()) else {
        throw reader.makeError("no plugin has this name")
      }
      self = .slot(
        ReplicationSlot(
          name: name, plugin: plugin, database: try reader.number(), restart: try reader.number(),
          confirmed: try reader.number()))
    case 1: self = .dropped(try reader.text())
    case 2:
      let writer = try reader.writer()
      let heaps = try reader.list { (reader) throws(RecordError) in
        try reader.number(ObjectID.self)
      }
      self = .truncated(
        heaps, restartsSequences: try reader.flag(), cascades: try reader.flag(), writer)
    case 3:
      let writer = try reader.writer()
      self = .copied(try reader.number(), writer)
    default: throw reader.makeError("no kind of note")
    }
  }

  func append(to bytes: inout [UInt8]) {
    switch self {
    case .slot(let slot):
      bytes.append(0)
      bytes.append(text: slot.name)
      bytes.append(text: slot.plugin.rawValue)
      bytes.append(number: slot.database)
      bytes.append(number: slot.restart)
      bytes.append(number: slot.confirmed)
    case .dropped(let name):
      bytes.append(1)
      bytes.append(text: name)
    case .truncated(let heaps, let restartsSequences, let cascades, let writer):
      bytes.append(2)
      bytes.append(writer)
      bytes.append(list: heaps) { $0.append(number: $1) }
      bytes.append(flag: restartsSequences)
      bytes.append(flag: cascades)
    case .copied(let heap, let writer):
      bytes.append(3)
      bytes.append(writer)
      bytes.append(number: heap)
    }
  }
}

extension [UInt8] {
  fileprivate mutating func append(_ writer: LogRecord.Writer) {
    append(number: writer.transaction)
    append(number: writer.part - writer.transaction)
  }
}
