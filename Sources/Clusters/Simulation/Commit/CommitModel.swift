/// An exhaustive model check of two-phase commit. RM is a resource manager (participant), and TM is
/// the transaction manager (coordinator).
///
/// **Source:** the TwoPhase specification in J. Gray, L. Lamport, "Consensus on Transaction
/// Commit", 2006.
struct CommitModel {
  private enum RMState: UInt8 { case working, prepared, committed, aborted }
  private enum TMState: UInt8 { case initial, committed, aborted }

  private struct State: Hashable {
    var rmState: [RMState]
    var tmState = TMState.initial
    /// The RMs that have sent Prepared, and those whose message the TM has received.
    var preparedMessages = NodeSet()
    var tmPrepared = NodeSet()
  }

  let participantCount: Int

  /// Returns the number of reachable states, and whether none of them has one participant committed
  /// and another aborted.
  func explore() -> (stateCount: Int, isAtomic: Bool) {
    let first = State(rmState: Array(repeating: .working, count: participantCount))
    var known: Set<State> = [first]
    var open = [first]
    var isAtomic = true
    while let state = open.popLast() {
      if state.rmState.contains(.committed), state.rmState.contains(.aborted) {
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
    if state.tmState == .initial {
      if state.tmPrepared.count == participantCount { add { $0.tmState = .committed } }
      add { $0.tmState = .aborted }
    }
    for node in 0..<participantCount {
      if state.tmState == .initial, state.preparedMessages.contains(node) {
        add { $0.tmPrepared.insert(node) }
      }
      if state.rmState[node] == .working {
        add {
          $0.rmState[node] = .prepared
          $0.preparedMessages.insert(node)
        }
        add { $0.rmState[node] = .aborted }
      }
      if state.tmState == .committed { add { $0.rmState[node] = .committed } }
      if state.tmState == .aborted { add { $0.rmState[node] = .aborted } }
    }
    return found
  }
}
