/// The kind of database object that a statement refers to.
public enum ObjectKind: String, Equatable, Sendable, CaseIterable {
  case accessMethod = "access method"
  case aggregate, cast, collation, column, constraint, conversion, database, domain
  case eventTrigger = "event trigger"
  case `extension`
  case foreignDataWrapper = "foreign-data wrapper"
  case foreignTable = "foreign table"
  case function, group, index, language
  case largeObject = "large object"
  case materializedView = "materialized view"
  case `operator`
  case operatorClass = "operator class"
  case operatorFamily = "operator family"
  case policy, procedure, publication, role, routine, rule, schema, sequence, server, statistics
  case subscription, table, tablespace
  case textSearchConfiguration = "text search configuration"
  case textSearchDictionary = "text search dictionary"
  case textSearchParser = "text search parser"
  case textSearchTemplate = "text search template"
  case transform, trigger, type, user
  case userMapping = "user mapping"
  case view
}

/// A reference to a database object in ALTER, DROP or COMMENT ON.
public enum ObjectAddress: Equatable, Sendable {
  case name(QualifiedName)
  case function(FunctionSignature)
  /// A type or domain.
  case type(TypeName)
  /// A column of a relation.
  case column(of: QualifiedName, Identifier)
  /// A trigger, rule, policy or constraint on a table.
  case on(Identifier, table: QualifiedName)
  case constraintOnDomain(Identifier, TypeName)
  /// An operator and its operand types, such as `+ (integer, integer)`. A nil operand is written
  /// `NONE`.
  case operatorName(OperatorName, left: TypeName?, right: TypeName?)
  /// `CAST (a AS b)`.
  case cast(TypeName, TypeName)
  /// An operator class or family with its access method, or a transform with its language.
  case using(QualifiedName, method: Identifier)
  case number(Int64)
}

/// `ALTER TABLE | INDEX | VIEW | … name action, …`.
public struct AlterTableStatement: Equatable, Sendable {
  /// The relation kind: table, index, view, materialized view, sequence, foreign table or composite
  /// type.
  public var kind: ObjectKind
  public var table: TableReference
  public var ifExists = false
  public var actions: [AlterTableAction]
}

/// One subcommand of ALTER TABLE.
public indirect enum AlterTableAction: Equatable, Sendable {
  case addColumn(ColumnDefinition, ifNotExists: Bool)
  case dropColumn(Identifier, ifExists: Bool, DropBehavior?)
  case alterType(Identifier, TypeName, collation: QualifiedName?, using: Expression?)
  case setDefault(Identifier, Expression)
  case dropDefault(Identifier)
  case setNotNull(Identifier)
  case dropNotNull(Identifier)
  case dropExpression(Identifier, ifExists: Bool)
  case setStatistics(ColumnOrNumber, Int64)
  case setColumnOptions(Identifier, [OptionSetting])
  case resetColumnOptions(Identifier, [OptionSetting])
  case setStorage(Identifier, Identifier)
  case setCompression(Identifier, Identifier)
  case addIdentity(Identifier, always: Bool, [SequenceOption])
  case setIdentity(Identifier, [IdentityChange])
  case dropIdentity(Identifier, ifExists: Bool)
  case addConstraint(TableConstraint)
  case alterConstraint(Identifier, ConstraintTiming)
  case validateConstraint(Identifier)
  case dropConstraint(Identifier, ifExists: Bool, DropBehavior?)
  case setTriggers(TriggerScope, TriggerState)
  case setRule(Identifier, TriggerState)
  case inherit(QualifiedName)
  case noInherit(QualifiedName)
  case ofType(QualifiedName)
  case notOf
  case setOwner(RoleName)
  case setTablespace(Identifier)
  case setOptions([OptionSetting])
  case resetOptions([OptionSetting])
  case setLogged(Bool)
  case setAccessMethod(Identifier)
  case clusterOn(Identifier)
  case setWithoutCluster
  case setWithoutOids
  case replicaIdentity(ReplicaIdentity)
  case rowSecurity(RowSecurity)
  case attachPartition(QualifiedName, PartitionBound?)
  case detachPartition(QualifiedName, isConcurrent: Bool, isFinalize: Bool)
  /// Attribute changes to a composite type: `ALTER TYPE t ADD | ALTER | DROP ATTRIBUTE … CASCADE`.
  case addAttribute(FunctionColumn, DropBehavior?)
  case dropAttribute(Identifier, ifExists: Bool, DropBehavior?)
  case alterAttribute(Identifier, TypeName, collation: QualifiedName?, DropBehavior?)

  /// The column in SET STATISTICS, identified by name or by number.
  public enum ColumnOrNumber: Equatable, Sendable {
    case column(Identifier)
    /// The 1-based number of an index column.
    case number(Int)
  }

  /// One change to an identity column: SET GENERATED or a sequence option.
  public enum IdentityChange: Equatable, Sendable {
    case generated(always: Bool)
    case option(SequenceOption)
  }

  /// The triggers that ENABLE or DISABLE TRIGGER applies to.
  public enum TriggerScope: Equatable, Sendable {
    case named(Identifier)
    case all, user
  }

  /// The firing mode of a trigger or rule, set by ENABLE or DISABLE.
  public enum TriggerState: Equatable, Sendable { case enabled, disabled, replica, always }

  /// The argument of REPLICA IDENTITY.
  public enum ReplicaIdentity: Equatable, Sendable {
    case nothing, full, isDefault
    case index(Identifier)
  }

  /// A change to a table's row-level security.
  public enum RowSecurity: Equatable, Sendable { case enable, disable, force, noForce }
}

/// `ALTER … RENAME TO`, `RENAME COLUMN … TO`, `RENAME CONSTRAINT … TO`.
public struct RenameStatement: Equatable, Sendable {
  /// The kind of the renamed object. For a column this is `column`, and `relationKind` describes
  /// its relation.
  public var kind: ObjectKind
  /// For columns, attributes and constraints, the kind of the relation.
  public var relationKind: ObjectKind?
  public var object: ObjectAddress
  public var isOnly = false
  public var ifExists = false
  public var newName: Identifier
  /// CASCADE or RESTRICT, when renaming an attribute of a composite type.
  public var behavior: DropBehavior?
}

/// `ALTER … SET SCHEMA s`.
public struct SetSchemaStatement: Equatable, Sendable {
  public var kind: ObjectKind
  public var object: ObjectAddress
  public var ifExists = false
  public var schema: Identifier
}

/// `ALTER … OWNER TO r` for objects other than relations, which use ``AlterTableStatement``.
public struct SetOwnerStatement: Equatable, Sendable {
  public var kind: ObjectKind
  public var object: ObjectAddress
  public var owner: RoleName
}

/// `DROP TABLE IF EXISTS a, b CASCADE`.
public struct DropStatement: Equatable, Sendable {
  public var kind: ObjectKind
  public var objects: [ObjectAddress]
  public var ifExists = false
  public var isConcurrent = false
  /// `DROP DATABASE … WITH (FORCE)`.
  public var isForced = false
  public var behavior: DropBehavior?
}

/// `COMMENT ON … IS '…'`.
public struct CommentStatement: Equatable, Sendable {
  public var kind: ObjectKind
  public var object: ObjectAddress
  /// The comment text, or nil for `IS NULL`, which removes the comment.
  public var text: String?
}

/// An ALTER ROLE statement, which changes role options or sets or resets a setting.
public struct AlterRoleStatement: Equatable, Sendable {
  /// The role to alter, or nil for `ALL`.
  public var role: RoleName?
  public var options: [OptionSetting] = []
  public var database: Identifier?
  public var set: SetStatement?
  public var reset: ResetStatement?
}

/// An ALTER DATABASE statement, which changes database options or sets or resets a setting.
public struct AlterDatabaseStatement: Equatable, Sendable {
  public var name: Identifier
  public var options: [OptionSetting] = []
  public var refreshesCollationVersion = false
  public var set: SetStatement?
  public var reset: ResetStatement?
}

/// `GRANT privileges ON … TO …`, `REVOKE privileges ON … FROM …`.
public struct GrantStatement: Equatable, Sendable {
  public var isGrant: Bool
  /// The listed privileges. Empty means ALL PRIVILEGES.
  public var privileges: [Privilege]
  /// The kind of the target objects. Defaults to `table` if the statement does not specify one.
  public var kind: ObjectKind
  public var objects: [ObjectAddress]
  /// True for `ON ALL TABLES IN SCHEMA`, in which case ``objects`` are schemas.
  public var isAllInSchema: Bool
  public var grantees: [RoleName]
  /// True for `WITH GRANT OPTION` in GRANT or `GRANT OPTION FOR` in REVOKE.
  public var withGrantOption: Bool
  public var grantor: RoleName?
  public var behavior: DropBehavior?

  /// A privilege in GRANT or REVOKE, optionally limited to some columns.
  public struct Privilege: Equatable, Sendable {
    /// The privilege name, such as `select`. It is `all` for ALL with a column list.
    public var name: String
    public var columns: [Identifier]
  }
}

/// `GRANT role TO role`.
public struct GrantRoleStatement: Equatable, Sendable {
  public var isGrant: Bool
  public var roles: [Identifier]
  public var grantees: [RoleName]
  public var withAdminOption: Bool
  public var grantor: RoleName?
  public var behavior: DropBehavior?
}
