/// An entry of the memtable.
public struct MemtableEntryState: Equatable, Sendable {
  /// The written value or range delete.
  public enum Content: Equatable, Sendable {
    case value([UInt8])
    case rangeDelete(RangeDelete)
  }

  public var key: [UInt8]
  public var sequence: UInt64
  public var content: Content
}

extension LSMTree {
  /// The entries that were written last and are still in the memtable, newest first. The cost is
  /// bounded by the size of the memtable.
  public func newestEntries(countMax: Int) -> [MemtableEntryState] {
    let oldest = lastSequence - min(lastSequence, UInt64(countMax))
    var found: [MemtableEntryState] = []
    var leaf: MemtableNode? = memtable.tree.pointee.firstLeaf
    while let node = leaf {
      for index in 0..<node.count where node.entries[index].trailer >> 8 > oldest {
        let entry = node.entries[index]
        let value = Array(UnsafeRawBufferPointer(start: entry.value, count: entry.valueCount))
        found.append(
          .init(key: entry.keyBytes, sequence: entry.trailer >> 8, content: .value(value)))
      }
      leaf = node.next
    }
    var seen: Set<UInt64> = []
    for piece in memtable.rangeTombstones.pieces {
      // A later range delete can split an earlier one into fragments; report only the first.
      for mark in piece.marks where mark.sequence > oldest && seen.insert(mark.sequence).inserted {
        let delete = RangeDelete(
          start: piece.start, end: piece.end, sequence: mark.sequence, timestamp: mark.timestamp,
          deletedAtMilliseconds: mark.deletedAtMilliseconds, source: .memtable)
        found.append(
          .init(key: piece.start, sequence: mark.sequence, content: .rangeDelete(delete)))
      }
    }
    return found.sorted { $0.sequence > $1.sequence }
  }
}
