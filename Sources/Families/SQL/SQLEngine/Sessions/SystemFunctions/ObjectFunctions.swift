import EngineAPI
import SQLSyntax

/// Functions that describe the object at a pg_depend address: a catalog OID, an object OID, and a
/// column number.
///
/// **Source:** PostgreSQL 15, manual, "Object Information and Addressing Functions".
enum ObjectFunctions {
  static let functions: [FunctionDefinition] = [
    sessionFunction("pg_describe_object(oid, oid, int4) text") { a, session in
      CatalogReader.optional(
        part(a, session).map { session.describer.describe($0) }
          ?? CatalogReader(session: session).describeLibraryObject(a[1].objectID, in: a[0].objectID)
      )
    },
    identify,
  ]

  private static var identify: FunctionDefinition {
    let names = ["type", "schema", "name", "identity"]
    var function = sessionFunction("pg_identify_object(oid, oid, int4) record") { a, session in
      let found = part(a, session).flatMap { ObjectIdentity($0, session) }
      let values = [found?.type, found?.schema, found?.name, found?.identity]
      return .record(
        SQLRecord(
          type: .record, fields: names.map { TypeInfo.Field(name: $0, type: .text) },
          values: values.map(CatalogReader.optional)))
    }
    function.outputs = names.map { FunctionDefinition.Output(name: $0, type: .text) }
    return function
  }

  private static func part(_ address: [SQLValue], _ session: SQLSession) -> CatalogPart? {
    let (table, id, column) = (address[0].objectID, address[1].objectID, Int(address[2].integer))
    let catalog = session.catalog
    switch table {
    case 2604:
      return CatalogReader(session: session).relations.lazy.compactMap { relation in
        relation.liveColumns.first {
          $0.column.defaultValue != nil && CatalogReader.defaultID(relation.id, $0.index) == id
        }.map { CatalogPart.columnDefault(relation.id, $0.index) }
      }.first
    case 2606:
      if let holder = catalog.holder(ofPart: id) { return .constraint(of: holder.id, id) }
      return CatalogReader(session: session).domainChecks.first {
        CatalogReader.checkID($0.type, $0.index) == id
      }.map { .domainCheck($0.type.id, $0.check.name) }
    case 2618, 2620: return catalog.holder(ofPart: id).map { .trigger(of: $0.id, id) }
    default:
      guard let object = catalog.objects[id], SystemTables.catalogID(of: object) == table else {
        return nil
      }
      guard column != 0 else { return .object(id) }
      return catalog.relation(id)?.columns.indices.contains(column - 1) == true
        ? .column(id, column - 1) : nil
    }
  }
}

/// A result of `pg_identify_object`. Names are always qualified, regardless of the search path.
private struct ObjectIdentity {
  var type: String
  var schema: String?
  var name: String?
  var identity: String

  init?(_ part: CatalogPart, _ session: SQLSession) {
    guard let object = session.catalog.objects[part.object] else { return nil }
    self.init(object, session)
    let relation = session.catalog.relation(part.object)
    func column(_ index: Int) -> String {
      "\(identity).\(Deparser.quoted(relation?.columns[index].name ?? ""))"
    }
    func member(_ name: String?) -> String { "\(Deparser.quoted(name ?? "")) on \(identity)" }
    switch part {
    case .object, .field: break
    case .column(_, let index): (type, identity) = (type + " column", column(index))
    case .columnDefault(_, let index):
      (type, schema, name, identity) = ("default value", nil, nil, "for " + column(index))
    case .constraint(_, let id):
      let found = relation?.constraints.first { $0.id == id }
      (type, name, identity) = ("table constraint", nil, member(found?.name))
    case .domainCheck(_, let check):
      (type, name, identity) = ("domain constraint", nil, member(check))
    case .trigger(_, let id):
      let found = relation?.triggers.first { $0.id == id }
      type = found?.rule == nil ? "trigger" : "rule"
      (schema, name, identity) = (nil, nil, member(found?.name))
    }
  }

  private init(_ object: CatalogObject, _ session: SQLSession) {
    let own = Deparser.quoted(object.name)
    let home = Deparser.quoted(session.catalog.schemaName(object.schemaID))
    (type, schema, name, identity) = ("", home, own, "\(home).\(own)")
    switch object {
    case .relation(let relation): type = relation.kind.objectKind.rawValue
    case .index: type = "index"
    case .type(let found): (type, identity) = ("type", Self.qualified(found.info.id, session))
    case .schema: (type, schema, identity) = ("schema", nil, own)
    case .extension: (type, schema, identity) = ("extension", nil, own)
    case .routine(let routine):
      let types = routine.arguments.map { Self.qualified($0.type.id, session) }
      (type, name) = (routine.kind.displayName, nil)
      identity = "\(home).\(Deparser.quoted(routine.name))(\(types.joined(separator: ",")))"
    case .entry(let entry):
      type = entry.kind.rawValue
      guard !entry.isInSchema else { break }
      (schema, identity) = (nil, own)
      if entry.kind == .policy, let table = session.catalog.objects[entry.container] {
        (name, identity) = (nil, "\(own) on \(Self(table, session).identity)")
      }
    }
  }

  /// SQL-standard type names are keywords, so they are not schema-qualified.
  private static func qualified(_ type: TypeID, _ session: SQLSession) -> String {
    guard let info = session.access.typeInfo(type) else { return "???" }
    if let element = info.elementID, !type.isVector { return qualified(element, session) + "[]" }
    let schema = CatalogReader(session: session).schema(of: type)
    let isKeyword =
      info.displayName != info.name || ["numeric", "interval", "bit"].contains(info.name)
    if schema == Catalog.systemSchema, isKeyword { return info.displayName }
    return Deparser.quoted(session.catalog.schemaName(schema)) + "." + Deparser.quoted(info.name)
  }
}
