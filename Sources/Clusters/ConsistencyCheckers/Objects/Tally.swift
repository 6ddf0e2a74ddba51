import Core

/// Counting-based checks for counters, sets and queues. They also work on histories that are too
/// concurrent to search for an order.
///
/// **Source:** the counter, set-full and total-queue checkers of Jepsen.
enum Tally {
  /// Combines the verdicts of all objects: false if any is false, otherwise null if any is unknown.
  static func verdicts(on history: ObjectHistory) -> [JSON.Member] {
    var whole: [JSON.Member] = []
    for operations in history.operationsByKey {
      let verdicts = verdicts(on: operations, history.model)
      if whole.isEmpty { whole = verdicts }
      for (index, verdict) in verdicts.enumerated()
      where verdict.value == false || whole[index].value == true {
        whole[index].value = verdict.value
      }
    }
    return whole
  }

  private static func verdicts(on operations: [Operation], _ model: ObjectModel) -> [JSON.Member] {
    switch model {
    case .counter: [.init("within_bounds", .bool(isWithinBounds(operations)))]
    case .set: setVerdicts(operations)
    case .queue: queueVerdicts(operations)
    default: []
    }
  }

  /// Whether each read of a counter is between the least and greatest values possible at that time.
  private static func isWithinBounds(_ operations: [Operation]) -> Bool {
    var events = operations.indices.map { (time: operations[$0].call, isEnd: false, number: $0) }
    for (number, operation) in operations.enumerated() {
      if let end = operation.end { events.append((end, true, number)) }
    }
    events.sort { ($0.time, $0.isEnd ? 1 : 0, $0.number) < ($1.time, $1.isEnd ? 1 : 0, $1.number) }
    /// The sums of increments and decrements that have been invoked, and that have completed.
    var (begun, ended) = ((more: 0, less: 0), (more: 0, less: 0))
    /// For each read, the sums of the updates that had completed when it was invoked.
    var before: [Int: (more: Int, less: Int)] = [:]
    for event in events {
      switch operations[event.number].action {
      case .add(let number):
        let (more, less) = (max(0, number), min(0, number))
        if event.isEnd {
          ended = (ended.more &+ more, ended.less &+ less)
        } else {
          begun = (begun.more &+ more, begun.less &+ less)
        }
      case .read where !event.isEnd: before[event.number] = ended
      case .read:
        guard case .number(let value)? = operations[event.number].result,
          let known = before[event.number]
        else { continue }
        let bounds = (known.more &+ begun.less, begun.more &+ known.less)
        if value < bounds.0 || value > bounds.1 { return false }
      default: continue
      }
    }
    return true
  }

  private static func setVerdicts(_ operations: [Operation]) -> [JSON.Member] {
    var added: Set<Int> = []
    /// The added elements, with the times at which the adds were acknowledged.
    var acknowledged: [(end: Int, element: Int)] = []
    for operation in operations {
      guard case .add(let element) = operation.action else { continue }
      added.insert(element)
      if let end = operation.end, operation.result != nil { acknowledged.append((end, element)) }
    }
    var (isLost, isStale, isUnexpected) = (false, false, false)
    // Reads are in call order. An element that the last read misses is lost.
    for operation in operations {
      guard case .read = operation.action, case .list(let list)? = operation.result else {
        continue
      }
      let found = Set(list)
      isLost = acknowledged.contains { $0.end < operation.call && !found.contains($0.element) }
      isStale = isStale || isLost
      isUnexpected = isUnexpected || !found.isSubset(of: added)
    }
    return [
      .init("nothing_lost", .bool(!isLost)), .init("nothing_stale", .bool(!isStale)),
      .init("nothing_made_up", .bool(!isUnexpected)),
    ]
  }

  /// A missing message counts as lost only if a dequeue found the queue empty after the last
  /// acknowledged enqueue.
  private static func queueVerdicts(_ operations: [Operation]) -> [JSON.Member] {
    /// For each message, the number of attempted enqueues, acknowledged enqueues and dequeues.
    var counts: [Int: (sent: Int, acknowledged: Int, received: Int)] = [:]
    var (lastEnd, unknownCount, isDrained) = (Int.min, 0, false)
    for operation in operations {
      switch (operation.action, operation.result) {
      case (.enqueue(let message), let result):
        counts[message, default: (0, 0, 0)].sent += 1
        guard result != nil else { continue }
        counts[message]?.acknowledged += 1
        (lastEnd, isDrained) = (max(lastEnd, operation.end ?? .max), false)
      case (.dequeue, .number(let message)?): counts[message, default: (0, 0, 0)].received += 1
      case (.dequeue, nil): unknownCount += 1
      case (.dequeue, _): isDrained = isDrained || operation.call > lastEnd
      default: continue
      }
    }
    let missingCount = counts.values.reduce(0) { $0 + max(0, $1.acknowledged - $1.received) }
    let isLost = isDrained && missingCount > unknownCount
    return [
      .init("nothing_lost", isDrained ? .bool(!isLost) : .null),
      .init(
        "nothing_twice", .bool(!counts.values.contains { $0.sent > 0 && $0.received > $0.sent })),
      .init("nothing_made_up", .bool(!counts.values.contains { $0.sent == 0 })),
    ]
  }
}
