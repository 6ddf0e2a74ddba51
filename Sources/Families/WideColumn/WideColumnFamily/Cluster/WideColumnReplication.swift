import Topologies

extension ReplicationSupport {
  /// Cassandra's errors.
  static var cassandra: ReplicationSupport {
    var support = ReplicationSupport()
    let timeout = "Operation timed out - received too few responses."
    support.errors.readOnly = ("InvalidRequest", "this replica is read-only")
    support.errors.unconfirmed = ("WriteTimeout", timeout)
    support.errors.unconfirmedRead = ("ReadTimeout", timeout)
    support.errors.timeoutMessage = { "Operation timed out - received only \($0) responses." }
    support.nodeCommands = [
      "nodetool drain": .shutDown, "nodetool stopdaemon": .shutDown,
    ]
    return support
  }
}

extension RingSupport {
  static var cassandra: RingSupport {
    var support = RingSupport { CassandraRing($0) }
    support.isNative = true
    support.settingNames = ["commitlog_sync"]
    support.unavailable = { ("Unavailable", "Cannot achieve consistency level \($0)") }
    return support
  }
}
