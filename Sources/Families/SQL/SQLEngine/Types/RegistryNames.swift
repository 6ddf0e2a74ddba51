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
        throw .sql(.undefinedTable, "relation \"\(name)\" does not exist")
      }
      return Int64(id)
    case .regtype:
      guard let id = typeID(name, context.catalog) else {
        throw .sql(.undefinedObject, "type \"\(name)\" does not exist")
      }
      return Int64(id.rawValue)
    case .regcollation:
      let parts = NameResolver.names(inList: name, separatedBy: ".")
      let collations = (context.catalog as? SessionAccess)?.session.collations
      guard let found = collations?.find(parts.last ?? "", schema: parts.dropLast().last) else {
        throw .sql(
          .undefinedObject,
          "collation \"\(parts.joined(separator: "."))\" for encoding \"UTF8\" does not exist")
      }
      return Int64(found.id)
    case .regnamespace, .regrole:
      let isRole = type == .regrole
      guard
        case .int(let id) =
          try context.catalog.evaluate(isRole ? .role(name) : .schema(name), &context)
      else {
        throw isRole
          ? .sql(.undefinedObject, "role \"\(name)\" does not exist")
          : .sql(.invalidSchemaName, "schema \"\(name)\" does not exist")
      }
      return id
    default:
      let question = CatalogQuery.routine(name, withTypes: type == .regprocedure)
      guard case .int(let id) = try context.catalog.evaluate(question, &context) else {
        throw .sql(.undefinedFunction, "function \"\(name)\" does not exist")
      }
      return id
    }
  }

  private static func routineName(
    _ id: UInt32, withTypes: Bool, _ context: inout EvaluationContext
  ) -> String? {
    let question = CatalogQuery.routineName(id, withTypes: withTypes)
    guard case .text(let name)? = try? context.catalog.evaluate(question, &context) else {
      return nil
    }
    return String(decoding: name, as: UTF8.self)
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
    let session = (context.catalog as? SessionAccess)?.session
    let name: String? =
      switch type {
      case .regclass: context.catalog.relationName(id)
      case .regtype:
        context.catalog.typeInfo(TypeID(id)).map {
          TypeNames.display(SQLType($0.id), context.catalog)
        }
      case .regnamespace: context.catalog.schemaName(id)
      case .regcollation: session?.collations.qualifiedName(id)
      case .regrole: session?.roles.role(id)?.name
      default: routineName(id, withTypes: type == .regprocedure, &context)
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
