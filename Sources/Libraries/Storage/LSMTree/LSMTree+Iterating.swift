extension LSMTree {
  /// Creates an iterator over the tree's current state, or over the read view in `options`.
  public func iterator(
    _ options: ReadOptions = ReadOptions()
  ) throws(StorageError) -> LSMIterator {
    let meter = ReadMeter()
    let view = options.view ?? readView()
    let (lower, upper) = (options.lowerBound, options.upperBound)
    var sources = [SourceCursor(memtable, isFlushing: false)]
    if let flushing { sources.append(SourceCursor(flushing, isFlushing: true)) }
    for (number, level) in version.levels.enumerated() {
      let tables = level.filter {
        $0.properties.overlaps(from: lower, to: upper) && mayHold($0, options, meter)
      }
      guard !tables.isEmpty else { continue }
      for run in number == 0 ? tables.map({ [$0] }) : [tables] {
        sources.append(
          SourceCursor(
            run, level: number, meter: meter, fillsCache: options.fillsCache,
            filterPrefix: run.allSatisfy { $0.filter != nil } ? options.filterPrefix : nil))
      }
    }
    let scope = ResolvingCursor.Scope(
      rule: self.options.mergeRule, sequence: view.sequence,
      ascendingSequence: memtable.ascendingSequence, nowMilliseconds: nowMilliseconds,
      lowerBound: lower, upperBound: upper, includesTombstones: options.includesTombstones,
      rangeTombstones: rangeTombstones(from: lower, to: upper), interrupt: interrupt)
    return LSMIterator(
      ResolvingCursor(MergingCursor(sources), scope: scope, meter: meter), meter: meter,
      total: self.meter, version: version, view: view)
  }

  /// Whether a table's Bloom filter may contain the scan's prefix.
  private func mayHold(_ table: SortedTable, _ options: ReadOptions, _ meter: ReadMeter) -> Bool {
    guard let prefix = options.filterPrefix, let filter = table.filter,
      prefix.count == table.properties.filterPrefixSizeBytes, !prefix.isEmpty
    else { return true }
    let hash = prefix.withUnsafeBytes { bytes in
      bytes.baseAddress.map { BloomFilter.hash($0, bytes.count) } ?? 0
    }
    if filter.mayContain(hash) { return true }
    meter.counters.pointee.bloomNegatives &+= 1
    return false
  }

  /// The range deletes in each memtable and table, clipped to `lower ..< upper`. Adjacent fragments
  /// of the same delete are rejoined.
  public func rangeDeletes(from lower: [UInt8], to upper: [UInt8]) -> [RangeDelete] {
    var sources: [(EntrySource, RangeTombstones)] = [(.memtable, memtable.rangeTombstones)]
    if let flushing { sources.append((.flushing, flushing.rangeTombstones)) }
    for (level, tables) in version.levels.enumerated() {
      sources += tables.map { (.table(number: $0.number, level: level), $0.rangeTombstones) }
    }
    var found: [RangeDelete] = []
    for (source, tombstones) in sources where !tombstones.isEmpty {
      var endingAt: [[UInt8]: [Int]] = [:]
      for tombstone in tombstones.clipped(from: lower, to: upper).all {
        let mark = tombstone.mark
        let previousIndex = endingAt[tombstone.start]?.first {
          found[$0].end == tombstone.start && found[$0].sequence == mark.sequence
            && found[$0].timestamp == mark.timestamp
        }
        endingAt[tombstone.end, default: []].append(previousIndex ?? found.count)
        if let previousIndex {
          found[previousIndex].end = tombstone.end
        } else {
          found.append(
            RangeDelete(
              start: tombstone.start, end: tombstone.end, sequence: mark.sequence,
              timestamp: mark.timestamp, deletedAtMilliseconds: mark.deletedAtMilliseconds,
              source: source))
        }
      }
    }
    return found
  }

  /// The range tombstones of each source that has any.
  private func rangeTombstones(from lower: [UInt8]?, to upper: [UInt8]?) -> [RangeTombstones] {
    var all: [RangeTombstones] = []
    for memtable in [memtable, flushing].compactMap({ $0 })
    where !memtable.rangeTombstones.isEmpty { all.append(memtable.rangeTombstones) }
    guard version.hasRangeTombstones else { return all }
    for table in version.tables
    where !table.rangeTombstones.isEmpty
      && table.properties.overlaps(from: lower, to: upper)
    {
      all.append(table.rangeTombstones)
    }
    return all
  }
}
