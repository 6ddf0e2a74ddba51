import QueueEngine
import Simulation

extension RabbitCluster {
  /// Invariant 1, for assertions. Stopped members are assumed to have the entry.
  func isOnMajority(_ index: Int, of queue: QueuePlacement, in group: RaftGroup) -> Bool {
    let count = queue.nodes.count { group[$0]?.log.lastIndex ?? index >= index }
    return 2 * count > queue.nodes.count || !intactQueues.contains(queue.id)
  }
}
