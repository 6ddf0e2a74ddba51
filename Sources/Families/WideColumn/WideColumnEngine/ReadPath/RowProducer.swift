import EngineAPI
import Storage

/// Produces the rows of a SELECT one at a time, by reading the requested partitions and slices and
/// applying the filter.
final class RowProducer {
  /// The source of the next partition.
  private enum Source {
    case keys([PartitionKey], next: Int)
    case scan(CellCursor, lastPrefix: [UInt8]?)
    case index(IndexReader)
    case virtual([VirtualRow], next: Int)
    case done
  }

  /// The state of the partition being read.
  private struct CurrentPartition {
    let key: PartitionKey
    let staticRow: Row?
    let cursor: CellCursor
    /// Whether the cursor belongs to a scan that continues with other partitions.
    let isShared: Bool
    let reader: RowReader
    let ranges: [KeyRange]
    var rowCount = 0
    /// The number of rows that passed the filter.
    var resultCount = 0
  }

  private let plan: SelectPlan
  private let partitionReader: PartitionReader
  private let now: Int64
  private let trace: ReadTrace
  private var source: Source
  private var current: CurrentPartition?
  /// The previous partition. An index scan reenters it for each matching row.
  private var previous: (key: [UInt8], resultCount: Int)?
  /// Whether the producer applies LIMIT. It does not if rows are aggregated, grouped or sorted
  /// later.
  private let limitsRows: Bool
  private(set) var resultCount = 0
  /// Non-nil while reading the partition in which the previous page ended.
  private var resumption: Resumption?
  /// The tree that is read, if an open view marks the reads of it.
  var watchedTree: TableTree?
  var tombstones: TombstoneMeter?
  /// The keys of a scan that reads all rows of its partitions; otherwise nil.
  private var wholeScanRange: KeyRange?
  private var isWholeScan: Bool { wholeScanRange != nil }

  /// - Parameter state: the paging state of the previous page; nil for the first page.
  init(
    _ plan: SelectPlan, _ partitionReader: PartitionReader, _ systemTables: SystemTableReader,
    now: Int64, trace: ReadTrace,
    after state: PagingState? = nil
  ) throws(EngineError) {
    self.plan = plan
    self.partitionReader = partitionReader
    self.now = now
    self.trace = trace
    let table = plan.table
    limitsRows =
      !plan.selection.isAggregate && !plan.isGrouped && plan.sorting.isEmpty && plan.nearest == nil
    trace.table = table.qualifiedName
    trace.tableID = table.id
    let keys = try plan.restrictions.partitionKeys()
    if let rows = systemTables.rows(of: table) {
      source = .virtual(plan.arranged(rows), next: 0)
      trace.access = "a virtual table, computed on each read"
    } else if plan.restrictions.usesIndex, let chosen = plan.restrictions.chosenIndex,
      keys == nil || chosen.index.storageAttached == nil,
      let reader = try IndexReader(chosen.index, chosen.restriction, table, partitionReader)
    {
      source = .index(reader)
      (trace.access, trace.index) = ("index \(chosen.index.name)", chosen.index.name)
    } else if let keys {
      source = .keys(keys, next: 0)
      trace.access = keys.count == 1 ? "1 partition by its key" : "\(keys.count) partitions by key"
      trace.isPartial = !keys.isEmpty
    } else {
      let range = plan.restrictions.scannedRange
      let scanner = try partitionReader.cursor(table.id, range) {
        CellRead(
          table: table.id, scope: .tokens(prefix: KeyRange.rowsPrefix), ranges: [range],
          rowLimit: plan.nearest == nil ? plan.limit : .max)
      }
      source = .scan(scanner, lastPrefix: nil)
      trace.access =
        plan.restrictions.token == nil ? ReadTrace.fullScan : "partitions by their tokens"
      trace.isPartial = true
    }
    if case .scan = source, limitPerPartition == .max, !plan.restrictions.hasClusteringRestrictions
    {
      wholeScanRange = plan.restrictions.scannedRange
    }
    if let state {
      try resume(after: state)
      if trace.access == ReadTrace.fullScan { trace.access = "a scan that continues the last page" }
    }
  }

  /// The number of rows in the current partition that passed the filter.
  var partitionResultCount: Int { current?.resultCount ?? 0 }

  private func resume(after state: PagingState) throws(EngineError) {
    let resumption = try Resumption(state, of: plan.table, isReversed: plan.isReversed)
    self.resumption = resumption
    resultCount = state.count
    switch source {
    case .keys(let keys, _):
      guard let next = keys.firstIndex(where: { $0.prefix == resumption.partition }) else {
        throw .invalidPagingState()
      }
      source = .keys(keys, next: next)
    case .index(let reader): reader.start(at: resumption)
    case .virtual(let rows, _):
      let next = rows.firstIndex {
        resumption.isUnread($0.sortKey(in: plan.table))
      }
      source = .virtual(rows, next: next ?? rows.count)
    case .scan: wholeScanRange?.lower = StorageKey.successor(of: state.lastKey)
    case .done: break
    }
  }

  /// Returns the next row; nil at the end.
  func next() throws(EngineError) -> RowView? {
    if limitsRows, resultCount >= plan.limit { finish() }
    while true {
      try checkInterrupt()
      if case .virtual = source { return try nextVirtual() }
      guard current != nil else {
        guard try enterNextPartition() else {
          if case .scan = source { trace.isPartial = false }
          try checkTombstones(upTo: nil)
          finish()
          return nil
        }
        continue
      }
      if let view = try nextInPartition() {
        resultCount += 1
        try countTowardPage(view)
        if let watchedTree {
          watchedTree.reporter?.noteRead(
            of: view, tables: current?.cursor.iterator?.tableNumbers ?? [], in: watchedTree)
        }
        return view
      }
      if !isWholeScan, partitionResultCount < limitPerPartition { try checkTombstones(upTo: nil) }
      leavePartition()
    }
  }

  /// Checks the tombstones if a page or a limit ends with this row.
  private func countTowardPage(_ view: RowView) throws(EngineError) {
    tombstones?.rowCount += 1
    let isFull = tombstones?.rowCount == tombstones?.pageSize
    if isFull { tombstones?.rowCount = 0 }
    let isLast = limitsRows && resultCount >= plan.limit
    guard isFull || isLast || partitionResultCount >= limitPerPartition else { return }
    let partition = view.partition.prefix
    let key =
      view.row.map { plan.table.rowPrefix(in: partition, clustering: $0.clustering) } ?? partition
    try checkTombstones(upTo: plan.isReversed ? key : StorageKey.successor(of: key))
  }

  private func checkTombstones(upTo end: [UInt8]?) throws(EngineError) {
    if let range = wholeScanRange, case .scan(let scanner, _) = source {
      try tombstones?.check(scanner, [range], upTo: end, plan, trace, now: now)
    } else if let current {
      try tombstones?.check(current.cursor, current.ranges, upTo: end, plan, trace, now: now)
    }
  }

  /// Also lets the clients of other families run during a long scan.
  private func checkInterrupt() throws(EngineError) {
    let budget = partitionReader.budget
    if budget.interrupt.isPauseRequested { budget.scheduler?.pause() }
    if budget.interrupt.isSet { throw .interrupted() }
  }

  /// A driver's page can end in the middle of a slice.
  deinit {
    if let now = current, !now.isShared { noteSlice(now.cursor, rowCount: now.rowCount) }
    if case .scan(let scanner, _) = source { noteSlice(scanner, rowCount: trace.rowCount) }
  }

  private func noteSlice(_ cursor: CellCursor, rowCount: Int) {
    guard let iterator = cursor.iterator else { return }
    let rangeCount = cursor.rangeTombstoneCount ?? iterator.rangeTombstoneCount()
    partitionReader.store.trees[plan.table.id]?.metrics.noteSlice(
      rowCount: rowCount,
      tombstoneCount: iterator.counters.tombstonesSteppedOver + rangeCount, now: now)
  }

  private func leavePartition() {
    if let now = current, !now.isShared {
      trace.add(now.cursor)
      noteSlice(now.cursor, rowCount: now.rowCount)
    }
    previous = current.map { ($0.key.bytes, $0.resultCount) }
    current = nil
  }

  /// Ends the read and adds the counters of any open cursors to the trace.
  func finish() {
    leavePartition()
    if case .scan(let scanner, _) = source {
      trace.add(scanner)
      noteSlice(scanner, rowCount: trace.rowCount)
    }
    if case .index(let reader) = source { trace.add(reader.cursor) }
    source = .done
    if let watchedTree {
      watchedTree.reporter?.noteRead(ofTables: trace.tableNumbers.sorted(), in: watchedTree)
    }
  }

  private var limitPerPartition: Int {
    plan.rowLimitPerPartition
  }

  private func nextInPartition() throws(EngineError) -> RowView? {
    while let now = current, now.resultCount < limitPerPartition {
      try checkInterrupt()
      guard let row = try now.reader.next() else { return try staticOnlyRow() }
      current?.rowCount += 1
      trace.rowCount += 1
      if try take(row, of: now) {
        current?.resultCount += 1
        return RowView(
          table: plan.table, partition: now.key, staticRow: now.staticRow, row: row)
      }
      trace.filteredCount += 1
    }
    return nil
  }

  private func take(_ row: Row, of current: CurrentPartition) throws(EngineError) -> Bool {
    let view = RowView(
      table: plan.table, partition: current.key, staticRow: current.staticRow, row: row)
    return plan.filter.passes(view)
  }

  /// A partition without rows still returns its static columns, unless the query restricts
  /// clustering or regular columns.
  private func staticOnlyRow() throws(EngineError) -> RowView? {
    guard let now = current, now.rowCount == 0, now.resultCount == 0, let row = now.staticRow,
      !plan.restrictions.hasClusteringRestrictions, !plan.restrictions.hasRegularRestrictions
    else { return nil }
    current?.resultCount += 1
    let view = RowView(table: plan.table, partition: now.key, staticRow: row, row: nil)
    return plan.filter.passes(view) ? view : nil
  }

  // MARK: - Partitions

  private func enterNextPartition() throws(EngineError) -> Bool {
    switch source {
    case .keys(let keys, let next):
      guard next < keys.count else { return false }
      source = .keys(keys, next: next + 1)
      trace.isPartial = next + 1 < keys.count
      try enter(keys[next], nil, ranges: try plan.restrictions.rowRanges(in: keys[next].prefix))
      return true
    case .scan(let scanner, let last):
      guard let key = try nextKey(scanner, after: last) else { return false }
      source = .scan(scanner, lastPrefix: key.prefix)
      try enter(key, scanner, ranges: try plan.restrictions.rowRanges(in: key.prefix))
      return true
    case .index(let reader):
      while let hit = try reader.next() {
        try checkInterrupt()
        guard plan.restrictions.allows(hit.partition) else { continue }
        let allowed = try plan.restrictions.rowRanges(in: hit.partition.prefix)
        let ranges = KeyRange.intersection([hit.rows], allowed)
        guard !ranges.isEmpty else { continue }
        try enter(hit.partition, nil, ranges: ranges)
        return true
      }
      return false
    case .virtual, .done: return false
    }
  }

  private func nextKey(
    _ scanner: CellCursor, after last: [UInt8]?
  ) throws(EngineError) -> PartitionKey? {
    if let last {
      try scanner.seek(to: StorageKey.successor(of: last))
    } else {
      try scanner.seek(to: resumption?.partition ?? [])
    }
    guard scanner.isValid else { return nil }
    let stored = scanner.key
    var offset = 1
    guard
      let key = PartitionKey(
        stored: stored, columnCount: plan.table.partitionCount, at: &offset)
    else { throw .damagedKey(of: plan.table) }
    return key
  }

  /// - Parameter scanner: the scan's cursor to continue with; nil to open a cursor for this
  ///   partition.
  private func enter(
    _ key: PartitionKey, _ scanner: CellCursor?, ranges: [KeyRange]
  ) throws(EngineError) {
    let prefix = key.prefix
    trace.partitionCount += 1
    if scanner == nil { trace.lastPartition = prefix }
    let cursor: CellCursor
    if let scanner {
      cursor = scanner
    } else {
      cursor = try partitionReader.partitionCursor(
        plan.table, prefix, rows: ranges, limit: plan.limit)
    }
    let staticRow = try partitionReader.staticRow(of: plan.table, in: prefix, cursor, now: now)
    if resumption?.partition != prefix { resumption = nil }
    let rest = resumption.map {
      $0.isPartitionExhausted ? [] : KeyRange.intersection(ranges, [$0.remainingRange])
    }
    let reader = RowReader(
      plan.table, cursor, partition: prefix, ranges: rest ?? ranges, isReversed: plan.isReversed,
      now: now)
    current = CurrentPartition(
      key: key, staticRow: staticRow, cursor: cursor, isShared: scanner != nil, reader: reader,
      ranges: rest ?? ranges)
    if !isWholeScan { tombstones?.restart(keepsCursor: scanner != nil) }
    // A resumed partition has already returned a row, so it must not return a static-only row.
    current?.rowCount = resumption == nil ? 0 : 1
    let carried = previous?.key == key.bytes ? previous?.resultCount : nil
    current?.resultCount = carried ?? resumption?.state.countInPartition ?? 0
  }

  private func nextVirtual() throws(EngineError) -> RowView? {
    guard case .virtual(let rows, var next) = source else { return nil }
    while next < rows.count {
      let view = rows[next].view(in: plan.table)
      next += 1
      source = .virtual(rows, next: next)
      trace.rowCount += 1
      if plan.selects(view) {
        resultCount += 1
        return view
      }
    }
    return nil
  }
}
