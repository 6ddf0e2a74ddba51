import SQLSyntax

/// The information_schema views of functions and procedures. They read pg_proc, which also lists
/// the built-in routines.
extension InformationSchema {
  static let routineViews: [SystemTable] = [
    view(
      12_109, "routines",
      """
      specific_*, routine_*, routine_type varchar, module_*=null, udt_*=null, data_type varchar, \
      \(unknownSizeColumns), type_udt_*, scope_*=null, maximum_cardinality int4=null, \
      dtd_identifier, routine_body varchar, routine_definition varchar, external_name varchar, \
      external_language varchar, parameter_style varchar=GENERAL, is_deterministic varchar, \
      sql_data_access varchar=MODIFIES, is_null_call varchar, sql_path varchar=null, \
      schema_level_routine varchar=YES, max_dynamic_result_sets int4=0, \
      is_user_defined_cast varchar=null, is_implicitly_invocable varchar=null, \
      security_type varchar, to_sql_specific_*=null, as_locator varchar=NO, \
      created timestamptz=null, last_altered timestamptz=null, new_savepoint_level varchar=null, \
      is_udt_dependent varchar=NO, \(resultCastColumns)
      """
    ) { reader in reader.visibleRoutines.map(reader.routineRow) },
    view(
      12_125, "parameters",
      """
      specific_*, ordinal_position int4, parameter_mode varchar, is_result varchar=NO, \
      as_locator varchar=NO, parameter_name, data_type varchar, \(unknownSizeColumns), udt_*, \
      scope_*=null, maximum_cardinality int4=null, dtd_identifier, parameter_default varchar
      """
    ) { reader in reader.visibleRoutines.flatMap(reader.parameterRows) },
  ]

  private static let resultCastColumns = """
    from_data_type varchar, as_locator varchar, char_max_length int4, char_octet_length int4, \
    char_set_*, collation_*, numeric_precision int4, numeric_precision_radix int4, \
    numeric_scale int4, datetime_precision int4, interval_type varchar, interval_precision int4, \
    type_udt_*, scope_*, maximum_cardinality int4, dtd_identifier
    """.split(separator: ",").map { "result_cast_\($0.drop { $0 == " " })=null" }
    .joined(separator: ",")
}

extension InformationReader {
  /// A row of pg_proc.
  struct ListedRoutine {
    var id: ObjectID
    var specificName: [SQLValue]
    var name: [SQLValue]
    var kind: String
    var language: String
    var source: SQLValue
    /// The return type, or nil for a procedure.
    var result: TypeID?
    var parameters: [(name: String, mode: String, type: TypeID)]
    var isImmutable: Bool
    var isStrict: Bool
    var isSecurityDefiner: Bool
  }

  var routines: [ListedRoutine] {
    let languages = rows(of: "pg_language", "oid", "lanname")
    func id(_ value: SQLValue) -> ObjectID { ObjectID(truncatingIfNeeded: value.integer) }
    func list(_ value: SQLValue) -> [SQLValue] { value.isNull ? [] : value.array.elements }
    return rows(
      of: "pg_proc", "oid", "proname", "pronamespace", "prokind", "prolang", "prosrc", "prorettype",
      "provolatile", "proisstrict", "prosecdef", "proargtypes", "proallargtypes", "proargnames",
      "proargmodes"
    ).map { row in
      let (names, modes) = (list(row[12]), list(row[13]))
      let parameters = list(row[11].isNull ? row[10] : row[11]).enumerated().map { index, type in
        (
          name: index < names.count ? names[index].string : "",
          mode: index < modes.count ? modes[index].string : "i", type: TypeID(id(type))
        )
      }
      return ListedRoutine(
        id: id(row[0]),
        specificName: name(specificName(row[1].string, id(row[0])), in: id(row[2])),
        name: name(row[1].string, in: id(row[2])), kind: row[3].string,
        language: languages.first { id($0[0]) == id(row[4]) }?[1].string.uppercased() ?? "",
        source: row[5], result: row[3].string == "p" ? nil : TypeID(id(row[6])),
        parameters: parameters, isImmutable: row[7].string == "i", isStrict: row[8].boolean,
        isSecurityDefiner: row[9].boolean)
    }
  }

  /// The routines visible to the current role, including built-in functions, which every role may
  /// execute.
  var visibleRoutines: [ListedRoutine] {
    routines.filter { catalog.routine($0.id) == nil || sees($0.id, by: [.execute]) }
  }

  func ownedRoutines(among ids: some Sequence<ObjectID>) -> [Routine] {
    ids.sorted().compactMap(catalog.routine).filter { owns($0.id) }
  }

  fileprivate func routineRow(_ routine: ListedRoutine) -> [SQLValue] {
    let result = routine.result
    return joinedRow(
      routine.specificName, routine.name,
      [
        CatalogReader.optional(["f": "FUNCTION", "p": "PROCEDURE"][routine.kind]),
        result.map(dataType) ?? .null,
      ], result.map { name(of: $0) } ?? Self.noName,
      [
        result == nil ? .null : .text("0"), .text(routine.language == "SQL" ? "SQL" : "EXTERNAL"),
        owns(routine.id) ? routine.source : .null, routine.language == "C" ? routine.source : .null,
        .text(routine.language), CatalogReader.yesNo(routine.isImmutable),
        result == nil ? .null : CatalogReader.yesNo(routine.isStrict),
        .text(routine.isSecurityDefiner ? "DEFINER" : "INVOKER"),
      ])
  }

  fileprivate func parameterRows(_ routine: ListedRoutine) -> [[SQLValue]] {
    let owned = owns(routine.id) ? catalog.routine(routine.id) : nil
    return routine.parameters.enumerated().map { index, parameter in
      let mode = ["o": "OUT", "t": "OUT", "b": "INOUT"][parameter.mode] ?? "IN"
      let text = owned.flatMap {
        index < $0.parameters.count
          ? session.printer.defaultText(of: $0.parameters[index], in: $0) : nil
      }
      return joinedRow(
        routine.specificName,
        [
          .int(index + 1), .text(mode), parameter.name.isEmpty ? .null : .text(parameter.name),
          dataType(parameter.type),
        ], name(of: parameter.type), [.text(String(index + 1)), CatalogReader.optional(text)])
    }
  }
}
