/// Checks sequential consistency: whether some total order of all operations respects each client's
/// program order. Unlike ``Linearizability``, it cannot be checked one object at a time.
enum SequentialOrder {
  static let configurationCountMax = 1_000_000

  private struct Configuration: Hashable {
    /// The number of operations of each client that have been ordered so far.
    var positions: [Int]
    /// The current state of each object.
    var states: [Int32]
  }

  static func check(_ history: ObjectHistory, countMax: Int = configurationCountMax) -> Bool? {
    let operations = history.operations
    let clientCount = (operations.map(\.client).max() ?? -1) + 1
    var clients = [[Int]](repeating: [], count: clientCount)
    for (number, operation) in operations.enumerated() { clients[operation.client].append(number) }
    var transitions = [Transitions](
      repeating: Transitions(history.model, operations), count: history.keyCount)
    // A client's operations after its last completed one need not have taken effect.
    let due = clients.map { ($0.lastIndex { operations[$0].end != nil } ?? -1) + 1 }
    let start = Configuration(
      positions: clients.map { _ in 0 }, states: [Int32](repeating: 0, count: history.keyCount))
    var waiting = [start]
    var seen: Set<Configuration> = [start]
    while let now = waiting.popLast() {
      if zip(now.positions, due).allSatisfy({ $0 >= $1 }) { return true }
      if seen.count > countMax { return nil }
      var found: [Configuration] = []
      for (client, mine) in clients.enumerated() where now.positions[client] < mine.count {
        let number = mine[now.positions[client]]
        let key = operations[number].key
        var next = now
        next.positions[client] += 1
        if operations[number].end == nil { found.append(next) }
        guard let state = transitions[key].next(from: now.states[key], by: number) else { continue }
        if state == now.states[key], operations[number].mayBeReadOnly {
          // A read-only operation that is valid now can be ordered now, without trying
          // alternatives.
          found = [next]
          break
        }
        next.states[key] = state
        found.append(next)
      }
      for next in found where seen.insert(next).inserted { waiting.append(next) }
    }
    return false
  }
}
