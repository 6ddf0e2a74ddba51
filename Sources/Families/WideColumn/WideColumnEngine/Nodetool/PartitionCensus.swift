import EngineAPI
import Storage

/// The partitions in a table's SSTables. Cassandra stores such statistics with each SSTable; Loupe
/// reads the blocks, which changes no counter and no cache.
struct PartitionCensus {
  /// A partition counts once for each SSTable that has a part of it, as in Cassandra.
  private(set) var sizes = CountHistogram()
  private(set) var cellCounts = CountHistogram()
  /// The tokens in the SSTables and the memtable.
  private(set) var tokens: Set<Int64> = []
  /// The tombstones and expired cells that are older than `gc_grace_seconds`.
  private(set) var droppableCount = 0
  private(set) var rangeTombstoneCount = 0
  private(set) var filterSizeBytes = 0

  init(_ tree: LSMTree, now: Int64) throws(EngineError) {
    for summary in tree.tableSummaries {
      guard let contents = tree.contents(ofTable: summary.number) else { continue }
      filterSizeBytes += contents.filterBitCount / 8
      try add(contents, of: tree, droppableBefore: now - tree.tombstoneGraceMilliseconds)
    }
    for delete in tree.rangeDeletes(from: [], to: [0xFF]) {
      guard case .table = delete.source else { continue }
      rangeTombstoneCount += 1
      if delete.deletedAtMilliseconds <= now - tree.tombstoneGraceMilliseconds {
        droppableCount += 1
      }
    }
    tree.scanMemtable { entry in
      if let partition = KeyRange.partition(ofKey: entry.key) { tokens.insert(partition.token) }
      return true
    }
  }

  /// Visits the cells of an SSTable in key order.
  static func scan(
    _ contents: SortedTableContents, of tree: LSMTree, _ visit: ([UInt8], [UInt8]) -> Void
  ) throws(EngineError) {
    for block in 0..<contents.summary.properties.blockCount {
      if tree.interrupt?.isSet == true { throw .interrupted() }
      let entries = try withStorageErrors { () throws(StorageError) in
        try contents.entries(ofBlock: block)
      }
      for entry in entries {
        if case .value(let cell) = entry.content { visit(entry.key, cell) }
      }
    }
  }

  private mutating func add(
    _ contents: SortedTableContents, of tree: LSMTree, droppableBefore limit: Int64
  ) throws(EngineError) {
    var (prefix, previous) = ([UInt8](), [UInt8]())
    var (sizeBytes, cellCount) = (0, 0)
    func endPartition() {
      guard cellCount > 0 else { return }
      sizes.add(sizeBytes)
      cellCounts.add(cellCount)
      (sizeBytes, cellCount, previous) = (0, 0, [])
    }
    try Self.scan(contents, of: tree) { key, cell in
      if prefix.isEmpty || !key.starts(with: prefix) {
        guard let partition = KeyRange.partition(ofKey: key) else { return }
        endPartition()
        prefix = partition.prefix
        tokens.insert(partition.token)
      }
      // A block stores only the part of a key that differs from the previous key.
      sizeBytes += key.count - zip(key, previous).prefix { $0 == $1 }.count + cell.count
      cellCount += 1
      previous = key
      switch StoredCell.Header(cell)?.kind {
      case .tombstone(let time)?, .expiring(let time, _)?: if time <= limit { droppableCount += 1 }
      default: break
      }
    }
    endPartition()
  }
}
