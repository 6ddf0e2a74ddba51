/// The tables that refer to objects of every kind: dependencies, comments and extension members.
///
/// pg_dump orders its statements by pg_depend and omits the members of extensions, so a missing row
/// here makes a dump fail to restore.
extension SystemTables {
  static let dependencyTables: [SystemTable] = [
    SystemTable(
      2609, "pg_description", "objoid oid, classoid oid, objsubid int4, description text"
    ) { reader in
      builtinComments.map {
        [CatalogReader.id($0.id), CatalogReader.id($0.catalog), .int(0), .text($0.text)]
      } + reader.objectsOfDatabase.flatMap(comments)
    },
    SystemTable(
      2608, "pg_depend",
      "classid oid, objid oid, objsubid int4, refclassid oid, refobjid oid, refobjsubid int4, "
        + "deptype char"
    ) { reader in
      reader.objectsOfDatabase.flatMap { dependencyRows(of: $0, reader.catalog) }
        + reader.extensions.filter { reader.mayListMembers(of: $0) }.flatMap(memberRows)
    },
    // pg_dump writes only the privileges that differ from these.
    SystemTable(
      3394, "pg_init_privs",
      "objoid oid, classoid oid=2615, objsubid int4=0, privtype char=i, initprivs _aclitem"
    ) { _ in
      let items: [SQLValue] = [.text("postgres=UC/postgres"), .text("=U/postgres")]
      return [[CatalogReader.id(Catalog.systemSchema), .array(SQLArray(items, of: .aclitem))]]
    },
    SystemTable(
      3079, "pg_extension",
      "oid oid, extname name, extowner oid, extnamespace oid, extrelocatable bool, extversion text,"
        + " extconfig _oid=null, extcondition _text=null"
    ) { reader in
      reader.extensions.map { found in
        [
          CatalogReader.id(found.id), .text(found.name), reader.owner(of: found.id),
          CatalogReader.id(found.schema), .bool(found.id != Catalog.proceduralLanguage),
          .text(found.version),
        ]
      }
    },
  ]

  /// The system table that lists an object; 0 if none does.
  static func catalogID(of object: CatalogObject) -> ObjectID {
    switch object {
    case .relation, .index: 1259
    case .type: 1247
    case .schema: 2615
    case .routine: 1255
    case .extension: 3079
    case .entry(let entry):
      switch entry.kind {
      case .role: 1260
      case .policy: 3256
      case .database: 1262
      case .cast: 2605
      case .collation: 3456
      case .defaultPrivileges: 826
      case .settings: 2964
      case .parameter: 6243
      case .searchConfiguration: 3602
      case .searchDictionary: 3600
      case .statistics: 3381
      case .publication: 6104
      case .publishedTable: 6106
      case .publishedSchema: 6237
      case .access, .largeObject: 0
      }
    }
  }

  /// An object address, as in pg_depend: a system table, an OID in it, and a column number or 0.
  private typealias Address = (catalog: ObjectID, id: ObjectID, part: Int)

  private static func row(_ dependent: Address, _ referenced: Address, _ kind: String) -> [SQLValue]
  {
    [dependent, referenced].flatMap {
      [CatalogReader.id($0.catalog), CatalogReader.id($0.id), .int($0.part)]
    } + [.text(kind)]
  }

  private static func dependencyRows(of object: CatalogObject, _ catalog: Catalog) -> [[SQLValue]] {
    guard object.id >= Catalog.firstUserID, catalogID(of: object) != 0 else { return [] }
    var rows: [[SQLValue]] = []
    // A view's dependencies belong to its rewrite rule, which has the same OID as the view.
    var rule: Address?
    switch object {
    case .relation(let relation) where relation.view != nil:
      rule = (2618, relation.id, 0)
      rows.append(row((2618, relation.id, 0), (1259, relation.id, 0), "i"))
    case .type(let type) where type.relation == nil && type.info.isComposite:
      rows.append(row((1259, type.id, 0), (1247, type.id, 0), "i"))
    default: break
    }
    rows += partitionRows(of: object, catalog)
    for id in catalog.objectsNamedInDefaults(of: object) {
      rows.append(row(address(.object(object.id), catalog), address(.object(id), catalog), "n"))
    }
    for dependency in catalog.dependencies(of: object) {
      var dependent = address(dependency.dependent, catalog)
      var referenced = address(dependency.referenced, catalog)
      if let rule, dependency.dependent == .object(object.id), referenced.catalog != 2615,
        dependency.kind != .internal
      {
        dependent = rule
        if let key = catalog.constraint(ofIndex: referenced.id) { referenced = (2606, key.id, 0) }
      }
      let isPinned =
        referenced.id < Catalog.firstUserID && ![2615, 3079].contains(referenced.catalog)
        || referenced.id == Catalog.systemSchema || referenced.catalog == 1262
      if !isPinned { rows.append(row(dependent, referenced, letter(of: dependency, referenced))) }
    }
    return rows
  }

  /// A partition's keys and foreign keys depend on those of its table.
  private static func partitionRows(of object: CatalogObject, _ catalog: Catalog) -> [[SQLValue]] {
    guard case .relation(let table) = object, table.isPartition else { return [] }
    return table.constraints.filter { $0.sqlName != "CHECK" }.flatMap { constraint in
      catalog.parents(of: constraint, in: table).map {
        row((2606, constraint.id, 0), (2606, $0.id, 0), "P")
      }
    }
  }

  private static func letter(of dependency: Dependency, _ referenced: Address) -> String {
    switch dependency.kind {
    case .normal: "n"
    case .automatic: "a"
    case .internal: referenced.catalog == 3079 ? "e" : "i"
    }
  }

  private static func address(_ part: CatalogPart, _ catalog: Catalog) -> Address {
    switch part {
    case .constraint(_, let id): return (2606, id, 0)
    case .trigger(let table, let id):
      let isRule = catalog.relation(table)?.triggers.contains { $0.id == id && $0.rule != nil }
      return (isRule == true ? 2618 : 2620, id, 0)
    case .columnDefault(let id, let index): return (2604, CatalogReader.defaultID(id, index), 0)
    case .column(let id, let index), .field(let id, let index): return (1259, id, index + 1)
    case .domainCheck(let id, let name):
      guard case .type(let type)? = catalog.objects[id],
        let position = type.domain?.checks.firstIndex(where: { $0.name == name })
      else { return (2606, 0, 0) }
      return (2606, CatalogReader.checkID(type, position), 0)
    case .object(let id): return (catalog.objects[id].map(catalogID) ?? 0, id, 0)
    }
  }

  private static func memberRows(of found: ExtensionDefinition) -> [[SQLValue]] {
    let name = found.name
    let classes = OperatorClass.all.filter { $0.owner == name }.map(\.id)
    let templates = searchTemplates[name].map { [$0] } ?? []
    let members: [(catalog: ObjectID, ids: [ObjectID])] = [
      (1247, ExtensionLibrary.named(name)?.types.map(\.rawValue) ?? []),
      (1255, ExtensionFunction.all.filter { $0.owner == name }.map(\.id)),
      (2601, IndexMethod.all.filter { $0.owner == name }.map(\.id)),
      (2612, found.id == Catalog.proceduralLanguage ? [13_569] : []),
      (2605, ListedCast.all.filter { $0.owner == name }.map(\.cast.id)),
      (2617, ListedOperator.all.filter { $0.owner == name }.map(\.id)),
      (2616, classes), (2753, classes), (3600, templates), (3764, templates),
    ]
    return members.flatMap { catalog, ids in
      ids.map { row((catalog, $0, 0), (3079, found.id, 0), "e") }
    }
  }

  private static func comments(_ object: CatalogObject) -> [[SQLValue]] {
    object.comments.map {
      [CatalogReader.id($0.id), CatalogReader.id($0.catalog), .int($0.part), .text($0.text)]
    }
  }
}

extension CatalogObject {
  /// The rows of pg_description for the object and its parts.
  var comments: [(catalog: ObjectID, id: ObjectID, part: Int, text: String)] {
    var found: [(catalog: ObjectID, id: ObjectID, part: Int, text: String)] = []
    func add(_ text: String?, _ catalog: ObjectID? = nil, _ number: ObjectID? = nil, part: Int = 0)
    {
      guard let text else { return }
      found.append((catalog ?? SystemTables.catalogID(of: self), number ?? id, part, text))
    }
    switch self {
    case .schema(let schema): add(schema.comment)
    case .index(let index): add(index.comment)
    case .routine(let routine): add(routine.comment)
    case .extension(let definition): add(definition.comment)
    case .entry(let entry) where entry.kind == .largeObject:
      add(entry.comment, SystemTables.largeObjectPagesID, ObjectID(entry.name))
    case .entry(let entry): add(entry.comment)
    case .type(let type):
      add(type.comment)
      for (position, check) in (type.domain?.checks ?? []).enumerated() {
        add(type.partComments[check.name], 2606, CatalogReader.checkID(type, position))
      }
      guard case .composite(let fields) = type.info.kind else { break }
      for (position, field) in fields.enumerated() {
        add(type.partComments[field.name], 1259, part: position + 1)
      }
    case .relation(let relation):
      add(relation.comment)
      for (index, column) in relation.liveColumns { add(column.comment, part: index + 1) }
      for constraint in relation.constraints { add(constraint.comment, 2606, constraint.id) }
      for trigger in relation.triggers {
        add(trigger.comment, trigger.rule == nil ? 2620 : 2618, trigger.id)
      }
    }
    return found
  }
}

extension CatalogReader {
  /// The objects in scope that are visible in this database, excluding roles and databases.
  var objectsOfDatabase: [CatalogObject] {
    objects.filter { object in
      if case .entry(let entry) = object, [.role, .database].contains(entry.kind) { return false }
      return session.names.isInCurrentDatabase(object)
    }
  }

  /// Whether the scope contains the extension, or an OID that could belong to one of its members.
  fileprivate func mayListMembers(of found: ExtensionDefinition) -> Bool {
    scope?.contains { $0 == found.id || $0 < Catalog.firstUserID } ?? true
  }

  /// The installed extensions, oldest first, whatever the scope.
  var extensions: [ExtensionDefinition] {
    (["plpgsql"] + ExtensionLibrary.all.map(\.name)).compactMap { name in
      if case .extension(let found)? = session.installedExtensions.findExtension(name) {
        found
      } else {
        nil
      }
    }.sorted { $0.id < $1.id }
  }
}
