import QueueEngine

/// What one node sends to another over a ``DistributionLink``. Raft's own messages go directly.
enum NodeMessage {
  /// The sender's broker is running. `knownBoot` is the receiver's boot when they last met.
  case join(boot: Int, knownBoot: Int?, [CatalogEntry])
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
