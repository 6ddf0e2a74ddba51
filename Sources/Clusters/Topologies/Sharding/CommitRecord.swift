import EngineAPI
import Simulation

/// The history of one cross-shard transaction, for the timeline of its locks.
struct CommitRecord: Equatable, Sendable {
  /// The progress of one participating shard.
  struct Part: Equatable, Sendable {
    var node: Int
    /// When the shard voted yes. From then on it holds its locks until it learns the outcome.
    var promised: Tick?
    var ended: Tick?
  }

  var number: Int
  var client: String
  /// The shard that coordinates the two-phase commit.
  var coordinator: Int
  var start: Tick
  var outcome: CommitNode.Outcome?
  var parts: [Part]
}

/// Crashes a coordinator when its transaction reaches a given phase of two-phase commit.
package struct CommitTrap: Equatable, Sendable {
  package enum Phase: String, CaseIterable, Sendable {
    /// All shards have voted yes, but the coordinator has not decided yet.
    case prepared
    /// The coordinator has decided, but has not notified the participants.
    case decided
  }

  var node: Int
  var phase: Phase

  var confirmation: Outcome {
    .tag(
      "n\(node + 1) will crash when the next transaction that it coordinates is \(phase)",
      notices: [])
  }
}
