/// The information_schema views of roles and privileges.
extension InformationSchema {
  static let privilegeViews: [SystemTable] = roleViews + grantViews.flatMap { $0 }

  private static let roleViews: [SystemTable] = [
    view(12_130, "enabled_roles", "role_name") { reader in
      reader.session.roles.all.filter { reader.isEnabled($0.id) }.map { [.text($0.name)] }
    },
    view(12_131, "applicable_roles", "grantee, role_name, is_grantable varchar") {
      $0.membershipRows(needsAdmin: false)
    },
    view(12_132, "administrable_role_authorizations", "grantee, role_name, is_grantable varchar") {
      $0.membershipRows(needsAdmin: true)
    },
  ]

  private static let grantViews: [[SystemTable]] = [
    grants(12_111, "table", "table_*", then: ", with_hierarchy varchar") { reader in
      reader.tables.flatMap { table in
        reader.grants(on: .relation(table)).filter { $0.grant.column == nil }.map {
          $0.named(
            reader.name(of: table), then: [CatalogReader.yesNo($0.grant.privilege == .select)])
        }
      }
    },
    grants(12_133, "column", "table_*, column_name") { $0.tables.flatMap($0.columnGrants) },
    grants(12_135, "routine", "specific_*, routine_*") { reader in
      reader.routines.flatMap { routine in
        let grants =
          reader.catalog.objects[routine.id].flatMap { object in
            if case .routine = object { reader.grants(on: object) } else { nil }
          } ?? InformationReader.builtinGrants(.execute)
        return grants.map { $0.named(routine.specificName + routine.name) }
      }
    },
    grants(12_137, "udt", "udt_*") { reader in
      reader.objects.types.filter(\.info.isComposite).flatMap { type in
        reader.grants(on: .type(type)).map { grant in
          var grant = grant.named(reader.name(of: type))
          grant.privilegeName = "TYPE USAGE"
          return grant
        }
      }
    },
    grants(12_139, "usage", "object_*, object_type varchar") { $0.usageGrants },
  ]

  /// Defines a `…_privileges` view and its `role_…_grants` variant, which omits privileges that the
  /// role has only through PUBLIC.
  private static func grants(
    _ id: ObjectID, _ kind: String, _ objectColumns: String, then lastColumns: String = "",
    list: @escaping @Sendable (InformationReader) -> [InformationReader.ListedGrant]
  ) -> [SystemTable] {
    [(id, "\(kind)_privileges", true), (id + 1, "role_\(kind)_grants", false)].map {
      id, name, showsPublic in
      view(
        id, name,
        "grantor, grantee, \(objectColumns), privilege_type varchar, is_grantable varchar"
          + lastColumns
      ) { reader in list(reader).compactMap { reader.row(of: $0, showsPublic: showsPublic) } }
    }
  }
}

extension InformationReader {
  fileprivate struct ListedGrant {
    var grant: AccessRules.Grant
    var privilegeName: String
    var object: [SQLValue] = []
    var lastValues: [SQLValue] = []

    init(_ grant: AccessRules.Grant) {
      self.grant = grant
      privilegeName = grant.privilege.rawValue.uppercased()
    }

    func named(_ object: [SQLValue], then lastValues: [SQLValue] = []) -> ListedGrant {
      var result = self
      (result.object, result.lastValues) = (object, lastValues)
      return result
    }
  }

  fileprivate func row(of listed: ListedGrant, showsPublic: Bool) -> [SQLValue]? {
    let grant = listed.grant
    let isKnown = grant.grantee == Role.publicID ? showsPublic : isEnabled(grant.grantee)
    guard isKnown || isEnabled(grant.grantor) else { return nil }
    return joinedRow(
      [roleName(grant.grantor), roleName(grant.grantee)], listed.object,
      [.text(listed.privilegeName), CatalogReader.yesNo(grant.isGrantable)], listed.lastValues)
  }

  /// The owner's privileges and the granted ones. A role that acts as the owner may grant any.
  fileprivate func grants(on object: CatalogObject) -> [ListedGrant] {
    var holder = object.id
    if case .type(let type) = object, let relation = type.relation { holder = relation }
    let owner = session.privileges.owner(of: holder)
    let withheld = session.privileges.accessRules(of: object.id)?.revokedFromOwner ?? []
    let possible = AccessControl.applicablePrivileges(on: object)
    let own = Privilege.aclOrder.filter { possible.contains($0) && !withheld.contains($0) }.map {
      AccessRules.Grant(grantee: owner, grantor: owner, privilege: $0)
    }
    let granted = session.privileges.grants(on: object.id).map { grant in
      var grant = grant
      if holder != object.id, grant.grantor == Role.superuserID { grant.grantor = owner }
      return grant
    }
    return (own + granted.filter { $0.grantee != owner || $0.grantor != owner }).map { grant in
      var grant = grant
      grant.isGrantable =
        grant.isGrantable || session.roles.role(grant.grantee)?.has(.superuser) == true
        || session.roles.rolesHeld(by: grant.grantee).contains(owner)
      return ListedGrant(grant)
    }
  }

  fileprivate static func builtinGrants(_ privilege: Privilege) -> [ListedGrant] {
    [Role.publicID, Role.superuserID].map { grantee in
      ListedGrant(
        AccessRules.Grant(
          grantee: grantee, grantor: Role.superuserID, privilege: privilege,
          isGrantable: grantee == Role.superuserID))
    }
  }

  /// A table-level privilege applies to each of the table's columns.
  fileprivate func columnGrants(_ table: Relation) -> [ListedGrant] {
    let all = grants(on: .relation(table)).filter {
      Self.columnPrivileges.contains($0.grant.privilege)
    }
    return table.liveColumns.flatMap { index, column in
      all.filter { listed in
        var whole = listed.grant
        whole.column = nil
        return listed.grant.column == nil
          || listed.grant.column == index && !all.contains { $0.grant == whole }
      }.map { $0.named(name(of: table) + [.text(column.name)]) }
    }
  }

  fileprivate var usageGrants: [ListedGrant] {
    func usage(_ object: CatalogObject, _ kind: String) -> [ListedGrant] {
      grants(on: object).filter { $0.grant.privilege == .usage }.map {
        $0.named(name(object.name, in: object.schemaID) + [.text(kind)])
      }
    }
    let ofCollations = collations.map { name, owner in
      ListedGrant(AccessRules.Grant(grantee: Role.publicID, grantor: owner, privilege: .usage))
        .named(name + [.text("COLLATION")])
    }
    return ofCollations + domains.flatMap { usage(.type($0.type), "DOMAIN") }
      + relations.filter { $0.kind == .sequence }.flatMap { usage(.relation($0), "SEQUENCE") }
  }

  fileprivate func membershipRows(needsAdmin: Bool) -> [[SQLValue]] {
    let databaseOwner = session.privileges.owner(of: session.databaseID)
    let implicit = session.roles.role(named: "pg_database_owner").map {
      Role.Membership(role: $0.id, isAdmin: false)
    }
    return session.roles.all.filter { isEnabled($0.id) }.flatMap { role -> [[SQLValue]] in
      var memberships = role.memberships
      if role.id == databaseOwner, let implicit { memberships.append(implicit) }
      return memberships.filter { $0.isAdmin || !needsAdmin }.map {
        [.text(role.name), roleName($0.role), CatalogReader.yesNo($0.isAdmin)]
      }
    }
  }
}
