/// information_schema: the SQL standard's views of the catalog.
///
/// Each view shows only the objects that the current role owns or has some privilege on; see
/// ``InformationReader``.
///
/// **Source:** PostgreSQL 15, manual, "The Information Schema". **Differs:** columns have the base
/// types of PostgreSQL's domains (`name` for `sql_identifier`), as a driver sees them there, too.
enum InformationSchema {
  static let views: [SystemTable] =
    relationViews + constraintViews + typeViews + routineViews + privilegeViews + usageViews
    + serverViews

  /// - Parameter columns: as for ``SystemTable``, with these abbreviations:
  ///
  ///   | Written | Meaning |
  ///   | --- | --- |
  ///   | `grantor` | `grantor name` |
  ///   | `table_*` | `table_catalog`, `table_schema` and `table_name` |
  ///   | `scope_*=null` | the same, null in every row |
  static func view(
    _ id: ObjectID, _ name: String, isView: Bool = true,
    _ columns: @autoclosure @escaping @Sendable () -> String,
    rows: @escaping @Sendable (InformationReader) -> [[SQLValue]]
  ) -> SystemTable {
    SystemTable(id, name, in: Catalog.informationSchema, isView: isView, expanded(columns())) {
      rows(InformationReader($0))
    }
  }

  private static func expanded(_ columns: String) -> String {
    columns.split(separator: ",").flatMap { written -> [String] in
      let column = written.drop { $0 == " " }
      guard !column.contains(" ") else { return [String(column)] }
      let name = column.prefix { $0 != "=" }
      let type = " name" + column.dropFirst(name.count)
      guard name.hasSuffix("*") else { return [String(name) + type] }
      return ["catalog", "schema", "name"].map { "\(name.dropLast())\($0)\(type)" }
    }.joined(separator: ",")
  }

  /// The size columns for a type whose modifier is not recorded, such as a parameter's type.
  static let unknownSizeColumns = """
    character_maximum_length int4=null, character_octet_length int4=null, character_set_*=null, \
    collation_*=null, numeric_precision int4=null, numeric_precision_radix int4=null, \
    numeric_scale int4=null, datetime_precision int4=null, interval_type varchar=null, \
    interval_precision int4=null
    """
}

/// Concatenates groups of values into one row.
func joinedRow(_ parts: [SQLValue]...) -> [SQLValue] { parts.flatMap { $0 } }
