import Topologies

extension ReplicationSupport {
  /// Kafka's errors for `\topology stream raft`, in which each producer chooses its `acks`.
  static var kafka: ReplicationSupport {
    var support = ReplicationSupport()
    support.modeSummary = "acks decide"
    support.errors.readOnly = ("NotLeaderOrFollowerException", "This server is not the leader.")
    support.errors.unconfirmed = (
      "TimeoutException", "The request timed out before the in-sync replicas had the records."
    )
    support.errors.unconfirmedRead = (
      "LeaderNotAvailableException", "There is no leader for this topic-partition."
    )
    support.errors.tooFewInSync = (
      "NotEnoughReplicasAfterAppendException",
      "Messages are written to the log, but to fewer in-sync replicas than required."
    )
    support.errors.inSyncSetting = "min.insync.replicas"
    support.nodeCommands = [
      "kafka-server-stop.sh": .shutDown, "kafka-server-stop": .shutDown,
    ]
    return support
  }
}
