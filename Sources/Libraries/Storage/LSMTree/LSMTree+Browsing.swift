import EngineAPI

/// A change to the structure of a tree, for ``LSMTree/observer``.
public enum LSMTreeChange {
  /// The memtable is about to become immutable and be replaced by an empty one.
  case memtableSwitch
  /// A flush or compaction has finished. An SSTable that moved to another level is in both lists.
  case tables(removed: [TableSummary], added: [TableSummary])
}

/// A position among entries, which are ordered by key and then newest first.
public struct EntryPosition: Comparable, Sendable {
  public var key: [UInt8]
  public var sequence: UInt64

  /// The default sequence number selects the position before all versions of the key.
  public init(_ key: [UInt8], sequence: UInt64 = .max) {
    (self.key, self.sequence) = (key, sequence)
  }

  public static func < (a: Self, b: Self) -> Bool {
    a.key == b.key ? a.sequence > b.sequence : compareBytes(a.key, b.key) < 0
  }
}

extension MemtableEntryState {
  public var position: EntryPosition { EntryPosition(key, sequence: sequence) }
}

/// Access to the stored entries for views. It changes no statistic and no cache.
extension LSMTree {
  /// Visits the memtable's entries and range tombstone fragments in order, beginning at `start`,
  /// until `visit` returns false.
  public func scanMemtable(
    from start: EntryPosition? = nil, isBackward: Bool = false,
    _ visit: (MemtableEntryState) -> Bool
  ) {
    let points = memtable.entries(from: start, isBackward: isBackward)
    let ranges = memtable.rangeTombstones.entries(
      from: start, isBackward: isBackward, in: .memtable)
    var (point, range) = (points.next(), ranges.next())
    while let entry = point ?? range {
      if let other = range, point == nil || (other.position < entry.position) != isBackward {
        guard visit(other) else { return }
        range = ranges.next()
      } else {
        guard visit(entry) else { return }
        point = points.next()
      }
    }
  }

  /// The memtable's range tombstone fragments that overlap or adjoin `lower ..< upper`. Deleting
  /// that range changes no others.
  public func memtableFragments(from lower: [UInt8], to upper: [UInt8]) -> [MemtableEntryState] {
    let pieces = memtable.rangeTombstones.pieces
    return pieces[pieces.partitionPoint { compareBytes($0.end, lower) < 0 }...]
      .prefix { compareBytes($0.start, upper) <= 0 }.flatMap { $0.entries(in: .memtable) }
  }

  /// All SSTables, level by level.
  public var tableSummaries: [TableSummary] { version.summaries.flatMap { $0 } }

  @inline(never)
  func reportTables(replacing old: Version) {
    func tables(of version: Version, missingFrom other: Version) -> [TableSummary] {
      let levels = other.levels.map { Set($0.map(\.number)) }
      return version.summaries.joined().filter {
        $0.level >= levels.count || !levels[$0.level].contains($0.number)
      }
    }
    let removed = tables(of: old, missingFrom: version)
    observer?(.tables(removed: removed, added: tables(of: version, missingFrom: old)))
  }
}

extension Memtable {
  /// The point entries from a position onward. The memtable must not change while they are read.
  fileprivate func entries(from start: EntryPosition?, isBackward: Bool)
    -> AnyIterator<MemtableEntryState>
  {
    var leaf: MemtableNode? = isBackward ? tree.pointee.lastLeaf : tree.pointee.firstLeaf
    var index = isBackward ? tree.pointee.lastLeaf.count - 1 : 0
    if let start {
      // A backward scan seeks just past the start, and then steps back.
      let lowest = min(start.sequence, EntryLimits.sequenceMax) << 8
      let trailer = isBackward ? max(lowest, 1) - 1 : lowest | 0xFF
      let found = start.key.withUnsafeBytes { key in
        // An empty key has no address. The substitute pointer is never read.
        let base = key.baseAddress ?? UnsafeRawPointer(tree)
        return tree.pointee.seek(MemtableTarget(base, key.count, trailer: trailer))
      }
      (leaf, index) = (found.leaf, isBackward ? found.index - 1 : found.index)
    }
    return AnyIterator {
      while let node = leaf, index < 0 || index >= node.count {
        leaf = isBackward ? node.previous : node.next
        index = isBackward ? (leaf?.count ?? 0) - 1 : 0
      }
      guard let entry = leaf?.entries[index] else { return nil }
      index += isBackward ? -1 : 1
      let value = Array(UnsafeRawBufferPointer(start: entry.value, count: entry.valueCount))
      return MemtableEntryState(
        key: entry.keyBytes, sequence: entry.trailer >> 8, content: .value(value))
    }
  }
}

extension RangeTombstones {
  /// An entry for each mark of each piece, from a position onward.
  func entries(from start: EntryPosition?, isBackward: Bool, in source: EntrySource)
    -> AnyIterator<MemtableEntryState>
  {
    var index = isBackward ? pieces.count - 1 : 0
    if let start {
      index =
        isBackward
        ? pieces.partitionPoint { compareBytes($0.start, start.key) <= 0 } - 1
        : pieces.partitionPoint { compareBytes($0.start, start.key) < 0 }
    }
    var pending: [MemtableEntryState] = []
    return AnyIterator {
      while pending.isEmpty, pieces.indices.contains(index) {
        pending = pieces[index].entries(in: source)
        if let start {
          pending.removeAll { isBackward ? start < $0.position : $0.position < start }
        }
        if !isBackward { pending.reverse() }
        index += isBackward ? -1 : 1
      }
      return pending.popLast()
    }
  }
}

extension RangeTombstones.Piece {
  fileprivate func entries(in source: EntrySource) -> [MemtableEntryState] {
    marks.map { mark in
      let delete = RangeDelete(
        start: start, end: end, sequence: mark.sequence, timestamp: mark.timestamp,
        deletedAtMilliseconds: mark.deletedAtMilliseconds, source: source)
      return MemtableEntryState(key: start, sequence: mark.sequence, content: .rangeDelete(delete))
    }
  }
}
