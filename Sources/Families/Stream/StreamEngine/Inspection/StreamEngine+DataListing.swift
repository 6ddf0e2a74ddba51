import EngineAPI

extension StreamEngine: DataListing {
  var dataEntries: [DataEntry] {
    broker.sortedTopics.filter { !$0.isInternal }.map { topic in
      DataEntry(
        topic.name, count: TopicRecords(topic: topic).count,
        contents: .query("consume \(topic.name) from=beginning max=\(DataEntry.rowCountMax)"))
    }
  }
}
