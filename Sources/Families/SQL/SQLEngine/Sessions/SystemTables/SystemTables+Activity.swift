/// Settings, cursors and prepared statements, and the views that list objects by name.
extension SystemTables {
  static let activityTables: [SystemTable] = [
    SystemTable(12_010, "pg_settings", isView: true, SettingListing.columns) { reader in
      SettingListing(session: reader.session).rows
    },
    SystemTable(6243, "pg_parameter_acl", "oid oid, parname text, paracl _aclitem") { reader in
      ParameterPrivileges(session: reader.session).rows
    },
    SystemTable(2964, "pg_db_role_setting", "setdatabase oid, setrole oid, setconfig _text") {
      reader in
      reader.catalog.storedSettings.map { stored in
        let database = stored.scope.database.map { $0 == 0 ? 5 : $0 }
        return [
          CatalogReader.id(database ?? 0), CatalogReader.id(stored.scope.role ?? 0),
          stored.configuration,
        ]
      }
    },
    SystemTable(
      12_061, "pg_replication_slots", isView: true,
      "slot_name name, plugin name, slot_type text=logical, datoid oid, database name,"
        + " temporary bool=f, active bool=f, active_pid int4=null, xmin xid=null,"
        + " catalog_xmin xid=null, restart_lsn pg_lsn, confirmed_flush_lsn pg_lsn,"
        + " wal_status text=reserved, safe_wal_size int8=null, two_phase bool=f"
    ) { reader in
      let slots = reader.session.engine.isStandby ? [:] : reader.session.database.slots
      return slots.values.sorted { $0.name < $1.name }.map { slot in
        let database = reader.catalog.objects[slot.database]
        return [
          .text(slot.name), .text(slot.plugin.rawValue), CatalogReader.id(database?.id ?? 5),
          .text(database?.name ?? Catalog.defaultDatabaseName),
          LogSequenceNumber.value(reader.session.database.walPositions.reported(slot.restart)),
          LogSequenceNumber.value(reader.session.database.walPositions.reported(slot.confirmed)),
        ]
      }
    },
    SystemTable(
      12_011, "pg_cursors", isView: true,
      "name text, statement text, is_holdable bool, is_binary bool, is_scrollable bool,"
        + " creation_time timestamptz"
    ) { reader in
      reader.session.cursors.sorted.map { name, cursor in
        [
          .text(name), .text(cursor.text), .bool(cursor.isHeld), .bool(cursor.isBinary),
          .bool(cursor.isScrollable), .int(cursor.createdAt),
        ]
      }
    },
    SystemTable(
      12_012, "pg_prepared_statements", isView: true,
      "name text, statement text, prepare_time timestamptz, parameter_types _regtype,"
        + " from_sql bool, generic_plans int8, custom_plans int8"
    ) { reader in
      reader.session.prepared.sorted.map { name, prepared in
        let types = prepared.types.map { CatalogReader.id(($0 ?? .text).id.rawValue) }
        let oids = prepared.types.map { reader.session.access.oid(of: ($0 ?? .text).id) }
        let driver = prepared.text.withUnsafeBufferPointer {
          reader.session.drivers.find($0, oids, reader.session)
        }
        return [
          .text(name), .text(prepared.text), prepared.preparedAt.map { .int($0) } ?? .null,
          .array(SQLArray(types, of: .regtype)),
          .bool(prepared.isFromSQL),
          .int(prepared.genericPlanCount + (driver?.genericPlanCount ?? 0)),
          .int(prepared.customPlanCount + (driver?.customPlanCount ?? 0)),
        ]
      }
    },
  ]

  private static func users(_ reader: CatalogReader, password: (Role) -> SQLValue) -> [[SQLValue]] {
    reader.session.roles.all.filter { $0.has(.login) }.map { role in
      [
        .text(role.name), CatalogReader.id(role.id), .bool(role.has(.createdb)),
        .bool(role.has(.superuser)), .bool(role.has(.replication)), .bool(role.has(.bypassrls)),
        password(role), reader.session.login.validUntil(of: role),
        reader.catalog.storedSettings(.init(role: role.id))?.configuration ?? .null,
      ]
    }
  }

  private static func ownerName(of relation: Relation, _ reader: CatalogReader) -> SQLValue {
    let session = reader.session
    return CatalogReader.optional(
      session.roles.role(session.privileges.owner(of: relation.id))?.name)
  }

  /// Views such as pg_tables, which list objects by name.
  static let listViews: [SystemTable] = [
    SystemTable(
      12_020, "pg_tables", isView: true,
      "schemaname name, tablename name, tableowner name, tablespace name, hasindexes bool,"
        + " hasrules bool, hastriggers bool, rowsecurity bool"
    ) { reader in
      reader.relations.filter { ["r", "p"].contains($0.kindLetter) }.map { relation in
        let session = reader.session
        return [
          reader.schemaName(relation.schema), .text(relation.name),
          ownerName(of: relation, reader), .null,
          .bool(!relation.indexes.isEmpty), .bool(relation.triggers.contains { $0.rule != nil }),
          .bool(relation.triggers.contains { $0.rule == nil }),
          .bool(session.privileges.accessRules(of: relation.id)?.hasRowSecurity == true),
        ]
      }
    },
    SystemTable(
      12_021, "pg_views", isView: true,
      "schemaname name, viewname name, viewowner name, definition text"
    ) { reader in
      reader.relations.filter { $0.kind == .view }.map { relation in
        [
          reader.schemaName(relation.schema), .text(relation.name), ownerName(of: relation, reader),
          CatalogReader.optional(reader.session.printer.viewDefinition(of: relation)),
        ]
      }
    },
    SystemTable(
      12_022, "pg_matviews", isView: true,
      "schemaname name, matviewname name, matviewowner name, tablespace name, hasindexes bool,"
        + " ispopulated bool, definition text"
    ) { reader in
      reader.relations.filter { $0.kind == .materializedView }.map { relation in
        [
          reader.schemaName(relation.schema), .text(relation.name), ownerName(of: relation, reader),
          .null, .bool(!relation.indexes.isEmpty), .bool(relation.isPopulated),
          CatalogReader.optional(reader.session.printer.viewDefinition(of: relation)),
        ]
      }
    },
    SystemTable(
      12_023, "pg_indexes", isView: true,
      "schemaname name, tablename name, indexname name, tablespace name, indexdef text"
    ) { reader in
      reader.indexes.map { index in
        [
          reader.schemaName(index.schema),
          CatalogReader.optional(reader.catalog.relation(index.relation)?.name),
          .text(index.name), .null,
          CatalogReader.optional(reader.session.printer.indexDefinition(of: index)),
        ]
      }
    },
    SystemTable(
      12_024, "pg_sequences", isView: true,
      "schemaname name, sequencename name, sequenceowner name, data_type regtype, start_value int8,"
        + " min_value int8, max_value int8, increment_by int8, cycle bool, cache_size int8,"
        + " last_value int8"
    ) { reader in
      reader.relations.compactMap { relation in
        guard let sequence = relation.sequence else { return nil }
        let state = reader.session.database.visibleState(of: relation)
        return [
          reader.schemaName(relation.schema), .text(relation.name), ownerName(of: relation, reader),
          CatalogReader.id(sequence.type.id.rawValue), .int(sequence.start),
          .int(sequence.minimum), .int(sequence.maximum), .int(sequence.increment),
          .bool(sequence.cycles), .int(sequence.cache),
          state?.isCalled == true ? .int(state?.last ?? 0) : .null,
        ]
      }
    },
    SystemTable(
      12_025, "pg_user", isView: true,
      "usename name, usesysid oid, usecreatedb bool, usesuper bool, userepl bool,"
        + " usebypassrls bool, passwd text, valuntil timestamptz, useconfig _text"
    ) { reader in users(reader) { _ in .text("********") } },
    SystemTable(
      12_026, "pg_shadow", isView: true,
      "usename name, usesysid oid, usecreatedb bool, usesuper bool, userepl bool,"
        + " usebypassrls bool, passwd text, valuntil timestamptz, useconfig _text"
    ) { reader in users(reader, password: reader.session.login.shownPassword(of:)) },
    SystemTable(12_027, "pg_group", isView: true, "groname name, grosysid oid, grolist _oid") {
      reader in
      let roles = reader.session.roles.all
      return roles.filter { !$0.has(.login) }.map { group in
        let members = roles.filter { $0.memberships.contains { $0.role == group.id } }
        return [
          .text(group.name), CatalogReader.id(group.id),
          .array(SQLArray(members.map { CatalogReader.id($0.id) }, of: .oid)),
        ]
      }
    },
  ]
}
