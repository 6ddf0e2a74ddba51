import EngineAPI
import RegularExpressions
import SQLSyntax

/// The catalog and session services that SQL functions need. ``BuiltinCatalog`` provides only the
/// built-in objects.
protocol CatalogAccess: AnyObject {
  func typeInfo(_ id: TypeID) -> TypeInfo?
  /// A type's name, schema-qualified if it is not on the search path.
  func shownName(of type: TypeInfo) -> String
  /// - Parameter schema: nil to use the search path.
  func typeID(named name: String, schema: String?) -> TypeID?

  /// The cast that CREATE CAST defined between two types; nil if there is none.
  func userCast(from source: TypeID, to target: TypeID) -> UserCast?

  /// The value of an enum's label; nil if the type has no such label.
  func enumValue(of label: String, in type: TypeID) -> Int64?
  func enumLabel(of value: Int64, in type: TypeID) -> String?
  /// All values of an enum, in order.
  func enumValues(of type: TypeID) -> [Int64]
  /// Refuses a value that the open transaction has added to an enum.
  func requireCommitted(_ value: Int64, ofEnum type: TypeID) throws(EngineError)
  /// Throws PostgreSQL's error, if any, unless stored data is being read.
  func refuse(_ error: EngineError?) throws(EngineError)

  /// Checks a value against a domain's constraints, those of its base domains included.
  /// - Throws: 23514, 23502.
  func checkDomain(_ value: SQLValue, type: TypeID, _ context: inout EvaluationContext)
    throws(EngineError)

  /// Resolves a relation name for `regclass`.
  func relationID(named name: String) throws(EngineError) -> UInt32?
  /// The name of a relation, qualified if it is not on the search path.
  func relationName(_ id: UInt32) -> String?

  /// Implements `nextval`. The next three methods implement `currval`, `lastval` and `setval`.
  func nextSequenceValue(_ id: UInt32) throws(EngineError) -> Int64
  func currentSequenceValue(_ id: UInt32) throws(EngineError) -> Int64
  func lastSequenceValue() throws(EngineError) -> Int64
  func setSequenceValue(_ id: UInt32, to value: Int64, isCalled: Bool) throws(EngineError)

  /// Looks up a user-defined text search configuration by its optionally schema-qualified name.
  func searchConfiguration(named path: [String]) -> SearchConfigurationName?
  /// The ID and qualified name of each user-defined text search configuration.
  var searchConfigurations: [(id: ObjectID, name: String)] { get }
  func shownName(ofConfiguration name: String) -> String
  func schemaName(_ id: UInt32) -> String?
  /// Resolves the name of a collation, schema, role or function for an OID alias type.
  func objectID(named name: String, as type: TypeID, _ context: inout EvaluationContext)
    throws(EngineError) -> Int64?
  /// The name of a collation, role or function as an OID alias type prints it.
  func objectName(_ id: ObjectID, as type: TypeID, _ context: inout EvaluationContext) -> String?
  var oids: OIDMap { get }
  func collation(ofRange type: TypeID) -> Collation?
  /// The canonical text of an `aclitem`.
  func normalized(accessItem text: String) throws(EngineError) -> String
  func accessItems(_ items: [String], include wanted: String) throws(EngineError) -> Bool
  /// A new value for `clock_timestamp()`; nil outside a statement.
  func readClock(isUnique: Bool) -> Int64?
  /// Runs the body of a function that the sessions layer has defined.
  func run<Output>(_ call: SystemCall<Output>, _ context: inout EvaluationContext)
    throws(EngineError) -> Output

  /// The value of `current_user`, `session_user`, `current_database` or `current_schema`.
  func sessionInfo(_ name: String) -> String?
  /// A setting's value as SHOW prints it; nil if there is no such setting.
  func setting(_ name: String) -> String?
  /// Changes a setting, and returns the resulting input and output settings.
  func changeSetting(_ name: String, to value: String?, isLocal: Bool) throws(EngineError)
    -> SQLSettings
}

/// A call of a function that works on a session, such as `pg_cancel_backend`. Lower layers only
/// pass it on. Its one subclass is private to the sessions layer.
class SystemCall<Output> {}
