import EngineAPI

/// Hash aggregation: emits one group per combination of key values, in order of first appearance.
enum Grouping {
  struct Key {
    var slot: Int
    var evaluate: Evaluator
    /// The key's source in a match batch, if it can be read from one.
    var part: BatchPart?
  }

  static func stage(keys: [Key], functions: [(slot: Int, function: Aggregation)]) -> Stage {
    { next in
      let groups = Groups(keys, functions.map(\.function))
      let takesBatches =
        keys.allSatisfy { $0.part != nil } && functions.allSatisfy(\.function.takesBatches)
      return Flow(
        push: { (frame) throws(EngineError) in
          try groups.add(frame)
          return true
        },
        finish: { (frame) throws(EngineError) in
          for groupIndex in 0..<groups.count {
            for (index, key) in keys.enumerated() {
              frame.slots[key.slot] = groups.table[groupIndex, index]
            }
            for (index, function) in functions.enumerated() {
              frame.slots[function.slot] = try function.function.result(
                of: groups.states[groupIndex * functions.count + index])
            }
            guard try next.push(frame) else { break }
          }
          try next.finish(frame)
        },
        takeBatch: takesBatches
          ? { (batch, frame) throws(EngineError) in
            try groups.add(batch, frame)
            return true
          } : nil,
        restart: next.restart.map { restart in
          {
            groups.reset()
            restart()
          }
        })
    }
  }
}

/// The groups seen so far, with the aggregate states of each.
private final class Groups {
  private let keys: [Grouping.Key]
  private let functions: [Aggregation]
  private(set) var table: ValueTable
  private(set) var states: ContiguousArray<Aggregation.State> = []
  private let empty: [Aggregation.State]
  private let row: RowKey
  private var cells: ContiguousArray<StoredValue>
  private var fetched = FetchedValues()

  var count: Int { keys.isEmpty ? 1 : table.count }

  init(_ keys: [Grouping.Key], _ functions: [Aggregation]) {
    self.keys = keys
    self.functions = functions
    table = ValueTable(columnCount: keys.count)
    row = RowKey(count: keys.count)
    cells = ContiguousArray(repeating: .null, count: max(1, keys.count))
    empty = functions.map { _ in Aggregation.State() }
    // Without grouping keys there is exactly one group, even for empty input.
    if keys.isEmpty { states += empty }
  }

  func reset() {
    if !keys.isEmpty { table = ValueTable(columnCount: keys.count) }
    states = keys.isEmpty ? ContiguousArray(empty) : []
  }

  private func open(_ groupIndex: Int, _ context: QueryContext) throws(EngineError) {
    states += empty
    let stateSizeBytes = MemoryLayout<Aggregation.State>.stride * functions.count
    try context.grow(tableOf: groupIndex + 1, rowSizeBytes: 32 + 24 * keys.count + stateSizeBytes)
  }

  func add(_ frame: Frame) throws(EngineError) {
    var groupIndex = 0
    if !keys.isEmpty {
      let found = try row.insert(into: table) { (index) throws(EngineError) in
        let value = try frame.context.admit(try keys[index].evaluate(frame))
        frame.slots[keys[index].slot] = value
        return value
      }
      groupIndex = found.index
      if found.isNew { try open(groupIndex, frame.context) }
    }
    for index in functions.indices {
      try functions[index].add(frame, to: &states[groupIndex * functions.count + index])
    }
  }

  /// Adds a batch of rows, reading keys and arguments directly from the store.
  func add(_ batch: MatchBatch, _ frame: Frame) throws(EngineError) {
    let store = frame.store
    let keyColumns = keys.map { $0.part?.column(in: batch) }
    let columns = functions.map { $0.part?.column(in: batch) }
    guard keyColumns.allSatisfy({ $0 != nil }),
      zip(functions, columns).allSatisfy({ $0.part == nil || $1 != nil })
    else {
      // Fall back to single rows, because a variable from an earlier clause exists only in the
      // frame.
      for row in 0..<batch.count {
        batch.load(row, into: frame)
        try add(frame)
      }
      return
    }
    if keys.isEmpty, functions.allSatisfy({ $0.part == nil }) {
      for index in functions.indices { states[index].count += Int64(batch.count) }
      return
    }
    fetched.fetch(keyColumns + columns, batch, store)
    for row in 0..<batch.count {
      var groupIndex = 0
      if !keys.isEmpty {
        for index in keyColumns.indices { cells[index] = fetched[index, row] }
        let found = cells.withUnsafeBufferPointer { cells in
          cells.baseAddress.map { table.insert($0) } ?? (index: 0, isNew: false)
        }
        groupIndex = found.index
        if found.isNew { try open(groupIndex, frame.context) }
      }
      for index in functions.indices {
        let state = groupIndex * functions.count + index
        if columns[index] == nil {
          states[state].count += 1
        } else {
          try functions[index].add(
            fetched[keyColumns.count + index, row], frame.context, to: &states[state])
        }
      }
    }
  }
}

/// The property values of a batch, prefetched by column.
///
/// Properties are scattered in memory. Loading them in a tight loop with no dependent work lets the
/// CPU overlap the cache misses.
private struct FetchedValues: ~Copyable {
  private var values: UnsafeMutablePointer<StoredValue>?
  private var capacity = 0
  private var rowCount = 0

  deinit { values?.deallocate() }

  subscript(column: Int, row: Int) -> StoredValue {
    @inline(__always) get { values.map { $0[column * rowCount + row] } ?? .null }
  }

  /// - Parameter columns: a nil entry is a column that is not needed.
  mutating func fetch(_ columns: [BatchColumn?], _ batch: MatchBatch, _ store: GraphStore) {
    rowCount = batch.count
    if capacity < columns.count * rowCount {
      values?.deallocate()
      capacity = columns.count * batch.limit
      values = .allocate(capacity: capacity)
    }
    guard let values else { return }
    for (index, column) in columns.enumerated() {
      guard let column else { continue }
      let target = values + index * rowCount
      for row in 0..<rowCount { target[row] = column.value(at: row, store) }
    }
  }
}
