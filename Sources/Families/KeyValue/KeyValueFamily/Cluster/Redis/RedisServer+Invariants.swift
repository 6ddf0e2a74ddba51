import Topologies

/// The history of epochs across nodes and restarts. Only assertions read and write it.
struct EpochAudit {
  /// The configuration that each node last stored.
  fileprivate var stored: [Int: NodeConfiguration] = [:]
  fileprivate var lastVoteEpochs: [Int: Int] = [:]
  /// For each epoch with an elected sentinel, the number of nodes at that time.
  fileprivate var nodeCounts: [Int: Int] = [:]
}

/// Conditions for the assertions of ``RedisServer``, ``Sentinel`` and ``ClusterBus``.
extension RedisServer {
  /// Whether this replica's stream is a prefix of a primary's, if that primary is still running.
  func isPrefix(ofHistory historyID: String) -> Bool {
    guard let primary, let source = deployment.servers[primary], source.primary == nil,
      source.history.id == historyID
    else { return true }
    return history.offset <= source.history.commonOffset(withID: history.id) ?? -1
  }

  var areAcknowledgmentsAccurate: Bool {
    replicas.allSatisfy { replica in
      guard let other = deployment.servers[replica.node],
        other.link?.connection == replica.connection, other.history.id == history.id
      else { return true }
      return replica.acknowledged <= other.history.offset
    }
  }

  /// - Returns: false if an epoch is lower than when the node last stored it.
  func recordStoredEpochs() -> Bool {
    let new = configuration
    guard let old = deployment.audit.stored.updateValue(new, forKey: id) else { return true }
    return new.currentEpoch >= old.currentEpoch && new.lastVoteEpoch >= old.lastVoteEpoch
      && new.monitored.configEpoch >= old.monitored.configEpoch
  }

  /// - Returns: whether the vote is stored, and is the node's first in the epoch.
  func recordVote(in epoch: Int) -> Bool {
    guard !isStopped else { return true }
    let previous = deployment.audit.lastVoteEpochs.updateValue(epoch, forKey: id) ?? .min
    return previous < epoch && deployment.audit.stored[id]?.lastVoteEpoch == epoch
  }

  /// Majorities need not overlap after a node has joined or left.
  /// - Returns: false if the same sentinels have already elected a leader in the epoch.
  func recordElection(in epoch: Int) -> Bool {
    let count = cluster.nodes.count
    return isStopped || cluster.present.count < count
      || deployment.audit.nodeCounts.updateValue(count, forKey: epoch) != count
  }
}
