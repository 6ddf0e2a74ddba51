import EngineAPI

extension WideColumnEngine: DataListing {
  var dataEntries: [DataEntry] {
    inspector.store.sortedTrees.map { tree in
      let table: TableSchema = inspector.inspect(tree).table
      let name: String = [table.keyspace, table.name].map(CQLType.quotedIfNeeded).joined(
        separator: ".")
      return DataEntry(
        table.qualifiedName, detail: table.isView ? "view" : "",
        contents: .query("SELECT * FROM \(name) LIMIT \(DataEntry.rowCountMax);"),
        children: table.columns.map { DataEntry($0.name, detail: $0.type.name) })
    }
  }
}
