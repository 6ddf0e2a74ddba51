import EngineAPI

/// The result of a SELECT, computed lazily as rows are fetched.
final class SelectRows: RowSource {
  /// The maximum number of rows in a batch.
  static let batchRowCount = 1000
  /// A batch of large rows ends earlier.
  private static let batchSizeBytes = 4 << 20
  /// The maximum number of rows from several partitions that can be sorted in memory.
  static let sortedRowCountMax = 1_000_000

  let columns: [Column]
  let tag: String? = nil
  private let plan: SelectPlan
  private let producer: RowProducer
  private let context: EvaluationContext
  let trace: ReadTrace
  private var stage: Stage
  private var prefetched: Result<RowBatch?, EngineError>?
  /// A lookahead row that belongs to the next group.
  private var pending: RowView?
  private var groupCount = 0
  private var groupsInPartition = 0
  private var groupPartition: [UInt8]?
  /// The last stored row that contributed to a result row.
  private var last: RowView?

  private enum Stage {
    case rows
    case groups
    /// All rows must be read before the first is returned.
    case unsorted
    case sorted([[[UInt8]?]], next: Int)
    case done
  }

  /// - Parameter state: the paging state of the previous page, which the producer also received.
  init(
    _ plan: SelectPlan, _ producer: RowProducer, context: EvaluationContext, trace: ReadTrace,
    after state: PagingState? = nil
  ) {
    self.plan = plan
    self.producer = producer
    self.context = context
    self.trace = trace
    columns = plan.selection.outputs.map { Column($0.name, $0.type) }
    stage = plan.isGrouped || plan.selection.isAggregate ? .groups : .rows
    if plan.nearest != nil || !plan.sorting.isEmpty && !plan.isWholeAggregate { stage = .unsorted }
    guard let state else { return }
    (groupCount, groupsInPartition) = (state.count, state.countInPartition)
    var offset = 1
    groupPartition =
      PartitionKey(stored: state.lastKey, columnCount: plan.table.partitionCount, at: &offset)?
      .bytes
  }

  /// The paging state for resuming after the last returned row; nil before the first row.
  var state: PagingState? {
    guard let last else { return nil }
    let partition = last.partition.prefix
    let rowKey =
      plan.isDistinct
      ? partition
      : last.row.map { plan.table.rowPrefix(in: partition, clustering: $0.clustering) }
    let isGrouped = plan.isGrouped || plan.selection.isAggregate
    return PagingState(
      count: isGrouped ? groupCount : producer.resultCount,
      countInPartition: isGrouped ? groupsInPartition : producer.partitionResultCount,
      lastKey: rowKey ?? partition)
  }

  var notices: [Notice] { (producer.tombstones?.warnings ?? []).map { .warning($0) } }

  /// Whether a full page gets a paging state even if no row follows. Cassandra does not read ahead.
  var pagesWithoutLookahead: Bool {
    if case .rows = stage { producer.resultCount < plan.limit } else { false }
  }

  /// Reads the first batch now, because the prompt shows ``notices`` before it fetches any rows.
  func prefetch() { prefetched = Result { () throws(EngineError) in try readBatch() } }

  func nextBatch() throws(EngineError) -> RowBatch? {
    do throws(EngineError) {
      if let first = prefetched.take() { return try first.get() }
      return try readBatch()
    } catch {
      trace.failure = error
      throw error
    }
  }

  private func readBatch() throws(EngineError) -> RowBatch? {
    var batch = RowBatch(columnCount: columns.count)
    var sizeBytes = 0
    while batch.rowCount < Self.batchRowCount, sizeBytes < Self.batchSizeBytes,
      let row = try nextRow()
    {
      trace.resultCount += 1
      for (value, output) in zip(row, plan.selection.outputs) {
        sizeBytes += value?.count ?? 0
        batch.append(value.map { output.type.cellText($0) })
      }
      if columns.isEmpty { batch.appendEmptyRow() }
    }
    return batch.rowCount > 0 ? batch : nil
  }

  /// Returns the values of the next result row.
  func nextRow() throws(EngineError) -> [[UInt8]?]? {
    switch stage {
    case .unsorted:
      stage = .sorted(try sortedRows(), next: 0)
      return try nextRow()
    case .rows:
      guard let view = try producer.next() else {
        stage = .done
        return nil
      }
      last = view
      return try plan.selection.row(from: input(of: view), context: context)
    case .groups:
      guard groupCount < plan.limit else {
        producer.finish()
        return nil
      }
      return try nextGroup()?.row
    case .sorted(let rows, let next):
      guard next < min(rows.count, plan.limit) else { return nil }
      stage = .sorted(rows, next: next + 1)
      return rows[next]
    case .done: return nil
    }
  }

  private func input(of view: RowView) -> SelectionPlan.Input {
    var input = SelectionPlan.Input(values: [])
    input.values.reserveCapacity(plan.fetchedSlots.count)
    for slot in plan.fetchedSlots {
      input.values.append(view.value(ofSlot: slot))
      guard plan.selection.needsTimestamps || plan.selection.needsTimesToLive else { continue }
      let contents = view.contents(ofSlot: slot)
      input.timestamps.append(contents.timestamp)
      input.timesToLive.append(
        contents.expiry?.remainingSeconds(at: context.nowMilliseconds))
    }
    return input
  }

  // MARK: - Sorting

  /// The next row or group, with the stored row whose columns sort it.
  private func nextUnsorted() throws(EngineError) -> (first: RowView?, row: [[UInt8]?])? {
    if plan.isGrouped { return try nextGroup() }
    guard let view = try producer.next() else { return nil }
    return (view, try plan.selection.row(from: input(of: view), context: context))
  }

  /// The nearest neighbors, or the rows of all listed partitions in the order of ORDER BY.
  private func sortedRows() throws(EngineError) -> [[[UInt8]?]] {
    if let nearest = plan.nearest {
      return try nearest.rows(from: producer, limit: plan.limit).map { (view) throws(EngineError) in
        try plan.selection.row(from: input(of: view), context: context)
      }
    }
    var rows: [(keys: [[UInt8]?], row: [[UInt8]?])] = []
    while let (first, row) = try nextUnsorted() {
      guard rows.count < Self.sortedRowCountMax else {
        throw .invalidRequest("Too many rows to be sorted: \(Self.sortedRowCountMax)")
      }
      try context.budget?.checkLimits(taking: 4096)
      rows.append((plan.sorting.map { first?.value(ofSlot: $0.slot) }, row))
    }
    let orderings = plan.sorting.map { ($0.isDescending, plan.table.columns[$0.slot].type) }
    let order = rows.indices.sorted { a, b in
      for (index, (isDescending, type)) in orderings.enumerated() {
        let result = Self.compare(rows[a].keys[index], rows[b].keys[index], type)
        if result != 0 { return isDescending ? result > 0 : result < 0 }
      }
      return a < b
    }
    return order.map { rows[$0].row }
  }

  private static func compare(_ a: [UInt8]?, _ b: [UInt8]?, _ type: CQLType) -> Int {
    switch (a, b) {
    case (nil, nil): 0
    case (nil, _): -1
    case (_, nil): 1
    case (let a?, let b?): type.compare(a, b)
    }
  }

  // MARK: - Groups

  private func nextGroup() throws(EngineError) -> (first: RowView?, row: [[UInt8]?])? {
    while true {
      guard let first = try nextView() else { return try lastGroup().map { (nil, $0) } }
      var group = plan.selection.makeGroup()
      try group.add(input(of: first), context: context)
      last = first
      while let view = try producer.next() {
        guard isSameGroup(first, view) else {
          pending = view
          break
        }
        try group.add(input(of: view), context: context)
        last = view
      }
      guard isWithinPartitionLimit(first) else { continue }
      groupCount += 1
      if plan.isWholeAggregate { stage = .done }
      return (first, try group.row(context: context))
    }
  }

  private func nextView() throws(EngineError) -> RowView? {
    guard let waiting = pending else { return try producer.next() }
    pending = nil
    return waiting
  }

  /// An aggregate over zero rows still returns one row.
  private func lastGroup() throws(EngineError) -> [[UInt8]?]? {
    stage = .done
    guard plan.isWholeAggregate, groupCount == 0 else { return nil }
    return try plan.selection.makeGroup().row(context: context)
  }

  private func isSameGroup(_ a: RowView, _ b: RowView) -> Bool {
    guard let count = plan.groupedClusteringCount else { return true }
    guard a.partition.bytes == b.partition.bytes else { return false }
    return (0..<count).allSatisfy { index in
      let slot = plan.table.partitionCount + index
      let type = plan.table.columns[slot].type
      return Self.compare(a.value(ofSlot: slot), b.value(ofSlot: slot), type) == 0
    }
  }

  private func isWithinPartitionLimit(_ first: RowView) -> Bool {
    guard plan.isGrouped else { return true }
    if groupPartition != first.partition.bytes {
      groupPartition = first.partition.bytes
      groupsInPartition = 0
    }
    groupsInPartition += 1
    return groupsInPartition <= plan.limitPerPartition
  }
}

extension Column {
  init(_ name: String, _ type: CQLType) {
    let kind: Kind =
      switch type {
      case .tinyint, .smallint, .int, .bigint, .counter, .varint, .decimal, .float, .double:
        .number
      case .boolean: .boolean
      case .list, .set, .map, .tuple, .user, .vector: .json
      default: .quoted
      }
    self.init(name, type: type.name, kind: kind, shape: kind == .json ? type.shape : nil)
  }
}

extension CQLType {
  /// How to format this type's JSON representation as a CQL literal.
  fileprivate var shape: LiteralShape {
    switch self {
    case .ascii, .text, .inet, .date, .time, .timestamp: .quoted
    case .list(let element, _), .vector(let element, _):
      .elements(opening: "[", element.shape, closing: "]")
    case .set(let element, _): .elements(opening: "{", element.shape, closing: "}")
    case .map(let key, let value, _): .entries(key: key.shape, value: value.shape)
    case .tuple(let fields): .fields(fields.map(\.shape))
    case .user(let type):
      .members(type.fields.map { .init(Self.quotedIfNeeded($0.name), $0.type.shape) })
    default: .plain
    }
  }

  /// Formats a value as a result cell.
  func cellText(_ value: [UInt8]) -> [UInt8] {
    // JSON cannot represent NaN or infinity, but CQL can.
    if self == .double || self == .float, let text = scalarText(value) { return Array(text.utf8) }
    var output: [UInt8] = []
    json(value).write(to: &output, spaced: true)
    return output
  }
}
