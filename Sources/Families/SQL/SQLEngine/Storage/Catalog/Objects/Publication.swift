/// A set of tables whose changes subscribers would receive.
///
/// Each listed table or schema is a separate entry, which is dropped with that table or schema.
/// Loupe has no `pgoutput` plugin, so the only effect of a publication is that updating or deleting
/// rows of its tables requires a replica identity.
///
/// **Source:** PostgreSQL 15, manual, "CREATE PUBLICATION".
struct Publication {
  static let operationNames = ["insert", "update", "delete", "truncate"]

  var entry: CatalogEntry

  init(_ entry: CatalogEntry) { self.entry = entry }

  init?(_ object: CatalogObject?) {
    guard case .entry(let entry)? = object, entry.kind == .publication else { return nil }
    self.entry = entry
  }

  var isForAllTables: Bool {
    get { entry[flag: "all tables"] }
    set { entry[flag: "all tables"] = newValue }
  }

  var isViaRoot: Bool {
    get { entry[flag: "via root"] }
    set { entry[flag: "via root"] = newValue }
  }

  var operations: [String] {
    get { entry[all: "operations"] }
    set { entry[all: "operations"] = Self.operationNames.filter(newValue.contains) }
  }

  /// The entries of its tables and schemas. Each entry's container is the table or schema.
  func members(in catalog: Catalog) -> [CatalogEntry] {
    catalog.objects(with: .reference(entry.id)).compactMap { id in
      guard case .entry(let member)? = catalog.objects[id], member.kind != .access else {
        return nil
      }
      return member
    }
  }

  /// The topmost of a table and its partitioned ancestors that is published; nil if none is.
  func publishedAncestor(of table: Relation, in catalog: Catalog) -> Relation? {
    guard table.isPublishable else { return nil }
    if table.isPartition, let parent = table.parents.first.flatMap(catalog.relation),
      let found = publishedAncestor(of: parent, in: catalog)
    {
      return found
    }
    let isMember = members(in: catalog).contains {
      $0.container == table.id || $0.container == table.schema
    }
    return isForAllTables || isMember ? table : nil
  }
}

extension Relation {
  var isPublishable: Bool {
    kind == .table && !isTemporary && !isUnlogged && id >= Catalog.firstUserID
  }

  /// The attributes that identify a row in logical decoding; empty if none do.
  var replicaColumns: [Int] {
    switch replicaIdentity {
    case .full: liveColumns.map(\.index)
    case .nothing: []
    case .index(_, let columns): replicaIndex == nil ? [] : columns
    case .primaryKey:
      constraints.first { if case .primaryKey = $0.kind { true } else { false } }?.columns ?? []
    }
  }

  /// The index of REPLICA IDENTITY USING INDEX, unless it has been dropped.
  var replicaIndex: ObjectID? {
    if case .index(let id, _) = replicaIdentity, indexes.contains(id) { id } else { nil }
  }
}
