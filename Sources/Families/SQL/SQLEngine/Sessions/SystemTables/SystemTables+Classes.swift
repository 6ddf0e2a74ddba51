import SQLSyntax

/// pg_class and the other catalogs that describe relations.
extension SystemTables {
  static let classTables: [SystemTable] = [
    SystemTable(
      1259, "pg_class",
      "oid oid, relname name, relnamespace oid, reltype oid, reloftype oid,"
        + " relowner oid, relam oid, relfilenode oid, reltablespace oid, relpages int4,"
        + " reltuples float4, relallvisible int4, reltoastrelid oid,"
        + " relhasindex bool, relisshared bool, relpersistence char,"
        + " relkind char, relnatts int2, relchecks int2, relhasrules bool,"
        + " relhastriggers bool, relhassubclass bool, relrowsecurity bool,"
        + " relforcerowsecurity bool, relispopulated bool, relreplident char,"
        + " relispartition bool, relrewrite oid=0, relfrozenxid xid,"
        + " relminmxid xid,"
        + " relacl _aclitem, reloptions _text, relpartbound pg_node_tree"
    ) { reader in
      let indexes = reader.indexes.map { classRow(reader, $0) }
      let composites = reader.composites.map { type, fields in
        classRow(
          reader, id: type.id, name: type.name, schema: type.schema, type: type.id, kind: "c",
          heap: 0, attributes: fields.count, options: [])
      }
      let relations = reader.relations.map { relation -> [SQLValue] in
        var row = classRow(reader, relation)
        // Set relhastriggers: PostgreSQL enforces a foreign key with triggers on both tables.
        if !reader.catalog.referrers(of: relation.id).isEmpty { row[20] = .bool(true) }
        return row
      }
      return relations + indexes + composites + reader.relations.compactMap { toastRow(reader, $0) }
    },
    SystemTable(
      1249, "pg_attribute",
      "attrelid oid, attname name, atttypid oid, attstattarget int4, attlen int2, attnum int2,"
        + " attndims int4, attcacheoff int4=-1, atttypmod int4, attbyval bool,"
        + " attalign char, attstorage char,"
        + " attcompression char, attnotnull bool, atthasdef bool, atthasmissing bool,"
        + " attidentity char, attgenerated char, attisdropped bool, attislocal bool,"
        + " attinhcount int4, attcollation oid, attacl _aclitem, attoptions _text,"
        + " attfdwoptions _text=null, attmissingval text=null"
    ) { reader in
      let ofRelations = reader.relations.flatMap { relation in
        relation.columns.enumerated().map { index, column in
          let inherited = reader.catalog.parentCount(ofColumn: column.name, in: relation)
          return attributeRow(reader, relation.id, index, column, parentCount: inherited)
        }
      }
      let ofComposites = reader.composites.flatMap { type, fields in
        fields.enumerated().map { position, field in
          attributeRow(
            reader, type.id, position, RelationColumn(name: field.name, type: field.type))
        }
      }
      return ofRelations + reader.indexes.flatMap { attributeRows(reader, $0) } + ofComposites
    },
    SystemTable(
      2610, "pg_index",
      "indexrelid oid, indrelid oid, indnatts int2, indnkeyatts int2, indisunique bool,"
        + " indnullsnotdistinct bool, indisprimary bool, indisexclusion bool, indimmediate bool,"
        + " indisclustered bool, indisvalid bool, indcheckxmin bool=f, indisready bool,"
        + " indislive bool,"
        + " indisreplident bool, indkey int2vector, indcollation oidvector, indclass oidvector,"
        + " indoption int2vector, indexprs pg_node_tree, indpred pg_node_tree"
    ) { reader in reader.indexes.map { indexRow(reader, $0) } },
    SystemTable(2604, "pg_attrdef", "oid oid, adrelid oid, adnum int2, adbin pg_node_tree") {
      reader in
      reader.relations.flatMap { relation in
        relation.liveColumns.compactMap { index, column -> [SQLValue]? in
          guard column.hasDefault else { return nil }
          return [
            CatalogReader.id(CatalogReader.defaultID(relation.id, index)),
            CatalogReader.id(relation.id), .int(index + 1),
            StoredExpression.value(.columnDefault, of: relation.id, index),
          ]
        }
      }
    },
    SystemTable(
      2606, "pg_constraint",
      "oid oid, conname name, connamespace oid, contype char, condeferrable bool, condeferred bool,"
        + " convalidated bool, conrelid oid, contypid oid, conindid oid, conparentid oid,"
        + " confrelid oid, confupdtype char, confdeltype char, confmatchtype char, conislocal bool,"
        + " coninhcount int4, connoinherit bool, conkey _int2, confkey _int2,"
        + " conpfeqop _oid=null, conppeqop _oid=null, conffeqop _oid=null,"
        + " confdelsetcols _int2, conexclop _oid=null, conbin pg_node_tree"
    ) { reader in
      let ofDomains = reader.domainChecks.map { type, position, check -> [SQLValue] in
        [
          CatalogReader.id(CatalogReader.checkID(type, position)), .text(check.name),
          CatalogReader.id(type.schema), .text("c"), .bool(false), .bool(false),
          .bool(check.isValidated), .int(0), CatalogReader.id(type.id), .int(0), .int(0), .int(0),
          .text(" "), .text(" "), .text(" "), .bool(true), .int(0), .bool(false), .null, .null,
          .null,
          StoredExpression.value(.domainCheck, of: type.id, position),
        ]
      }
      return reader.relations.flatMap { relation in
        reader.catalog.declaredConstraints(of: relation).map {
          constraintRow(reader, relation, $0)
        }
      } + ofDomains
    },
  ]

  private static func classRow(_ reader: CatalogReader, _ relation: Relation) -> [SQLValue] {
    let type = reader.session.catalog.rowType(of: relation.id)?.id ?? 0
    var row = classRow(
      reader, id: relation.id, name: relation.name, schema: relation.schema, type: type,
      kind: relation.kindLetter, heap: relation.heap, attributes: relation.columns.count,
      options: relation.options.filter { !$0.hasPrefix(StorageOptions.toastPrefix) }
        + (relation.view?.checkOption.map { ["check_option=\($0)"] } ?? []))
    row[12] = CatalogReader.id(reader.session.toastID(of: relation) ?? 0)
    row[13] = .bool(!relation.indexes.isEmpty || !SystemIndex.of(relation.id).isEmpty)
    row[15] = .text(relation.isTemporary ? "t" : relation.isUnlogged ? "u" : "p")
    row[18] = .int(
      relation.constraints.filter { if case .check = $0.kind { true } else { false } }.count)
    row[19] = .bool(
      relation.kind == .view || relation.kind == .materializedView
        || relation.triggers.contains { $0.rule != nil })
    row[20] = .bool(
      relation.triggers.contains { $0.rule == nil }
        || relation.constraints.contains { if case .foreignKey = $0.kind { true } else { false } })
    row[25] = .text(relation.replicaIdentityLetter)
    row[21] = .bool(!reader.catalog.children(of: relation.id).isEmpty)
    let rules = reader.session.privileges.accessRules(of: relation.id)
    row[22] = .bool(rules?.hasRowSecurity == true)
    row[23] = .bool(rules?.isRowSecurityForced == true)
    row[24] = .bool(relation.isPopulated)
    row[26] = .bool(relation.isPartition)
    row[29] = reader.accessList(relation.id)
    row[31] = CatalogReader.optional(reader.session.printer.partitionBound(of: relation))
    return row
  }

  private static func toastRow(_ reader: CatalogReader, _ table: Relation) -> [SQLValue]? {
    guard let id = reader.session.toastID(of: table) else { return nil }
    let (prefix, schema): (String, ObjectID) = (StorageOptions.toastPrefix, 99)
    return classRow(
      reader, id: id, name: "pg_toast_\(reader.session.oids.oid(of: table.id))", schema: schema,
      type: 0, kind: "t", heap: 0, attributes: 0,
      options: table.options.filter { $0.hasPrefix(prefix) }.map {
        String($0.dropFirst(prefix.count))
      })
  }

  private static func classRow(_ reader: CatalogReader, _ index: IndexDefinition) -> [SQLValue] {
    let table = reader.catalog.relation(index.relation)
    var row = classRow(
      reader, id: index.id, name: index.name, schema: index.schema, type: 0,
      kind: table?.isPartitioned == true ? "I" : "i", heap: index.storage,
      attributes: index.keys.count + index.included.count, options: index.options)
    row[6] = CatalogReader.id(IndexMethod.of(index).id)
    if table?.isUnlogged == true { row[15] = .text("u") }
    row[21] = .bool(!reader.catalog.partitions(of: index).isEmpty)
    row[26] = .bool(index.parent != nil)
    return row
  }

  private static func classRow(
    _ reader: CatalogReader, id: ObjectID, name: String, schema: ObjectID, type: ObjectID,
    kind: String, heap: ObjectID, attributes: Int, options: [String]
  ) -> [SQLValue] {
    let isTable = ["r", "m"].contains(kind)
    let stored = storedStatistics(of: id, kind: kind, storage: heap, reader.session)
    return [
      CatalogReader.id(id), .text(name), CatalogReader.id(schema), CatalogReader.id(type), .int(0),
      reader.owner(of: id), .int(isTable ? 2 : 0),
      CatalogReader.id(reader.session.fileNode(of: heap)),
      .int(0), .int(stored.pageCount), .double(Double(stored.rowCount)),
      .int(stored.allVisibleCount), .int(0),
      .bool(false),
      .bool(false),
      .text(Catalog.isTemporary(schema) ? "t" : "p"), .text(kind), .int(attributes), .int(0),
      .bool(false), .bool(false), .bool(false), .bool(false), .bool(false), .bool(true),
      .text(isTable ? "d" : "n"), .bool(false),
      // No row is ever frozen, so the oldest IDs are the first ones.
      .int(isTable || kind == "t" ? Int(TransactionManager.first) : 0),
      .int(isTable || kind == "t" ? 1 : 0), .null,
      options.isEmpty ? .null : CatalogReader.names(options), .null,
    ]
  }

  /// The page and row counts as of the last VACUUM or ANALYZE.
  private static func storedStatistics(
    of id: ObjectID, kind: String, storage: ObjectID, _ session: SQLSession
  ) -> HeapLayout.Statistics {
    if let parts = session.onShards(
      of: id, { storedStatistics(of: id, kind: kind, storage: storage, $0) })
    {
      let counted = parts.map(\.rowCount).filter { $0 >= 0 }
      return .init(
        pageCount: parts.map(\.pageCount).reduce(0, +),
        rowCount: counted.isEmpty ? -1 : counted.reduce(0, +))
    }
    if let heap = session.database.heaps[storage] { return heap.layout.statistics }
    if let index = session.database.indexes[storage]?.pages?.structure, kind == "i" {
      return .init(pageCount: index.storedPageCount, rowCount: index.storedRowCount)
    }
    guard ["i", "S", "t"].contains(kind), id >= Catalog.firstUserID else { return .init() }
    let sizeBytes = RelationSizes(session: session).size(of: id) ?? 0
    let table = session.catalog.index(id).flatMap { session.heap(of: $0.relation) }
    let rowCount = table.map { max(0, $0.layout.statistics.rowCount) } ?? (kind == "S" ? 1 : -1)
    return .init(pageCount: sizeBytes / HeapBlock.sizeBytes, rowCount: rowCount)
  }

  private static func attributeRows(_ reader: CatalogReader, _ index: IndexDefinition)
    -> [[SQLValue]]
  {
    guard let relation = reader.catalog.relation(index.relation) else { return [] }
    let types =
      index.declaredKeyOrder.map { position in
        let key = index.keys[position]
        let stored = reader.session.operatorClasses.operatorClass(of: key, in: index)?.storedType
        guard let stored, stored != .none else { return key.bound.type }
        guard stored == .anyElement else { return SQLType(stored) }
        return SQLType(reader.session.access.typeInfo(key.bound.type.id)?.elementID ?? stored)
      } + index.included.map { relation.columns[$0].type }
    return zip(index.attributeNames(of: relation), types).enumerated().map { position, part in
      var column = RelationColumn(name: part.0, type: part.1)
      column.statisticsTarget = index.statisticsTargets[position + 1]
      return attributeRow(reader, index.id, position, column)
    }
  }

  private static func attributeRow(
    _ reader: CatalogReader, _ relation: ObjectID, _ index: Int, _ column: RelationColumn,
    parentCount: Int = 0
  ) -> [SQLValue] {
    let info = reader.session.access.typeInfo(column.type.id)
    let layout = info.map(reader.layout)
    let isOfCatalog = !SystemIndex.of(relation).isEmpty
    let collation = reader.session.collations.id(of: column.type)
    let isCollatable = collation != 0 || info?.name == "pg_node_tree"
    let storage: String =
      switch column.storage {
      case .plain: "p"
      case .external: "e"
      case .extended: "x"
      case .main: "m"
      case nil: layout?.storage ?? "x"
      }
    let identity: String =
      switch column.identity {
      case .always: "a"
      case .byDefault: "d"
      case nil: ""
      }
    return [
      CatalogReader.id(relation), .text(column.name),
      CatalogReader.id(column.isDropped ? 0 : column.type.id.rawValue),
      .int(column.statisticsTarget ?? -1), .int(layout?.length ?? -1), .int(index + 1),
      .int(info?.isArray == true ? 1 : 0), .int(Int64(column.type.modifier)),
      .bool(layout?.isPassedByValue == true), .text(layout?.alignment ?? "i"), .text(storage),
      .text(String((column.compression ?? "").prefix(1))),
      .bool(column.isNotNull || isOfCatalog && isRequired(column, layout)),
      .bool(column.hasDefault),
      .bool(false), .text(identity), .text(column.isGenerated ? "s" : ""),
      .bool(column.isDropped), .bool(parentCount == 0 || column.isAlsoLocal), .int(parentCount),
      CatalogReader.id(isOfCatalog && isCollatable ? Collation.cID : collation),
      reader.accessList(relation, column: index),
      column.options.isEmpty ? .null : CatalogReader.names(column.options),
    ]
  }

  /// In PostgreSQL's catalogs, nearly all columns of fixed size are NOT NULL.
  private static func isRequired(_ column: RelationColumn, _ layout: TypeLayout?) -> Bool {
    let optional = ["tgoldtable", "tgnewtable", "rolvaliduntil", "srsublsn", "subslotname"]
    return (layout?.length ?? 0) > 0 && !optional.contains(column.name)
  }

  private static func indexRow(_ reader: CatalogReader, _ index: IndexDefinition) -> [SQLValue] {
    let relation = reader.catalog.relation(index.relation)
    let constraint = relation.map(reader.catalog.declaredConstraints)?.first {
      $0.index == index.id
    }
    var isPrimary = false
    if case .primaryKey? = constraint?.kind { isPrimary = true }
    let state = index.id < Catalog.firstUserID ? .valid : reader.session.database.state(of: index)
    let written = index.declaredKeyOrder.map { index.keys[$0] }
    let keys = written.map { $0.attribute.map { $0 + 1 } ?? 0 } + index.included.map { $0 + 1 }
    return [
      CatalogReader.id(index.id), CatalogReader.id(index.relation), .int(keys.count),
      .int(index.keys.count), .bool(index.isUnique), .bool(!index.isNullsDistinct),
      .bool(isPrimary), .bool(!index.exclusion.isEmpty), .bool(constraint?.isDeferrable != true),
      .bool(relation?.clusterIndex == index.id),
      .bool(state == .valid && reader.catalog.isComplete(index)), .bool(state != .unbuilt),
      .bool(true), .bool(relation?.replicaIndex == index.id),
      CatalogReader.vector(keys),
      CatalogReader.vector(
        written.map { key in
          Int(reader.session.collations.id(of: key.bound.type))
        }, of: .oid),
      CatalogReader.vector(
        written.map {
          Int(reader.session.operatorClasses.operatorClass(of: $0, in: index)?.id ?? 0)
        }, of: .oid),
      CatalogReader.vector(
        written.map { ($0.isDescending ? 1 : 0) + ($0.nullsFirst ? 2 : 0) }),
      StoredExpression.value(.indexKeys, of: index.id, if: index.attributes == nil),
      StoredExpression.value(.indexPredicate, of: index.id, if: index.predicate != nil),
    ]
  }

  private static func constraintRow(
    _ reader: CatalogReader, _ relation: Relation, _ constraint: Constraint
  ) -> [SQLValue] {
    var letter = "c"
    var index: ObjectID = 0
    var key: ForeignKey?
    var expression: SQLValue = .null
    switch constraint.kind {
    case .check: expression = StoredExpression.value(.check, of: relation.id, Int(constraint.id))
    case .primaryKey(let id): (letter, index) = ("p", id)
    case .unique(let id): (letter, index) = ("u", id)
    case .exclude(let id): (letter, index) = ("x", id)
    case .foreignKey(let reference):
      (letter, index) = ("f", reference.targetIndex)
      key = reference
    }
    let inherited = reader.catalog.parents(of: constraint, in: relation)
    var columns = constraint.columns
    if case .exclude(let id) = constraint.kind, let index = reader.catalog.index(id) {
      columns = index.declaredKeyOrder.map { index.keys[$0].attribute ?? -1 }
    }
    return [
      CatalogReader.id(constraint.id), .text(constraint.name), CatalogReader.id(relation.schema),
      .text(letter), .bool(constraint.isDeferrable), .bool(constraint.isInitiallyDeferred),
      .bool(constraint.isValidated), CatalogReader.id(relation.id), .int(0),
      CatalogReader.id(index), CatalogReader.id(letter == "c" ? 0 : inherited.first?.id ?? 0),
      CatalogReader.id(key?.target ?? 0),
      .text(key?.onUpdate.letter ?? " "), .text(key?.onDelete.letter ?? " "),
      .text(key.map { $0.isFull ? "f" : "s" } ?? " "),
      .bool(inherited.isEmpty || constraint.isAlsoLocal), .int(inherited.count),
      .bool(
        constraint.isNoInherit || letter != "c" && !relation.isPartitioned && inherited.isEmpty),
      columns.isEmpty ? .null : CatalogReader.numbers(columns),
      key.map { CatalogReader.numbers($0.targetColumns) } ?? .null,
      key.flatMap { $0.setColumns.isEmpty ? nil : CatalogReader.numbers($0.setColumns) } ?? .null,
      expression,
    ]
  }
}

extension ForeignKey.Action {
  /// The action's code in pg_constraint.confdeltype.
  var letter: String {
    switch self {
    case .noAction: "a"
    case .restrict: "r"
    case .cascade: "c"
    case .setNull: "n"
    case .setDefault: "d"
    }
  }

  /// The action's SQL keywords, as information_schema and `\d` show them.
  var keywords: String {
    switch self {
    case .noAction: "NO ACTION"
    case .restrict: "RESTRICT"
    case .cascade: "CASCADE"
    case .setNull: "SET NULL"
    case .setDefault: "SET DEFAULT"
    }
  }
}
