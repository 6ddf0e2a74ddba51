/// What Maelstrom asks of the nodes that it tries out, and which of ours answer.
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

  /// Who keeps the data.
  enum Keeper: Equatable {
    /// No node needs another one.
    case nobody
    /// Replicas that merge what they hold.
    case ring(Cell.Merging)
    /// A log that a majority agrees on.
    case raft
  }

  var keeper: Keeper {
    switch self {
    case .echo, .uniqueIDs: .nobody
    case .broadcast, .growingSet: .ring(.set)
    case .growingCounter, .counter: .ring(.counter)
    case .linearizableStore, .listTransactions, .registerTransactions, .log: .raft
    }
  }
}
