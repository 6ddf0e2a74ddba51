/// Schemas, roles, collations, sequences and tablespaces.
extension SystemTables {
  static let otherTables: [SystemTable] = [
    SystemTable(2615, "pg_namespace", "oid oid, nspname name, nspowner oid, nspacl _aclitem") {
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
      "rolname name, rolsuper bool, rolinherit bool, rolcreaterole bool, rolcreatedb bool,"
        + " rolcanlogin bool, rolreplication bool, rolconnlimit int4, rolpassword text,"
        + " rolvaliduntil timestamptz, rolbypassrls bool, rolconfig _text, oid oid"
    ) { reader in
      zip(roles(reader) { _ in .text("********") }, reader.session.roles.all).map { row, role in
        let settings = reader.catalog.storedSettings(.init(role: role.id))?.configuration ?? .null
        return joinedRow(Array(row[1...7]), Array(row[9...]), [row[8], settings, row[0]])
      }
    },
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
      1213, "pg_tablespace",
      "oid oid, spcname name, spcowner oid, spcacl _aclitem, spcoptions _text"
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
}
