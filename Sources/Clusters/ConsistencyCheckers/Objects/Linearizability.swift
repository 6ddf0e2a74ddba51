/// Checks linearizability: whether each operation can have taken effect atomically between its call
/// and its return.
///
/// A backtracking search linearizes one of the earliest remaining operations at a time, and
/// memoizes each visited pair of operation set and state. Objects are checked separately, because
/// linearizability is compositional.
enum Linearizability {
  static let stepCountMax = 200_000_000
  /// The memory limit for the cache of visited configurations.
  static let sizeBytesMax = 2 << 30

  static func check(_ history: ObjectHistory) -> Bool? {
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
    // Only completed operations must be linearized; the others may be omitted.
    var leftCount = operations.count { $0.end != nil }
    var event = events.next[EventList.head]
    var stepCount = 0
    let seenCountMax = sizeBytesMax / (operations.count / 8 + 96)
    while leftCount > 0 {
      stepCount += 1
      if stepCount > stepCountMax || seen.count > seenCountMax { return nil }
      if let operation = events.called[event] {
        // Skip an incomplete operation that would not change the state. Trying every subset of
        // those would take exponential time.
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
        // This operation returned before it could be linearized, so backtrack.
        guard let last = path.popLast(), let operation = events.called[last.event] else {
          return false
        }
        events.unlift(last.event)
        now.done.toggle(operation)
        now.state = last.state
        if operations[operation].end != nil { leftCount += 1 }
        event = events.next[last.event]
      }
    }
    return true
  }
}
