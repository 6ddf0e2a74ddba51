import DateTime
import EngineAPI
import UnicodeText

/// A query at work: takes records in, gives rows out, and keeps what it must remember in between.
///
/// What a step changes in its groups is noted, so that it can be written down, or taken back if
/// that fails. What joins remember is read again from their topics.
final class QueryPipeline {
  /// A row that comes out.
  struct Row {
    /// One for each column of the key.
    var keys: [QueryValue]
    /// One for each output; nil where a table's row is gone.
    var values: [QueryValue]?
    var window: QueryKey.Span?
    var timestamp: Int64
    /// Where the record was that made it.
    var partition: Int
    /// The key in the source table, which identifies the row even if the query does not select it.
    var sourceKeys: [QueryValue] = []
  }

  /// A group, in one window if there are windows.
  struct GroupKey: Hashable, Comparable {
    var text: ExactText
    var start: Int64

    static func < (a: GroupKey, b: GroupKey) -> Bool { (a.text, a.start) < (b.text, b.start) }
  }

  struct Group: Equatable {
    var keys: [QueryValue]
    var states: [Aggregate.State]
    /// Of the window; for a session the time of its last record.
    var end: Int64
  }

  let plan: QueryPlan
  private let meter: QueryMeter
  private(set) var groups: [GroupKey: Group] = [:]
  /// Where the sessions of a key begin, ascending. They do not overlap.
  private var sessions: NameTable<[Int64]> = [:]
  private var closings = ClosingQueue()
  private var streams: StreamJoiner
  private var tables: TableJoiner
  /// The latest time seen: windows that ended too long before take nothing more.
  var streamTime: Int64 = .min
  /// When to look for windows that are closed.
  private var nextClosing: Int64 = .min
  /// Groups as they were before the step.
  private(set) var changedGroups: [GroupKey: Group?] = [:]
  private var streamTimeBefore: Int64 = .min
  /// Records that could not be read.
  private(set) var errorCount = 0

  init(_ plan: QueryPlan, budget: StatementBudget) {
    let meter = QueryMeter(budget)
    self.meter = meter
    self.plan = plan
    streams = StreamJoiner(plan, meter)
    tables = TableJoiner(plan, meter)
  }

  // MARK: - Steps

  func beginStep() {
    changedGroups = [:]
    streamTimeBefore = streamTime
  }

  /// Takes back what a step has done to the groups.
  func undoStep() {
    for (key, group) in changedGroups { store(group, at: key) }
    streamTime = streamTimeBefore
    nextClosing = .min
    beginStep()
  }

  private func store(_ group: Group?, at key: GroupKey) {
    groups[key] = group
    guard let grouping = plan.grouping, let window = grouping.window else { return }
    if let group { closings.add(key, closingAt: closing(of: group, grouping)) }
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

  /// Takes up a group that was written down.
  func restore(_ key: GroupKey, _ group: Group?) { store(group, at: key) }

  /// Forgets what joins remember.
  func forgetJoins() {
    streams = StreamJoiner(plan, meter)
    tables = TableJoiner(plan, meter)
  }

  // MARK: - Records

  /// - Parameter input: 0 for the source, then what is joined to it.
  /// - Throws: if time or memory runs out. The step must then be undone.
  func process(_ message: Message, partition: Int, input: Int) throws(EngineError) -> [Row] {
    let made = rows(of: message, partition: partition, input: input)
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
      if message.value != nil { errorCount += 1 }
      return []
    }
    return streams.join(row, at: source.time(row), isRight: input > 0).flatMap {
      self.row($0, partition)
    }
  }

  /// Takes a record into the memory of the joins, without any row.
  func remember(_ message: Message, partition: Int, input: Int) {
    if plan.source.isTable {
      _ = tables.update(message, partition: partition, input: input)
    } else if input > 0, plan.joins[input - 1].kind == .table {
      streams.update(message, partition: partition, join: input - 1)
    } else if let row = plan.sources[input].row(message, partition: partition) {
      streams.remember(row, at: plan.sources[input].time(row), isRight: input > 0)
    }
  }

  /// The row of a table: one that WHERE leaves out is gone.
  private func row(
    _ change: TableJoiner.Change, in window: QueryKey.Span?, _ time: Int64, _ partition: Int
  ) -> Row {
    let row = change.row.flatMap { row in
      plan.condition.map { $0.value(row, meter).isTrue } ?? true ? row : nil
    }
    return Row(
      keys: plan.outputs.compactMap(\.keyIndex).map { change.keys[$0] },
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
    // What can't be named is in no group.
    guard keys.contains(where: { !$0.isNull }) else { return [] }
    let text = ExactText(keys.map { $0.plainText ?? "null" }.joined(separator: "|+|"))
    streamTime = max(streamTime, time)
    let rows: [(GroupKey, Group?)]
    switch grouping.window {
    case nil: rows = [add(row, to: GroupKey(text: text, start: 0), keys, end: 0, grouping)]
    case .session(let gap)?: rows = addToSession(row, text, keys, gap, grouping, time)
    case let window?:
      rows = starts(of: window, time).compactMap { start, end in
        guard end.later(by: grouping.graceMilliseconds) > streamTime else { return nil }
        return add(row, to: GroupKey(text: text, start: start), keys, end: end, grouping)
      }
    }
    let closed = closeWindows(grouping)
    return (grouping.emitsFinal ? closed : rows).map { key, group in
      result(key, group, grouping, time, partition)
    }
  }

  /// The windows that a time is in.
  private func starts(of window: QuerySelect.Window, _ time: Int64) -> [(Int64, Int64)] {
    let (size, advance): (Int64, Int64) =
      switch window {
      case .tumbling(let size): (size, size)
      case .hopping(let size, let advance): (size, advance)
      case .session(let gap): (gap, gap)
      }
    let nearest = Calendar.floorDivide(time, advance).remainder
    return stride(from: nearest, to: size, by: Int(advance)).reversed().compactMap { distance in
      let (start, overflows) = time.subtractingReportingOverflow(distance)
      // No window of a later time begins before 1970.
      return overflows || start < 0 && time >= 0 ? nil : (start, start.later(by: size))
    }
  }

  private func add(
    _ row: [QueryValue], to key: GroupKey, _ keys: [QueryValue], end: Int64,
    _ grouping: QueryPlan.Grouping
  ) -> (GroupKey, Group?) {
    var group =
      groups[key] ?? Group(keys: keys, states: grouping.aggregates.map(\.initial), end: end)
    group.end = max(group.end, end)
    for (index, aggregate) in grouping.aggregates.enumerated() {
      aggregate.add(row, to: &group.states[index], meter)
    }
    change(key, group)
    return (key, group)
  }

  /// A session takes in all others that are near enough.
  /// - Returns: the sessions that are gone, as they were but without a row, and the new one.
  private func addToSession(
    _ row: [QueryValue], _ text: ExactText, _ keys: [QueryValue], _ gap: Int64,
    _ grouping: QueryPlan.Grouping, _ time: Int64
  ) -> [(GroupKey, Group?)] {
    guard time.later(by: gap + grouping.graceMilliseconds) > streamTime else { return [] }
    var joined = GroupKey(text: text, start: time)
    var group = Group(keys: keys, states: grouping.aggregates.map(\.initial), end: time)
    var gone: [(GroupKey, Group?)] = []
    for start in sessionStarts(of: text, within: gap, of: time) {
      let key = GroupKey(text: text, start: start)
      guard let other = groups[key] else { continue }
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
    // What stays under its name need not go first.
    gone.removeAll { $0.0 == joined && $0.1?.end == group.end }
    return gone + [(joined, group)]
  }

  /// Where the sessions of a key begin that are at most a gap away from a time, ascending.
  private func sessionStarts(of text: ExactText, within gap: Int64, of time: Int64) -> [Int64] {
    let starts = sessions[text] ?? []
    let end = starts.partitionPoint { $0 <= time.later(by: gap) }
    let near = starts[..<end].reversed().prefix { start in
      (groups[GroupKey(text: text, start: start)]?.end ?? .min) >= time.subtractingClamped(gap)
    }
    return Array(starts[(end - near.count)..<end])
  }

  /// Forgets the windows that take nothing more.
  /// - Returns: them, for `EMIT FINAL`.
  private func closeWindows(_ grouping: QueryPlan.Grouping) -> [(GroupKey, Group?)] {
    guard grouping.window != nil, streamTime >= nextClosing else { return [] }
    var closed: [(GroupKey, Group?)] = []
    while let key = closings.pop(dueAt: streamTime) {
      guard let group = groups[key] else { continue }
      let time = closing(of: group, grouping)
      if time <= streamTime {
        closed.append((key, group))
      } else {
        closings.add(key, closingAt: time)
      }
    }
    // Only `EMIT FINAL` needs to know the moment.
    if !grouping.emitsFinal {
      nextClosing = streamTime.later(by: grouping.graceMilliseconds / 8 + 1)
    }
    closed.sort { ($0.1?.end ?? 0, $0.0) < ($1.1?.end ?? 0, $1.0) }
    for (key, _) in closed { change(key, nil) }
    return closed
  }

  /// From when on a window takes nothing more.
  private func closing(of group: Group, _ grouping: QueryPlan.Grouping) -> Int64 {
    let gap: Int64 = if case .session(let gap)? = grouping.window { gap } else { 0 }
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
      timestamp: time, partition: partition)
  }
}
