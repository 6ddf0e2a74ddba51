import EngineAPI
import SQLSyntax

/// Helper functions that client tools use to decode system catalog columns.
enum InformationFunctions {
  static let functions: [FunctionDefinition] = measures + objects

  /// The helpers in information_schema, which take a type and its modifier.
  private static let measures: [FunctionDefinition] = [
    measure("char_max_length") { $0.maximumLength },
    measure("char_octet_length") { $0.octetLength },
    measure("numeric_precision") { $0.precision }, measure("numeric_precision_radix") { $0.radix },
    measure("numeric_scale") { $0.scale }, measure("datetime_precision") { $0.datetimePrecision },
    function("_pg_interval_type(oid, int4) text") { a, _ in
      CatalogReader.optional(TypeMeasures(type(a)).intervalType)
    },
    underlying("_pg_truetypid(record, record) oid", "atttypid", "typbasetype"),
    underlying("_pg_truetypmod(record, record) int4", "atttypmod", "typtypmod"),
  ]

  private static func type(_ a: [SQLValue]) -> SQLType {
    SQLType(TypeID(a[0].objectID), modifier: Int32(truncatingIfNeeded: a[1].integer))
  }

  private static func measure(_ name: String, _ body: @escaping @Sendable (TypeMeasures) -> Int?)
    -> FunctionDefinition
  {
    function("_pg_\(name)(oid, int4) int4") { a, _ in
      TypeMeasures.value(body(TypeMeasures(type(a))).flatMap { Int32(exactly: $0) }.map { Int($0) })
    }
  }

  /// Defines a function that takes a pg_attribute row and its pg_type row, and resolves a domain to
  /// its base type.
  private static func underlying(_ signature: String, _ ofColumn: String, _ ofDomain: String)
    -> FunctionDefinition
  {
    function(signature) { a, _ throws(EngineError) in
      var isDomain = false
      if case .text(let kind) = try field("typtype", of: a[1], in: "pg_type") {
        isDomain = kind == [UInt8(ascii: "d")]
      }
      let value =
        isDomain
        ? try field(ofDomain, of: a[1], in: "pg_type")
        : try field(ofColumn, of: a[0], in: "pg_attribute")
      return if case .int = value { value } else { .null }
    }
  }

  private static func field(_ name: String, of row: SQLValue, in table: String) throws(EngineError)
    -> SQLValue
  {
    guard let id = SystemTables.id(of: table, in: Catalog.systemSchema),
      let relation = SystemTables.definitions[id], let attribute = relation.attribute(named: name),
      case .record(let record) = row, record.values.count == relation.columns.count
    else { throw .sql(.datatypeMismatch, "argument is not a row of \(table)") }
    return record.values[attribute]
  }

  private static let objects: [FunctionDefinition] = [
    function("oidvectortypes(oid[]) text", .stable) { a, context in
      let names = a[0].array.elements.filter { !$0.isNull }.map {
        TypeNames.display(SQLType(TypeID($0.objectID)), context.catalog)
      }
      return .text(names.joined(separator: ", "))
    },
    sessionFunction("pg_my_temp_schema() oid") { _, session in
      CatalogReader.id(session.catalog.objects[session.temporarySchema]?.id ?? 0)
    },
    sessionFunction("pg_is_other_temp_schema(oid) bool") { a, session in
      let id = a[0].objectID
      return .bool(
        Catalog.isTemporary(id) && id != session.temporarySchema
          && session.catalog.objects[id] != nil)
    },
    sessionFunction("pg_postmaster_start_time() timestamptz") { _, session in
      .int(session.database.openedMicroseconds - DateTimeText.epochMicroseconds)
    },
    sessionFunction("pg_conf_load_time() timestamptz") { _, session in
      .int(session.database.openedMicroseconds - DateTimeText.epochMicroseconds)
    },
    sessionFunction("current_query() text", .volatile) { _, session in
      .text(session.activity.query)
    },
    listing(
      "pg_available_extensions", ["name": .name, "default_version": .text, "comment": .text]),
    listing(
      "pg_available_extension_versions",
      [
        "name": .name, "version": .text, "superuser": .bool, "trusted": .bool, "relocatable": .bool,
        "schema": .name, "requires": TypeID(1003), "comment": .text,
      ]),
  ]

  /// A function that returns some columns of the system view of the same name.
  private static func listing(_ name: String, _ columns: KeyValuePairs<String, TypeID>)
    -> FunctionDefinition
  {
    let names = columns.map(\.key)
    let outputs = columns.map { FunctionDefinition.Output(name: $0.key, type: $0.value) }
    return systemSetFunction("\(name)() setof record", outputs: outputs, .stable) { _, session, _ in
      ListProducer(CatalogReader(session: session).rows(of: name, names))
    }
  }
}
