import EngineAPI

/// A place in the log up to which somebody has heard of all changes.
///
///     log   ──┬────────────┬─────────┬──────────► end
///             restart      confirmed
///             │            └ transactions that committed before here have been taken
///             └ the oldest record of a transaction that commits later: the log is kept from here
///
/// No rollback moves it back, and it is in the log itself: so it comes through a power cut, at most
/// a few transactions behind, which are then told again.
///
/// **Source:** PostgreSQL 15, manual, 49.2 "Logical Decoding Concepts".
/// **Differs:** places are written to the log, and not at checkpoints only.
struct ReplicationSlot: Equatable, Sendable {
  var name: String
  var plugin: OutputPlugin
  /// Changes of other databases are not told.
  var database: ObjectID
  var restart: UInt64
  var confirmed: UInt64
}

/// What only followers of the log need to read in it.
///
/// | first byte | is | then |
/// | --- | --- | --- |
/// | 0 | a slot is made, or has moved | name, plugin, database, restart, confirmed |
/// | 1 | a slot is dropped | name |
/// | 2 | TRUNCATE | transaction, part, heaps, whether it restarts sequences, and cascades |
/// | 3 | a table was written anew | transaction, part, its new heap |
enum DecodingNote: Equatable, Sendable {
  case slot(ReplicationSlot)
  case dropped(String)
  case truncated([ObjectID], restartsSequences: Bool, cascades: Bool, LogRecord.Writer)
  /// All rows that its transaction has put into the heap so far were there before.
  case copied(ObjectID, LogRecord.Writer)
}

extension DecodingNote {
  init(_ reader: inout RecordReader) throws(RecordFault) {
    switch try reader.byte() {
    case 0:
      let name = try reader.text()
      guard let plugin = OutputPlugin(rawValue: try reader.text()) else {
        throw reader.fault("no plugin has this name")
      }
      self = .slot(
        ReplicationSlot(
          name: name, plugin: plugin, database: try reader.number(), restart: try reader.number(),
          confirmed: try reader.number()))
    case 1: self = .dropped(try reader.text())
    case 2:
      let writer = try reader.writer()
      let heaps = try reader.list { (reader) throws(RecordFault) in
        try reader.number(ObjectID.self)
      }
      self = .truncated(
        heaps, restartsSequences: try reader.flag(), cascades: try reader.flag(), writer)
    case 3:
      let writer = try reader.writer()
      self = .copied(try reader.number(), writer)
    default: throw reader.fault("no kind of note")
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
