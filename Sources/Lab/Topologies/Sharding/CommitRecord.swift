import Simulation

/// How a transaction over several shards went: for the time line of its locks.
struct CommitRecord: Equatable, Sendable {
  /// A shard's part in it.
  struct Part: Equatable, Sendable {
    var node: Int
    /// When it said yes: from then on its locks stay, whatever happens.
    var promised: Tick?
    var ended: Tick?
  }

  var number: Int
  var client: String
  /// The shard that sees it through.
  var coordinator: Int
  var start: Tick
  var outcome: CommitNode.Outcome?
  var parts: [Part]
}

/// Waits for a transaction to come to a certain point, and cuts a node's power there.
struct CommitTrap: Equatable, Sendable {
  enum Moment: String, CaseIterable, Sendable {
    /// All shards have said yes, and the one that sees it through does not know yet.
    case prepared
    /// It has decided, and told nobody.
    case decided
  }

  var node: Int
  var moment: Moment
}
