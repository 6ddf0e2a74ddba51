import EngineAPI

/// Joins a stream, first with another stream and then with tables.
struct StreamJoiner {
  struct Joined {
    var row: [QueryValue]
    var time: Int64
  }

  private struct TaskState {
    var left = StreamWindow()
    var right = StreamWindow()
    var time = Int64.min
  }

  private let plan: QueryPlan
  private let meter: QueryMeter
  /// The rows of each joined table, keyed by join key.
  private var tables: [NameTable<[QueryValue]>]
  /// One task per source partition. The hash of a join key selects its task.
  private var tasks: [TaskState]
  /// The sequence number of the next stream record, which identifies it in the changelog. Its
  /// offset does not: an unclean election or an offset reset can deliver an offset twice.
  private var nextNumber = 0
  /// The changes to the state that the pipeline has not collected yet.
  var stateChanges: [JoinChange] = []

  init(_ plan: QueryPlan, _ meter: QueryMeter, taskCount: Int = 1) {
    tasks = Array(repeating: TaskState(), count: taskCount)
    self.meter = meter
    self.plan = plan
    tables = plan.joins.map { _ in [:] }
  }

  /// Applies a changelog record of a joined table.
  mutating func update(_ message: Message, partition: Int, join index: Int) {
    let source = plan.joins[index].source
    guard let key = source.keyValues(message.key).first?.plainText else { return }
    let row = source.row(message, partition: partition)
    // A record that cannot be deserialized leaves the row unchanged.
    guard row != nil || message.value == nil else { return }
    tables[index][key] = row
    stateChanges.append(JoinChange(input: index + 1, name: key, isRemoval: row == nil))
  }

  /// Returns the joined rows that a record produces.
  /// - Parameter isRight: whether the record comes from the joined stream.
  mutating func join(_ row: [QueryValue], at time: Int64, isRight: Bool) -> [Joined] {
    var rows = [Joined(row: row, time: time)]
    var next = 0
    if let join = plan.joins.first, case .stream(let span) = join.kind {
      rows = pair(row, at: time, isRight: isRight, join, span)
      next = 1
    }
    for index in next..<max(next, plan.joins.count) {
      let join = plan.joins[index]
      rows = rows.compactMap { item in
        let found = join.leftKey.value(item.row, meter).plainText.flatMap { tables[index][$0] }
        guard found != nil || join.keepsLeft else { return nil }
        return Joined(
          row: item.row + (found ?? Self.nullRow(join.source)), time: item.time)
      }
    }
    return rows
  }

  static func nullRow(_ source: QuerySource) -> [QueryValue] {
    [QueryValue](repeating: .null, count: source.rowWidth)
  }

  /// Restores an already processed record to the join window without joining it again.
  /// - Parameter number: the record's sequence number, if it comes from the changelog.
  mutating func restore(_ row: [QueryValue], at time: Int64, isRight: Bool, number: Int?) {
    let entry = entry(row, at: time, number: number)
    guard let join = plan.joins.first, case .stream(let span) = join.kind,
      let key = (isRight ? join.rightKey : join.leftKey).value(row, meter).plainText
    else { return }
    guard advanceTime(of: task(of: key), to: time, span) else {
      return noteChange(of: entry, input: isRight ? 1 : 0, isRemoval: true)
    }
    add(entry, for: key, isRight: isRight)
  }

  private mutating func entry(_ row: [QueryValue], at time: Int64, number: Int? = nil)
    -> StreamWindow.Entry
  {
    let number = number ?? nextNumber
    nextNumber = max(nextNumber, number + 1)
    return StreamWindow.Entry(time: time, row: row, number: number)
  }

  private mutating func noteChange(of entry: StreamWindow.Entry, input: Int, isRemoval: Bool) {
    stateChanges.append(JoinChange(input: input, name: "\(entry.number)", isRemoval: isRemoval))
  }

  private func task(of key: String) -> Int {
    tasks.count == 1 ? 0 : Murmur2.partition(of: Array(key.utf8), among: tasks.count)
  }

  private mutating func add(_ entry: StreamWindow.Entry, for key: String, isRight: Bool) {
    let task = task(of: key)
    noteChange(of: entry, input: isRight ? 1 : 0, isRemoval: false)
    if isRight {
      tasks[task].right.add(entry, for: key)
    } else {
      tasks[task].left.add(entry, for: key)
    }
  }

  private static func retention(of span: QuerySelect.Span) -> Int64 {
    span.beforeMilliseconds.later(by: span.afterMilliseconds)
      .later(by: span.graceMilliseconds ?? QuerySelect.defaultGraceMilliseconds)
  }

  /// Advances stream time and evicts the records that can no longer match.
  /// - Returns: false for a late record.
  private mutating func advanceTime(of task: Int, to time: Int64, _ span: QuerySelect.Span) -> Bool
  {
    let kept = Self.retention(of: span)
    tasks[task].time = max(tasks[task].time, time)
    let oldest = tasks[task].time.subtractingClamped(kept)
    for entry in tasks[task].left.evict(before: oldest, every: kept / 4) {
      noteChange(of: entry, input: 0, isRemoval: true)
    }
    for entry in tasks[task].right.evict(before: oldest, every: kept / 4) {
      noteChange(of: entry, input: 1, isRemoval: true)
    }
    return time >= oldest
  }

  private mutating func pair(
    _ row: [QueryValue], at time: Int64, isRight: Bool, _ join: JoinPlan, _ span: QuerySelect.Span
  ) -> [Joined] {
    let key = (isRight ? join.rightKey : join.leftKey).value(row, meter).plainText
    let task = task(of: key ?? "")
    // A record without a join key belongs to no task.
    guard key == nil || advanceTime(of: task, to: time, span) else { return [] }
    let (before, after) = (span.beforeMilliseconds, span.afterMilliseconds)
    let partners = key.map { key in
      // An expired record does not match, whether or not it has been evicted.
      let oldest = tasks[task].time.subtractingClamped(Self.retention(of: span))
      let first = max(oldest, time.subtractingClamped(isRight ? after : before))
      return (isRight ? tasks[task].left : tasks[task].right)
        .entries(of: key, in: first...time.later(by: isRight ? before : after))
    }
    if let key { add(entry(row, at: time), for: key, isRight: isRight) }
    if let partners, !partners.isEmpty {
      return partners.map {
        Joined(row: isRight ? $0.row + row : row + $0.row, time: max(time, $0.time))
      }
    }
    guard isRight ? join.keepsRight : join.keepsLeft else { return [] }
    return [
      Joined(
        row: isRight ? Self.nullRow(plan.source) + row : row + Self.nullRow(join.source),
        time: time)
    ]
  }
}
