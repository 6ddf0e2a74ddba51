import EngineAPI
import Storage
import Topologies
import WideColumnEngine

extension NodeTime: TimestampSource {}

/// One node's engine as a replica: it stores cells, and returns them with their tombstones.
final class CassandraReplica: Replica {
  /// The limit of a read. A page always ends after a whole row or partition.
  enum Limit {
    case rows(Int)
    case partitions(Int)
  }

  /// A streamed partition is stored in mutations of about this size.
  private static let mutationSizeBytes = 16 << 20

  let node: StorageNode
  /// The token owners and down nodes that were last announced to this node's drivers.
  var announcedOwners: [Int] = []
  var announcedDown: [Int] = []
  private let time: any TimeSource

  init(_ node: StorageNode, time: any TimeSource) { (self.node, self.time) = (node, time) }

  var engine: any Engine { node.engine }
  var syncsEveryWrite: Bool { node.syncsEveryWrite }
  var lastTimestamp: Int64 { node.lastTimestamp }

  func sizeBytes(of table: UInt32) -> Int { node.tree(of: table)?.sizeBytes ?? 0 }

  func sync() throws(EngineError) { try node.sync() }

  func discard(_ tokens: [ClosedRange<Int64>], of table: UInt32) throws(EngineError) {
    try node.discard(tokens, of: table)
  }

  func apply(_ update: PartitionData, isBulkLoad: Bool) throws(EngineError) -> [PartitionData] {
    var (rest, derived) = (update.cells[...], [PartitionData]())
    while !rest.isEmpty {
      var sizeBytes = 0
      let cells = rest.prefix { cell in
        defer { sizeBytes += cell.key.count + cell.value.count }
        return sizeBytes <= Self.mutationSizeBytes
      }
      rest = rest.dropFirst(cells.count)
      derived += try node.apply(cells.map(\.change), to: update.table, updatesViews: !isBulkLoad)
        .partitions
    }
    return derived
  }

  // MARK: - Reading

  func partitions(
    of table: UInt32, in tokens: ClosedRange<Int64>, after key: [UInt8]?, countMax: Int
  ) throws(EngineError) -> [PartitionData] {
    var range = KeyRange(tokens: tokens)
    if let key { range.lower = KeyRange(prefix: key).upper }
    return try page(of: table, in: [range], limit: .partitions(countMax), isClient: false)
      .partitions
  }

  /// The cells and tombstones in some ranges. As in Cassandra, a tombstone that is older than
  /// `gc_grace_seconds` is left out, even before a compaction has purged it.
  /// - Parameters:
  ///   - partition: the prefix of the one partition that the ranges are in, for the bloom filters.
  ///   - isClient: `\view cql.readpath` should show this read, and it may fill the block cache.
  func page(
    of table: UInt32, in ranges: [KeyRange], partition: [UInt8]? = nil, isReversed: Bool = false,
    limit: Limit, isClient: Bool = true
  ) throws(EngineError) -> ReplicaPage {
    guard let tree = node.tree(of: table) else { return ReplicaPage() }
    var scan = Scan(node: node, table: table, limit: limit, isReversed: isReversed)
    scan.purgeBeforeMilliseconds = time.nowMilliseconds - tree.tombstoneGraceMilliseconds
    scan.fillsCache = isClient
    do throws(StorageError) {
      for range in isReversed ? ranges.reversed() : ranges where scan.boundary == nil {
        try scan.read(range, of: tree, filterPrefix: partition.map { Array($0.prefix(9)) })
      }
    } catch { throw error.engineError }
    let page = ReplicaPage(scan.partitions, boundary: scan.boundary)
    if isClient {
      node.noteRead(
        of: table, scan.iterators, partition: partition, partitionCount: page.partitions.count,
        rowCount: scan.count, slice: (scan.liveCount, scan.deadCellCount))
    }
    return page
  }

  /// The live entries of a local index, as if they were the cells of one partition.
  func indexPage(of table: UInt32, in range: KeyRange, countMax: Int) throws(EngineError)
    -> ReplicaPage
  {
    guard let tree = node.tree(of: table) else { return ReplicaPage() }
    var entries = PartitionData(table: table, token: 0, key: [])
    do throws(StorageError) {
      let iterator = try tree.iterator(ReadOptions(from: range.lower, to: range.upper))
      try iterator.seekToFirst()
      while iterator.isValid, entries.cells.count < countMax {
        entries.cells.append(ReplicaCell(key: iterator.key, value: iterator.value))
        try iterator.next()
      }
      return ReplicaPage(
        entries.cells.isEmpty ? [] : [entries], boundary: iterator.isValid ? iterator.key : nil)
    } catch { throw error.engineError }
  }
}

extension CassandraReplica: LogStructuredReplica {
  var logPositions: (start: UInt64, synced: UInt64, end: UInt64) { node.logPositions }

  /// A large write is judged by its last cells.
  func locate(_ update: PartitionData) throws(EngineError) -> WriteLocation {
    var location = WriteLocation()
    location.memtablePercent = node.memtablePercent(of: update.table)
    location.allSSTables = node.tree(of: update.table)?.tableSummaries.map(\.number).sorted() ?? []
    for cell in update.cells.suffix(16) {
      let (source, isReplaced) = try node.find(cell.change, in: update.table)
      location.isReplaced = location.isReplaced || isReplaced
      if case .table(let number, _)? = source {
        if !location.sstables.contains(number) { location.sstables.append(number) }
      } else if source != nil {
        location.isInMemtable = true
      }
    }
    return location
  }

  func storage(following update: PartitionData) -> NodeStorage {
    let stored = node.storedTable(update.table, following: update.cells.suffix(16).map(\.change))
    var storage = NodeStorage(
      records: stored.records.map {
        .init(lsn: $0.lsn, row: .init($0.row), isSynced: $0.isSynced, isReleased: $0.isReleased)
      }, memtable: stored.memtable.map(NodeStorage.Row.init),
      memtablePercent: node.memtablePercent(of: update.table),
      sstables: stored.sstables.map {
        .init(number: $0.number, cellCount: $0.cellCount, rows: $0.rows.map(NodeStorage.Row.init))
      }, sstableCount: stored.sstableCount)
    storage.memtableRowCount = stored.memtableRows?.count
    storage.memtableRowCountMax = stored.memtableRows?.countMax
    storage.lastMerge = stored.lastMerge.map {
      .init(inputs: $0.inputs, output: $0.output, wasFull: $0.wasFull)
    }
    return storage
  }
}

extension NodeStorage.Row {
  fileprivate init(_ row: StoredRow) {
    self.init(
      key: row.row, cells: row.text, token: row.token, isOverwritten: row.isOverwritten,
      hasWrite: row.hasWrite)
    isDeletion = row.isDeletion
  }
}

/// Collects the cells of one page.
private struct Scan {
  let node: StorageNode
  let table: UInt32
  let limit: CassandraReplica.Limit
  let isReversed: Bool
  var purgeBeforeMilliseconds: Int64 = 0
  var fillsCache = true
  private(set) var iterators: [LSMIterator] = []
  private(set) var boundary: [UInt8]?
  /// The number of rows or partitions read, depending on the kind of limit.
  private(set) var count = 0
  private var cells: [ReplicaCell] = []
  private var tombstones: [ReplicaCell] = []
  /// The key prefix of the current row or partition.
  private var unit: [UInt8]?

  /// The number of rows or partitions with a live cell, and the position of the last one.
  private(set) var liveCount = 0
  private var lastLive = 0
  private(set) var deadCellCount = 0

  init(node: StorageNode, table: UInt32, limit: CassandraReplica.Limit, isReversed: Bool) {
    (self.node, self.table, self.limit, self.isReversed) = (node, table, limit, isReversed)
  }

  mutating func read(_ range: KeyRange, of tree: LSMTree, filterPrefix: [UInt8]?)
    throws(StorageError)
  {
    guard !range.isEmpty else { return }
    var options = ReadOptions(from: range.lower, to: range.upper)
    (options.filterPrefix, options.includesTombstones) = (filterPrefix, true)
    options.fillsCache = fillsCache
    let iterator = try tree.iterator(options)
    iterators.append(iterator)
    try isReversed ? iterator.seekToLast() : iterator.seekToFirst()
    while iterator.isValid {
      if !iterator.isTombstone || !isPurgeable(iterator.value) {
        guard admit(iterator.key) else { break }
        cells.append(ReplicaCell(key: iterator.key, value: iterator.value))
      }
      if iterator.isTombstone {
        deadCellCount += 1
      } else if lastLive != count {
        (liveCount, lastLive) = (liveCount + 1, count)
      }
      try isReversed ? iterator.previous() : iterator.next()
    }
    let (lower, upper) =
      isReversed ? (boundary ?? range.lower, range.upper) : (range.lower, boundary ?? range.upper)
    guard lower.lexicographicallyPrecedes(upper) else { return }
    let deletes = tree.rangeDeletes(from: lower, to: upper).sorted {
      $0.sequence == $1.sequence
        ? $0.start.lexicographicallyPrecedes($1.start) : $0.sequence < $1.sequence
    }
    for (index, delete) in deletes.enumerated()
    where delete.deletedAtMilliseconds >= purgeBeforeMilliseconds {
      let range = KeyRange(delete.start, delete.end)
      let cell = ReplicaCell(
        .delete(range, timestamp: delete.timestamp, atMilliseconds: delete.deletedAtMilliseconds))
      // Rejoin a tombstone that spans several SSTables, which differ between replicas.
      if index > 0, deletes[index - 1].sequence == delete.sequence,
        tombstones.last?.end == cell.key, tombstones.last?.value == cell.value
      {
        tombstones[tombstones.count - 1].end = cell.end
      } else {
        tombstones.append(cell)
      }
    }
  }

  private func isPurgeable(_ cell: [UInt8]) -> Bool {
    switch StoredCell.Header(cell)?.kind {
    case .tombstone(let time)?, .expiring(let time, _)?: time < purgeBeforeMilliseconds
    case .live?, nil: false
    }
  }

  /// Counts the row or partition that a key begins, or sets the boundary if the page is full.
  private mutating func admit(_ key: [UInt8]) -> Bool {
    if let unit, key.starts(with: unit) { return true }
    let (next, countMax): ([UInt8], Int)
    switch limit {
    case .rows(let most):
      (next, countMax) = (
        Array(key.prefix(node.layout(ofKey: key, in: table)?.row ?? key.count)), most
      )
    case .partitions(let most):
      (next, countMax) = (KeyRange.partition(ofKey: key)?.prefix ?? key, most)
    }
    guard count < countMax else {
      boundary = isReversed ? KeyRange(prefix: next).upper : next
      return false
    }
    (unit, count) = (next, count + 1)
    return true
  }

  var partitions: [PartitionData] {
    let points = grouped(isReversed ? cells.reversed() : cells)
    guard !tombstones.isEmpty else { return points }
    var (result, rest) = ([PartitionData](), points[...])
    for var partition in grouped(tombstones.sorted { $0.key.lexicographicallyPrecedes($1.key) }) {
      partition.cells = CellMerging.flattened(partition.cells[...])
      while let next = rest.first, next.precedes(partition) { result.append(rest.removeFirst()) }
      if rest.first?.key == partition.key { partition.cells += rest.removeFirst().cells }
      result.append(partition)
    }
    return result + rest
  }

  private func grouped(_ sorted: [ReplicaCell]) -> [PartitionData] {
    var result: [PartitionData] = []
    for cell in sorted {
      if result.last.map({ cell.key.starts(with: $0.key) }) != true {
        guard let (token, prefix) = KeyRange.partition(ofKey: cell.key) else { continue }
        result.append(PartitionData(table: table, token: token, key: prefix))
      }
      result[result.count - 1].cells.append(cell)
    }
    return result
  }
}
