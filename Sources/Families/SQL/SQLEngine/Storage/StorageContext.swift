import EngineAPI
import SQLSyntax

/// What the storage layer may know of the session that it works for.
///
/// The contexts of the query layer extend it: ``BindingContext``, ``PlanningContext`` and
/// ``RunContext``. Each has one conforming type, so an optimized build calls it directly.
protocol StorageContext: AnyObject {
  var database: Database { get }
  /// The catalog with the transaction's uncommitted changes.
  var catalog: Catalog { get }
  var typeCatalog: any TypeCatalog { get }
  var evaluation: EvaluationContext { get set }
}

/// The types of a session's database, with their stored definitions.
protocol TypeCatalog: CatalogAccess {
  func userType(_ id: TypeID) -> UserType?
  func displayName(of type: SQLType) -> String
  func domainDefault(_ id: TypeID) -> Expression?
  func resolved(_ id: TypeID) -> TypeID
  func binaryOperator(_ name: String, left: TypeID?, right: TypeID) throws(EngineError)
    -> OverloadResolution.Resolved<OperatorDefinition>
  /// Reloads the user-defined casts if the catalog has changed.
  func refreshCasts()
}

extension StorageContext {
  func heap(of relation: ObjectID) -> Heap? {
    catalog.objects[relation]?.storageID.flatMap { database.heaps[$0] }
  }
}
