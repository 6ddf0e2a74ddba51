import EngineAPI

extension KeyValueEngine: DataListing {
  var dataEntries: [DataEntry] {
    (0..<Keyspace.databaseCount).compactMap { index -> DataEntry? in
      let count: Int = keyspace.databases[index].pointee.table.count
      guard count > 0 else { return nil }
      return DataEntry(
        "db\(index)", count: count, contents: .items(topic: "kv.keyspace", arguments: ["\(index)"]))
    }
  }
}
