import EngineAPI

/// One client of a cluster. Its statements run in the ``ClusterGateway``, except for a driver's
/// requests for records, which run in the engine of the broker that the driver is connected to.
package final class GatewaySession {
  /// The producer and the consumers' positions before a statement.
  package struct Savepoint {
    fileprivate var producer: Producer
    fileprivate var positions: NameTable<[TopicPartition: Int64]>
  }

  private static let brokerRequests: Set<String> = [
    "Produce", "Fetch", "ListOffsets", "OffsetForLeaderEpoch", "DeleteRecords", "DescribeLogDirs",
    "AlterReplicaLogDirs", "DescribeProducers",
  ]

  private let gateway: ClusterGateway
  private let engineSession: StreamSession
  /// The broker is kept because a session does not retain its engine.
  private var direct: (broker: ClusterBroker, session: StreamSession)?
  /// The session of the last statement.
  private var last: StreamSession

  /// - Parameters:
  ///   - node: the broker that the client is connected to; nil if the client discovers the leaders
  ///     itself.
  ///   - acks: overrides the producer's default.
  package init(
    _ name: String, node: Int?, isDriver: Bool, acks: String?, of gateway: ClusterGateway
  ) {
    self.gateway = gateway
    engineSession = gateway.stream.newSession(named: name)
    last = engineSession
    (engineSession.node, engineSession.isDriver) = (node, isDriver)
    engineSession.configuration.set(ClientKeys.acks.name, acks)
  }

  /// The session in the gateway's engine.
  package var session: any Session { engineSession }
  /// Whether the last statement waits for records or for a group's other members.
  package var isWaiting: Bool { engineSession.isWaiting }

  /// The session and engine that run a statement.
  /// - Parameter request: nil for a command.
  package func route(_ request: KafkaRequest?, at node: Int) -> (any Session, any Engine) {
    last = engineSession
    guard let request, Self.brokerRequests.contains(request.name),
      let broker = gateway.member(node)
    else { return (engineSession, gateway.stream) }
    if direct?.broker !== broker {
      direct?.session.close()
      direct = (broker, broker.stream.newSession(named: engineSession.name))
    }
    last = direct?.session ?? engineSession
    last.isDriver = true
    return (last, broker.stream)
  }

  /// Lets later commands use only the leaders that some brokers report, and that are among them.
  /// - Parameter brokers: nil for all.
  package func limit(to brokers: [Int]?) { engineSession.reachedBrokers = brokers }

  /// Returns and clears the writes of the last statement.
  package func takeEffects() -> StatementEffects {
    defer { last.effects = StatementEffects() }
    return last.effects
  }

  /// The state to return to if the next statement must run again.
  package var savepoint: Savepoint {
    Savepoint(
      producer: engineSession.producer, positions: engineSession.consumers.mapValues(\.positions))
  }

  /// Discards the session's produce and consume progress since a savepoint.
  package func rollBack(to savepoint: Savepoint) {
    engineSession.producer = savepoint.producer
    for (group, consumer) in engineSession.consumers {
      consumer.positions = savepoint.positions[group] ?? [:]
    }
  }

  /// Ends the client's transaction and group memberships.
  package func close() {
    gateway.refresh()
    engineSession.close()
    direct?.session.close()
  }
}

extension StreamSession {
  /// The node whose logs the session's commands use; nil for the leaders' logs.
  var linkedNode: Int? { isDriver ? nil : node }
  /// Whether the session's commands use other logs than those of the current leaders.
  var hasOwnLinks: Bool { linkedNode != nil || reachedBrokers != nil }
}
