/// Whose an object is, and who else may do what with it. One that says nothing belongs to the
/// superuser.
struct AccessRules {
  /// What can be allowed.
  enum Privilege: String, CaseIterable {
    case select, insert, update, delete, truncate, references, trigger
    case usage, create, connect, temporary, execute

    /// In an ACL, as PostgreSQL prints it.
    var letter: Character {
      switch self {
      case .select: "r"
      case .insert: "a"
      case .update: "w"
      case .delete: "d"
      case .truncate: "D"
      case .references: "x"
      case .trigger: "t"
      case .usage: "U"
      case .create: "C"
      case .connect: "c"
      case .temporary: "T"
      case .execute: "X"
      }
    }

    /// In the order of an ACL's letters.
    static let printed: [Privilege] = [
      .insert, .select, .update, .delete, .truncate, .references, .trigger, .execute, .usage,
      .create, .temporary, .connect,
    ]
  }

  struct Grant: Equatable {
    /// ``Role/publicID`` for everybody.
    var grantee: ObjectID
    var grantor: ObjectID
    var privilege: Privilege
    /// An attribute index, for a privilege on one column.
    var column: Int?
    var isGrantable = false

    /// Whether it lets its grantee make another one.
    func allows(_ other: Grant) -> Bool {
      isGrantable && grantee == other.grantor && privilege == other.privilege
        && (column == nil || column == other.column)
    }
  }

  /// Of the entry.
  let id: ObjectID
  /// 0 for the first database, which is no object of its own.
  let object: ObjectID
  var owner = Role.superuserID
  /// nil: nobody has said anything, and what is usual for the kind of object holds.
  var grants: [Grant]?
  /// What REVOKE has taken from the owner, who may do everything else.
  var withheld: Set<Privilege> = []
  var hasRowSecurity = false
  /// FORCE ROW LEVEL SECURITY: the owner, too.
  var isRowSecurityForced = false

  init(id: ObjectID, object: ObjectID) {
    self.id = id
    self.object = object
  }

  init(_ entry: CatalogEntry) {
    id = entry.id
    object = entry.home
    owner = entry["owner"].flatMap { ObjectID($0) } ?? Role.superuserID
    withheld = Set(entry[all: "withheld"].compactMap(Privilege.init))
    hasRowSecurity = entry[flag: "row security"]
    isRowSecurityForced = entry[flag: "row security forced"]
    guard entry[flag: "has grants"] else { return }
    let noted = entry[all: "grants"].compactMap { text -> Grant? in
      let parts = text.split(separator: " ", omittingEmptySubsequences: false)
      guard parts.count == 5, let grantee = ObjectID(parts[0]), let grantor = ObjectID(parts[1]),
        let privilege = Privilege(rawValue: String(parts[2]))
      else { return nil }
      return Grant(
        grantee: grantee, grantor: grantor, privilege: privilege, column: Int(parts[3]),
        isGrantable: !parts[4].isEmpty)
    }
    // Who has no grant option of its own grants in the owner's name; earlier versions noted whoever
    // had said GRANT, and nobody could take that back.
    grants = noted.map { grant in
      var grant = grant
      if !noted.contains(where: { $0.allows(grant) }) { grant.grantor = owner }
      return grant
    }
  }

  var entry: CatalogEntry {
    var entry = CatalogEntry(id: id, kind: .access, home: object, name: "access")
    entry["owner"] = String(owner)
    entry[all: "withheld"] = Privilege.allCases.filter(withheld.contains).map(\.rawValue)
    entry[flag: "row security"] = hasRowSecurity
    entry[flag: "row security forced"] = isRowSecurityForced
    entry[flag: "has grants"] = grants != nil
    entry[all: "grants"] = (grants ?? []).map { grant in
      let column = grant.column.map { String($0) } ?? ""
      return "\(grant.grantee) \(grant.grantor) \(grant.privilege.rawValue) \(column) "
        + (grant.isGrantable ? "*" : "")
    }
    return entry
  }
}
