import DateTime
import EngineAPI
import UnicodeText

/// Executes a query: turns input records into output rows, and keeps the state needed between
/// records.
///
/// Each step tracks the groups that it changes, so that they can be persisted, or rolled back if
/// that fails. Join state is rebuilt from its ``JoinChangelog``.
final class QueryPipeline {
  /// An output row.
  struct Row {
    /// One value per key column.
    var keys: [QueryValue]
    /// One value per output column; nil for a table tombstone.
    var values: [QueryValue]?
    var window: QueryKey.Span?
    var timestamp: Int64
    /// The partition of the input record that produced the row.
    var partition: Int
    /// The key of the table row or group, which identifies it even if the query does not select it.
    var sourceKeys: [QueryValue] = []
    /// Whether this is a stream record without a value. Only its key is written.
    var hasNullValue = false
  }

  /// Identifies a group and, in a windowed query, the start of its window.
  struct GroupKey: Hashable, Comparable {
    var text: ExactText
    var start: Int64

    static func text(of keys: [QueryValue]) -> ExactText {
      quotedText(of: keys)
        ?? ExactText(keys.map { $0.plainText ?? "null" }.joined(separator: "|+|"))
    }

    /// The text of keys that look like a null or a separator; nil for other keys.
    static func quotedText(of keys: [QueryValue]) -> ExactText? {
      func isAmbiguous(_ key: QueryValue) -> Bool {
        key.plainText.map { $0 == "null" || $0.utf8.contains(UInt8(ascii: "|")) } ?? false
      }
      guard keys.count > 1, keys.contains(where: isAmbiguous) else { return nil }
      return ExactText("|" + JSON.array(keys.map(\.json)).serialized())
    }

    static func < (a: GroupKey, b: GroupKey) -> Bool { (a.text, a.start) < (b.text, b.start) }
  }

  struct Group: Equatable {
    var keys: [QueryValue]
    var states: [Aggregate.State]
    /// The end of the window; for a session, the timestamp of its last record.
    var end: Int64
  }

  let plan: QueryPlan
  private let meter: QueryMeter
  private(set) var groups: [GroupKey: Group] = [:]
  /// The start times of each key's sessions, ascending. Sessions do not overlap.
  private var sessions: NameTable<[Int64]> = [:]
  private var closings = [ClosingQueue()]
  private var streams: StreamJoiner
  private var tables: TableJoiner
  /// The changes that the last record made to the join state.
  private(set) var joinChanges: [JoinChange] = []
  /// The stream time of each task: the highest timestamp that it has seen. A window closes when
  /// this passes its end plus the grace period. There is one task per source partition, and the
  /// hash of a group's key selects its task.
  private(set) var streamTimes = [Int64.min]
  /// The stream time of each task's next check for closed windows.
  private var nextClosings: [Int: Int64] = [:]
  /// The previous state of each group that the current step changed.
  private(set) var changedGroups: [GroupKey: Group?] = [:]
  private var streamTimesBefore = [Int64.min]
  /// The window end of each group that satisfied HAVING before the current record changed it.
  private var emittedEnds: [GroupKey: Int64] = [:]
  /// The number of records that could not be deserialized.
  private(set) var errorCount = 0

  init(_ plan: QueryPlan, budget: StatementBudget) {
    let meter = QueryMeter(budget)
    self.meter = meter
    self.plan = plan
    streams = StreamJoiner(plan, meter)
    tables = TableJoiner(plan, meter)
  }

  // MARK: - Tasks

  private func task(of key: ExactText) -> Int {
    streamTimes.count == 1
      ? 0 : Murmur2.partition(of: Array(key.text.utf8), among: streamTimes.count)
  }

  /// Divides the groups among one task per stream time.
  func setStreamTimes(_ times: [Int64]) {
    streamTimes = times.isEmpty ? [.min] : times
    (closings, nextClosings) = (streamTimes.map { _ in ClosingQueue() }, [:])
    for (key, group) in groups { store(group, at: key) }
  }

  /// If groups move between tasks, all tasks take the latest time, so that no window reopens.
  /// The join state is then discarded and must be rebuilt.
  func setTaskCount(_ count: Int) {
    guard count != streamTimes.count else { return }
    setStreamTimes(Array(repeating: streamTimes.max() ?? .min, count: count))
    resetJoins()
  }

  // MARK: - Steps

  func beginStep() {
    changedGroups = [:]
    streamTimesBefore = streamTimes
  }

  /// Rolls back the current step's changes to the groups.
  func rollBackStep() {
    for (key, group) in changedGroups { store(group, at: key) }
    streamTimes = streamTimesBefore
    nextClosings = [:]
    beginStep()
  }

  private func store(_ group: Group?, at key: GroupKey) {
    groups[key] = group
    guard let grouping = plan.grouping, let window = grouping.window else { return }
    if let group {
      closings[task(of: key.text)].add(key, closingAt: closingTime(of: group, grouping))
    }
    guard case .session = window else { return }
    var starts = sessions.removeValue(forKey: key.text) ?? []
    let position = starts.partitionPoint { $0 < key.start }
    let isListed = position < starts.count && starts[position] == key.start
    if group == nil, isListed { starts.remove(at: position) }
    if group != nil, !isListed { starts.insert(key.start, at: position) }
    if !starts.isEmpty { sessions[key.text] = starts }
  }

  private func change(_ key: GroupKey, _ group: Group?) {
    if changedGroups[key] == nil { changedGroups[key] = .some(groups[key]) }
    store(group, at: key)
  }

  /// Restores a group from the changelog.
  func restore(_ key: GroupKey, _ group: Group?) {
    var group = group
    if let states = group?.states, let aggregates = plan.grouping?.aggregates {
      group?.states = zip(aggregates, states).map { $0.restored($1) }
    }
    store(group, at: key)
  }

  /// Discards all join state.
  func resetJoins() {
    streams = StreamJoiner(plan, meter, taskCount: streamTimes.count)
    tables = TableJoiner(plan, meter)
  }

  // MARK: - Records

  /// - Parameter input: 0 for the source; higher numbers for the joined sources, in order.
  /// - Throws: if time or memory runs out. The step must then be undone.
  func process(_ message: Message, partition: Int, input: Int) throws(EngineError) -> [Row] {
    let made = rows(of: message, partition: partition, input: input)
    collectJoinChanges()
    try meter.check(taking: (made.count + 1) * (message.sizeBytes + 256))
    return made
  }

  private func rows(of message: Message, partition: Int, input: Int) -> [Row] {
    if plan.source.isTable {
      guard let changes = tables.update(message, partition: partition, input: input) else {
        errorCount += 1
        return []
      }
      let window = plan.joins.isEmpty ? plan.source.span(of: message.key) : nil
      return changes.map { row($0, in: window, message.timestamp, partition) }
    }
    if input > 0, plan.joins[input - 1].kind == .table {
      streams.update(message, partition: partition, join: input - 1)
      return []
    }
    let source = plan.sources[input]
    guard let row = source.row(message, partition: partition) else {
      if message.value == nil { return rows(ofNullValued: message, partition) }
      errorCount += 1
      return []
    }
    return streams.join(row, at: source.time(row), isRight: input > 0).flatMap {
      self.row($0, partition)
    }
  }

  /// A record without a value passes through a projection, but not a filter, join or aggregation.
  private func rows(ofNullValued message: Message, _ partition: Int) -> [Row] {
    guard plan.joins.isEmpty, plan.condition == nil, plan.grouping == nil,
      let row = plan.source.row(message, partition: partition, values: [])
    else { return [] }
    let columns = plan.source.columns
    func readsValue(_ part: QueryExpression) -> Bool {
      guard case .slot(let slot) = part else { return part.children.contains(where: readsValue) }
      return slot < columns.count && !columns[slot].isKey
    }
    let values = plan.outputs.map {
      readsValue($0.expression) ? QueryValue.null : $0.expression.value(row, meter)
    }
    return [
      Row(
        keys: zip(plan.outputs, values).filter(\.0.isKey).map(\.1), values: values,
        timestamp: plan.source.time(row), partition: partition, hasNullValue: true)
    ]
  }

  /// Adds a record to the join state without emitting rows.
  /// - Parameter number: a stream record's sequence number in the changelog.
  func addToJoinState(_ message: Message, partition: Int, input: Int, number: Int? = nil) {
    if plan.source.isTable {
      _ = tables.update(message, partition: partition, input: input)
    } else if input > 0, plan.joins[input - 1].kind == .table {
      streams.update(message, partition: partition, join: input - 1)
    } else if let row = plan.sources[input].row(message, partition: partition) {
      streams.restore(row, at: plan.sources[input].time(row), isRight: input > 0, number: number)
    }
    collectJoinChanges()
  }

  private func collectJoinChanges() {
    joinChanges = plan.source.isTable ? tables.stateChanges : streams.stateChanges
    (tables.stateChanges, streams.stateChanges) = ([], [])
  }

  /// Builds the output row for a table change. A row that fails WHERE becomes a tombstone.
  private func row(
    _ change: TableJoiner.Change, in window: QueryKey.Span?, _ time: Int64, _ partition: Int
  ) -> Row {
    let row = change.row.flatMap { row in
      plan.condition.map { $0.value(row, meter).isTrue } ?? true ? row : nil
    }
    return Row(
      keys: plan.outputs.compactMap(\.keyIndex).map {
        plan.source.keyColumns[$0].type.convert(change.keys[$0])
      },
      values: row.map { row in plan.outputs.map { $0.expression.value(row, meter) } },
      window: window, timestamp: time, partition: partition, sourceKeys: change.keys)
  }

  private func row(_ joined: StreamJoiner.Joined, _ partition: Int) -> [Row] {
    if let condition = plan.condition, !condition.value(joined.row, meter).isTrue { return [] }
    if let grouping = plan.grouping {
      return group(joined.row, grouping, joined.time, partition)
    }
    let values = plan.outputs.map { $0.expression.value(joined.row, meter) }
    return [
      Row(
        keys: zip(plan.outputs, values).filter(\.0.isKey).map(\.1), values: values,
        timestamp: joined.time, partition: partition)
    ]
  }

  // MARK: - Groups

  private func group(
    _ row: [QueryValue], _ grouping: QueryPlan.Grouping, _ time: Int64, _ partition: Int
  ) -> [Row] {
    let keys = grouping.keys.map { $0.value(row, meter) }
    // As in ksqlDB, a record with a null in any grouping key is dropped.
    guard !keys.contains(where: \.isNull) else { return [] }
    let text = GroupKey.text(of: keys)
    let task = task(of: text)
    let streamTime = max(streamTimes[task], time)
    streamTimes[task] = streamTime
    emittedEnds = [:]
    let rows: [(GroupKey, Group?)]
    switch grouping.window {
    case nil: rows = [add(row, to: GroupKey(text: text, start: 0), keys, end: 0, grouping)]
    case .session(let gap)?: rows = addToSession(row, text, keys, gap, grouping, time)
    case let window?:
      rows = windowBounds(of: window, time).compactMap { start, end in
        guard end.later(by: grouping.graceMilliseconds) > streamTime else { return nil }
        return add(row, to: GroupKey(text: text, start: start), keys, end: end, grouping)
      }
    }
    let closed = closeWindows(of: task, grouping)
    return (grouping.emitsFinal ? closed : rows).compactMap { key, group in
      let row = result(key, group, grouping, time, partition)
      // A tombstone is needed only for a row that was emitted.
      return row.values != nil || grouping.having == nil || emittedEnds[key] == group?.end
        ? row : nil
    }
  }

  private func noteIfEmitted(_ key: GroupKey, _ grouping: QueryPlan.Grouping) {
    guard grouping.having != nil, !grouping.emitsFinal, let group = groups[key] else { return }
    if result(key, group, grouping, 0, 0).values != nil { emittedEnds[key] = group.end }
  }

  /// Returns the start and end of each window that contains `time`.
  private func windowBounds(of window: QuerySelect.Window, _ time: Int64) -> [(Int64, Int64)] {
    let (size, advance): (Int64, Int64) =
      switch window {
      case .tumbling(let size): (size, size)
      case .hopping(let size, let advance): (size, advance)
      case .session(let gap): (gap, gap)
      }
    let nearest = Calendar.floorDivide(time, advance).remainder
    return stride(from: nearest, to: size, by: Int(advance)).reversed().compactMap { distance in
      let (start, overflows) = time.subtractingReportingOverflow(distance)
      // Skip windows that start before the Unix epoch, unless the timestamp does too.
      return overflows || start < 0 && time >= 0 ? nil : (start, start.later(by: size))
    }
  }

  private func add(
    _ row: [QueryValue], to key: GroupKey, _ keys: [QueryValue], end: Int64,
    _ grouping: QueryPlan.Grouping
  ) -> (GroupKey, Group?) {
    noteIfEmitted(key, grouping)
    // Taking the group out avoids a copy of its state for each record.
    if changedGroups[key] == nil { changedGroups[key] = .some(groups[key]) }
    var group =
      groups.removeValue(forKey: key)
      ?? Group(keys: keys, states: grouping.aggregates.map(\.initial), end: end)
    group.end = max(group.end, end)
    for (index, aggregate) in grouping.aggregates.enumerated() {
      aggregate.add(row, to: &group.states[index], meter)
    }
    change(key, group)
    return (key, group)
  }

  /// Adds a row to a session window, merging all sessions within the inactivity gap.
  /// - Returns: the sessions that were merged away, to be emitted as tombstones, followed by the
  ///   new session.
  private func addToSession(
    _ row: [QueryValue], _ text: ExactText, _ keys: [QueryValue], _ gap: Int64,
    _ grouping: QueryPlan.Grouping, _ time: Int64
  ) -> [(GroupKey, Group?)] {
    let streamTime = streamTimes[task(of: text)]
    var joined = GroupKey(text: text, start: time)
    var group = Group(keys: keys, states: grouping.aggregates.map(\.initial), end: time)
    var gone: [(GroupKey, Group?)] = []
    // A closed session may not have been removed yet.
    let starts = sessionStarts(of: text, within: gap, of: time).filter {
      groups[GroupKey(text: text, start: $0)].map { closingTime(of: $0, grouping) > streamTime }
        ?? false
    }
    guard !starts.isEmpty || closingTime(of: group, grouping) > streamTime else { return [] }
    for start in starts {
      let key = GroupKey(text: text, start: start)
      guard let other = groups[key] else { continue }
      noteIfEmitted(key, grouping)
      for (index, aggregate) in grouping.aggregates.enumerated() {
        aggregate.merge(other.states[index], into: &group.states[index])
      }
      group.end = max(group.end, other.end)
      joined.start = min(joined.start, start)
      change(key, nil)
      gone.append((key, Group(keys: keys, states: [], end: other.end)))
    }
    for (index, aggregate) in grouping.aggregates.enumerated() {
      aggregate.add(row, to: &group.states[index], meter)
    }
    change(joined, group)
    // A session whose bounds do not change needs no tombstone.
    gone.removeAll { $0.0 == joined && $0.1?.end == group.end }
    return gone + [(joined, group)]
  }

  /// Returns the start times of a key's sessions within `gap` of `time`, ascending.
  private func sessionStarts(of text: ExactText, within gap: Int64, of time: Int64) -> [Int64] {
    let starts = sessions[text] ?? []
    let end = starts.partitionPoint { $0 <= time.later(by: gap) }
    let near = starts[..<end].reversed().prefix { start in
      (groups[GroupKey(text: text, start: start)]?.end ?? .min) >= time.subtractingClamped(gap)
    }
    return Array(starts[(end - near.count)..<end])
  }

  /// Removes the windows that have closed.
  /// - Returns: the closed windows, for `EMIT FINAL`.
  private func closeWindows(of task: Int, _ grouping: QueryPlan.Grouping) -> [(GroupKey, Group?)] {
    let streamTime = streamTimes[task]
    guard grouping.window != nil, streamTime >= nextClosings[task] ?? .min else { return [] }
    var closed: [(GroupKey, Group?)] = []
    while let key = closings[task].pop(dueAt: streamTime) {
      guard let group = groups[key] else { continue }
      let time = closingTime(of: group, grouping)
      if time <= streamTime {
        closed.append((key, group))
      } else {
        closings[task].add(key, closingAt: time)
      }
    }
    // Only `EMIT FINAL` needs the exact closing time, so other queries check less often.
    if !grouping.emitsFinal {
      nextClosings[task] = streamTime.later(by: grouping.graceMilliseconds / 8 + 1)
    }
    closed.sort { ($0.1?.end ?? 0, $0.0) < ($1.1?.end ?? 0, $1.0) }
    for (key, _) in closed { change(key, nil) }
    return closed
  }

  /// Returns the stream time from which a window accepts no more records.
  private func closingTime(of group: Group, _ grouping: QueryPlan.Grouping) -> Int64 {
    // The end of a session is inclusive.
    let gap: Int64 = if case .session(let gap)? = grouping.window { gap + 1 } else { 0 }
    return group.end.later(by: gap + grouping.graceMilliseconds)
  }

  private func result(
    _ key: GroupKey, _ group: Group?, _ grouping: QueryPlan.Grouping, _ time: Int64,
    _ partition: Int
  ) -> Row {
    let keys = group?.keys ?? []
    let end = group?.end ?? 0
    let isGone = group?.states.isEmpty != false
    let results = zip(grouping.aggregates, group?.states ?? []).map { $0.result($1) }
    let row = keys + results + [.integer(key.start), .integer(end)]
    let isIn = !isGone && grouping.having?.value(row, meter).isTrue != false
    return Row(
      keys: plan.outputs.filter(\.isKey).map { $0.expression.value(keys, meter) },
      values: isIn ? plan.outputs.map { $0.expression.value(row, meter) } : nil,
      window: grouping.window == nil ? nil : QueryKey.Span(start: key.start, end: end),
      timestamp: time, partition: partition, sourceKeys: keys)
  }
}
