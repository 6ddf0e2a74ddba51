import EngineAPI

extension DocumentEngine: DataListing {
  var dataEntries: [DataEntry] {
    catalog.sorted.map { collection in
      let database: String = JSON.string(collection.namespace.database).serialized()
      let name: String = JSON.string(collection.namespace.collection).serialized()
      let query: String =
        "db.getSiblingDB(\(database)).getCollection(\(name)).find()"
        + ".limit(\(DataEntry.rowCountMax)).toArray()"
      return DataEntry(
        collection.name, detail: collection.isView ? "view" : "",
        count: collection.isView ? nil : collection.records.count, contents: .query(query),
        children: collection.indexes.map { DataEntry($0.name, detail: "index") })
    }
  }
}
