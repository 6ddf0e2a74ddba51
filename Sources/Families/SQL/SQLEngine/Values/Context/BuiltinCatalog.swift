import EngineAPI
import RegularExpressions
import SQLSyntax

/// A catalog that contains only the built-in objects.
final class BuiltinCatalog: CatalogAccess {
  func typeInfo(_ id: TypeID) -> TypeInfo? { BuiltinTypes.byID[id] }
  func typeID(named name: String, schema: String?) -> TypeID? {
    guard schema == nil || schema == "pg_catalog", let id = BuiltinTypes.byName[name],
      id < .firstBundled
    else { return nil }
    return id
  }
  func enumValue(of label: String, in type: TypeID) -> Int64? { nil }
  func enumLabel(of value: Int64, in type: TypeID) -> String? { nil }
  func enumValues(of type: TypeID) -> [Int64] { [] }
  func requireCommitted(_ value: Int64, ofEnum type: TypeID) {}
  func refuse(_ error: EngineError?) {}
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
  var searchConfigurations: [(id: ObjectID, name: String)] { [] }
  func shownName(of type: TypeInfo) -> String { type.displayName }
  func shownName(ofConfiguration name: String) -> String { name }
  func objectID(named name: String, as type: TypeID, _ context: inout EvaluationContext) -> Int64? {
    nil
  }
  func objectName(_ id: ObjectID, as type: TypeID, _ context: inout EvaluationContext) -> String? {
    nil
  }
  var oids: OIDMap { OIDMap() }
  func collation(ofRange type: TypeID) -> Collation? { nil }
  func normalized(accessItem text: String) -> String { text }
  func accessItems(_ items: [String], include wanted: String) -> Bool { items.contains(wanted) }
  func readClock(isUnique: Bool) -> Int64? { nil }
  func run<Output>(_ call: SystemCall<Output>, _ context: inout EvaluationContext)
    throws(EngineError) -> Output
  {
    throw .unsupported("a system function outside of a session")
  }
  func sessionInfo(_ name: String) -> String? { nil }
  func userCast(from source: TypeID, to target: TypeID) -> UserCast? { nil }
  func setting(_ name: String) -> String? { nil }
  func changeSetting(_ name: String, to value: String?, isLocal: Bool) throws(EngineError)
    -> SQLSettings
  {
    throw .sql(.undefinedObject, "unrecognized configuration parameter \"\(name)\"")
  }
}
