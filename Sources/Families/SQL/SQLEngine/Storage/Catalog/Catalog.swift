/// The schema objects (schemas, relations, indexes, types and so on), indexed by ID and by name.
///
/// Invariants:
/// 1. IDs are never reused, so errors and logs can still identify a dropped object.
/// 2. Every change goes through ``Catalog/put(_:)`` or ``Catalog/remove(_:)``, which return the
///    previous state so that a rollback can restore it.
/// 3. Copies with different contents have different versions. See ``CatalogNumbers``.
struct Catalog {
  /// The name of the initial database.
  static let defaultDatabaseName = "postgres"
  static let nameByteCountMax = 63

  /// Copy-on-write storage, which makes copying a catalog cheap.
  private var tables: Tables
  let numbers: CatalogNumbers

  /// The first ID for user objects. Lower IDs belong to system objects.
  static let firstUserID: ObjectID = 16384
  /// Changes on every modification, which invalidates cached plans.
  private(set) var version = 0

  /// The catalog's objects and lookup indexes.
  private final class Tables {
    var objects = LayeredTable<ObjectID, CatalogObject>()
    var names = LayeredTable<ScopedName, ObjectID>()
    /// The child tables of each parent table.
    var childIDs = LayeredTable<ObjectID, [ObjectID]>()
    /// The catalog version at which a table that has parents last changed.
    var childVersions = LayeredTable<ObjectID, Int>()
    /// The row type of each relation.
    var rowTypeIDs = LayeredTable<ObjectID, ObjectID>()
    var termIDs = LayeredTable<CatalogTerm, [ObjectID]>()
    /// The OID mapping of each copied database, keyed by ``DatabaseDefinition/id``.
    var oidMaps: [ObjectID: OIDMap] = [:]
    var defaultCollations: [ObjectID: Collation] = [:]

    let system: any SystemObjects.Type

    init(system: any SystemObjects.Type) { self.system = system }

    init(copying other: Tables) {
      system = other.system
      objects = other.objects
      names = other.names
      childIDs = other.childIDs
      childVersions = other.childVersions
      rowTypeIDs = other.rowTypeIDs
      termIDs = other.termIDs
      oidMaps = other.oidMaps
      defaultCollations = other.defaultCollations
    }
  }

  /// All objects by ID.
  var objects: Objects { Objects(stored: tables.objects, system: tables.system) }

  var system: any SystemObjects.Type { tables.system }

  /// Looks up stored objects by ID, falling back to the built-in system tables and indexes.
  struct Objects {
    fileprivate let stored: LayeredTable<ObjectID, CatalogObject>
    fileprivate let system: any SystemObjects.Type

    subscript(id: ObjectID) -> CatalogObject? {
      if let found = stored[id] { return found }
      return id < Catalog.firstUserID ? system.object(id) : nil
    }
  }

  /// Copies the storage if it is shared. Must be called before any modification.
  private mutating func ensureUnique() {
    if !isKnownUniquelyReferenced(&tables) { tables = Tables(copying: tables) }
  }

  /// The OIDs of the built-in schemas, as in PostgreSQL.
  static let systemSchema: ObjectID = 11
  static let publicSchema: ObjectID = 2200
  static let publicComment = "standard public schema"
  static let informationSchema: ObjectID = 13212
  /// The OID of the `plpgsql` extension, which every database has.
  static let proceduralLanguage: ObjectID = 13568
  /// The first ID of the per-session temporary schemas, far above the IDs that are allocated.
  static let firstTemporarySchema: ObjectID = 4_000_000_000

  static func isTemporary(_ schema: ObjectID) -> Bool { schema >= firstTemporarySchema }

  init(system: any SystemObjects.Type, numbers: CatalogNumbers = CatalogNumbers()) {
    tables = Tables(system: system)
    self.numbers = numbers
    _ = put(.schema(SchemaDefinition(id: Self.systemSchema, name: "pg_catalog")))
    _ = put(
      .schema(SchemaDefinition(id: Self.publicSchema, name: "public", comment: Self.publicComment)))
    _ = put(.schema(SchemaDefinition(id: Self.informationSchema, name: "information_schema")))
    _ = put(
      .extension(
        ExtensionDefinition(
          id: Self.proceduralLanguage, schema: Self.systemSchema, name: "plpgsql", version: "1.0",
          comment: "PL/pgSQL procedural language")))
    for object in system.routines + DatabaseDefinition.builtInObjects { _ = put(object) }
  }

  /// A copy for another engine, which allocates its own IDs and versions.
  init(copying other: Catalog) {
    (tables, version) = (other.tables, other.version)
    numbers = CatalogNumbers(lastVersion: other.numbers.lastVersion)
    numbers.skip(to: other.numbers.nextID)
  }

  /// Adds or replaces an object.
  /// - Returns: the change, to be undone by ``undo(_:)``.
  mutating func put(_ object: CatalogObject) -> CatalogChange {
    ensureUnique()
    // Only a relation can replace a built-in object that is not stored in the tables.
    let before =
      if case .relation = object { objects[object.id] } else { tables.objects[object.id] }
    if let before { removeFromIndexes(before) }
    tables.objects[object.id] = object
    addToIndexes(object)
    return CatalogChange(id: object.id, before: before, after: object)
  }

  mutating func remove(_ id: ObjectID) -> CatalogChange {
    ensureUnique()
    let before = tables.objects[id]
    tables.objects[id] = nil
    if let before { removeFromIndexes(before) }
    return CatalogChange(id: id, before: before)
  }

  mutating func undo(_ change: CatalogChange) { replace(change.id, with: change.before) }

  /// Applies a change that was made in another copy of the catalog.
  mutating func redo(_ change: CatalogChange) { replace(change.id, with: change.after) }

  private mutating func replace(_ id: ObjectID, with object: CatalogObject?) {
    ensureUnique()
    if let now = tables.objects[id] { removeFromIndexes(now) }
    tables.objects[id] = object
    if let object { addToIndexes(object) }
  }

  private mutating func addToIndexes(_ object: CatalogObject) {
    version = numbers.newVersion()
    tables.names[object.scopedName] = object.id
    for term in object.terms { Self.add(object.id, to: &tables.termIDs[term]) }
    switch object {
    case .relation(let relation):
      for parent in relation.parents { Self.add(relation.id, to: &tables.childIDs[parent]) }
      if !relation.parents.isEmpty { tables.childVersions[relation.id] = version }
    case .type(let type):
      if let relation = type.relation { tables.rowTypeIDs[relation] = object.id }
    case .entry(let entry):
      guard entry.kind == .database else { break }
      let database = DatabaseDefinition(entry)
      tables.oidMaps[database.id] = database.copiedOIDs.map(OIDMap.init(text:))
      tables.defaultCollations[database.id] = database.defaultCollation
    case .schema, .index, .extension, .routine: break
    }
  }

  private static func add(_ id: ObjectID, to ids: inout [ObjectID]?) {
    if ids?.append(id) == nil { ids = [id] }
  }

  private static func remove(_ id: ObjectID, from ids: inout [ObjectID]?) {
    // Recent objects change most often. An object is removed as often as it was added.
    if let position = ids?.lastIndex(of: id) { ids?.remove(at: position) }
    if ids?.isEmpty == true { ids = nil }
  }

  private mutating func removeFromIndexes(_ object: CatalogObject) {
    version = numbers.newVersion()
    if tables.names[object.scopedName] == object.id { tables.names[object.scopedName] = nil }
    for term in object.terms { Self.remove(object.id, from: &tables.termIDs[term]) }
    switch object {
    case .relation(let relation):
      for parent in relation.parents { Self.remove(relation.id, from: &tables.childIDs[parent]) }
      if !relation.parents.isEmpty { tables.childVersions[relation.id] = nil }
    case .type(let type):
      if let relation = type.relation, tables.rowTypeIDs[relation] == object.id {
        tables.rowTypeIDs[relation] = nil
      }
    case .entry(let entry):
      guard entry.kind == .database else { break }
      let id = DatabaseDefinition(entry).id
      (tables.oidMaps[id], tables.defaultCollations[id]) = (nil, nil)
    case .schema, .index, .extension, .routine: break
    }
  }

  /// Merges pending changes into the base tables. Cheap only if no other copy shares them.
  mutating func mergeChanges() {
    ensureUnique()
    tables.objects.mergeChanges()
    tables.names.mergeChanges()
    tables.childIDs.mergeChanges()
    tables.childVersions.mergeChanges()
    tables.rowTypeIDs.mergeChanges()
    tables.termIDs.mergeChanges()
  }

  /// The objects indexed under a term, oldest first.
  func objects(with term: CatalogTerm) -> [ObjectID] { (tables.termIDs[term] ?? []).sorted() }

  /// Whether any database has OIDs that differ from its IDs.
  var hasCopies: Bool { !tables.oidMaps.isEmpty }

  func oids(ofDatabase id: ObjectID) -> OIDMap { tables.oidMaps[id] ?? OIDMap() }

  /// The ``DatabaseDefinition/defaultCollation`` of each database that has one.
  var defaultCollations: [ObjectID: Collation] { tables.defaultCollations }

  var approximateObjectCount: Int {
    tables.objects.approximateCount + system.tableIDs.count
  }

  /// The entries of a kind, oldest first.
  func entries(of kind: CatalogEntry.Kind) -> [CatalogEntry] {
    objects(with: .entry(kind)).compactMap { id in
      if case .entry(let entry)? = tables.objects[id] { entry } else { nil }
    }
  }

  /// The direct children of a table, oldest first.
  func children(of id: ObjectID) -> [ObjectID] { (tables.childIDs[id] ?? []).sorted() }

  func hasChildren(_ id: ObjectID) -> Bool { tables.childIDs[id] != nil }

  /// The direct children of a table, least recently changed first.
  func childrenByChange(of id: ObjectID) -> [ObjectID] { tables.childIDs[id] ?? [] }

  func version(ofChild id: ObjectID) -> Int? { tables.childVersions[id] }

  /// The tables whose foreign keys reference a table, oldest first.
  func referrers(of id: ObjectID) -> [ObjectID] { objects(with: .foreignKey(id)) }

  /// A relation's row type.
  func rowType(of id: ObjectID) -> UserType? {
    if let type = tables.rowTypeIDs[id], case .type(let found)? = tables.objects[type] {
      found
    } else {
      nil
    }
  }

  func routine(_ id: ObjectID) -> Routine? {
    if case .routine(let routine)? = tables.objects[id] { routine } else { nil }
  }

  /// All routines with the given name, oldest first.
  func routines(named name: String) -> [Routine] {
    objects(with: .name(name)).compactMap { routine($0) }
  }

  func find(_ space: NameSpace, _ name: String, in schema: ObjectID) -> CatalogObject? {
    let id =
      tables.names[ScopedName(space: space, schema: schema, name: name)]
      ?? (space == .relation ? system.tableID(named: name, in: schema) : nil)
    return id.flatMap { objects[$0] }
  }

  /// - Parameter database: 0 for the initial database, which holds the system schemas.
  func schema(named name: String, in database: ObjectID = 0) -> ObjectID? {
    tables.names[ScopedName(space: .schema, schema: database, name: name)]
  }

  func relation(_ id: ObjectID) -> Relation? {
    if case .relation(let relation)? = objects[id] { relation } else { nil }
  }

  func index(_ id: ObjectID) -> IndexDefinition? {
    if case .index(let index)? = objects[id] { index } else { nil }
  }

  func schemaName(_ id: ObjectID) -> String {
    if case .schema(let schema)? = tables.objects[id] { schema.name } else { "" }
  }

  /// All objects, oldest first.
  var sorted: [CatalogObject] {
    let stored = tables.objects.keys.filter { !system.isTable($0) }
    return (system.tableIDs + stored).sorted().compactMap { objects[$0] }
  }

  /// The user-created relations, oldest first.
  var userRelations: [Relation] {
    tables.objects.keys.filter { $0 >= Self.firstUserID }.sorted().compactMap { relation($0) }
  }

  var relations: [Relation] {
    sorted.compactMap { if case .relation(let relation) = $0 { relation } else { nil } }
  }
}

/// An object's state before and after a catalog change; nil where the object does not exist.
struct CatalogChange {
  var id: ObjectID
  var before: CatalogObject?
  var after: CatalogObject?
  /// The transaction or subtransaction that made the change.
  var writer = TransactionManager.none
}

/// A class of objects whose names must be unique within a schema.
enum NameSpace: Hashable {
  case schema, relation, type, function, `extension`
  case entry(CatalogEntry.Kind)
}

/// A name qualified by its namespace and schema.
struct ScopedName: Hashable {
  var space: NameSpace
  var schema: ObjectID
  var name: String
}

/// Any object stored in the catalog.
indirect enum CatalogObject {
  case schema(SchemaDefinition)
  case relation(Relation)
  case index(IndexDefinition)
  case type(UserType)
  case routine(Routine)
  case `extension`(ExtensionDefinition)
  case entry(CatalogEntry)

  var id: ObjectID {
    switch self {
    case .schema(let schema): schema.id
    case .relation(let relation): relation.id
    case .index(let index): index.id
    case .type(let type): type.id
    case .routine(let routine): routine.id
    case .extension(let found): found.id
    case .entry(let entry): entry.id
    }
  }

  var name: String { scopedName.name }

  /// The ID of the object's heap or index storage; nil if it has none.
  var storageID: ObjectID? {
    switch self {
    case .relation(let relation): relation.heap == 0 ? nil : relation.heap
    case .index(let index): index.storage
    case .schema, .type, .routine, .extension, .entry: nil
    }
  }

  var schemaID: ObjectID { scopedName.schema }

  var scopedName: ScopedName {
    switch self {
    case .schema(let schema):
      ScopedName(space: .schema, schema: schema.database, name: schema.name)
    case .relation(let relation):
      ScopedName(space: .relation, schema: relation.schema, name: relation.name)
    case .index(let index): ScopedName(space: .relation, schema: index.schema, name: index.name)
    case .type(let type): ScopedName(space: .type, schema: type.schema, name: type.name)
    case .routine(let routine):
      ScopedName(space: .function, schema: routine.schema, name: routine.identity)
    case .extension(let found):
      ScopedName(space: .extension, schema: found.database, name: found.name)
    case .entry(let entry):
      ScopedName(space: .entry(entry.kind), schema: entry.container, name: entry.name)
    }
  }
}
