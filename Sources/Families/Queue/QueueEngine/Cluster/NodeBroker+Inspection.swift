import EngineAPI

/// A queue as one node knows it, for the cluster's views.
package struct QueueOverview {
  /// With the virtual host in front, unless that is `/`.
  package let name: String
  /// `classic`, `quorum` or `stream`.
  package let type: String
  package let placement: QueuePlacement
  package let isDurable: Bool
  /// Nil unless the queue is a classic queue on this node.
  package let counts: QueueCounts?
}

/// The messages in one copy of a queue.
package struct QueueCounts: Equatable, Sendable {
  package let readyCount: Int
  package let unackedCount: Int

  init(_ queue: Queue) { (readyCount, unackedCount) = (queue.readyCount, queue.unackedCount) }
}

extension QuorumReplica {
  package var counts: QueueCounts { QueueCounts(queue) }
}

extension NodeBroker {
  package var queues: [QueueOverview] {
    broker.sortedHosts.flatMap(\.sortedQueues).compactMap { queue in
      guard let placement = queue.placement else { return nil }
      let prefix = queue.host.name == VirtualHost.defaultName ? "" : queue.host.name + "/"
      return QueueOverview(
        name: prefix + queue.name, type: queue.kind.rawValue, placement: placement,
        isDurable: queue.isDurable,
        counts: queue.remote == nil ? QueueCounts(queue) : nil)
    }
  }

  /// The number of clients' connections.
  package var connectionCount: Int { broker.connections.values.count { $0.origin == nil } }
}
