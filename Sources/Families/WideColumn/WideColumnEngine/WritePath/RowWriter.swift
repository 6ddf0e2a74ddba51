import EngineAPI

/// Converts the column changes of statements to the cells of a mutation.
struct RowWriter {
  private let partitionReader: PartitionReader
  private let clock: WriteClock
  private(set) var mutation = Mutation()
  /// The counters that this mutation has already changed, by table ID and cell key.
  private var counters: [UInt32: [[UInt8]: (value: Int64, changeIndex: Int)]] = [:]
  /// The current row, including the statement's changes so far; nil if no change needs to read it.
  private var currentRow: Row?
  /// The clustering values of the row being written; empty for the static row.
  private var clustering: [[UInt8]] = []

  /// A counter's tombstone hides all increments, even later ones (CASSANDRA-7346). A compaction
  /// would never purge a tombstone with the highest possible timestamp.
  private static let counterTombstoneTimestamp = Int64.max - 1
  /// A cap on clients' timestamps, which leaves room for later increments.
  private static let counterTimestampMax = Int64.max / 2
  /// The mutation size at which the memory budget is checked next.
  private var nextPollBytes = StatementBudget.batchSizeBytes

  init(_ partitionReader: PartitionReader, _ clock: WriteClock) {
    self.partitionReader = partitionReader
    self.clock = clock
  }

  /// - Throws: if the statement is canceled, or there is no memory to log and apply the mutation.
  private mutating func poll() throws(EngineError) {
    if partitionReader.budget.interrupt.isSet { throw .interrupted() }
    guard mutation.sizeBytes >= nextPollBytes else { return }
    nextPollBytes = mutation.sizeBytes + StatementBudget.batchSizeBytes
    try partitionReader.budget.checkLimits(taking: 4 * mutation.sizeBytes)
  }

  /// Adds a statement's changes to one partition to the mutation.
  mutating func write(
    _ plan: ModificationPlan, to partition: PartitionKey, at time: WriteTime
  ) throws(EngineError) {
    try poll()
    let prefix = partition.prefix
    let staticChanges = plan.changes.filter { plan.table.columns[$0.slot].isStatic }
    if !staticChanges.isEmpty {
      let row = StorageKey.staticRow(in: prefix)
      clustering = []
      let present = try readRowIfNeeded(staticChanges, [], plan.table) { () throws(EngineError) in
        try partitionReader.staticRow(of: plan.table, in: prefix, now: time.nowMilliseconds)
      }
      try write(staticChanges, in: row, present, plan.table, at: time)
    }
    if plan.kind == .delete, plan.changes.isEmpty {
      try deleteRows(plan, prefix, at: time)
    } else if plan.changesRegular {
      try writeRows(plan, prefix, at: time)
    }
  }

  /// Reads the current row if any change depends on it; nil otherwise.
  private func readRowIfNeeded(
    _ changes: [SlotChange], _ clustering: [[UInt8]], _ table: TableSchema,
    _ read: () throws(EngineError) -> Row?
  ) throws(EngineError) -> Row? {
    let isNeeded = changes.contains { change in
      // In a cluster, the replica that leads the write adds the increment to its own shard.
      if case .increment = change.change { return partitionReader.isLocal }
      return change.change.readsList
    }
    guard isNeeded else { return nil }
    return try read() ?? Row(clustering: clustering, table: table)
  }

  private mutating func write(
    _ changes: [SlotChange], in row: [UInt8], _ present: Row?, _ table: TableSchema,
    at time: WriteTime
  ) throws(EngineError) {
    self.currentRow = present
    for change in changes { try write(change, in: row, table, at: time) }
    self.currentRow = nil
  }

  private mutating func writeRows(
    _ plan: ModificationPlan, _ prefix: [UInt8], at time: WriteTime
  ) throws(EngineError) {
    let table = plan.table
    let changes = plan.changes.filter { !table.columns[$0.slot].isStatic }
    let keys = try plan.restrictions.clusteringKeys()
    var seen: Set<[UInt8]> = []
    for clustering in keys {
      try poll()
      let row = table.rowPrefix(in: prefix, clustering: clustering)
      // An IN list can repeat a row, and appends and increments are not idempotent.
      guard keys.count == 1 || seen.insert(row).inserted else { continue }
      self.clustering = clustering
      if plan.writesMarker {
        put(StorageKey.column(StorageKey.markerID, in: row), [], table, at: time)
      }
      let present = try readRowIfNeeded(changes, clustering, table) { () throws(EngineError) in
        try partitionReader.row(
          of: table, in: prefix, clustering: clustering, now: time.nowMilliseconds)
      }
      try write(changes, in: row, present, table, at: time)
    }
  }

  private mutating func deleteRows(
    _ plan: ModificationPlan, _ prefix: [UInt8], at time: WriteTime
  ) throws(EngineError) {
    if plan.restrictions.clustering.isEmpty {
      delete(KeyRange(prefix: prefix), in: plan.table, at: time)
      return
    }
    for range in try plan.restrictions.rowRanges(in: prefix, joinsNeighbors: false) {
      try poll()
      delete(range, in: plan.table, at: time)
    }
  }

  private mutating func delete(_ range: KeyRange, in table: TableSchema, at time: WriteTime) {
    mutation.add(
      .delete(range, timestamp: time.timestamp, atMilliseconds: time.nowMilliseconds),
      to: table.id)
  }

  // MARK: - Columns

  private mutating func write(
    _ change: SlotChange, in row: [UInt8], _ table: TableSchema, at time: WriteTime
  ) throws(EngineError) {
    let column = table.columns[change.slot]
    let key = StorageKey.column(column.id, in: row)
    switch change.change {
    case .none: break
    case .delete where column.type == .counter:
      var time = time
      time.timestamp = Self.counterTombstoneTimestamp
      put(key, nil, table, at: time)
    case .delete where !column.type.isMultiCell: put(key, nil, table, at: time)
    case .delete:
      delete(KeyRange(prefix: key), in: table, at: time)
      currentRow?.columns[change.slot - table.firstValueSlot] = .absent
    case .set(let value) where !column.type.isMultiCell:
      put(key, value, table, at: time)
    case .set(let value):
      var before = time
      before.timestamp = max(time.timestamp, .min + 1) - 1
      delete(KeyRange(prefix: key), in: table, at: before)
      currentRow?.columns[change.slot - table.firstValueSlot] = .absent
      if let value { putParts(of: value, key, column, table, at: time, isPrepending: false) }
    case .addParts(let value):
      putParts(of: value, key, column, table, at: time, isPrepending: false)
    case .prependElements(let value):
      putParts(of: value, key, column, table, at: time, isPrepending: true)
    case .removeParts(let paths):
      guard let type = CellPath.keyType(of: column.type) else { return }
      for path in paths { put(key + CellPath.element(path, of: type), nil, table, at: time) }
    case .setEntry(let entry, let value):
      guard let type = CellPath.keyType(of: column.type) else { return }
      let path = CellPath.element(entry, of: type)
      put(key + path, value, table, at: time, element: (entry, column.type))
    case .setField(let index, let value):
      put(key + CellPath.field(index), value, table, at: time)
    case .removeElements(let values):
      for element in elements(change.slot, table) where values.contains(element.cell.value) {
        putElement(element.path, nil, key, column, table, at: time)
      }
    case .setIndex(let index, let value):
      let path = try path(at: index, elements(change.slot, table), isDeletion: false)
      putElement(path, value, key, column, table, at: time)
    case .removeIndex(let index):
      let path = try path(at: index, elements(change.slot, table), isDeletion: true)
      putElement(path, nil, key, column, table, at: time)
    case .increment(let amount):
      let present = currentRow?.contents(ofSlot: change.slot, in: table).parts.first?.cell
      incrementCounter(amount, key, present, table, at: time)
    }
  }

  /// Writes a cell, or a tombstone if `value` is nil.
  private mutating func put(
    _ key: [UInt8], _ value: [UInt8]?, _ table: TableSchema, at time: WriteTime,
    element: (key: [UInt8], column: CQLType)? = nil
  ) {
    guard let value else {
      mutation.put(
        key, Cell.tombstone(timestamp: time.timestamp, at: time.nowMilliseconds), in: table.id)
      return
    }
    let cell = Cell(
      timestamp: time.timestamp, expiry: time.expiry, value: value,
      exactKey: table.exactKey(clustering, element: element))
    mutation.put(key, cell.stored, in: table.id)
  }

  private mutating func putParts(
    of value: [UInt8], _ key: [UInt8], _ column: ColumnSchema, _ table: TableSchema,
    at time: WriteTime, isPrepending: Bool
  ) {
    var stamp = ListStamp(microseconds: 0, isPrepending: isPrepending)
    if case .list = column.type { stamp.microseconds = clock.nextListStamp() }
    for part in CellPath.parts(of: value, column.type, stamp: stamp) {
      if let element = part.key {
        put(key + part.path, part.value, table, at: time, element: (element, column.type))
      } else {
        putElement(part.path, part.value, key, column, table, at: time)
      }
    }
  }

  /// Writes an element of a list or user type, which later changes in the same statement can see.
  private mutating func putElement(
    _ path: [UInt8], _ value: [UInt8]?, _ key: [UInt8], _ column: ColumnSchema,
    _ table: TableSchema, at time: WriteTime
  ) {
    put(key + path, value, table, at: time)
    guard currentRow != nil, let slot = table.slot(of: column.name) else { return }
    var elements = elements(slot, table)
    let index = elements.firstIndex { !$0.path.lexicographicallyPrecedes(path) } ?? elements.count
    let isThere = index < elements.count && elements[index].path == path
    if let value {
      let cell = Cell(timestamp: time.timestamp, expiry: time.expiry, value: value)
      if !isThere {
        elements.insert(.init(path: path, cell: cell), at: index)
      } else if elements[index].cell.stored.lexicographicallyPrecedes(cell.stored) {
        elements[index].cell = cell
      }
    } else if isThere {
      elements.remove(at: index)
    }
    currentRow?.columns[slot - table.firstValueSlot] = .elements(elements)
  }

  private func elements(_ slot: Int, _ table: TableSchema) -> [ColumnContents.Element] {
    guard case .elements(let elements) = currentRow?.contents(ofSlot: slot, in: table) else {
      return []
    }
    return elements
  }

  private func path(
    at index: Int, _ elements: [ColumnContents.Element], isDeletion: Bool
  ) throws(EngineError) -> [UInt8] {
    guard !elements.isEmpty else {
      throw .invalidRequest(
        "Attempted to \(isDeletion ? "delete an element from" : "set an element on") a list which "
          + "is null")
    }
    guard elements.indices.contains(index) else {
      throw .invalidRequest(
        "List index \(index) out of bound, list has size \(elements.count)")
    }
    return elements[index].path
  }

  /// A standalone node stores a counter's total. A coordinator sends only the increment.
  ///
  /// The new total must supersede the old one, so it is newer even if the client's timestamp is
  /// not, and a mutation has only one cell per counter.
  private mutating func incrementCounter(
    _ amount: Int64, _ key: [UInt8], _ present: Cell?, _ table: TableSchema,
    at time: WriteTime
  ) {
    let stored = present.map { $0.value.reduce(UInt64(0)) { $0 << 8 | UInt64($1) } } ?? 0
    let earlier = counters[table.id]?[key]
    let sum = (earlier?.value ?? Int64(bitPattern: stored)) &+ amount
    var timestamp = min(time.timestamp, Self.counterTimestampMax)
    if let present, present.timestamp >= timestamp {
      timestamp = min(present.timestamp, .max - 1) + 1
      clock.observe(timestamp, nowMilliseconds: time.nowMilliseconds)
    }
    let cell = Cell(
      timestamp: timestamp, value: BigEndian.bytes(sum), exactKey: table.exactKey(clustering))
    let index = mutation.add(
      .put(key: key, cell: cell.stored), to: table.id, replacing: earlier?.changeIndex)
    counters[table.id, default: [:]][key] = (sum, index)
  }
}

extension Restrictions {
  /// The clustering keys of the rows that the WHERE clause lists.
  func clusteringKeys() throws(EngineError) -> [[[UInt8]]] {
    var rows: [[[UInt8]]] = [[]]
    for restriction in clustering.all {
      let alternatives: [[[UInt8]?]]
      switch restriction.kind {
      case .equal(let values): alternatives = [values]
      case .oneOf(let all): alternatives = all
      case .slice, .contains, .isNotNull: return []
      }
      var checked: [[[UInt8]]] = []
      for values in alternatives {
        var row: [[UInt8]] = []
        for (value, slot) in zip(values, restriction.slots) {
          guard let value else {
            throw .invalidRequest(
              "Invalid null value in condition for column \(table.columns[slot].name)")
          }
          try ClusteringKey.check(value)
          row.append(value)
        }
        checked.append(row)
      }
      if checked.count > 1 {
        try Self.checkProduct(rows.map(\.sizeBytes), checked.map(\.sizeBytes))
      }
      rows = rows.flatMap { row in checked.map { row + $0 } }
    }
    return rows
  }
}
