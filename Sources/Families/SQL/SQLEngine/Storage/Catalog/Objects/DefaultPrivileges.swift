import SQLSyntax

/// The privileges to grant on objects created in the future (ALTER DEFAULT PRIVILEGES).
struct DefaultPrivileges {
  let id: ObjectID
  /// The role whose new objects these defaults apply to.
  var owner: ObjectID
  /// The schema that the defaults apply to; 0 for all schemas.
  var schema: ObjectID
  /// The entry's container: the schema, or else the database. Earlier releases stored 0 in both
  /// cases.
  var home: ObjectID
  var kind: ObjectKind
  var grants: [AccessRules.Grant]
  /// Whether PUBLIC's default privileges on new functions and types have been revoked.
  var isRevokedFromPublic = false
  /// The privileges revoked from the owner.
  var revokedFromOwner: Set<AccessRules.Privilege> = []

  init(id: ObjectID, owner: ObjectID, schema: ObjectID, database: ObjectID, kind: ObjectKind) {
    home = schema == 0 ? database : schema
    self.id = id
    self.owner = owner
    self.schema = schema
    self.kind = kind
    grants = []
  }

  /// Decodes an entry, whose grants are stored in the format of ``AccessRules``.
  init(_ entry: CatalogEntry) {
    id = entry.id
    home = entry.container
    owner = entry["owner"].flatMap { ObjectID($0) } ?? Role.superuserID
    schema = entry["schema"].flatMap { ObjectID($0) } ?? 0
    kind = entry["kind"].flatMap(ObjectKind.init) ?? .table
    grants = AccessRules(entry).grants ?? []
    revokedFromOwner = AccessRules(entry).revokedFromOwner
    isRevokedFromPublic = entry[flag: "without public"]
  }

  var entry: CatalogEntry {
    var rules = AccessRules(id: id, object: 0)
    rules.grants = grants
    rules.owner = owner
    let texts = rules.entry[all: "grants"]
    var entry = CatalogEntry(
      id: id, kind: .defaultPrivileges, container: home, name: "\(owner) \(schema) \(kind.rawValue)"
    )
    entry["owner"] = String(owner)
    entry["schema"] = String(schema)
    entry["kind"] = kind.rawValue
    entry[flag: "has grants"] = true
    entry[all: "grants"] = texts
    entry[all: "withheld"] = revokedFromOwner.map(\.rawValue).sorted()
    entry[flag: "without public"] = isRevokedFromPublic
    return entry
  }

  static func applicablePrivileges(on kind: ObjectKind) -> [AccessRules.Privilege] {
    switch kind {
    case .table: [.select, .insert, .update, .delete, .truncate, .references, .trigger]
    case .sequence: [.usage, .select, .update]
    case .function: [.execute]
    case .schema: [.usage, .create]
    default: [.usage]
    }
  }

  /// The object kind's code in pg_default_acl.defaclobjtype.
  var kindLetter: String {
    [.table: "r", .sequence: "S", .function: "f", .schema: "n"][kind] ?? "T"
  }

  /// The grants of pg_default_acl, ordered by grantee. An entry for all schemas replaces the
  /// built-in defaults and so includes them; an entry for one schema only adds to them.
  var effectiveGrants: [AccessRules.Grant] {
    var usual = schema == 0 ? [owner] : []
    if schema == 0, !isRevokedFromPublic, kind == .function || kind == .type {
      usual.append(Role.publicID)
    }
    let implied = usual.flatMap { grantee in
      Self.applicablePrivileges(on: kind).filter {
        grantee != owner || !revokedFromOwner.contains($0)
      }.map {
        AccessRules.Grant(grantee: grantee, grantor: owner, privilege: $0)
      }
    }
    return (implied + grants).sorted { $0.grantee < $1.grantee }
  }

  /// Whether the entry leaves the built-in defaults unchanged.
  var isEmpty: Bool { grants.isEmpty && revokedFromOwner.isEmpty && !isRevokedFromPublic }

  /// Whether the entry mentions a role as owner or grantee.
  func mentions(_ role: ObjectID) -> Bool {
    owner == role || grants.contains { $0.grantee == role }
  }
}
