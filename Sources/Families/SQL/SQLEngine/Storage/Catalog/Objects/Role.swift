/// A database role: a user or a group, which can own objects and hold privileges.
///
/// **Source:** PostgreSQL 15, manual, "Database Roles".
struct Role {
  /// The name of the initial role.
  static let superuserName = "postgres"

  enum Attribute: String, CaseIterable {
    case superuser, inherit, createrole, createdb, login, replication, bypassrls
  }

  /// Membership in another role, which confers that role's privileges.
  struct Membership: Equatable {
    var role: ObjectID
    var isAdmin: Bool
  }

  let id: ObjectID
  var name: String
  var attributes: Set<Attribute> = [.inherit]
  /// The maximum number of connections; -1 for no limit.
  var connectionLimit = -1
  /// When the password expires.
  var validUntil: String?
  /// See ``PasswordVerifier``; nil if the role has no password.
  var passwordVerifier: String?
  var memberships: [Membership] = []
  var comment: String?
  /// Set on the initial role once another role has been dropped. See ``LoginRules``.
  var hasOutlivedRole = false

  /// The OID of the bootstrap superuser.
  static let superuserID: ObjectID = 10
  /// The OID of the predefined role `pg_checkpoint`.
  static let checkpointID: ObjectID = 4544
  /// The OID of the predefined role `pg_read_all_stats`.
  static let readAllStatsID: ObjectID = 3375
  /// The OID of the predefined role `pg_signal_backend`.
  static let signalBackendID: ObjectID = 4200
  /// The OID of `pg_database_owner`, whose only member is the owner of the current database.
  static let databaseOwnerID: ObjectID = 6171
  /// The pseudo-role PUBLIC, which includes every role.
  static let publicID: ObjectID = 0

  static let superuser: Role = {
    var role = Role(id: superuserID, name: Role.superuserName)
    role.attributes = Set(Attribute.allCases)
    return role
  }()

  /// The predefined roles, with PostgreSQL's OIDs.
  static let predefined: [Role] = [
    ("pg_monitor", 3373), ("pg_read_all_settings", 3374), ("pg_read_all_stats", readAllStatsID),
    ("pg_stat_scan_tables", 3377), ("pg_signal_backend", signalBackendID),
    ("pg_checkpoint", checkpointID),
    ("pg_read_server_files", 4569), ("pg_write_server_files", 4570),
    ("pg_execute_server_program", 4571), ("pg_database_owner", databaseOwnerID),
    ("pg_read_all_data", 6181),
    ("pg_write_all_data", 6182),
  ].map { Role(id: $0.1, name: $0.0) }

  init(id: ObjectID, name: String) {
    self.id = id
    self.name = name
  }

  init(_ entry: CatalogEntry) {
    id = entry.id
    name = entry.name
    comment = entry.comment
    attributes = Set(entry[all: "attributes"].compactMap(Attribute.init))
    connectionLimit = entry["connection limit"].flatMap { Int($0) } ?? -1
    validUntil = entry["valid until"]
    passwordVerifier = entry["password"]
    hasOutlivedRole = entry[flag: "outlived a role"]
    memberships = entry[all: "member of"].compactMap { text in
      let parts = text.split(separator: " ")
      return parts.first.flatMap { ObjectID($0) }.map {
        Membership(role: $0, isAdmin: parts.count > 1)
      }
    }
  }

  var entry: CatalogEntry {
    var entry = CatalogEntry(id: id, kind: .role, name: name)
    entry.comment = comment
    entry[all: "attributes"] = Attribute.allCases.filter(attributes.contains).map(\.rawValue)
    if connectionLimit >= 0 { entry["connection limit"] = String(connectionLimit) }
    entry["valid until"] = validUntil
    entry["password"] = passwordVerifier
    entry[flag: "outlived a role"] = hasOutlivedRole
    entry[all: "member of"] = memberships.map { "\($0.role)\($0.isAdmin ? " admin" : "")" }
    return entry
  }

  func has(_ attribute: Attribute) -> Bool { attributes.contains(attribute) }
}
