import EngineAPI
import Simulation

/// A range's entry in the ``RangeDirectory``, with its Raft group and its running replicas.
final class ReplicatedRange {
  let id: Int
  let name: String
  let relation: Int
  var span: KeySpan
  /// The nodes that run a replica. A node is added before it joins the Raft group, and removed
  /// after it has left.
  var hosts: NodeSet
  /// The first voters of a range that started empty; none for a range that started with a state.
  var founders = NodeSet()
  /// The node that `\lead` has chosen.
  var preferredLeader: Int?
  let group: RaftGroup
  /// In the order of their nodes.
  var replicas: [RangeReplica] = []
  /// The newest state of any replica that has stopped.
  var stopped: (index: Int, state: RangeState)?
  /// The requests without a reply, which are sent again to a new leader.
  var calls: [RangeCall.Leg] = []

  init(
    _ id: Int, of relation: Int, _ span: KeySpan, on hosts: NodeSet, _ network: ClusterNetwork,
    _ settings: RangeSettings
  ) {
    (self.id, name, self.relation, self.span, self.hosts) = (id, "r\(id)", relation, span, hosts)
    group = RaftGroup(
      name, on: network, voters: NodeSet(),
      electionTimeout: settings.lease...settings.lease + settings.retryInterval,
      heartbeatInterval: settings.renewalInterval, usesLeases: true)
    group.nodes.didStep = { [weak self, applyEntries = group.nodes.didStep] node, replies in
      applyEntries(node, replies)
      self?.replica(on: node)?.didStep()
    }
  }

  func replica(on node: Int) -> RangeReplica? { replicas.first { $0.node == node } }

  /// The leader with the highest term.
  var leader: RangeLeader? {
    var newest: RangeLeader?
    for replica in replicas where replica.leadership?.term ?? 0 > newest?.term ?? 0 {
      newest = replica.leadership
    }
    return newest
  }

  var voters: NodeSet { leader?.voters ?? hosts }

  /// For inspection. It never goes back, even while replicas are down.
  var newestState: RangeState? {
    let newest = replicas.max { $0.appliedIndex < $1.appliedIndex }
    return newest?.appliedIndex ?? 0 < stopped?.index ?? 0 ? stopped?.state : newest?.state
  }

  /// False if the range is known not to have a transaction's prepare record.
  func mayHavePrepared(_ transaction: Int) -> Bool {
    leader?.isServing != true || newestState?.prepared[transaction] != nil
  }
}
