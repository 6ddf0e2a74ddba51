import EngineAPI
import SQLSyntax

/// A value of the type `aclitem`, such as `ann=r*w/bob`: the privileges that one role has granted
/// to another. It is stored as its text.
///
/// **Source:** PostgreSQL 15, manual, "Privileges".
struct AccessItem {
  typealias Privilege = AccessRules.Privilege

  var grantee: ObjectID
  var grantor: ObjectID
  /// The granted privileges, each mapped to whether it has the grant option.
  var privileges: [Privilege: Bool] = [:]

  init(grantee: ObjectID, grantor: ObjectID) {
    self.grantee = grantee
    self.grantor = grantor
  }

  init(parsing text: String, _ session: SQLSession) throws(EngineError) {
    var rest = text[...]
    grantee = try Self.role(&rest, session) ?? Role.publicID
    guard rest.popFirst() == "=" else {
      throw .sql(.invalidTextRepresentation, "missing \"=\" sign")
    }
    var letters = rest.prefix { $0 != "/" }
    rest = rest.dropFirst(letters.count + 1)
    grantor = try Self.role(&rest, session) ?? Role.superuserID
    guard rest.isEmpty else {
      throw .sql(.invalidTextRepresentation, "extra garbage at the end of the ACL specification")
    }
    while let letter = letters.popFirst() {
      guard letter != "*" else { continue }
      guard let privilege = Privilege.aclOrder.first(where: { $0.letter == letter }) else {
        throw .sql(
          .invalidTextRepresentation, "invalid mode character: must be one of \"arwdDxtXUCTcsA\"")
      }
      privileges[privilege] = privileges[privilege] == true || letters.first == "*"
    }
  }

  /// Consumes a role's name, which may be quoted; nil for the empty name.
  private static func role(_ text: inout Substring, _ session: SQLSession) throws(EngineError)
    -> ObjectID?
  {
    var name = ""
    var isQuoted = false
    while let next = text.first, isQuoted || next != "=" {
      text.removeFirst()
      if next != "\"" {
        name.append(next)
      } else if isQuoted, text.first == "\"" {
        name.append(text.removeFirst())
      } else {
        isQuoted.toggle()
      }
    }
    if name.isEmpty { return nil }
    // A role that no longer exists is printed as its OID, so accept that form too.
    if session.roles.role(named: name) == nil, let id = ObjectID(name) { return id }
    return try session.roles.requireRole(Identifier(name)).id
  }

  func text(_ session: SQLSession) -> String {
    let letters = Privilege.aclOrder.compactMap { privilege in
      privileges[privilege].map { "\(privilege.letter)\($0 ? "*" : "")" }
    }
    return
      "\(Self.name(of: grantee, session))=\(letters.joined())/\(Self.name(of: grantor, session))"
  }

  private static func name(of role: ObjectID, _ session: SQLSession) -> String {
    role == Role.publicID ? "" : AccessControl.itemName(session.roles.role(role)?.name ?? "\(role)")
  }

  func includes(_ other: AccessItem) -> Bool {
    grantee == other.grantee && grantor == other.grantor
      && other.privileges.allSatisfy { privilege, isGrantable in
        privileges[privilege].map { $0 || !isGrantable } == true
      }
  }
}

extension CatalogReader {
  /// Builds an `aclitem[]` value from item texts.
  static func accessList(of items: [String]) -> SQLValue {
    .array(SQLArray(items.map { .text($0) }, of: .aclitem))
  }
}

extension CatalogReader {
  func accessList(_ object: ObjectID, column: Int? = nil) -> SQLValue {
    let texts = catalog.objects[object].flatMap {
      session.privileges.accessList(of: $0, column: column)
    }
    return texts.map { Self.accessList(of: $0) } ?? .null
  }
}
