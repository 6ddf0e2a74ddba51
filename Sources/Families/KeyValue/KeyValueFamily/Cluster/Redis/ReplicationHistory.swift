import KeyValueEngine
import Topologies

/// A server's position in the command stream, and the backlog of the stream's newest entries.
///
/// A replication ID and an offset identify a dataset. A promoted replica starts a new ID and
/// remembers the old one, so that the other replicas can continue without a full copy.
///
/// **Source:** Redis documentation, "Redis replication"; replication.c in Redis 7.0.
struct ReplicationHistory {
  enum Content {
    case record(ReplicationRecord)
    case ping
    /// `REPLCONF GETACK`: the replica reports its offset at once.
    case acknowledgmentRequest
  }

  struct Entry {
    let content: Content
    /// The entry's bytes in the stream.
    let offsets: Range<Int>
    /// The replication ID under which the entry was written.
    let origin: String

    /// The record, if it is a client's write.
    var write: ReplicationRecord? {
      if case .record(let record) = content, record.kind == .write { record } else { nil }
    }
  }

  var id: String
  /// The previous ID, and the offset up to which its history is the same.
  private(set) var previous: (id: String, offset: Int)?
  private(set) var offset: Int
  /// The ID with which the stream began. Offsets are comparable only within one stream.
  let firstID: String
  /// Where the latest writes end, for `\view cluster`.
  private(set) var writeOffsets: [Int] = []
  var lineage: WriteLineage
  private var backlog: ArraySlice<Entry> = []

  init(id: String, offset: Int = 0, firstID: String? = nil, lineage: WriteLineage? = nil) {
    self.lineage = lineage ?? WriteLineage(rootID: id)
    (self.id, self.offset, self.firstID) = (id, offset, firstID ?? id)
  }

  var backlogStart: Int { backlog.first?.offsets.lowerBound ?? offset }

  /// Creates the next entry, starting at the current offset.
  func entry(for content: Content) -> Entry {
    let size =
      switch content {
      case .record(let record): record.sizeBytes
      case .ping: 14
      case .acknowledgmentRequest: 37
      }
    return Entry(content: content, offsets: offset..<offset + size, origin: id)
  }

  mutating func append(_ entry: Entry, backlogSizeBytes: Int) {
    assert(entry.offsets.lowerBound == offset, "the stream has no gaps or repeated entries")
    backlog.append(entry)
    offset = entry.offsets.upperBound
    if entry.write != nil {
      writeOffsets.append(offset)
      lineage.addWrite(from: entry.origin)
    }
    if writeOffsets.count > LogTail.entryCountMax { writeOffsets.removeFirst() }
    while let first = backlog.first, offset - first.offsets.upperBound >= backlogSizeBytes {
      backlog.removeFirst()
    }
    if backlog.startIndex > backlog.count + 64 { backlog = Array(backlog)[...] }
  }

  mutating func shift(to newID: String) { (previous, id) = ((id, offset), newID) }

  /// The offset up to which another history is the same as this one; nil if they are unrelated.
  func commonOffset(withID otherID: String) -> Int? {
    otherID == id ? offset : otherID == previous?.id ? previous?.offset : nil
  }

  /// The entries of the backlog after an offset.
  func entries(after start: Int) -> [Entry] {
    let last = backlog.lastIndex { $0.offsets.lowerBound < start }
    return Array(backlog[(last.map { $0 + 1 } ?? backlog.startIndex)...])
  }
}
