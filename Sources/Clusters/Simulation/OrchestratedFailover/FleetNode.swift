import EngineAPI

/// One process of a replicated shard whose failover is managed by an orchestrator.
///
///     machines ── heartbeat ──► orchestrator, standby ── compare-and-set ──► store
///        ▲  ▲                                                                  │
///        │  └───────────────── configuration, with its epoch ──────────────────┤
///        └── write ── clients ◄────────────────────────────────────────────────┘
///
/// The store models a consensus service such as etcd or ZooKeeper, and never fails here.
///
/// Invariants, with synchronous replication and fencing:
/// 1. There is one configuration per epoch, even if both orchestrators are active.
/// 2. Every member of the current configuration has every acknowledged write.
///
/// **Source:** W. Lin et al., "PacificA: Replication in Log-Based Distributed Storage Systems",
/// 2008. Here an external orchestrator detects failures, and there are no leases because clients
/// only write.
struct FleetNode: NodeLogic {
  typealias Changes = Effects<FleetMessage, Never>

  var process: any FleetProcess

  mutating func start(from records: [Never], _ effects: inout Changes) {
    effects.setTimer(0, after: effects.random.below(process.period))
  }

  mutating func wake(_ timer: Int, _ effects: inout Changes) {
    effects.setTimer(0, after: process.period)
    process.tick(&effects)
  }

  mutating func receive(_ message: FleetMessage, from sender: Int, _ effects: inout Changes) {
    process.receive(message, from: sender, &effects)
  }

  mutating func handle(_ request: ClientRequest, _ effects: inout Changes) {}

  static func summary(for message: FleetMessage) -> String {
    switch message {
    case .heartbeat: "heartbeat"
    case .propose: "compare-and-set"
    case .configuration: "configuration"
    case .write: "write"
    case .append: "append"
    case .chunk: "snapshot chunk"
    case .written, .appended, .chunkStored: "acknowledgment"
    }
  }
}

/// The behavior of a ``FleetNode``. Periodic retries make up for lost messages.
protocol FleetProcess: Sendable {
  var period: Tick { get }
  mutating func tick(_ effects: inout FleetNode.Changes)
  mutating func receive(
    _ message: FleetMessage, from sender: Int, _ effects: inout FleetNode.Changes)
}

enum FleetMessage: Equatable, Sendable {
  /// A heartbeat. A primary also uses it to report that the joining machine has caught up.
  case heartbeat(epoch: Int, hasJoinerCaughtUp: Bool)
  case propose(FleetConfiguration)
  case configuration(FleetConfiguration)
  case write(Int)
  case written(Int)
  case append(epoch: Int, start: Int, [Int])
  case appended(epoch: Int, count: Int)
  case chunk(Int)
  case chunkStored(Int)
}

/// The machines that hold the shard. Every change increments the epoch.
struct FleetConfiguration: Equatable, Sendable {
  var epoch = 1
  var primary = 0
  var replicas: [Int]
  /// A spare that is receiving a copy of the data. It cannot be promoted yet.
  var joiner: Int?

  var members: [Int] { [primary] + replicas }
}
