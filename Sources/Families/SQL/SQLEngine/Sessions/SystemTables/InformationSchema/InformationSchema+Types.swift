/// The information_schema views of domains, composite types, and data type descriptors.
extension InformationSchema {
  static let typeViews: [SystemTable] = [
    view(
      12_120, "domains",
      """
      domain_*, data_type varchar, \(TypeMeasures.lengthColumns), character_set_*=null, \
      collation_*, \(TypeMeasures.precisionColumns), domain_default varchar, udt_*, scope_*=null, \
      maximum_cardinality int4=null, dtd_identifier
      """
    ) { reader in
      let defaults = reader.rows(of: "pg_type", "oid", "typdefault").filter { !$0[1].isNull }
      return reader.domains.filter { reader.sees($0.type.id, by: [.usage]) }.map { domain, base in
        // Unlike a column, a domain over an array reports the array's name.
        let isArray = reader.session.access.typeInfo(base.id)?.isArray == true
        let isBuiltin = reader.schema(of: base.id) == Catalog.systemSchema
        let dataType: SQLValue =
          !isArray
          ? reader.dataType(base.id)
          : .text(isBuiltin ? reader.objects.typeText(SQLType(base.id)) : "USER-DEFINED")
        return joinedRow(
          reader.name(of: domain), [dataType], TypeMeasures(base).lengths,
          reader.collation(of: SQLType(domain.info.id)), TypeMeasures(base).precisions,
          [defaults.first { $0[0].integer == Int64(domain.id) }?[1] ?? .null],
          reader.name(of: base.id), [.text("1")])
      }
    },
    view(
      12_121, "user_defined_types",
      """
      user_defined_type_*, user_defined_type_category varchar=STRUCTURED, \
      is_instantiable varchar=YES, is_final varchar=null, ordering_form varchar=null, \
      ordering_category varchar=null, ordering_routine_*=null, reference_type varchar=null, \
      data_type varchar=null, \(unknownSizeColumns), source_dtd_identifier=null, \
      ref_dtd_identifier=null
      """
    ) { reader in reader.composites.map { reader.name(of: $0.type) } },
    view(
      12_122, "attributes",
      """
      udt_*, attribute_name, ordinal_position int4, attribute_default varchar=null, \
      is_nullable varchar, data_type varchar, \(TypeMeasures.lengthColumns), \
      character_set_*=null, collation_*, \(TypeMeasures.precisionColumns), attribute_udt_*, \
      scope_*=null, maximum_cardinality int4=null, dtd_identifier, \
      is_derived_reference_attribute varchar=NO
      """
    ) { reader in
      reader.composites.flatMap { type, fields in
        fields.enumerated().map { index, field in
          let measures = TypeMeasures(reader.underlying(field.type))
          let isNotNull = reader.session.access.userType(field.type.id)?.domain?.isNotNull == true
          return joinedRow(
            reader.name(of: type),
            [
              .text(field.name), .int(index + 1), CatalogReader.yesNo(!isNotNull),
              reader.dataType(field.type.id),
            ], measures.lengths, reader.collation(of: field.type), measures.precisions,
            reader.name(of: field.type.id), [.text(String(index + 1))])
        }
      }
    },
    view(12_123, "data_type_privileges", "object_*, object_type varchar, dtd_identifier") {
      reader in
      reader.declarations.map { $0.object + [$0.identifier] }
    },
    view(
      12_124, "element_types",
      """
      object_*, object_type varchar, collection_type_identifier, data_type varchar, \
      character_maximum_length int4=null, character_octet_length int4=null, character_set_*=null, \
      collation_*, numeric_precision int4=null, numeric_precision_radix int4=null, \
      numeric_scale int4=null, datetime_precision int4=null, interval_type varchar=null, \
      interval_precision int4=null, domain_default varchar=null, udt_*, scope_*=null, \
      maximum_cardinality int4=null, dtd_identifier
      """
    ) { reader in
      reader.declarations.compactMap { declaration in
        guard let type = declaration.type,
          let element = reader.session.access.typeInfo(type)?.elementID
        else { return nil }
        return joinedRow(
          declaration.object, [declaration.identifier, reader.dataType(element)],
          reader.collation(of: SQLType(element)), reader.name(of: element),
          [.text("a\(declaration.number)")])
      }
    },
  ]
}

extension InformationReader {
  /// A use of a type in an object's definition, which the standard calls a data type descriptor.
  fileprivate struct Declaration {
    /// The values of `object_*` and `object_type`.
    var object: [SQLValue]
    var number: Int
    /// The declared type, or nil for a procedure's result.
    var type: TypeID?

    var identifier: SQLValue { type == nil ? .null : .text(String(number)) }
  }

  fileprivate var composites: [(type: UserType, fields: [TypeInfo.Field])] {
    objects.composites.filter { sees($0.type.id, by: [.usage]) }
  }

  fileprivate var declarations: [Declaration] {
    var found: [Declaration] = []
    func add(_ name: [SQLValue], _ kind: String, _ number: Int, _ type: TypeID?) {
      found.append(Declaration(object: name + [.text(kind)], number: number, type: type))
    }
    for (type, fields) in composites {
      for (index, field) in fields.enumerated() {
        add(name(of: type), "USER-DEFINED TYPE", index + 1, field.type.id)
      }
    }
    for table in tables {
      for (index, column) in table.liveColumns where sees(column: index, of: table) {
        add(name(of: table), "TABLE", index + 1, column.type.id)
      }
    }
    for (domain, base) in domains where sees(domain.id, by: [.usage]) {
      add(name(of: domain), "DOMAIN", 1, base.id)
    }
    for routine in visibleRoutines {
      add(routine.specificName, "ROUTINE", 0, routine.result)
      for (index, parameter) in routine.parameters.enumerated() {
        add(routine.specificName, "ROUTINE", index + 1, parameter.type)
      }
    }
    return found
  }
}
