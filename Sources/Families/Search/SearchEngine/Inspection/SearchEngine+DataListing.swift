import EngineAPI

extension SearchEngine: DataListing {
  var dataEntries: [DataEntry] {
    catalog.indices.values.map { index in
      let path: String = ItemKey.text(of: index.name.utf8)
      return DataEntry(
        index.name, count: index.documents.count,
        contents: .query("GET /\(path)/_search {\"size\": \(DataEntry.rowCountMax)}"),
        children: index.mapping.fields.sorted { $0.key < $1.key }.map {
          DataEntry($0.key, detail: $0.value.type.rawValue)
        })
    }
  }
}
