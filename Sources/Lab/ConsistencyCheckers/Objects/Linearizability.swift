/// Whether each operation can have had its effect at one moment between its call and its end.
///
/// What is first among those that are left is tried, and taken back where nothing can follow. The
/// same operations with the same state behind them are tried once. Objects are judged one by one:
/// if each is linearizable, all of them are.
enum Linearizability {
  static let stepCountMax = 200_000_000
  /// What is remembered of the search may take so much memory.
  static let sizeBytesMax = 2 << 30

  static func judge(_ history: ObjectHistory) -> Bool? {
    var verdict: Bool? = true
    for some in history.operationsByKey {
      switch search(some, history.model) {
      case false?: return false
      case nil: verdict = nil
      case true?: continue
      }
    }
    return verdict
  }

  private struct Configuration: Hashable {
    var done: OperationSet
    var state: Int32
  }

  private static func search(_ operations: [Operation], _ model: ObjectModel) -> Bool? {
    var transitions = Transitions(model, operations)
    var events = EventList(operations)
    var now = Configuration(done: OperationSet(capacity: operations.count), state: 0)
    var seen: Set<Configuration> = []
    var path: [(event: Int, state: Int32)] = []
    // What never ended may be left over.
    var leftCount = operations.count { $0.end != nil }
    var event = events.next[EventList.head]
    var stepCount = 0
    let seenCountMax = sizeBytesMax / (operations.count / 8 + 96)
    while leftCount > 0 {
      stepCount += 1
      if stepCount > stepCountMax || seen.count > seenCountMax { return nil }
      if let operation = events.called[event] {
        // An operation that never ended and changes nothing here can as well be left out. Trying
        // every subset of those would take exponential time.
        if let state = transitions.next(from: now.state, by: operation),
          state != now.state || operations[operation].end != nil
        {
          var next = now
          next.done.toggle(operation)
          next.state = state
          if seen.insert(next).inserted {
            path.append((event, now.state))
            now = next
            events.lift(event)
            if operations[operation].end != nil { leftCount -= 1 }
            event = events.next[EventList.head]
            continue
          }
        }
        event = events.next[event]
      } else {
        // This one has ended, and nothing explains it: the last choice was wrong.
        guard let last = path.popLast(), let operation = events.called[last.event] else {
          return false
        }
        events.putBack(last.event)
        now.done.toggle(operation)
        now.state = last.state
        if operations[operation].end != nil { leftCount += 1 }
        event = events.next[last.event]
      }
    }
    return true
  }
}
