import EngineAPI
import RegularExpressions
import SQLSyntax

/// The session state that expressions can use: the clock, settings, random numbers, the catalog and
/// sequences. Each session has one, which the executor passes down `inout`.
struct EvaluationContext {
  /// The transaction's start time (`now()`), in microseconds since 2000-01-01 UTC.
  var transactionTime: Int64 = 0
  /// The statement's start time (`statement_timestamp()`).
  var statementTime: Int64 = 0
  /// The clock, which does not move within a statement. See also ``readClock()``.
  var time: (any TimeSource)?
  var settings = SQLSettings()
  /// The encoding of text within binary values; nil for UTF-8.
  var binaryEncoding: ClientEncoding?
  var random = SessionRandom(primary: SeededRandom(seed: 0))
  var catalog: any CatalogAccess = BuiltinCatalog()
  /// The notices that functions have raised, in order, until the session collects them.
  var notices: [Notice] = []
  /// A cache of recently used regular expressions.
  var regularExpressions = RegularExpressionCache()
  /// A cache of recently used SQL/JSON paths.
  var jsonPaths = JSONPathCache()
  /// A cache of recently used text search configurations and queries.
  var searches = SearchCache()
  /// The statement's time and memory limits, polled by functions that may run long or allocate a
  /// lot.
  var budget = StatementBudget(interrupt: InterruptFlag())
}

/// The settings that affect the text input and output of values.
struct SQLSettings: Sendable {
  enum DateStyle: Sendable { case iso, sql, postgres, german }
  enum DateOrder: Sendable { case dayMonthYear, monthDayYear, yearMonthDay }
  enum IntervalStyle: Sendable { case postgres, postgresVerbose, sqlStandard, iso8601 }

  var dateStyle = DateStyle.iso
  var dateOrder = DateOrder.monthDayYear
  var intervalStyle = IntervalStyle.postgres
  var timeZone = SQLTimeZone.utc
  /// `extra_float_digits`. If positive, doubles print as the shortest text that round-trips;
  /// otherwise with 15 + n digits.
  var extraFloatDigits = 1
  /// Whether bytea prints in the old `escape` form instead of `hex`.
  var byteaOutputIsEscape = false
}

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
  /// Throws PostgreSQL's error, if any, in strict mode. Otherwise it becomes a warning.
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

  /// Acquires an advisory lock.
  /// - Returns: whether the lock was acquired; always true if `waits` is set.
  func takeLock(_ lock: AdvisoryLock, waits: Bool) throws(EngineError) -> Bool
  /// Releases one acquisition of a session-level advisory lock, and returns false if it was not
  /// held.
  func releaseLock(_ lock: AdvisoryLock) throws(EngineError) -> Bool
  func releaseAllLocks() throws(EngineError)
  /// Implements NOTIFY.
  func notify(_ channel: String, payload: String) throws(EngineError)
  var channels: [String] { get }
  /// Implements `pg_sleep`.
  /// - Returns: false if the statement does not wait, because no driver sent it.
  func sleep(milliseconds: Int64) throws(EngineError) -> Bool

  /// Runs an operation on a replication slot.
  /// - Returns: the result rows, with values in the order of the function's columns.
  func use(_ request: SlotRequest, _ context: inout EvaluationContext) throws(EngineError)
    -> [[SQLValue]]
  /// The current end of the WAL.
  var logEndLSN: UInt64 { get }

  /// The session's number, which serves as its backend process ID.
  var sessionNumber: Int { get }
  var transactionNumber: Int64 { get }

  /// Looks up a user-defined text search configuration by its optionally schema-qualified name.
  func searchConfiguration(named path: [String]) -> SearchConfigurationName?
  func schemaName(_ id: UInt32) -> String?
  /// Evaluates a system catalog information function.
  func evaluate(_ query: CatalogQuery, _ context: inout EvaluationContext)
    throws(EngineError) -> SQLValue

  /// The value of `current_user`, `session_user`, `current_database` or `current_schema`.
  func sessionInfo(_ name: String) -> String?
  /// A setting's value as SHOW prints it; nil if there is no such setting.
  func setting(_ name: String) -> String?
  /// Changes a setting, and returns the resulting input and output settings.
  func changeSetting(_ name: String, to value: String?, isLocal: Bool) throws(EngineError)
    -> SQLSettings
}

extension CatalogAccess {
  func shownName(of type: TypeInfo) -> String { type.displayName }
}

/// A catalog that contains only the built-in objects.
final class BuiltinCatalog: CatalogAccess {
  func typeInfo(_ id: TypeID) -> TypeInfo? { BuiltinTypes.byID[id] }
  func typeID(named name: String, schema: String?) -> TypeID? {
    guard schema == nil || schema == "pg_catalog", let id = BuiltinTypes.byName[name],
      ExtensionLibrary.owner(of: id) == nil
    else { return nil }
    return id
  }
  func enumValue(of label: String, in type: TypeID) -> Int64? { nil }
  func enumLabel(of value: Int64, in type: TypeID) -> String? { nil }
  func enumValues(of type: TypeID) -> [Int64] { [] }
  func requireCommitted(_ value: Int64, ofEnum type: TypeID) throws(EngineError) {}
  func refuse(_ error: EngineError?) throws(EngineError) {}
  func checkDomain(_ value: SQLValue, type: TypeID, _ context: inout EvaluationContext)
    throws(EngineError)
  {}
  func relationID(named name: String) throws(EngineError) -> UInt32? { nil }
  func relationName(_ id: UInt32) -> String? { nil }
  func nextSequenceValue(_ id: UInt32) throws(EngineError) -> Int64 {
    throw .undefinedRelation(id: id)
  }
  func currentSequenceValue(_ id: UInt32) throws(EngineError) -> Int64 {
    throw .undefinedRelation(id: id)
  }
  func lastSequenceValue() throws(EngineError) -> Int64 {
    throw .sql(.objectNotInPrerequisiteState, "lastval is not yet defined in this session")
  }
  func setSequenceValue(_ id: UInt32, to value: Int64, isCalled: Bool) throws(EngineError) {
    throw .undefinedRelation(id: id)
  }
  func searchConfiguration(named path: [String]) -> SearchConfigurationName? { nil }
  func schemaName(_ id: UInt32) -> String? { nil }
  func evaluate(_ query: CatalogQuery, _ context: inout EvaluationContext)
    throws(EngineError) -> SQLValue
  { .null }
  func sessionInfo(_ name: String) -> String? { nil }
  func userCast(from source: TypeID, to target: TypeID) -> UserCast? { nil }
  func setting(_ name: String) -> String? { nil }
  func changeSetting(_ name: String, to value: String?, isLocal: Bool) throws(EngineError)
    -> SQLSettings
  {
    throw .sql(.undefinedObject, "unrecognized configuration parameter \"\(name)\"")
  }
}
