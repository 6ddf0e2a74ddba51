import Digests
import EngineAPI
import SQLSyntax

/// Decides which clients may connect to the PostgreSQL port. The prompt and the pipe need no login.
///
/// | Requested role | Result |
/// | --- | --- |
/// | a role with a password | The protocol handler asks for the password. |
/// | a role without one | The client is trusted, unless `postgres` has a password. |
/// | an unknown role | The client becomes the superuser, until a role or password is created. |
///
/// NOLOGIN, CONNECTION LIMIT and the CONNECT privilege always apply.
///
/// **Source:** PostgreSQL 15, postinit.c and crypt.c. **Differs:** this table replaces
/// `pg_hba.conf`.
struct LoginRules {
  let session: SQLSession

  private var hasPasswords: Bool { session.roles.all.contains { $0.passwordVerifier != nil } }

  /// Whether roles have ever been set up, so that an unknown name is a mistake.
  private var hasHadRoles: Bool {
    session.roles.all.contains { $0.id >= Catalog.firstUserID || $0.hasOutlivedRole }
  }

  /// Serves the protocol handler's pre-login queries: `has database NAME` and `password of ROLE`.
  func peek(words: [[UInt8]]) throws(EngineError) -> Outcome? {
    guard words.count == 3 else { return nil }
    let name = String(decoding: words[2], as: UTF8.self)
    if words[0].elementsEqual("has".utf8) {
      return .value(.boolean(session.catalog.database(named: name) != nil))
    }
    guard words[0].elementsEqual("password".utf8) else { return nil }
    guard let role = session.roles.role(named: name), let verifier = role.passwordVerifier else {
      return .records([])
    }
    var fields = [Value.Field("verifier", .text(verifier))]
    if case .int(let time) = validUntil(of: role) {
      fields.append(
        Value.Field("expiry", .int64(time / 1000 + DateTimeText.epochMicroseconds / 1000)))
    }
    return .records([Record(fields)])
  }

  /// The role that a client connects as. The protocol handler has already checked any password.
  func loginRole(named name: String) throws(EngineError) -> Role {
    guard let role = session.roles.role(named: name) else {
      if hasHadRoles || hasPasswords {
        throw .sql(.invalidAuthorizationSpecification, "role \"\(name)\" does not exist")
      }
      return Role.superuser
    }
    if role.passwordVerifier == nil, session.roles.storedSuperuser.passwordVerifier != nil {
      throw .sql(
        .invalidPassword, "password authentication failed for user \"\(name)\"",
        detail: "Role \"\(Role.superuserName)\" has a password, so every role needs one.")
    }
    guard role.has(.login) else {
      throw .sql(.invalidAuthorizationSpecification, "role \"\(name)\" is not permitted to log in")
    }
    guard role.connectionLimit >= 0, !role.has(.superuser) else { return role }
    let count = session.engine.sessions.count {
      $0 !== session && $0.roles.connectedRole?.id == role.id
    }
    guard count < role.connectionLimit else {
      throw .sql(.tooManyConnections, "too many connections for role \"\(name)\"")
    }
    return role
  }

  /// - Throws: 42501 unless the role has the CONNECT privilege on the session's database.
  func requireConnectPrivilege(of role: Role) throws(EngineError) {
    guard !session.privileges.hasPrivilege(.connect, session.databaseID, as: role.id) else {
      return
    }
    throw .sql(
      .insufficientPrivilege, "permission denied for database \"\(session.databaseName)\"",
      detail: "User does not have CONNECT privilege.")
  }

  // MARK: - Passwords

  /// The verifier to store for `PASSWORD text`; nil for no password.
  func passwordVerifier(for text: String?, of role: Role) -> String? {
    guard let text else { return nil }
    if text.isEmpty || text == PasswordVerifier.md5("", role: role.name) {
      session.notice("empty string is not a valid password, clearing password")
      return nil
    }
    if PasswordVerifier.isMD5(text) || PasswordVerifier.isSCRAM(text) { return text }
    if session.setting("password_encryption")?.lowercased() == "md5" {
      return PasswordVerifier.md5(text, role: role.name)
    }
    // A salt must be unique, not secret. This one is the same when the statement is replayed.
    let seed =
      "\(role.id) \(role.name) \(session.evaluation.statementTime) \(role.passwordVerifier ?? "")"
    return PasswordVerifier.scram(
      text, salt: Array(Digest.sha256.hash(Array(seed.utf8)).prefix(16)))
  }

  /// Warns if a role that was just created or altered is less protected than it appears.
  /// - Parameter hadPassword: whether the role had a password before the change.
  func warnOfOpenLogin(as role: Role, hadPassword: Bool = false) {
    guard session.roles.storedSuperuser.passwordVerifier == nil else { return }
    if role.passwordVerifier != nil {
      session.notice(
        "role \"\(Role.superuserName)\" has no password, so any client can still connect "
          + "as a superuser")
    } else if role.has(.login), hadPassword || hasPasswords {
      session.notice(
        "role \"\(role.name)\" has no password, so any client can connect as it")
    }
  }

  /// Normalizes a `VALID UNTIL` timestamp to a form that does not depend on the session's settings.
  func canonicalTimestamp(_ text: String) throws(EngineError) -> String {
    let value = try TextForm.parse(Array(text.utf8), as: .timestamptz, &session.evaluation)
    var context = EvaluationContext()
    return String(decoding: try TextForm.printed(value, as: .timestamptz, &context), as: UTF8.self)
  }

  /// The password's expiry time; NULL if there is none, or if an earlier release stored an invalid
  /// one.
  func validUntil(of role: Role) -> SQLValue {
    guard let text = role.validUntil else { return .null }
    var context = EvaluationContext()
    return (try? TextForm.parse(Array(text.utf8), as: .timestamptz, &context)) ?? .null
  }

  /// The password verifier for `pg_authid` and `pg_shadow`, which is visible only to superusers.
  func shownPassword(of role: Role) -> SQLValue {
    guard session.roles.isSuperuser, let verifier = role.passwordVerifier else { return .null }
    return .text(verifier)
  }
}
