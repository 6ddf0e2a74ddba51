import EngineAPI

extension QueueEngine: DataListing {
  var dataEntries: [DataEntry] {
    broker.metadata.sortedHosts.flatMap(\.sortedQueues).map { queue in
      let host: String = queue.host.name
      return DataEntry(
        host == VirtualHost.defaultName ? queue.name : "\(host)/\(queue.name)",
        count: queue.readyCount + queue.unackedCount,
        contents: .items(topic: "queue.queue", arguments: [queue.name, host]))
    }
  }
}
