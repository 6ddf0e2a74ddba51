extension NameResolver {
  /// Whether an object is visible in the session's database. ID 0 is the initial database.
  func isInCurrentDatabase(_ id: ObjectID) -> Bool {
    session.catalog.objects[id].map(isInCurrentDatabase) ?? (id == 0)
  }

  func isInCurrentDatabase(_ object: CatalogObject) -> Bool {
    switch session.catalog.scope(of: object) {
    case .shared: true
    case .database(let id): id == session.databaseID
    case .temporary(let schema):
      session.isInCurrentDatabase(temporarySchema: schema)
    }
  }

  /// The entries of a kind that are visible in the session's database, oldest first.
  func entries(of kind: CatalogEntry.Kind) -> [CatalogEntry] {
    session.catalog.entries(of: kind).filter { isInCurrentDatabase(.entry($0)) }
  }

  /// The relations visible in the session's database, oldest first.
  var relations: [Relation] { session.catalog.relations.filter { isInCurrentDatabase($0.schema) } }
}
