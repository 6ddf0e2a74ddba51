/// Rows are computed with the catalog's IDs, and SQL sees them with OIDs; see ``OIDMap``.
extension SystemTable {
  /// Columns of type `oid` that hold advisory lock keys or large object IDs, not catalog IDs.
  private static let plainNumbers: Set<String> = [
    "pg_locks.classid", "pg_locks.objid", "pg_largeobject_metadata.oid",
  ]

  private var relation: Relation? { SystemTables.definitions[id] }

  /// For a table that lists objects of all databases, the column that holds each row's database.
  var databaseAttribute: Int? {
    relation?.columns.firstIndex { ["database", "dbid"].contains($0.name) && $0.type.id == .oid }
  }

  func rowsWithOIDs(_ reader: CatalogReader) -> [[SQLValue]] {
    let catalog = reader.catalog
    guard catalog.hasCopies, let columns = relation?.columns else { return rows(reader) }
    let positions = columns.indices.filter {
      columns[$0].type.id.holdsOIDs && !Self.plainNumbers.contains("\(name).\(columns[$0].name)")
    }
    let (own, database) = (reader.session.oids, databaseAttribute)
    let kind = columns.firstIndex { ["classid", "classoid"].contains($0.name) }
    return rows(reader).map { row in
      if name != "pg_locks", let kind, row[kind].objectID == SystemTables.largeObjectPagesID {
        return row
      }
      guard let database else { return own.swapped(row, at: positions) }
      guard !row[database].isNull, let holder = catalog.database(row[database].objectID) else {
        return row
      }
      return catalog.oids(ofDatabase: holder.id).swapped(row, at: positions)
    }
  }
}
