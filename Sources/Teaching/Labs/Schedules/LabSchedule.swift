import Simulation

/// The requests and faults of one run, as a script that reacts to what the nodes do.
///
///     wait for .nextPhase ─► isolate role 0 ─► write at role 0 ─► wait for .reply ─► …
///
/// Steps name nodes by role. Role 0 is the node that ended the last wait, role 1 the one that had
/// that role before it, and so on. A schedule therefore hits the instant after an election in any
/// program, whatever its timeouts are, and still does so when the shrinker removes earlier steps.
struct LabSchedule: Equatable, Sendable {
  /// What a handler did, as far as it can be recognized without knowing the protocol.
  struct Activity: OptionSet {
    let rawValue: Int

    /// It sent a new kind of message to all peers, as a candidate does.
    static let newRound = Self(rawValue: 1)
    /// Responses caused such a round, as when a candidate has won.
    static let nextPhase = Self(rawValue: 2)
    /// It sent a new kind of message to one node, such as a vote.
    static let response = Self(rawValue: 4)
    static let save = Self(rawValue: 8)
    /// It completed an operation successfully.
    static let reply = Self(rawValue: 16)
    static let send = Self(rawValue: 32)
  }

  /// The percentages of messages that the network disturbs.
  struct Noise: Equatable {
    var lost = 0
    var delayed = 0
    var duplicated = 0
    var delayMillisecondsMax = 1
  }

  /// A power failure in the next handler that changes the disk often enough. A high position thus
  /// waits for a rare path, such as a compaction.
  struct PowerFailure: Equatable {
    /// The call before which the power fails, from 1.
    var position: Int
    var isInRecovery: Bool
    var seed: UInt64
  }

  enum Step: Equatable {
    /// Waits until a handler does one of the activities, but no longer than the time.
    case wait(Activity, milliseconds: Int)
    /// A client's request. The workload derives its arguments from `choice`.
    case request(role: Int, isWrite: Bool, choice: Int)
    /// Replaces the current partition with one between these roles and all others.
    case isolate([Int])
    /// Replaces the current partition with one broken link.
    case cut(Int, Int, isOneWay: Bool)
    case heal
    case crash(Int)
    /// Crashes a node and restarts it a millisecond later.
    case restart(Int)
    case pause(Int)
    /// Starts all stopped and paused nodes.
    case recover
    /// Restarts the next node that calls `save` after `send` or `reply`, just before the call.
    case crashBeforeSave
    case noise(Noise)
    /// Delivers another copy of an earlier message of a node to each of its peers.
    case echo(Int, age: Int)
    case skew(Int, milliseconds: Int)
    case losePower(PowerFailure)

    var isWait: Bool { if case .wait = self { true } else { false } }
  }

  var seed: UInt64
  var nodeCount: Int
  var steps: [Step] = []
  /// If not nil, noise affects only the messages with these keys.
  var disturbedMessages: Set<UInt64>?
  /// Whether the final check waits the full 10 s even if the nodes have converged earlier.
  var waitsInFull = false
}
