import EngineAPI

/// The requests and faults of one run, as a script that reacts to what the nodes do.
///
///     wait for .nextPhase ─► isolate role 0 ─► write at role 0 ─► wait for .reply ─► …
///
/// Steps name nodes by role. Role 0 is the node that ended the last wait, role 1 the one that had
/// that role before it, and so on. A schedule therefore hits the instant after an election in any
/// program, whatever its timeouts are, and still does so when the shrinker removes earlier steps.
package struct ReactiveSchedule: Equatable, Sendable {
  /// What a handler did, as far as it can be recognized without knowing the protocol.
  package struct Activity: OptionSet, Sendable {
    package let rawValue: Int

    package init(rawValue: Int) { self.rawValue = rawValue }

    /// It sent a new kind of message to all peers, as a candidate does.
    package static let newRound = Self(rawValue: 1)
    /// Responses caused such a round, as when a candidate has won.
    package static let nextPhase = Self(rawValue: 2)
    /// It sent a new kind of message to one node, such as a vote.
    package static let response = Self(rawValue: 4)
    package static let save = Self(rawValue: 8)
    /// It completed an operation successfully.
    package static let reply = Self(rawValue: 16)
    package static let send = Self(rawValue: 32)
    /// It was the first to apply an entry of a replicated log.
    package static let apply = Self(rawValue: 64)
  }

  /// The percentages of messages that the network disturbs.
  package struct Noise: Equatable, Sendable {
    /// The messages that are exposed. The seed selects about half of the links or kinds.
    package enum Scope: Equatable, Sendable {
      case all
      case someLinks(seed: UInt64)
      case someKinds(seed: UInt64)
    }

    package static let off = Self()

    package var lost = 0
    package var delayed = 0
    package var duplicated = 0
    package var delayMillisecondsMax = 1
    package var scope = Scope.all

    package func affects(link: UInt64, kind: UInt64) -> Bool {
      switch scope {
      case .all: lost + delayed + duplicated > 0
      case .someLinks(let seed): StableHash.hash(link, seed: seed) % 2 == 0
      case .someKinds(let seed): StableHash.hash(kind, seed: seed) % 2 == 0
      }
    }
  }

  /// A power failure in the next handler that changes the disk often enough. A high position thus
  /// waits for a rare path, such as a compaction.
  package struct PowerFailure: Equatable, Sendable {
    /// The call before which the power fails, from 1.
    package var position: Int
    package var isInRecovery: Bool
    package var seed: UInt64

    package init(position: Int, isInRecovery: Bool, seed: UInt64) {
      (self.position, self.isInRecovery, self.seed) = (position, isInRecovery, seed)
    }
  }

  package enum Step: Equatable, Sendable {
    /// Waits until a handler does one of the activities, but no longer than the time.
    case wait(Activity, milliseconds: Int)
    /// A client's request. The workload derives its arguments from `choice`.
    case request(role: Int, isWrite: Bool, choice: Int)
    /// Replaces the current partition with one between these roles and all others.
    case isolate([Int])
    /// Replaces the current partition with broken links between one role and some others.
    case cut(Int, from: [Int])
    /// Replaces the current partition with one link that is broken in one direction.
    case cutOneWay(Int, to: Int)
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
    /// Delivers copies of earlier messages to a node, newest first, even across a partition. Of
    /// each kind, it takes `count` in a row: the oldest at 0 percent, and the newest at 100.
    case redeliver(Int, percent: Int, count: Int)
    case skew(Int, milliseconds: Int)
    case losePower(PowerFailure)

    package var isWait: Bool { if case .wait = self { true } else { false } }

    /// The kind of fault that must be on for this step.
    package var fault: ScheduleGenerator.FaultKind? {
      switch self {
      case .wait, .request, .recover, .heal, .noise: nil
      case .isolate, .cut, .cutOneWay: .partitions
      case .crash, .restart, .crashBeforeSave, .losePower: .crashes
      case .pause: .pauses
      case .redeliver: .duplication
      case .skew: .skew
      }
    }

    /// The links that are down after this step; nil if it does not change them.
    /// - Parameter roles: the node of each role.
    package func links(roles: [Int]) -> Fault? {
      func node(_ role: Int) -> Int { roles[role % roles.count] }
      func split(_ inside: [Int], _ others: [Int]) -> Fault {
        let outside = NodeSet(others).nodes.filter { !inside.contains($0) }
        return outside.isEmpty ? .heal : .partition([NodeSet(inside).nodes, outside])
      }
      return switch self {
      case .isolate(let group): split(group.map(node), roles)
      case .cut(let role, let others): split([node(role)], others.map(node))
      case .cutOneWay(let from, let to) where node(from) != node(to):
        .cut(from: node(from), to: node(to))
      case .heal: .heal
      default: nil
      }
    }
  }

  package var seed: UInt64
  package var nodeCount: Int
  package var steps: [Step] = []
  /// If not nil, noise affects only the messages with these keys.
  package var disturbedMessages: Set<UInt64>?
  /// Whether the final check waits the full 10 s even if the nodes have converged earlier.
  package var waitsInFull = false

  package init(seed: UInt64, nodeCount: Int) { (self.seed, self.nodeCount) = (seed, nodeCount) }
}
