import EngineAPI
import SQLSyntax

/// PostgreSQL's system tables, functions and bundled extensions.
enum BuiltinObjects: SystemObjects {
  static var routines: [CatalogObject] { BuiltinTrigger.routines + LargeObjectFunctions.routines }
  static var tableIDs: [ObjectID] { SystemTables.sortedIDs }

  static func isTable(_ id: ObjectID) -> Bool { SystemTables.table(id) != nil }

  static func tableID(named name: String, in schema: ObjectID) -> ObjectID? {
    SystemTables.id(of: name, in: schema)
  }

  static func object(_ id: ObjectID) -> CatalogObject? {
    guard isTable(id) else { return SystemIndex.find(id).map { .index($0.definition) } }
    return SystemTables.definitions[id].map { .relation($0) }
  }

  static func table(ofIndex id: ObjectID) -> ObjectID? { SystemIndex.find(id)?.definition.relation }

  static func constraints(of table: ObjectID) -> [Constraint] {
    SystemIndex.of(table).compactMap(\.constraint)
  }

  static func functions(named name: String) -> [FunctionDefinition] {
    FunctionRegistry.overloads(of: name)
  }

  static func extensionFunctions(named name: String) -> [ExtensionMember<FunctionDefinition>] {
    ExtensionLibrary.functions(named: name)
  }

  static func extensionOperators(named name: String) -> [ExtensionMember<OperatorDefinition>] {
    ExtensionLibrary.operators(named: name)
  }

  static func extensionName(providing type: TypeID) -> String? { ExtensionLibrary.owner(of: type) }
}
