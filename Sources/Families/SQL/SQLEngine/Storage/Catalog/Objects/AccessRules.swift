/// An object's owner and access control list. An object without an entry belongs to the superuser.
struct AccessRules {
  /// A grantable privilege.
  enum Privilege: String, CaseIterable {
    case select, insert, update, delete, truncate, references, trigger
    case usage, create, connect, temporary, execute

    /// The privilege's letter in a PostgreSQL ACL.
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

    /// All privileges, in the order in which an ACL prints their letters.
    static let aclOrder: [Privilege] = [
      .insert, .select, .update, .delete, .truncate, .references, .trigger, .execute, .usage,
      .create, .temporary, .connect,
    ]
  }

  struct Grant: Equatable {
    /// The receiving role; ``Role/publicID`` for PUBLIC.
    var grantee: ObjectID
    var grantor: ObjectID
    var privilege: Privilege
    /// An attribute index, for a privilege on one column.
    var column: Int?
    var isGrantable = false

    /// Whether this grant's grant option authorizes `other`.
    func allows(_ other: Grant) -> Bool {
      isGrantable && grantee == other.grantor && privilege == other.privilege
        && (column == nil || column == other.column)
    }
  }

  /// The ID of the catalog entry that stores these rules.
  let id: ObjectID
  /// The protected object; 0 for the first database, which has no catalog object.
  let object: ObjectID
  var owner = Role.superuserID
  /// The explicit grants; nil if the default privileges for the object's kind apply.
  var grants: [Grant]?
  /// The privileges revoked from the owner, which implicitly has all others.
  var revokedFromOwner: Set<Privilege> = []
  var hasRowSecurity = false
  /// Whether policies also apply to the owner (FORCE ROW LEVEL SECURITY).
  var isRowSecurityForced = false

  init(id: ObjectID, object: ObjectID) {
    self.id = id
    self.object = object
  }

  init(_ entry: CatalogEntry) {
    id = entry.id
    object = entry.container
    owner = entry["owner"].flatMap { ObjectID($0) } ?? Role.superuserID
    revokedFromOwner = Set(entry[all: "withheld"].compactMap(Privilege.init))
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
    // Attribute a grant to the owner unless its grantor has the grant option. Earlier releases
    // recorded the role that ran GRANT, which made such grants irrevocable.
    grants = noted.map { grant in
      var grant = grant
      if !noted.contains(where: { $0.allows(grant) }) { grant.grantor = owner }
      return grant
    }
  }

  var entry: CatalogEntry {
    var entry = CatalogEntry(id: id, kind: .access, container: object, name: "access")
    entry["owner"] = String(owner)
    entry[all: "withheld"] = Privilege.allCases.filter(revokedFromOwner.contains).map(\.rawValue)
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
