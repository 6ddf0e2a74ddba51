/// The information_schema views of schemas, tables, columns, views, sequences, and triggers.
extension InformationSchema {
  static let relationViews: [SystemTable] = [
    view(
      12_100, "schemata",
      "catalog_name, schema_name, schema_owner, default_character_set_*=null, sql_path varchar=null"
    ) { reader in
      reader.objects.schemas.filter { reader.sees($0.id, by: [.create, .usage]) }.map { schema in
        let owner = reader.session.privileges.owner(of: schema.id)
        return [reader.databaseName, .text(schema.name), reader.roleName(owner)]
      }
    },
    view(
      12_101, "tables",
      """
      table_*, table_type varchar, self_referencing_column_name=null, \
      reference_generation varchar=null, user_defined_type_*=null, is_insertable_into varchar, \
      is_typed varchar=NO, commit_action varchar=null
      """
    ) { reader in
      reader.tables.filter { reader.sees($0) }.map { table in
        let kind =
          table.isTemporary ? "LOCAL TEMPORARY" : table.kindLetter == "v" ? "VIEW" : "BASE TABLE"
        let kinds = Updatability(of: table, reader.catalog).kinds
        return reader.name(of: table) + [.text(kind), CatalogReader.yesNo(kinds.contains(.insert))]
      }
    },
    view(
      12_102, "columns",
      """
      table_*, column_name, ordinal_position int4, column_default varchar, is_nullable varchar, \
      data_type varchar, \(TypeMeasures.lengthColumns), \(TypeMeasures.precisionColumns), \
      character_set_*=null, collation_*, domain_*, udt_*, scope_*=null, \
      maximum_cardinality int4=null, dtd_identifier, is_self_referencing varchar=NO, \
      is_identity varchar, identity_generation varchar, identity_start varchar, \
      identity_increment varchar, identity_maximum varchar, identity_minimum varchar, \
      identity_cycle varchar, is_generated varchar, generation_expression varchar, \
      is_updatable varchar
      """
    ) { reader in reader.tables.flatMap(reader.columnRows) },
    view(
      12_107, "views",
      """
      table_*, view_definition varchar, check_option varchar, is_updatable varchar, \
      is_insertable_into varchar, is_trigger_updatable varchar, is_trigger_deletable varchar, \
      is_trigger_insertable_into varchar
      """
    ) { reader in
      reader.tables.filter { $0.kindLetter == "v" && reader.sees($0) }.map(reader.viewRow)
    },
    view(
      12_108, "sequences",
      """
      sequence_*, data_type varchar, numeric_precision int4, numeric_precision_radix int4=2, \
      numeric_scale int4=0, start_value varchar, minimum_value varchar, maximum_value varchar, \
      increment varchar, cycle_option varchar
      """
    ) { reader in reader.relations.compactMap(reader.sequenceRow) },
    view(
      12_110, "triggers",
      """
      trigger_*, event_manipulation varchar, event_object_catalog, event_object_schema, \
      event_object_table, action_order int4, action_condition varchar, action_statement varchar, \
      action_orientation varchar, action_timing varchar, action_reference_old_table, \
      action_reference_new_table, action_reference_old_row=null, action_reference_new_row=null, \
      created timestamptz=null
      """
    ) { reader in
      reader.tables.filter { reader.sees($0, countsSelect: false) }.flatMap(reader.triggerRows)
    },
    view(
      12_113, "triggered_update_columns",
      """
      trigger_*, event_object_catalog, event_object_schema, event_object_table, event_object_column
      """
    ) { reader in
      reader.tables.flatMap { table in
        table.triggers.flatMap { trigger in
          trigger.columns.filter {
            reader.sees(table.id, column: $0, by: [.insert, .update, .references])
          }.map {
            joinedRow(
              reader.name(trigger.name, in: table.schema), reader.name(of: table),
              [.text(table.columns[$0].name)])
          }
        }
      }
    },
  ]
}

extension InformationReader {
  fileprivate func columnRows(_ table: Relation) -> [[SQLValue]] {
    let updatability = Updatability(of: table, catalog)
    return table.liveColumns.filter { sees(column: $0.index, of: table) }.map { index, column in
      let type = underlying(column.type)
      let domain = session.access.userType(column.type.id)?.domain
      let text = CatalogReader.optional(session.printer.defaultText(of: column, in: table))
      return joinedRow(
        name(of: table),
        [
          .text(column.name), .int(index + 1), column.isGenerated ? .null : text,
          CatalogReader.yesNo(!column.isNotNull && domain?.isNotNull != true), dataType(type.id),
        ], TypeMeasures(type).lengths, TypeMeasures(type).precisions, collation(of: column.type),
        domain == nil ? Self.noName : name(of: column.type.id), name(of: type.id),
        [.text(String(index + 1))], identity(of: column),
        [
          .text(column.isGenerated ? "ALWAYS" : "NEVER"), column.isGenerated ? text : .null,
          CatalogReader.yesNo(updatability.isUpdatable(column: index)),
        ])
    }
  }

  /// The columns from `is_identity` to `identity_cycle`.
  private func identity(of column: RelationColumn) -> [SQLValue] {
    let sequence =
      column.identity == nil
      ? nil : column.defaultValue?.sequence.flatMap { catalog.relation($0)?.sequence }
    let numbers = [sequence?.start, sequence?.increment, sequence?.maximum, sequence?.minimum]
    return joinedRow(
      [
        CatalogReader.yesNo(column.identity != nil),
        CatalogReader.optional(column.identity.map { $0 == .always ? "ALWAYS" : "BY DEFAULT" }),
      ], numbers.map { CatalogReader.optional($0.map { String($0) }) },
      [CatalogReader.yesNo(sequence?.cycles == true)])
  }

  fileprivate func viewRow(_ view: Relation) -> [SQLValue] {
    let option = view.view?.checkOption.map { $0 == .local ? "LOCAL" : "CASCADED" } ?? "NONE"
    let kinds = Updatability(of: view, catalog).kinds
    let byTriggers = Updatability.insteadKinds(of: view, areRules: false)
    let flags = [
      kinds.isSuperset(of: [.update, .delete]), kinds.contains(.insert),
      byTriggers.contains(.update), byTriggers.contains(.delete), byTriggers.contains(.insert),
    ]
    let definition = owns(view.id) ? session.printer.viewDefinition(of: view) : nil
    return joinedRow(
      name(of: view), [CatalogReader.optional(definition), .text(option)],
      flags.map(CatalogReader.yesNo))
  }

  /// The sequence of an identity column is shown with that column instead.
  fileprivate func sequenceRow(_ relation: Relation) -> [SQLValue]? {
    guard let sequence = relation.sequence, sees(relation.id, by: [.select, .update, .usage]),
      relation.owner.flatMap({ catalog.relation($0.relation)?.columns[$0.attribute].identity })
        == nil
    else { return nil }
    let numbers = [sequence.start, sequence.minimum, sequence.maximum, sequence.increment]
    return joinedRow(
      name(of: relation),
      [dataType(sequence.type.id), TypeMeasures.value(TypeMeasures(sequence.type).precision)],
      numbers.map { .text(String($0)) }, [CatalogReader.yesNo(sequence.cycles)])
  }

  /// Returns one row per trigger and event. Triggers of the same kind fire in name order.
  fileprivate func triggerRows(_ table: Relation) -> [[SQLValue]] {
    let triggers = table.triggers.filter { $0.rule == nil }
    return triggers.flatMap { trigger -> [[SQLValue]] in
      let definition = session.printer.triggerDefinition(of: trigger, in: table)
      let action = "EXECUTE FUNCTION " + definition.part(after: " EXECUTE FUNCTION ")
      let condition = String(definition.part(after: " WHEN (").dropLast(action.count + 2))
      let earlier = triggers.filter {
        $0.timing == trigger.timing && $0.isForEachRow == trigger.isForEachRow
          && $0.name.utf8.lexicographicallyPrecedes(trigger.name.utf8)
      }
      return trigger.operations.filter { $0 != .truncate }.map { operation in
        joinedRow(
          name(trigger.name, in: table.schema), [.text(operation.rawValue)], name(of: table),
          [
            .int(1 + earlier.count { $0.operations.contains(operation) }),
            trigger.condition != nil && owns(table.id) ? .text(condition) : .null, .text(action),
            .text(trigger.isForEachRow ? "ROW" : "STATEMENT"), .text(trigger.timing.keyword),
            CatalogReader.optional(trigger.oldTable), CatalogReader.optional(trigger.newTable),
          ])
      }
    }
  }
}

extension String {
  /// Returns the text after the first occurrence of `word`, or the whole string if there is none.
  func part(after word: String) -> String {
    let text = Array(utf8)
    let sought = Array(word.utf8)
    guard text.count >= sought.count else { return self }
    for offset in 0...(text.count - sought.count)
    where Array(text[offset..<(offset + sought.count)]) == sought {
      return String(decoding: text[(offset + sought.count)...], as: UTF8.self)
    }
    return self
  }
}
