/// A table of pg_catalog or information_schema: its columns and a function that computes its rows.
struct SystemTable: Sendable {
  let id: ObjectID
  let schema: ObjectID
  let name: String
  /// Whether PostgreSQL defines it as a view.
  let isView: Bool
  /// The column declarations. They are parsed lazily, because most runs never need them.
  private let columnsText: @Sendable () -> String
  private let varyingRows: @Sendable (CatalogReader) -> [[SQLValue]]

  /// - Parameters:
  ///   - columns: names and types, as in `oid oid, relname name`. A constant column has its value
  ///     after the type (`relrewrite oid=0`).
  ///   - rows: computes the rows, omitting the constant columns.
  init(
    _ id: ObjectID, _ name: String, in schema: ObjectID = Catalog.systemSchema,
    isView: Bool = false, _ columns: @autoclosure @escaping @Sendable () -> String,
    rows: @escaping @Sendable (CatalogReader) -> [[SQLValue]]
  ) {
    self.id = id
    self.schema = schema
    self.name = name
    self.isView = isView
    columnsText = columns
    varyingRows = rows
  }

  var definition: Relation {
    var relation = Relation(id: id, schema: schema, name: name, kind: .table)
    relation.columns = columns.map { RelationColumn(name: $0.name, type: $0.type) }
    return relation
  }

  func rows(_ reader: CatalogReader) -> [[SQLValue]] {
    guard let constants = SystemTables.constants[id], !constants.isEmpty else {
      return varyingRows(reader)
    }
    return varyingRows(reader).map { row in
      var whole = row
      // Insert the constants in ascending column order, so that each lands at its final position.
      for (position, value) in constants { whole.insert(value, at: min(position, whole.count)) }
      return whole
    }
  }

  fileprivate var constants: [(index: Int, value: SQLValue)] {
    columns.enumerated().compactMap { position, column in column.constant.map { (position, $0) } }
  }

  private var columns: [(name: String, type: SQLType, constant: SQLValue?)] {
    columnsText().utf8.split(separator: UInt8(ascii: ",")).map { column in
      let words = column.split { $0 == 0x20 || $0 == UInt8(ascii: "=") }
        .map { String(decoding: $0, as: UTF8.self) }
      let type = SQLType(BuiltinTypes.byName[words[1]] ?? .text)
      return (words[0], type, words.count > 2 ? Self.constant(words[2], type) : nil)
    }
  }

  private static func constant(_ text: String, _ type: SQLType) -> SQLValue {
    if text == "null" { return .null }
    if type.id == .bool { return .bool(text == "t") }
    return Int64(text).map { .int($0) } ?? .text(text)
  }
}

/// The tables of pg_catalog and information_schema. They store no rows; each scan reads the
/// catalog.
///
/// **Source:** PostgreSQL 15, manual, "System Catalogs" and "The Information Schema": names, order
/// and meaning of the columns.
enum SystemTables {
  static let all: [SystemTable] =
    classTables + typeTables + routineTables + dependencyTables + publicationTables + operatorTables
    + otherTables
    + activityTables + statisticsTables
    + listViews
    + InformationSchema.views + ruleTables + searchTables + replicationTables + largeObjectTables
    + absentTables + walTables
    + emptyTables + serverTables + sharedTables

  private static let byID: [ObjectID: SystemTable] =
    Dictionary(uniqueKeysWithValues: (all + [ranges]).map { ($0.id, $0) })

  static func table(_ id: ObjectID) -> SystemTable? { byID[id] }

  /// The system tables' definitions, which all catalogs share instead of storing them.
  static let definitions: [ObjectID: Relation] = byID.mapValues(\.definition)
  static let sortedIDs = all.map(\.id).sorted()

  fileprivate static let constants = byID.mapValues(\.constants)

  static func id(of name: String, in schema: ObjectID) -> ObjectID? {
    guard schema == Catalog.systemSchema || schema == Catalog.informationSchema else { return nil }
    // Fast path: most names are looked up in pg_catalog first, and all its tables start with `pg_`.
    guard schema != Catalog.systemSchema || name.hasPrefix("pg_") else {
      return name == ranges.name ? ranges.id : nil
    }
    return ids[ScopedName(space: .relation, schema: schema, name: name)]
  }

  private static let ids: [ScopedName: ObjectID] = Dictionary(
    uniqueKeysWithValues: all.map {
      (ScopedName(space: .relation, schema: $0.schema, name: $0.name), $0.id)
    })
}

/// Provides the catalog data from which the rows of system tables are computed.
///
/// Its lists hold only the objects in its scope, which a ``SystemKey`` may narrow. Use them to
/// enumerate a table's rows, and ``catalog`` to look up what a row refers to.
struct CatalogReader {
  let session: SQLSession
  /// The database to list; objects of other databases are hidden.
  private let database: ObjectID
  /// The objects to list; nil means all objects.
  let scope: Set<ObjectID>?

  init(session: SQLSession, scope: Set<ObjectID>? = nil) {
    self.session = session
    self.scope = scope
    database = session.databaseID
  }

  var catalog: Catalog { session.catalog }

  /// The OID of the bootstrap superuser, which owns the system objects.
  static let ownerID: SQLValue = .int(10)

  /// The objects in scope, of any database, oldest first.
  var objects: [CatalogObject] {
    scope.map { $0.sorted().compactMap { catalog.objects[$0] } } ?? catalog.sorted
  }

  /// User and system relations, oldest first.
  var relations: [Relation] {
    objects.compactMap {
      if case .relation(let relation) = $0, isInDatabase(relation.schema) { relation } else { nil }
    }
  }

  var indexes: [IndexDefinition] {
    (scope == nil ? SystemIndex.all.map(\.definition) : [])
      + objects.compactMap {
        if case .index(let index) = $0, isInDatabase(index.schema) { index } else { nil }
      }
  }

  var types: [UserType] {
    objects.compactMap {
      if case .type(let type) = $0, isInDatabase(type.schema) { type } else { nil }
    }
  }

  /// Standalone composite types. PostgreSQL also stores each as a relation; here both share one
  /// OID.
  var composites: [(type: UserType, fields: [TypeInfo.Field])] {
    types.compactMap { type in
      guard type.relation == nil, case .composite(let fields) = type.info.kind else { return nil }
      return (type, fields)
    }
  }

  /// The CHECK constraints of domains, each with its position within its domain.
  var domainChecks: [(type: UserType, index: Int, check: UserType.Domain.Check)] {
    types.flatMap { type in
      (type.domain?.checks ?? []).enumerated().map { (type, $0.offset, $0.element) }
    }
  }

  /// Derives a unique OID for a domain's CHECK constraint, which has no stored OID.
  static func checkID(_ type: UserType, _ position: Int) -> ObjectID {
    0x8000_0000 | type.id << 5 | ObjectID(min(position, 31))
  }

  /// The inverse of ``checkID(_:_:)``.
  static func domain(ofCheck id: ObjectID) -> ObjectID {
    id >> 31 == 1 ? (id & 0x7FFF_FFFF) >> 5 : 0
  }

  /// Derives an OID for a column default or an enum label.
  static func defaultID(_ relation: ObjectID, _ index: Int) -> ObjectID {
    0x4000_0000 | (relation &* 2048 &+ ObjectID(index)) & 0x3FFF_FFFF
  }

  /// All schemas of the database, whatever the scope.
  var schemas: [SchemaDefinition] {
    catalog.objects(with: .schema).compactMap {
      if case .schema(let schema)? = catalog.objects[$0], isInDatabase(schema.id) {
        schema
      } else {
        nil
      }
    }
  }

  var routines: [Routine] {
    objects.compactMap {
      if case .routine(let routine) = $0, isInDatabase(routine.schema) { routine } else { nil }
    }
  }

  private func isInDatabase(_ id: ObjectID) -> Bool {
    guard id >= Catalog.publicSchema, case .schema(let schema)? = catalog.objects[id] else {
      return true
    }
    if Catalog.isTemporary(id) { return session.names.isInCurrentDatabase(id) }
    return schema.database == database && !schema.isHidden
  }

  /// The rows of a table in pg_catalog, with some of its columns.
  func rows(of table: String, _ columns: [String]) -> [[SQLValue]] {
    guard let id = SystemTables.id(of: table, in: Catalog.systemSchema),
      let relation = catalog.relation(id), let rows = SystemTables.table(id)?.rows(self)
    else { return [] }
    let attributes = columns.map(relation.attribute(named:))
    return rows.map { row in attributes.map { $0.map { row[$0] } ?? .null } }
  }

  func owner(of object: ObjectID) -> SQLValue { Self.id(session.privileges.owner(of: object)) }

  func schemaName(_ id: ObjectID) -> SQLValue { .text(catalog.schemaName(id)) }

  func typeText(_ type: SQLType) -> String { TypeNames.display(type, session.access) }

  /// Converts zero-based attribute indices to an array of one-based attribute numbers.
  static func numbers(_ indices: [Int]) -> SQLValue {
    .array(SQLArray(indices.map { .int($0 + 1) }, of: .int2))
  }

  static func vector(_ numbers: [Int], of type: TypeID = .int2) -> SQLValue {
    .array(SQLArray(vector: numbers.map { .int($0) }, of: type))
  }

  static func names(_ names: [String]) -> SQLValue {
    .array(SQLArray(names.map { .text($0) }, of: .text))
  }

  static func optional(_ text: String?) -> SQLValue { text.map { .text($0) } ?? .null }

  static func id(_ id: ObjectID) -> SQLValue { .int(Int64(id)) }

  static let yes: SQLValue = .text("YES")
  static let no: SQLValue = .text("NO")

  static func yesNo(_ flag: Bool) -> SQLValue { flag ? yes : no }
}

extension Relation {
  /// pg_class.relkind.
  var kindLetter: String {
    if let system = SystemTables.table(id) { return system.isView ? "v" : "r" }
    switch kind {
    case .table: return isPartitioned ? "p" : "r"
    case .view: return "v"
    case .materializedView: return "m"
    case .sequence: return "S"
    case .composite: return "c"
    }
  }
}
