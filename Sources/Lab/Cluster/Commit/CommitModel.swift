/// Every state that two-phase commit can come to, without messages that take time: counted, and
/// looked at.
///
/// **Source:** J. Gray, L. Lamport, "Consensus on Transaction Commit", 2006, whose model this is.
struct CommitModel {
  private enum Participant: UInt8 { case working, prepared, committed, aborted }
  private enum Coordinator: UInt8 { case open, committed, aborted }

  private struct State: Hashable {
    var participants: [Participant]
    var coordinator = Coordinator.open
    /// Who has said yes, and of whom the coordinator knows.
    var said = NodeSet()
    var heard = NodeSet()
  }

  let participantCount: Int

  /// How many states there are, and whether in one of them a participant has committed what
  /// another one has aborted.
  func explore() -> (stateCount: Int, isAtomic: Bool) {
    let first = State(participants: Array(repeating: .working, count: participantCount))
    var known: Set<State> = [first]
    var open = [first]
    var isAtomic = true
    while let state = open.popLast() {
      if state.participants.contains(.committed), state.participants.contains(.aborted) {
        isAtomic = false
      }
      for next in successors(of: state) where known.insert(next).inserted { open.append(next) }
    }
    return (known.count, isAtomic)
  }

  private func successors(of state: State) -> [State] {
    var found: [State] = []
    func add(_ change: (inout State) -> Void) {
      var next = state
      change(&next)
      found.append(next)
    }
    if state.coordinator == .open {
      if state.heard.count == participantCount { add { $0.coordinator = .committed } }
      add { $0.coordinator = .aborted }
    }
    for node in 0..<participantCount {
      if state.coordinator == .open, state.said.contains(node) { add { $0.heard.insert(node) } }
      if state.participants[node] == .working {
        add {
          $0.participants[node] = .prepared
          $0.said.insert(node)
        }
        add { $0.participants[node] = .aborted }
      }
      if state.coordinator == .committed { add { $0.participants[node] = .committed } }
      if state.coordinator == .aborted { add { $0.participants[node] = .aborted } }
    }
    return found
  }
}
