import EngineAPI

/// The nodes of a cluster that hold a queue's messages.
package struct QueuePlacement: Equatable, Sendable {
  /// Distinguishes the queue from all others, including earlier ones with the same name.
  package let id: String
  /// Whether a Raft group stores the queue. This is also true for a stream.
  package let isQuorum: Bool
  /// A classic queue's home node, or a quorum queue's members with the initial leader first. Never
  /// empty.
  package let nodes: [Int]

  /// The node on which the queue was declared.
  package var home: Int { nodes[0] }
}

/// A node's name in RabbitMQ's errors and listings.
package func rabbitName(of node: Int) -> String { "rabbit@n\(node + 1)" }
