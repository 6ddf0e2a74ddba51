/// `CREATE POLICY p ON t AS RESTRICTIVE FOR SELECT TO r USING (…) WITH CHECK (…)`, and
/// `ALTER POLICY`.
public struct PolicyStatement: Equatable, Sendable {
  public var name: Identifier
  public var table: QualifiedName
  public var isAlter = false
  public var isRestrictive = false
  public var command = Command.all
  /// The roles after TO. Empty if the clause is omitted, which means PUBLIC for a new policy.
  public var roles: [RoleName] = []
  public var filter: Expression?
  public var check: Expression?

  /// The command that a policy applies to.
  public enum Command: String, Equatable, Sendable, CaseIterable {
    case all, select, insert, update, delete
  }
}

/// `ALTER DEFAULT PRIVILEGES FOR ROLE r IN SCHEMA s GRANT … ON TABLES TO …`.
public struct DefaultPrivilegesStatement: Equatable, Sendable {
  /// The roles whose future objects are affected. Empty means the current role.
  public var roles: [RoleName] = []
  /// The schemas after IN SCHEMA. Empty means all schemas.
  public var schemas: [Identifier] = []
  /// The GRANT or REVOKE to apply to future objects. Its `objects` list is empty.
  public var grant: GrantStatement
}

/// `CREATE OR REPLACE TRUSTED PROCEDURAL LANGUAGE l …`.
public struct CreateLanguageStatement: Equatable, Sendable {
  public var name: Identifier
  public var orReplace = false
}

/// `ALTER TEXT SEARCH CONFIGURATION c ADD MAPPING FOR word, hword WITH unaccent, simple`.
public struct SearchMappingStatement: Equatable, Sendable {
  public var configuration: QualifiedName
  public var action: Action
  public var tokens: [Identifier] = []
  public var dictionaries: [QualifiedName] = []
  public var ifExists = false

  /// The change to a text search configuration's mappings.
  public enum Action: Equatable, Sendable { case add, alter, replace, drop }
}
