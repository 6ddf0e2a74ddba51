import EngineAPI
import SQLSyntax

/// Text input and output for the OID alias types, such as `regclass` and `regtype`: a name or an
/// OID.
enum RegistryNames {
  static func parse(_ text: [UInt8], as type: TypeID, _ context: inout EvaluationContext)
    throws(EngineError) -> Int64
  {
    let name = String(decoding: text, as: UTF8.self)
    if !text.isEmpty, text.allSatisfy({ (48...57).contains($0) }) {
      return try ScalarText.parseOID(text)
    }
    if name == "-" { return 0 }
    let id = try id(named: name, as: type, &context)
    return Int64(context.catalog.oids.oid(of: ObjectID(truncatingIfNeeded: id)))
  }

  /// The catalog's ID of the object that a name or an OID refers to.
  static func id(of text: String, as type: TypeID, _ context: inout EvaluationContext)
    throws(EngineError) -> ObjectID
  {
    let oid = try parse(Array(text.utf8), as: type, &context)
    return context.catalog.oids.id(of: ObjectID(truncatingIfNeeded: oid))
  }

  private static func id(named name: String, as type: TypeID, _ context: inout EvaluationContext)
    throws(EngineError) -> Int64
  {
    switch type {
    case .regclass:
      guard let id = try context.catalog.relationID(named: name) else {
        throw EngineError.sql(.undefinedTable, "relation \"\(name)\" does not exist")
          .because(.unknownTable)
      }
      return Int64(id)
    case .regtype:
      guard let id = typeID(name, context.catalog) else {
        throw .sql(.undefinedObject, "type \"\(name)\" does not exist")
      }
      return Int64(id.rawValue)
    default:
      if let id = try context.catalog.objectID(named: name, as: type, &context) { return id }
      throw undefined(name, as: type)
    }
  }

  private static func undefined(_ name: String, as type: TypeID) -> EngineError {
    switch type {
    case .regcollation:
      let path = IdentifierList.names(inList: name, separatedBy: ".").joined(separator: ".")
      return .sql(.undefinedObject, "collation \"\(path)\" for encoding \"UTF8\" does not exist")
    case .regrole: return .sql(.undefinedObject, "role \"\(name)\" does not exist")
    case .regnamespace: return .sql(.invalidSchemaName, "schema \"\(name)\" does not exist")
    default: return .sql(.undefinedFunction, "function \"\(name)\" does not exist")
    }
  }

  /// Looks up a type by its SQL name or its name in pg_type.
  static func typeID(_ name: String, _ catalog: any CatalogAccess) -> TypeID? {
    guard let parsed = try? SQLParser.parseTypeName(name), !parsed.isSetOf,
      let id = catalog.typeID(named: parsed.name.name.text, schema: parsed.name.schema?.text)
    else { return nil }
    guard parsed.isArray, let info = catalog.typeInfo(id), !info.isArray else { return id }
    return info.arrayID
  }

  static func printed(_ number: Int64, as type: TypeID, _ context: inout EvaluationContext)
    -> [UInt8]
  {
    if number == 0 { return [UInt8(ascii: "-")] }
    let id = context.catalog.oids.id(of: ObjectID(truncatingIfNeeded: number))
    let name: String? =
      switch type {
      case .regclass: context.catalog.relationName(id)
      case .regtype:
        context.catalog.typeInfo(TypeID(id)).map {
          TypeNames.display(SQLType($0.id), context.catalog)
        }
      case .regnamespace: context.catalog.schemaName(id)
      default: context.catalog.objectName(id, as: type, &context)
      }
    return Array((name ?? String(number)).utf8)
  }
}

extension Substring {
  /// The string without leading and trailing white space.
  var trimmingBlanks: String {
    String(decoding: Blanks.trimmed(Array(utf8)), as: UTF8.self)
  }
}
