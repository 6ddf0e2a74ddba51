import QueueEngine
import Topologies

extension ReplicationSupport {
  /// The errors of a replicated queue.
  static var rabbitMQ: ReplicationSupport {
    var support = ReplicationSupport()
    support.errors.readOnly = ("NOT_LEADER", "this node is a follower and does not accept commands")
    support.errors.unconfirmed = ("NACK", "not confirmed: too few replicas of the queue have it")
    support.errors.unconfirmedRead = (
      "TIMEOUT", "too few replicas confirmed that this node is up to date"
    )
    support.nodeCommands = [
      "rabbitmqctl stop": .shutDown, "rabbitmqctl shutdown": .shutDown,
      "rabbitmqctl stop_app": .shutDown, "rabbitmqctl start_app": .start,
    ]
    support.recoveryStatements = { ChannelRecovery.statements(for: $0) }
    return support
  }
}
