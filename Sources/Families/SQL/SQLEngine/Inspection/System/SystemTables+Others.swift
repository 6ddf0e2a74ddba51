/// Schemas, roles, databases, comments, dependencies, sequences.
extension SystemTables {
  static let otherTables: [SystemTable] = [
    SystemTable(2615, "pg_namespace", "oid oid, nspname name, nspowner oid, nspacl _text") {
      reader in
      reader.schemas.map {
        [
          CatalogReader.id($0.id), .text($0.name), reader.owner(of: $0.id),
          reader.accessList($0.id),
        ]
      }
    },
    SystemTable(
      1260, "pg_authid",
      "oid oid, rolname name, rolsuper bool, rolinherit bool, rolcreaterole bool, rolcreatedb bool,"
        + " rolcanlogin bool, rolreplication bool, rolbypassrls bool, rolconnlimit int4,"
        + " rolpassword text, rolvaliduntil timestamptz"
    ) { reader in roles(reader, password: reader.session.login.shownPassword(of:)) },
    SystemTable(
      12_001, "pg_roles", isView: true,
      "oid oid, rolname name, rolsuper bool, rolinherit bool, rolcreaterole bool, rolcreatedb bool,"
        + " rolcanlogin bool, rolreplication bool, rolbypassrls bool, rolconnlimit int4,"
        + " rolpassword text, rolvaliduntil timestamptz, rolconfig _text=null"
    ) { reader in roles(reader) { _ in .text("********") } },
    SystemTable(1261, "pg_auth_members", "roleid oid, member oid, grantor oid, admin_option bool") {
      reader in
      reader.session.roles.all.flatMap { role in
        role.memberships.map {
          [
            CatalogReader.id($0.role), CatalogReader.id(role.id), CatalogReader.ownerID,
            .bool($0.isAdmin),
          ]
        }
      }
    },
    SystemTable(
      2609, "pg_description", "objoid oid, classoid oid, objsubid int4, description text"
    ) { reader in reader.objects.flatMap(comments) },
    SystemTable(
      2608, "pg_depend",
      "classid oid, objid oid, objsubid int4, refclassid oid, refobjid oid, refobjsubid int4, "
        + "deptype char"
    ) { reader in
      reader.objects.flatMap(reader.catalog.dependencies(of:)).map { dependency in
        let kind: String =
          switch dependency.kind {
          case .normal: "n"
          case .automatic: "a"
          case .internal: "i"
          }
        return address(dependency.dependent, reader) + address(dependency.referenced, reader)
          + [.text(kind)]
      }
    },
    SystemTable(2601, "pg_am", "oid oid, amname name, amhandler regproc=0, amtype char") { _ in
      [
        [.int(2), .text("heap"), .text("t")], [.int(403), .text("btree"), .text("i")],
      ]
    },
    SystemTable(
      3456, "pg_collation",
      "oid oid, collname name, collnamespace oid, collowner oid, collprovider char,"
        + " collisdeterministic bool, collencoding int4, collcollate text, collctype text,"
        + " colliculocale text, collversion text=null"
    ) { reader in reader.session.collations.all.map { $0.row(reader) } },
    SystemTable(
      2224, "pg_sequence",
      "seqrelid oid, seqtypid oid, seqstart int8, seqincrement int8, seqmax int8, seqmin int8,"
        + " seqcache int8, seqcycle bool"
    ) { reader in
      reader.relations.compactMap { relation in
        relation.sequence.map { sequence in
          [
            CatalogReader.id(relation.id), CatalogReader.id(sequence.type.id.rawValue),
            .int(sequence.start), .int(sequence.increment), .int(sequence.maximum),
            .int(sequence.minimum), .int(sequence.cache), .bool(sequence.cycles),
          ]
        }
      }
    },
    SystemTable(
      3079, "pg_extension",
      "oid oid, extname name, extowner oid, extnamespace oid, extrelocatable bool, extversion text,"
        + " extconfig _oid=null, extcondition _text=null"
    ) { reader in
      reader.catalog.sorted.compactMap { object in
        guard case .extension(let found) = object,
          found.id < Catalog.firstUserID || found.database == reader.session.databaseID
        else { return nil }
        return [
          CatalogReader.id(found.id), .text(found.name), reader.owner(of: found.id),
          CatalogReader.id(found.schema), .bool(false), .text(found.version),
        ]
      }
    },
    SystemTable(
      1213, "pg_tablespace", "oid oid, spcname name, spcowner oid, spcacl _text, spcoptions _text"
    ) { _ in
      [
        [.int(1663), .text("pg_default"), CatalogReader.ownerID, .null, .null],
        [.int(1664), .text("pg_global"), CatalogReader.ownerID, .null, .null],
      ]
    },
  ]

  private static func roles(_ reader: CatalogReader, password: (Role) -> SQLValue) -> [[SQLValue]] {
    reader.session.roles.all.map { role in
      [
        CatalogReader.id(role.id), .text(role.name), .bool(role.has(.superuser)),
        .bool(role.has(.inherit)), .bool(role.has(.createrole)), .bool(role.has(.createdb)),
        .bool(role.has(.login)), .bool(role.has(.replication)), .bool(role.has(.bypassrls)),
        .int(role.connectionLimit), password(role), reader.session.login.validUntil(of: role),
      ]
    }
  }

  /// The catalog that an object stands in: relations, types, schemas, functions.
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
      case .searchConfiguration: 3602
      case .searchDictionary: 3600
      case .largeObject: 2613
      case .access: 0
      }
    }
  }

  private static func address(_ part: CatalogPart, _ reader: CatalogReader) -> [SQLValue] {
    switch part {
    case .constraint(_, let id): return [.int(2606), CatalogReader.id(id), .int(0)]
    case .trigger(_, let id): return [.int(2620), CatalogReader.id(id), .int(0)]
    case .columnDefault(let id, let index):
      return [.int(2604), CatalogReader.id(CatalogReader.defaultID(id, index)), .int(0)]
    case .column(let id, let index), .field(let id, let index):
      return [.int(1259), CatalogReader.id(id), .int(index + 1)]
    case .domainCheck(let id, let name):
      let check = reader.domainChecks.first { $0.type.id == id && $0.check.name == name }
      let number = check.map { CatalogReader.checkID($0.type, $0.place) } ?? 0
      return [.int(2606), CatalogReader.id(number), .int(0)]
    case .object(let id):
      let catalog = reader.catalog.objects[id].map(catalogID) ?? 0
      return [CatalogReader.id(catalog), CatalogReader.id(id), .int(0)]
    }
  }

  private static func comments(_ object: CatalogObject) -> [[SQLValue]] {
    let catalog = CatalogReader.id(catalogID(of: object))
    func row(_ id: ObjectID, _ place: Int, _ text: String?, of catalog: SQLValue) -> [[SQLValue]] {
      text.map { [[CatalogReader.id(id), catalog, .int(place), .text($0)]] } ?? []
    }
    switch object {
    case .schema(let schema): return row(schema.id, 0, schema.comment, of: catalog)
    case .index(let index): return row(index.id, 0, index.comment, of: catalog)
    case .type(let type): return row(type.id, 0, type.comment, of: catalog)
    case .routine(let routine): return row(routine.id, 0, routine.comment, of: catalog)
    case .extension(let found): return row(found.id, 0, found.comment, of: catalog)
    case .entry(let entry) where entry.kind == .largeObject:
      let pages = CatalogReader.id(largeObjectPagesID)
      return row(ObjectID(entry.name) ?? 0, 0, entry.comment, of: pages)
    case .entry(let entry): return row(entry.id, 0, entry.comment, of: catalog)
    case .relation(let relation):
      return row(relation.id, 0, relation.comment, of: catalog)
        + relation.liveColumns.flatMap { index, column in
          row(relation.id, index + 1, column.comment, of: catalog)
        }
        + relation.constraints.flatMap { row($0.id, 0, $0.comment, of: .int(2606)) }

    }
  }
}
