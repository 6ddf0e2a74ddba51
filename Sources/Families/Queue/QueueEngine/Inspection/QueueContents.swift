/// A queue's message counts, split by whether the messages survive a restart.
struct QueueContents: Equatable, Sendable {
  /// The number of persistent messages in a durable queue, including unacknowledged ones.
  var durableCount = 0
  var transientCount = 0

  init(_ queue: Queue, _ broker: Broker) {
    let held = broker.connections.deliveries(of: queue).map(\.entry)
    var inMemory = held + queue.returned.elements
    for level in queue.levels {
      inMemory += level.inMemory.front + level.inMemory.back
      for page in level.pages.elements {
        durableCount += queue.isDurable ? page.persistentCount : 0
        transientCount += page.isFiltered ? 0 : page.count
        transientCount -= queue.isDurable && !page.isFiltered ? page.persistentCount : 0
      }
    }
    let stored = inMemory.count { queue.stores($0.message) }
    durableCount += stored + (queue.stream?.count ?? 0)
    transientCount += inMemory.count - stored
  }
}
