import QueueEngine
import Simulation

/// A message between nodes, sent over a ``DistributionLink``. Raft messages bypass the link.
enum NodeMessage {
  /// The handshake that a broker sends when it connects to another broker.
  struct Join {
    var boot: Int
    /// The receiver's boot count at the previous handshake.
    var knownBoot: Int?
    var definitions: [CatalogEntry]
    /// When the sender restarted, if that was after a partition and it may have to discard its
    /// definitions.
    var yieldingSince: Int?
    /// The sender's side has kept running since a partition began.
    var hasOutlastedPartition: Bool
    /// The nodes that share the sender's definitions, including the sender.
    var runningNodes: [Int]
    /// The nodes that stay partitioned from the sender.
    var partitionedNodes: [Int]
  }

  case join(Join)
  /// The sender has paused its broker.
  case leave
  case definitions([CatalogEntry])
  case definitionsStored
  case command(QueuePlacement, QueueCommand)
  case event(queue: String, QueueEvent)
  case events(queue: String, QuorumReplica.Batch)
  case findLeader(queue: String)
  case leader(queue: String, term: Int)
  case reply(NodeBroker.DirectReply)

  var name: String {
    switch self {
    case .join: "rabbit_up"
    case .leave: "rabbit_down"
    case .definitions: "commit definitions"
    case .definitionsStored: "definitions committed"
    case .command(_, let command): command.name
    case .event(_, let event): event.name
    case .events(_, let batch): batch.events.last?.name ?? "reply"
    case .findLeader: "find leader"
    case .leader: "leader_change"
    case .reply: "deliver_reply"
    }
  }
}
