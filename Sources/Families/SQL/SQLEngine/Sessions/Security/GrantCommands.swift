import EngineAPI
import SQLSyntax

/// Runs GRANT and REVOKE of privileges on objects.
///
/// **Source:** PostgreSQL 15, aclchk.c (ExecuteGrantStmt, restrict_and_check_grant).
struct GrantCommands {
  let session: SQLSession

  /// A privilege on an object, or on one column of it.
  private typealias RequestedPrivilege = (privilege: AccessRules.Privilege, column: Int?)

  func grant(_ statement: GrantStatement) throws(EngineError) -> Outcome {
    let grantees = try statement.grantees.map(session.roles.roleID)
    if let grantor = statement.grantor,
      try session.roles.roleID(grantor) != session.roles.current.id
    {
      throw .sql(.featureNotSupported, "grantor must be current user")
    }
    if statement.isGrant, statement.withGrantOption, grantees.contains(Role.publicID) {
      throw .sql(.invalidGrantOperation, "grant options can only be granted to roles")
    }
    let isOnParameters = statement.kind == .constraint
    if isOnParameters { try ParameterPrivileges(session: session).grant(statement, to: grantees) }
    let objects = isOnParameters ? [] : try targets(of: statement)
    for object in objects {
      let wanted = try privileges(statement, on: object)
      let grantor = grantor(of: wanted, on: object)
      let allowed = try allowed(wanted, statement, by: grantor, on: object)
      guard !allowed.isEmpty else { continue }
      try change(statement, allowed, on: object, by: grantor, grantees)
    }
    return session.tag(statement.isGrant ? "GRANT" : "REVOKE")
  }

  private func change(
    _ statement: GrantStatement, _ wanted: [RequestedPrivilege], on object: CatalogObject,
    by grantor: ObjectID, _ grantees: [ObjectID]
  ) throws(EngineError) {
    var grants = session.privileges.grants(on: object.id)
    let owner = session.privileges.owner(of: object.id)
    var withheld = session.privileges.accessRules(of: object.id)?.revokedFromOwner ?? []
    for grantee in grantees {
      for (privilege, column) in wanted {
        // The owner has all privileges implicitly, so track only the revoked ones.
        if grantee == owner {
          if statement.isGrant {
            withheld.remove(privilege)
          } else if column == nil, !statement.withGrantOption {
            withheld.insert(privilege)
          }
          continue
        }
        let grant = AccessRules.Grant(
          grantee: grantee, grantor: grantor, privilege: privilege, column: column,
          isGrantable: statement.withGrantOption)
        if statement.isGrant {
          grants.grant(grant)
        } else {
          try grants.revoke(
            grant, optionOnly: statement.withGrantOption,
            isCascade: statement.behavior == .cascade)
        }
      }
    }
    session.grants.changeAccess(of: object.id) { rules in
      rules.grants = grants
      rules.revokedFromOwner = withheld
    }
  }

  /// Chooses the grantor to record: the owner, or else the role with the most grant options among
  /// those that the current role holds.
  private func grantor(of wanted: [RequestedPrivilege], on object: CatalogObject) -> ObjectID {
    let owner = session.privileges.owner(of: object.id)
    let own = session.roles.current.id
    let held = session.roles.rolesHeld(by: own)
    if session.roles.isSuperuser || held.contains(owner) { return owner }
    func count(_ role: ObjectID) -> Int {
      wanted.count { hasGrantOption($0, on: object, role) }
    }
    let best = held.sorted().max { count($0) < count($1) } ?? own
    return count(best) > count(own) ? best : own
  }

  private func hasGrantOption(
    _ wanted: RequestedPrivilege, on object: CatalogObject, _ role: ObjectID
  ) -> Bool {
    role == session.privileges.owner(of: object.id)
      || session.privileges.grants(on: object.id).contains { grant in
        grant.grantee == role && grant.isGrantable && grant.privilege == wanted.privilege
          && (grant.column == nil || grant.column == wanted.column)
      }
  }

  /// The requested privileges for which the grantor has the grant option. Warns if any are missing.
  /// - Throws: 42501 if the grantor has no privilege on the object at all.
  private func allowed(
    _ wanted: [RequestedPrivilege], _ statement: GrantStatement, by grantor: ObjectID,
    on object: CatalogObject
  ) throws(EngineError) -> [RequestedPrivilege] {
    let allowed = wanted.filter { hasGrantOption($0, on: object, grantor) }
    guard allowed.count < wanted.count else { return allowed }
    let hasAnyPrivilege = session.privileges.grants(on: object.id).contains { grant in
      (grant.grantee == grantor || grant.grantee == Role.publicID)
        && (grant.column == nil || wanted.contains { $0.column == grant.column })
    }
    if allowed.isEmpty, !hasAnyPrivilege { throw session.privileges.denied(object) }
    let (amount, verb) =
      statement.isGrant
      ? ("privileges were", "granted") : ("privileges could be", "revoked")
    session.warn(
      "\(allowed.isEmpty ? "no" : "not all") \(amount) \(verb) for "
        + "\"\(session.privileges.accessName(object))\"",
      code: statement.isGrant ? .privilegeNotGranted : .privilegeNotRevoked
    )
    return allowed
  }

  // MARK: - Resolving targets

  private func targets(of statement: GrantStatement) throws(EngineError) -> [CatalogObject] {
    var found: [CatalogObject] = []
    for object in statement.objects {
      guard statement.isAllInSchema, case .name(let name) = object else {
        if let target = try grantTarget(object, statement.kind) {
          found.append(target)
        } else if case .function(let signature) = object {
          try skipBuiltinFunction(signature.name, in: statement)
        }
        continue
      }
      guard let schema = session.names.schema(named: name.name.text) else {
        throw .undefinedSchema(name.name.text, at: name.span)
      }
      found += session.catalog.sorted.filter {
        $0.schemaID == schema && Self.isOf($0, statement.kind)
      }
    }
    return found
  }

  /// Privileges on built-in functions are fixed, so only a statement that changes nothing passes.
  private func skipBuiltinFunction(_ name: QualifiedName, in statement: GrantStatement)
    throws(EngineError)
  {
    let function = "the built-in function \(name.name.text)"
    guard !AccessControl.restrictedFunctions.contains(name.name.text) else {
      guard statement.isGrant else { return }
      throw .unsupported("granting privileges on \(function)", at: name.span)
    }
    if !statement.isGrant, statement.grantees.contains(.isPublic) {
      throw .unsupported("revoking privileges on \(function) from PUBLIC", at: name.span)
    }
    session.warn(
      "privileges on \(function) are not stored, because every role may call it")
  }

  private static func isOf(_ object: CatalogObject, _ kind: ObjectKind) -> Bool {
    switch (object, kind) {
    case (.relation(let relation), .sequence): relation.kind == .sequence
    case (.relation(let relation), .table):
      relation.kind != .sequence && relation.kind != .composite
    case (.routine(let routine), _):
      kind.isRoutine && routine.isA(kind) || kind == .function && routine.kind == .aggregate
    default: false
    }
  }

  func grantTarget(_ object: ObjectAddress, _ kind: ObjectKind) throws(EngineError)
    -> CatalogObject?
  {
    switch (kind, object) {
    case (.table, .name(let name)), (.sequence, .name(let name)):
      let relation = try session.names.relation(named: name)
      if kind == .sequence, relation.kind != .sequence {
        throw .sql(.wrongObjectType, "\"\(relation.name)\" is not a sequence", at: name.span)
      }
      return .relation(relation)
    case (.schema, .name(let name)):
      guard let id = session.names.schema(named: name.name.text),
        let schema = session.catalog.objects[id]
      else {
        throw .undefinedSchema(name.name.text, at: name.span)
      }
      return schema
    case (.type, .name(let name)), (.domain, .name(let name)):
      return .type(try session.names.userType(name))
    case (.database, .name(let name)): return try session.databases.databaseObject(named: name.name)
    case (_, .function(let signature)):
      if kind == .function,
        let aggregate = try? session.routineCommands.findRoutine(signature, .aggregate)
      {
        return .routine(aggregate)
      }
      if let routine = try session.routineCommands.findRoutine(signature, kind) {
        return .routine(routine)
      }
      if !ExtensionLibrary.functions(named: signature.name.name.text).isEmpty
        || !FunctionRegistry.overloads(of: signature.name.name.text).isEmpty
      {
        return nil
      }
      throw session.routineCommands.missingRoutine(signature, kind)
    case (.largeObject, .number(let id)): return .entry(try session.largeObjects.entry(of: id))
    case (.language, _), (.tablespace, _): return nil
    default: throw .unsupported("GRANT ON \(kind.rawValue.uppercased())")
    }
  }

  private func privileges(_ statement: GrantStatement, on object: CatalogObject)
    throws(EngineError) -> [RequestedPrivilege]
  {
    let possible = AccessControl.applicablePrivileges(on: object)
    if statement.privileges.isEmpty { return possible.map { ($0, nil) } }
    var found: [RequestedPrivilege] = []
    for named in statement.privileges {
      let name = named.name == "temp" ? "temporary" : named.name
      guard name == "all" || AccessRules.Privilege(rawValue: name) != nil else {
        throw .sql(.syntaxError, "unrecognized privilege type \"\(named.name)\"")
      }
      let usable =
        named.columns.isEmpty
        ? possible
        : possible.filter { [.select, .insert, .update, .references].contains($0) }
      let meant = name == "all" ? usable : usable.filter { $0.rawValue == name }
      guard !meant.isEmpty else {
        var word = named.columns.isEmpty ? session.privileges.accessWord(object) : "column"
        if word == "table" || word == "view" { word = "relation" }
        throw .sql(
          .invalidGrantOperation, "invalid privilege type \(name.uppercased()) for \(word)")
      }
      for privilege in meant {
        guard !named.columns.isEmpty, case .relation(let relation) = object else {
          found.append((privilege, nil))
          continue
        }
        for column in named.columns {
          let index = try relation.existingAttribute(column)
          found.append((privilege, index))
        }
      }
    }
    return found
  }
}

extension GrantCommands {
  /// Edits an object's access rules, creating them if necessary.
  func changeAccess(of object: ObjectID, _ edit: (inout AccessRules) -> Void) {
    var rules =
      session.privileges.accessRules(of: object)
      ?? AccessRules(id: session.database.newObjectID(), object: object)
    rules.owner = session.privileges.owner(of: object)
    edit(&rules)
    session.catalogEditor.put(.entry(rules.entry))
  }
}
