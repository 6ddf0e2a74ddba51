import EngineAPI
import SQLSyntax

/// Evaluates the privilege inquiry functions, such as `has_table_privilege`.
struct PrivilegeInquiry {
  let session: SQLSession

  /// - Parameter context: the calling expression's context, which is borrowed from the session.
  func evaluate(_ query: PrivilegeQuery, _ context: inout EvaluationContext)
    throws(EngineError) -> SQLValue
  {
    let role =
      try query.role.map { (value) throws(EngineError) in
        try roleID(value)
      } ?? session.roles.current.id
    let texts = Self.words(of: query.privileges)
    if query.kind == .role {
      let held = session.roles.rolesHeld(by: role, all: true)
      let other = try roleID(query.object)
      return .bool(session.roles.role(role)?.has(.superuser) == true || held.contains(other))
    }
    guard let object = try objectID(query, &context) else { return .null }
    let isRestricted = object == 0 && query.kind == .function && Self.isRestricted(query.object)
    var column: Int?
    if let asked = query.column {
      guard let relation = session.catalog.relation(object) else { return .null }
      if case .int(let number) = asked {
        guard relation.columns.indices.contains(Int(number) - 1) else { return .null }
        column = Int(number) - 1
      } else {
        column = relation.attribute(named: Self.string(asked))
        guard column != nil else {
          throw .undefinedColumn(Self.string(asked), of: relation.name)
        }
      }
    }
    var isHeld = false
    for text in texts {
      var name = text.lowercased()
      let ending = " with grant option"
      let needsOption = name.hasSuffix(ending)
      if needsOption { name = String(name.dropLast(ending.count)) }
      guard let privilege = AccessRules.Privilege(rawValue: name == "temp" ? "temporary" : name)
      else { throw .sql(.invalidParameterValue, "unrecognized privilege type: \"\(text)\"") }
      if object == 0, query.kind != .database {
        isHeld = !isRestricted || session.roles.role(role)?.has(.superuser) == true
      } else if query.kind == .anyColumn, let relation = session.catalog.relation(object) {
        isHeld =
          isHeld
          || relation.liveColumns.contains {
            session.privileges.hasPrivilege(
              privilege, object, as: role, column: $0.index, grantable: needsOption)
          }
      } else {
        isHeld =
          isHeld
          || session.privileges.hasPrivilege(
            privilege, object, as: role, column: column, grantable: needsOption)
      }
    }
    return .bool(isHeld)
  }

  private static func isRestricted(_ signature: SQLValue) -> Bool {
    let name = string(signature).lowercased().prefix { $0 != "(" }.split(separator: ".").last
    return AccessControl.restrictedFunctions.contains(String(name ?? ""))
  }

  private static func string(_ value: SQLValue) -> String {
    if case .text(let bytes) = value { return String(decoding: bytes, as: UTF8.self) }
    return ""
  }

  private static func words(of value: SQLValue) -> [String] {
    string(value).split(separator: ",").map {
      $0.split(separator: " ").joined(separator: " ")
    }
  }

  private func roleID(_ value: SQLValue) throws(EngineError) -> ObjectID {
    if case .int(let number) = value { return ObjectID(truncatingIfNeeded: number) }
    let name = Self.string(value)
    if name == "public" { return Role.publicID }
    guard let role = session.roles.role(named: name) else {
      throw .sql(.undefinedObject, "role \"\(name)\" does not exist")
    }
    return role.id
  }

  /// - Returns: nil for an unknown OID; 0 for an object that every role may use.
  private func objectID(_ query: PrivilegeQuery, _ context: inout EvaluationContext)
    throws(EngineError) -> ObjectID?
  {
    if case .int(let number) = query.object {
      let id = ObjectID(truncatingIfNeeded: number)
      if query.kind == .database { return id == 0 ? nil : session.catalog.database(id)?.id }
      return session.catalog.objects[id] == nil ? nil : id
    }
    let name = Self.string(query.object)
    let type: TypeID
    switch query.kind {
    case .table, .column, .anyColumn, .sequence: type = .regclass
    case .schema: type = .regnamespace
    case .function: type = .regprocedure
    case .type: type = .regtype
    case .database:
      return try session.databases.databaseObject(named: Identifier(name)).id
    case .language, .tablespace, .role: return 0
    }
    let id = try RegistryNames.id(of: name, as: type, &context)
    if query.kind == .sequence, let relation = session.catalog.relation(id),
      relation.sequence == nil
    {
      throw .sql(.wrongObjectType, "\"\(name)\" is not a sequence")
    }
    return session.catalog.objects[id] == nil ? 0 : id
  }
}
