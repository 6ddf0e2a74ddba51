import EngineAPI
import SQLSyntax

/// The lookups that the text forms of values need.
extension SessionAccess {
  var oids: OIDMap { session.oids }

  var searchConfigurations: [(id: ObjectID, name: String)] {
    session.names.entries(of: .searchConfiguration).map {
      ($0.id, session.printer.qualifiedName(.entry($0)))
    }
  }

  func shownName(ofConfiguration name: String) -> String {
    session.textSearch.shownName(ofConfiguration: name)
  }

  /// Splits a qualified name, and removes the current database's name from it.
  func path(of name: String) throws(EngineError) -> [String] {
    let parts = IdentifierList.names(inList: name, separatedBy: ".")
    guard parts.count > 2 else { return parts }
    if parts.count == 3, parts[0] == session.databaseName { return Array(parts[1...]) }
    let text = parts.joined(separator: ".")
    throw parts.count == 3
      ? .sql(.featureNotSupported, "cross-database references are not implemented: \(text)")
      : .sql(.syntaxError, "improper qualified name (too many dotted names): \(text)")
  }

  func objectID(named name: String, as type: TypeID, _ context: inout EvaluationContext)
    throws(EngineError) -> Int64?
  {
    let query: CatalogQuery
    switch type {
    case .regcollation:
      let parts = IdentifierList.names(inList: name, separatedBy: ".")
      let found = session.collations.find(parts.last ?? "", schema: parts.dropLast().last)
      return found.map { Int64($0.id) }
    case .regrole: query = .role(name)
    case .regnamespace: query = .schema(name)
    default: query = .routine(name, withTypes: type == .regprocedure)
    }
    guard case .int(let id) = try evaluate(query, &context) else { return nil }
    return id
  }

  func objectName(_ id: ObjectID, as type: TypeID, _ context: inout EvaluationContext) -> String? {
    if type == .regcollation { return session.collations.qualifiedName(id) }
    if type == .regrole { return session.roles.role(id)?.name }
    let query = CatalogQuery.routineName(id, withTypes: type == .regprocedure)
    guard case .text(let name)? = try? evaluate(query, &context) else { return nil }
    return String(decoding: name, as: UTF8.self)
  }

  func collation(ofRange type: TypeID) -> Collation? { userType(type)?.range.collation }

  func normalized(accessItem text: String) throws(EngineError) -> String {
    try AccessItem(parsing: text, session).text(session)
  }

  func accessItems(_ items: [String], include wanted: String) throws(EngineError) -> Bool {
    let wanted = try AccessItem(parsing: wanted, session)
    for item in items where try AccessItem(parsing: item, session).includes(wanted) { return true }
    return false
  }
}
