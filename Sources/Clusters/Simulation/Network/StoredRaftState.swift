import EngineAPI

/// The stored records of a ``RaftGroup``'s member.
///
/// Each record holds the commit index and a list of items, and each item starts with its kind.
/// Numbers are varints.
///
/// | kind | fields |
/// | --- | --- |
/// | 0 | term, optional vote |
/// | 1 | first index; for each entry its term and command |
/// | 2 | a snapshot's index, term, voters, learners and state |
///
/// A command is 0 for a no-op, 1 and a payload, or 2 and the removed nodes, voters and learners.
struct StoredRaftState {
  private(set) var records: [RaftRecord] = []
  private(set) var commitIndex = 0
  /// The size of the records after the snapshot.
  private(set) var loggedSizeBytes = 0

  init(_ stored: [[UInt8]]) throws(EngineError) {
    for bytes in stored {
      do throws(RecordError) {
        let items = try RecordReader.read(bytes) { (reader) throws(RecordError) in
          commitIndex = max(commitIndex, try reader.number())
          return try reader.list(Self.item)
        }
        records += items
        let hasSnapshot = items.contains { if case .snapshot = $0 { true } else { false } }
        if !hasSnapshot { loggedSizeBytes += bytes.count }
      } catch {
        throw EngineError("corruption", .corruption, "a Raft log is damaged: \(error.reason)")
      }
    }
  }

  private static func item(_ reader: inout RecordReader) throws(RecordError) -> RaftRecord {
    switch try reader.byte() {
    case 0:
      return .hardState(
        term: try reader.number(),
        vote: try reader.optional { (reader) throws(RecordError) in try reader.number() })
    case 1: return .entries(from: try reader.number(), try reader.list(entry))
    case 2:
      return .snapshot(
        RaftSnapshot(
          index: try reader.number(), term: try reader.number(),
          membership: Membership(voters: try nodes(&reader), learners: try nodes(&reader)),
          registers: Registers(), state: try reader.array()))
    default: throw reader.makeError("an item has an unknown kind")
    }
  }

  private static func entry(_ reader: inout RecordReader) throws(RecordError) -> Entry {
    let term: Int = try reader.number()
    switch try reader.byte() {
    case 0: return Entry(term: term, command: .nothing)
    case 1: return Entry(term: term, command: .payload(try reader.array()))
    case 2:
      let change = MembershipChange(
        removed: try nodes(&reader), voters: try nodes(&reader), learners: try nodes(&reader))
      return Entry(term: term, command: .change(change))
    default: throw reader.makeError("an entry has an unknown kind")
    }
  }

  private static func nodes(_ reader: inout RecordReader) throws(RecordError) -> NodeSet {
    let bits: UInt64 = try reader.number()
    return NodeSet((0..<NodeSet.nodeCountMax).filter { bits >> UInt64($0) & 1 == 1 })
  }

  static func encode(_ records: [RaftRecord], commitIndex: Int) -> [UInt8] {
    var bytes: [UInt8] = []
    bytes.append(number: commitIndex)
    bytes.append(list: records) { bytes, record in
      switch record {
      case .hardState(let term, let vote):
        bytes.append(0)
        bytes.append(number: term)
        bytes.append(optional: vote) { $0.append(number: $1) }
      case .entries(let index, let entries):
        bytes.append(1)
        bytes.append(number: index)
        bytes.append(list: entries, append)
      case .snapshot(let snapshot):
        bytes.append(2)
        bytes.append(number: snapshot.index)
        bytes.append(number: snapshot.term)
        bytes.append(number: snapshot.membership.voters.bits)
        bytes.append(number: snapshot.membership.learners.bits)
        bytes.append(sized: snapshot.state)
      }
    }
    return bytes
  }

  private static func append(_ bytes: inout [UInt8], _ entry: Entry) {
    bytes.append(number: entry.term)
    switch entry.command {
    case .payload(let payload):
      bytes.append(1)
      bytes.append(sized: payload)
    case .change(let change):
      bytes.append(2)
      for set in [change.removed, change.voters, change.learners] { bytes.append(number: set.bits) }
    default: bytes.append(0)
    }
  }
}
