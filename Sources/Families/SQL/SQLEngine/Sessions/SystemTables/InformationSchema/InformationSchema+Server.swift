/// The information_schema views of character sets, collations, limits, and object kinds that Loupe
/// does not support.
extension InformationSchema {
  static let serverViews: [SystemTable] = textViews + implementationTables + emptyViews

  private static let textViews: [SystemTable] = [
    view(12_170, "information_schema_catalog_name", "catalog_name") { [[$0.databaseName]] },
    view(
      12_171, "character_sets",
      """
      character_set_catalog=null, character_set_schema=null, character_set_name=UTF8, \
      character_repertoire=UCS, form_of_use=UTF8, default_collate_*
      """
    ) { [$0.name("C", in: Catalog.systemSchema)] },
    view(12_172, "collations", "collation_*, pad_attribute varchar") { reader in
      reader.collations.map { $0.name + [.text("NO PAD")] }
    },
    view(
      12_173, "collation_character_set_applicability",
      "collation_*, character_set_catalog=null, character_set_schema=null, character_set_name=UTF8"
    ) { $0.collations.map(\.name) },
  ]

  private static let implementationTables: [SystemTable] = [
    view(
      12_174, "sql_implementation_info", isView: false,
      """
      implementation_info_id varchar, implementation_info_name varchar, integer_value int4, \
      character_value varchar, comments varchar=null
      """
    ) { reader in
      let version = reader.session.access.setting("server_version")
      let facts: [(id: Int, name: String, number: Int?, text: String?)] = [
        (2, "DATA SOURCE NAME", nil, ""), (13, "SERVER NAME", nil, ""),
        (17, "DBMS NAME", nil, "PostgreSQL"), (18, "DBMS VERSION", nil, version),
        (23, "CURSOR COMMIT BEHAVIOR", 1, nil), (26, "DEFAULT TRANSACTION ISOLATION", 2, nil),
        (28, "IDENTIFIER CASE", 3, nil), (46, "TRANSACTION CAPABLE", 2, nil),
        (85, "NULL COLLATION", 0, nil), (94, "SPECIAL CHARACTERS", nil, ""),
        (10_003, "CATALOG NAME", nil, "Y"), (10_004, "COLLATING SEQUENCE", nil, nil),
      ]
      return facts.map {
        [
          .text(String($0.id)), .text($0.name), TypeMeasures.value($0.number),
          CatalogReader.optional($0.text),
        ]
      }
    },
    view(
      12_175, "sql_sizing", isView: false,
      "sizing_id int4, sizing_name varchar, supported_value int4, comments varchar=null"
    ) { _ in
      limits.map { [.int($0.id), .text("MAXIMUM " + $0.name), TypeMeasures.value($0.value)] }
    },
    view(
      12_176, "sql_parts", isView: false,
      """
      feature_id varchar, feature_name varchar, is_supported varchar=NO, \
      is_verified_by varchar=null, comments varchar=null
      """
    ) { _ in parts.map { [.text(String($0.key)), .text($0.value)] } },
    // Loupe does not claim conformance to any feature of the standard, so this view is empty.
    view(
      12_177, "sql_features", isView: false,
      """
      feature_id varchar, feature_name varchar, sub_feature_id varchar, sub_feature_name varchar, \
      is_supported varchar, is_verified_by varchar, comments varchar
      """
    ) { _ in [] },
  ]

  /// The implementation limits. A value of 0 means no fixed limit, and nil means the feature is not
  /// supported.
  private static var limits: [(id: Int, name: String, value: Int?)] {
    let name = Catalog.nameByteCountMax
    return [
      (0, "DRIVER CONNECTIONS", nil), (1, "CONCURRENT ACTIVITIES", 0),
      (30, "COLUMN NAME LENGTH", name), (31, "CURSOR NAME LENGTH", name),
      (32, "SCHEMA NAME LENGTH", name), (34, "CATALOG NAME LENGTH", name),
      (35, "TABLE NAME LENGTH", name), (97, "COLUMNS IN GROUP BY", 0),
      (99, "COLUMNS IN ORDER BY", 0), (100, "COLUMNS IN SELECT", 0),
      (101, "COLUMNS IN TABLE", RelationBuilder.columnCountMax), (106, "TABLES IN SELECT", 0),
      (107, "USER NAME LENGTH", name), (10_005, "IDENTIFIER LENGTH", name),
      (20_000, "STATEMENT OCTETS", 0), (20_001, "STATEMENT OCTETS DATA", 0),
      (20_002, "STATEMENT OCTETS SCHEMA", 0),
      (25_000, "CURRENT DEFAULT TRANSFORM GROUP LENGTH", nil),
      (25_001, "CURRENT TRANSFORM GROUP LENGTH", nil), (25_002, "CURRENT PATH LENGTH", 0),
      (25_003, "CURRENT ROLE LENGTH", nil), (25_004, "SESSION USER LENGTH", name),
      (25_005, "SYSTEM USER LENGTH", name),
    ]
  }

  /// The parts of ISO/IEC 9075.
  private static var parts: KeyValuePairs<Int, String> {
    [
      1: "Framework (SQL/Framework)", 2: "Foundation (SQL/Foundation)",
      3: "Call-Level Interface (SQL/CLI)", 4: "Persistent Stored Modules (SQL/PSM)",
      9: "Management of External Data (SQL/MED)", 10: "Object Language Bindings (SQL/OLB)",
      11: "Information and Definition Schema (SQL/Schemata)",
      13: "Routines and Types Using the Java Programming Language (SQL/JRT)",
      14: "XML-Related Specifications (SQL/XML)", 15: "Multi-Dimensional Arrays (SQL/MDA)",
    ]
  }

  /// Views that are always empty, because foreign data objects and transforms cannot be created.
  private static var emptyViews: [SystemTable] {
    let option = "option_name, option_value varchar"
    let wrapper = "foreign_data_wrapper_catalog, foreign_data_wrapper_name"
    let server = "foreign_server_catalog, foreign_server_name"
    let views: KeyValuePairs<String, String> = [
      "column_options": "table_*, column_name, \(option)",
      "foreign_data_wrapper_options": "\(wrapper), \(option)",
      "foreign_data_wrappers": "\(wrapper), authorization_identifier, library_name varchar, "
        + "foreign_data_wrapper_language varchar",
      "foreign_server_options": "\(server), \(option)",
      "foreign_servers": "\(server), \(wrapper), foreign_server_type varchar, "
        + "foreign_server_version varchar, authorization_identifier",
      "foreign_table_options": "foreign_table_*, \(option)",
      "foreign_tables": "foreign_table_*, \(server)",
      "user_mapping_options": "authorization_identifier, \(server), \(option)",
      "user_mappings": "authorization_identifier, \(server)",
      "transforms": "udt_*, specific_*, group_name, transform_type varchar",
    ]
    return zip(12_180..., views).map { id, entry in view(id, entry.key, entry.value) { _ in [] } }
  }
}

extension InformationReader {
  var collations: [(name: [SQLValue], owner: ObjectID)] {
    rows(of: "pg_collation", "collname", "collnamespace", "collowner").map {
      (name($0[0].string, in: ObjectID($0[1].integer)), ObjectID($0[2].integer))
    }
  }
}
