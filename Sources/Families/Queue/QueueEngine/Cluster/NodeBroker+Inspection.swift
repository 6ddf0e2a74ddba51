import EngineAPI

/// One node's view of a queue, for the cluster's views.
package struct QueueOverview {
  /// The queue name, prefixed with its virtual host unless that is `/`.
  package let name: String
  /// `classic`, `quorum` or `stream`.
  package let type: String
  package let placement: QueuePlacement
  package let isDurable: Bool
  /// The message counts, or nil unless this is a classic queue on this node.
  package let counts: QueueCounts?
}

/// The message counts of one replica of a queue.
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
    broker.metadata.sortedHosts.flatMap(\.sortedQueues).compactMap { queue in
      guard let placement = queue.placement else { return nil }
      let prefix = queue.host.name == VirtualHost.defaultName ? "" : queue.host.name + "/"
      return QueueOverview(
        name: prefix + queue.name, type: queue.kind.rawValue, placement: placement,
        isDurable: queue.isDurable,
        counts: queue.remote == nil ? QueueCounts(queue) : nil)
    }
  }

  /// The receipts of the messages in memory that a restart of this broker would not recover.
  package var transientReceipts: [AnyObject] {
    let own = broker.metadata.sortedHosts.flatMap(\.sortedQueues).filter { $0.remote == nil }
    let ready = own.flatMap { queue in
      (queue.levels.flatMap { $0.front.elements + $0.back.elements } + queue.returned.elements)
        .map { (queue: queue, message: $0.message) }
    }
    let unacked = broker.connections.allDeliveries.filter { $0.queue.remote == nil }
    return (ready + unacked.map { (queue: $0.queue, message: $0.entry.message) }).compactMap {
      $0.queue.stores($0.message) ? nil : $0.message.receipt
    }
  }

  /// The number of client connections.
  package var connectionCount: Int { broker.connections.clientCount }
}
