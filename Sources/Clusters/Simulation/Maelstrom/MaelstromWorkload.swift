/// A Maelstrom workload, which determines the kind of node that serves it.
public enum MaelstromWorkload: String, CaseIterable, Sendable {
  case echo
  case uniqueIDs = "unique-ids"
  case broadcast
  case growingSet = "g-set"
  case growingCounter = "g-counter"
  case counter = "pn-counter"
  case linearizableStore = "lin-kv"
  case listTransactions = "txn-list-append"
  case registerTransactions = "txn-rw-register"
  case log = "kafka"

  /// The replication protocol that stores a workload's data.
  enum Backend: Equatable {
    /// No replication: each node responds by itself.
    case stateless
    /// Leaderless replicas that merge their states.
    case ring(Cell.Merging)
    /// A replicated Raft log.
    case raft
  }

  var backend: Backend {
    switch self {
    case .echo, .uniqueIDs: .stateless
    case .broadcast, .growingSet: .ring(.set)
    case .growingCounter, .counter: .ring(.counter)
    case .linearizableStore, .listTransactions, .registerTransactions, .log: .raft
    }
  }
}
