import EngineAPI
import SQLSyntax

/// The built-in objects, which all catalogs share instead of storing them. The sessions layer
/// supplies them, because many are computed from a session.
protocol SystemObjects {
  /// The routines that a new catalog stores.
  static var routines: [CatalogObject] { get }
  /// The IDs of the system tables, in ascending order.
  static var tableIDs: [ObjectID] { get }
  static func isTable(_ id: ObjectID) -> Bool
  static func tableID(named name: String, in schema: ObjectID) -> ObjectID?
  /// A system table or one of its indexes.
  static func object(_ id: ObjectID) -> CatalogObject?
  /// The table that a system index, or the key that it enforces, belongs to.
  static func table(ofIndex id: ObjectID) -> ObjectID?
  /// The keys that PostgreSQL declares on a system table.
  static func constraints(of table: ObjectID) -> [Constraint]
  static func functions(named name: String) -> [FunctionDefinition]
  static func extensionFunctions(named name: String) -> [ExtensionMember<FunctionDefinition>]
  static func extensionOperators(named name: String) -> [ExtensionMember<OperatorDefinition>]
  /// Nil for a type that needs no extension.
  static func extensionName(providing type: TypeID) -> String?
}

extension Catalog {
  /// A relation's constraints or, for a system table, its declared keys.
  func declaredConstraints(of relation: Relation) -> [Constraint] {
    relation.id < Self.firstUserID ? system.constraints(of: relation.id) : relation.constraints
  }
}
