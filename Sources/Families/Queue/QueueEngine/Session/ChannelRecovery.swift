import EngineAPI

/// Restores a channel's modes on another broker, as the automatic recovery of RabbitMQ's clients
/// does.
package enum ChannelRecovery {
  /// Empty for an AMQP client, which recovers its channels itself.
  package static func statements(for session: any Session) -> [String] {
    guard let session = session as? QueueSession, let channel = session.channelIfOpen,
      !session.engine.broker.connections.sessions.isRemote(session.name)
    else { return [] }
    var statements: [String] = []
    if channel.isConfirming { statements.append("confirm.select") }
    if channel.transaction != nil { statements.append("tx.select") }
    if channel.prefetchCount > 0 {
      statements.append("basic.qos prefetch_count=\(channel.prefetchCount)")
    }
    if channel.sharedPrefetchCount > 0 {
      statements.append("basic.qos prefetch_count=\(channel.sharedPrefetchCount) global")
    }
    return statements
  }
}
