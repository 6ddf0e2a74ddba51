/// `CREATE POLICY p ON t AS RESTRICTIVE FOR SELECT TO r USING (…) WITH CHECK (…)`, and
/// `ALTER POLICY`.
public struct PolicyStatement: Equatable, Sendable {
  public var name: Identifier
  public var table: QualifiedName
  public var isAlter = false
  public var isRestrictive = false
  public var command = Command.all
  /// Empty: not written, which is PUBLIC for a new policy.
  public var roles: [RoleName] = []
  public var filter: Expression?
  public var check: Expression?

  /// Which statements a policy is about.
  public enum Command: String, Equatable, Sendable, CaseIterable {
    case all, select, insert, update, delete
  }
}

/// `ALTER DEFAULT PRIVILEGES FOR ROLE r IN SCHEMA s GRANT … ON TABLES TO …`.
public struct DefaultPrivilegesStatement: Equatable, Sendable {
  /// Whose new things it is about; empty: those of whoever says it.
  public var roles: [RoleName] = []
  /// Empty: in all schemas.
  public var schemas: [Identifier] = []
  /// Its objects are empty.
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

  /// What is done.
  public enum Action: Equatable, Sendable { case add, alter, replace, drop }
}
