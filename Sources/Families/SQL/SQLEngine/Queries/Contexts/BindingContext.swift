import EngineAPI
import SQLSyntax

/// Everything besides its text that a statement's meaning may depend on.
///
/// It offers no transaction, snapshot or other session. What can change between two runs of a
/// cached plan must also be part of ``PlanContext``.
protocol BindingContext: StorageContext {
  var planContext: PlanContext { get }
  var settings: Settings { get }
  func setting(_ name: String) -> String?
  var security: SecurityContext { get }
  var transitionTables: TransitionTables? { get }
  /// The number of routine calls that enclose the statement.
  var routineDepth: Int { get }
  var isReplayingLog: Bool { get }

  // MARK: - Names

  var number: Int { get }
  var parsedSearchPath: (text: String, names: [String]) { get set }
  func makeTemporarySchema()
  func isInCurrentDatabase(temporarySchema: ObjectID) -> Bool
  /// The relation that has the rows of the given one. It differs only for pg_largeobject.
  func backingRelation(of relation: Relation) -> Relation

  // MARK: - Inputs of statements that are never cached

  var copySource: CopySource? { get }
  /// The condition for WHERE CURRENT OF.
  func currentRow(of cursor: Identifier, _ target: WriteTarget, _ version: ColumnID)
    throws(EngineError) -> BoundExpression

  // MARK: - Effects

  func lock(_ relation: ObjectID, _ mode: LockMode) throws(EngineError)
  /// If it has grown, other sessions may have changed shared state.
  var waitCount: Int { get }
  func notice(_ message: String)
  var stack: StackMeter { get }
  func checkStack() throws(EngineError)
}

extension BindingContext {
  var oids: OIDMap { catalog.hasCopies ? catalog.oids(ofDatabase: databaseID) : OIDMap() }

  var installedExtensions: InstalledExtensions { InstalledExtensions(session: self) }
  var names: NameResolver { NameResolver(session: self) }
  var columnDescriber: ColumnDescriber { ColumnDescriber(session: self) }
  var describer: ObjectDescriber { ObjectDescriber(session: self) }
  var roles: SessionRoles { SessionRoles(session: self) }
  var privileges: AccessControl { AccessControl(session: self) }

  /// The database that the session is connected to; 0 for the first one.
  var databaseID: ObjectID {
    guard let name = settings.values["loupe.database"] else { return 0 }
    return catalog.find(.entry(.database), name, in: 0)?.id ?? 0
  }

  var databaseName: String { settings.values["loupe.database"] ?? Catalog.defaultDatabaseName }

  /// The ID of the session's temporary schema, which is created on first use.
  var temporarySchema: ObjectID { Catalog.firstTemporarySchema + ObjectID(max(0, number)) }

  /// Repeats a lookup that locks what it finds, until no wait in it has outdated its result.
  ///
  /// **Source:** PostgreSQL 15, `RangeVarGetRelidExtended`.
  func resolving<Found>(_ lookUp: () throws(EngineError) -> Found) throws(EngineError) -> Found {
    while true {
      let (waits, version) = (waitCount, database.catalog.version)
      let found = try lookUp()
      if waitCount == waits || database.catalog.version == version { return found }
    }
  }
}
