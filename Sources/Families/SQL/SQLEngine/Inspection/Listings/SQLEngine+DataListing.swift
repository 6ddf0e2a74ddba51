import EngineAPI
import SQLSyntax

extension SQLEngine: DataListing {
  var dataEntries: [DataEntry] {
    let session = SQLSession(name: "view", number: 0, engine: self)
    let (visibility, catalog) = (session.visibility(), database.catalog)
    let prompt: SQLSession = sessions.first { !$0.isDriver } ?? session
    return catalog.relations.compactMap { relation -> DataEntry? in
      guard relation.kind != .sequence, relation.kind != .composite, !relation.isTemporary,
        relation.schema != Catalog.systemSchema, relation.schema != Catalog.informationSchema,
        prompt.names.isInCurrentDatabase(relation.id)
      else { return nil }
      let schema: String = catalog.schemaName(relation.schema)
      let name: String = "\(Deparser.quoted(schema)).\(Deparser.quoted(relation.name))"
      let heap: Heap? = relation.partitioning == nil ? database.heaps[relation.heap] : nil
      let count: Int? = heap.map { heap in
        (0..<heap.versionCount).count { index in
          let version: RowVersion = heap.version(index)
          return !version.isRemoved && visibility.sees(version)
        }
      }
      return DataEntry(
        schema == "public" ? relation.name : "\(schema).\(relation.name)",
        detail: relation.kind == .view ? "view" : "", count: count,
        contents: .query("SELECT * FROM \(name) LIMIT \(DataEntry.rowCountMax);"),
        children: relation.liveColumns.map {
          DataEntry($0.column.name, detail: session.access.displayName(of: $0.column.type))
        })
    }
  }
}
