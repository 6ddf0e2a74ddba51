/// Whether there is one order of all operations in which each client's stand as it asked for them.
/// Unlike ``Linearizability`` that can't be told object by object.
enum SequentialOrder {
  static let configurationCountMax = 1_000_000

  private struct Configuration: Hashable {
    /// How many operations of each client are done.
    var places: [Int]
    /// Of each object.
    var states: [Int32]
  }

  static func judge(_ history: ObjectHistory, countMax: Int = configurationCountMax) -> Bool? {
    let operations = history.operations
    let clientCount = (operations.map(\.client).max() ?? -1) + 1
    var clients = [[Int]](repeating: [], count: clientCount)
    for (number, operation) in operations.enumerated() { clients[operation.client].append(number) }
    var transitions = [Transitions](
      repeating: Transitions(history.model, operations), count: history.keyCount)
    // Behind the last one that has ended, nothing of a client need have happened.
    let due = clients.map { ($0.lastIndex { operations[$0].end != nil } ?? -1) + 1 }
    let start = Configuration(
      places: clients.map { _ in 0 }, states: [Int32](repeating: 0, count: history.keyCount))
    var waiting = [start]
    var seen: Set<Configuration> = [start]
    while let now = waiting.popLast() {
      if zip(now.places, due).allSatisfy({ $0 >= $1 }) { return true }
      if seen.count > countMax { return nil }
      var found: [Configuration] = []
      for (client, mine) in clients.enumerated() where now.places[client] < mine.count {
        let number = mine[now.places[client]]
        let key = operations[number].key
        var next = now
        next.places[client] += 1
        if operations[number].end == nil { found.append(next) }
        guard let state = transitions[key].next(from: now.states[key], by: number) else { continue }
        if state == now.states[key], operations[number].changesNothing {
          // It may as well come now: no other choice is better.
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
