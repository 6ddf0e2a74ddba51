import Core
import SQLSyntax

/// What is granted on things that are yet to be made.
struct DefaultPrivileges {
  let id: ObjectID
  /// Whose new things.
  var owner: ObjectID
  /// 0 for all.
  var schema: ObjectID
  var kind: ObjectKind
  var grants: [AccessRules.Grant]
  /// What everybody usually has on new functions and types has been taken away.
  var isWithoutPublic = false

  init(id: ObjectID, owner: ObjectID, schema: ObjectID, kind: ObjectKind) {
    self.id = id
    self.owner = owner
    self.schema = schema
    self.kind = kind
    grants = []
  }

  /// The grants lie as those of an object do.
  init(_ entry: CatalogEntry) {
    id = entry.id
    owner = entry["owner"].flatMap { ObjectID($0) } ?? Role.superuserID
    schema = entry["schema"].flatMap { ObjectID($0) } ?? 0
    kind = entry["kind"].flatMap(ObjectKind.init) ?? .table
    grants = AccessRules(entry).grants ?? []
    isWithoutPublic = entry[flag: "without public"]
  }

  var entry: CatalogEntry {
    var rules = AccessRules(id: id, object: 0)
    rules.grants = grants
    rules.owner = owner
    let texts = rules.entry[all: "grants"]
    var entry = CatalogEntry(
      id: id, kind: .defaultPrivileges, name: "\(owner) \(schema) \(kind.rawValue)")
    entry["owner"] = String(owner)
    entry["schema"] = String(schema)
    entry["kind"] = kind.rawValue
    entry[flag: "has grants"] = true
    entry[all: "grants"] = texts
    entry[flag: "without public"] = isWithoutPublic
    return entry
  }

  /// Whether it changes nothing.
  var isEmpty: Bool { grants.isEmpty && !isWithoutPublic }

  /// Whether it speaks of a role.
  func names(_ role: ObjectID) -> Bool {
    owner == role || grants.contains { $0.grantee == role }
  }
}

/// ALTER DEFAULT PRIVILEGES.
extension SQLSession {
  func alter(_ statement: DefaultPrivilegesStatement) throws(EngineError) -> Outcome {
    var owners: [ObjectID] = []
    for role in statement.roles { owners.append(try ownerID(role)) }
    if owners.isEmpty { owners = [currentRole.id] }
    var schemas: [ObjectID] = []
    for name in statement.schemas {
      guard let id = schema(named: name.text) else {
        throw .undefinedSchema(name.text, at: name.span)
      }
      schemas.append(id)
    }
    if schemas.isEmpty { schemas = [0] }
    let grant = statement.grant
    let kind = grant.kind == .routine || grant.kind == .procedure ? .function : grant.kind
    let wanted = try privileges(grant, onNew: kind)
    for owner in owners {
      for schema in schemas {
        let name = "\(owner) \(schema) \(kind.rawValue)"
        var rules = DefaultPrivileges(
          id: database.newObjectID(), owner: owner, schema: schema, kind: kind)
        if case .entry(let entry)? = catalog.find(.entry(.defaultPrivileges), name, in: 0) {
          rules = DefaultPrivileges(entry)
        }
        for grantee in grant.grantees {
          try apply(grant, wanted, to: try roleID(grantee), &rules)
        }
        if !rules.isEmpty {
          put(.entry(rules.entry))
        } else if catalog.objects[rules.id] != nil {
          remove(rules.id)
        }
      }
    }
    return tag("ALTER DEFAULT PRIVILEGES")
  }

  private func privileges(_ grant: GrantStatement, onNew kind: ObjectKind) throws(EngineError)
    -> [AccessRules.Privilege]
  {
    let possible: [AccessRules.Privilege] =
      switch kind {
      case .table: [.select, .insert, .update, .delete, .truncate, .references, .trigger]
      case .sequence: [.usage, .select, .update]
      case .function: [.execute]
      case .schema: [.usage, .create]
      default: [.usage]
      }
    let names = grant.privileges.map(\.name)
    if let wrong = names.first(where: { name in !possible.contains { $0.rawValue == name } }) {
      let word = kind == .table ? "relation" : kind.rawValue
      throw .sql("0LP01", "invalid privilege type \(wrong.uppercased()) for \(word)")
    }
    return names.isEmpty ? possible : possible.filter { names.contains($0.rawValue) }
  }

  /// What everybody has on new functions and types is no grant that could be found: it is noted
  /// that it has gone. In one schema alone it can't be taken away.
  private func apply(
    _ grant: GrantStatement, _ wanted: [AccessRules.Privilege], to grantee: ObjectID,
    _ rules: inout DefaultPrivileges
  ) throws(EngineError) {
    if grantee == Role.publicID, rules.schema == 0, [.function, .type].contains(rules.kind) {
      rules.isWithoutPublic = !grant.isGrant
      return
    }
    for privilege in wanted {
      if grant.isGrant {
        rules.grants.grant(
          AccessRules.Grant(
            grantee: grantee, grantor: rules.owner, privilege: privilege,
            isGrantable: grant.withGrantOption))
      } else {
        try rules.grants.revoke(
          AccessRules.Grant(grantee: grantee, grantor: rules.owner, privilege: privilege),
          optionOnly: grant.withGrantOption, isCascade: true)
      }
    }
  }
}
