/// A parsed statement and its position in the source text.
public struct ParsedStatement: Equatable, Sendable {
  public var statement: Statement
  /// The range from the statement's first token to its last, excluding the semicolon.
  public var span: SyntaxSpan
  /// The highest `$n` in the statement, or 0 if it has no parameters.
  public var parameterCount: Int
}

/// The syntax tree of a SQL statement.
public indirect enum Statement: Equatable, Sendable {
  // Queries and DML
  case query(Query)
  case insert(InsertStatement)
  case update(UpdateStatement)
  case delete(DeleteStatement)
  case merge(MergeStatement)
  case copy(CopyStatement)
  case truncate(TruncateStatement)
  // DDL
  case createTable(CreateTableStatement)
  case createTableAs(CreateTableAsStatement)
  case createView(CreateViewStatement)
  case createIndex(CreateIndexStatement)
  case createSequence(CreateSequenceStatement)
  case createSchema(CreateSchemaStatement)
  case createType(CreateTypeStatement)
  case createDomain(CreateDomainStatement)
  case createFunction(CreateFunctionStatement)
  case createTrigger(CreateTriggerStatement)
  case createRule(CreateRuleStatement)
  case createExtension(CreateExtensionStatement)
  case createRole(CreateRoleStatement)
  case createDatabase(CreateDatabaseStatement)
  case createStatistics(CreateStatisticsStatement)
  /// `ALTER STATISTICS s SET STATISTICS 100`.
  case alterStatistics(QualifiedName, ifExists: Bool, target: Int64)
  case publication(PublicationStatement)
  /// `CREATE AGGREGATE | OPERATOR | COLLATION | …`, which take a name and an option list.
  case define(DefineStatement)
  case createCast(CreateCastStatement)
  case createLanguage(CreateLanguageStatement)
  /// CREATE POLICY and ALTER POLICY.
  case policy(PolicyStatement)
  case searchMapping(SearchMappingStatement)
  case alterTable(AlterTableStatement)
  case alterSequence(AlterSequenceStatement)
  case alterDomain(AlterDomainStatement)
  case alterEnum(AlterEnumStatement)
  case alterFunction(AlterFunctionStatement)
  case alterRole(AlterRoleStatement)
  case alterDatabase(AlterDatabaseStatement)
  case rename(RenameStatement)
  case setSchema(SetSchemaStatement)
  case setOwner(SetOwnerStatement)
  case drop(DropStatement)
  case comment(CommentStatement)
  // Transaction control
  case transaction(TransactionStatement)
  case setConstraints(SetConstraintsStatement)
  case lock(LockStatement)
  // Run-time settings
  case set(SetStatement)
  case show(ShowStatement)
  case reset(ResetStatement)
  case discard(DiscardTarget)
  // EXPLAIN, prepared statements, cursors and procedure calls
  case explain(ExplainStatement)
  case prepare(PrepareStatement)
  case execute(ExecuteStatement)
  /// DEALLOCATE. A nil name means `DEALLOCATE ALL`.
  case deallocate(Identifier?)
  case declareCursor(DeclareCursorStatement)
  case fetch(FetchStatement)
  /// CLOSE. A nil name means `CLOSE ALL`.
  case closeCursor(Identifier?)
  case call(FunctionCall)
  case doBlock(DoStatement)
  // Maintenance and other utility statements
  case vacuum(VacuumStatement)
  case analyze(AnalyzeStatement)
  case reindex(ReindexStatement)
  case cluster(ClusterStatement)
  case checkpoint
  /// `ALTER SYSTEM SET name = values`. `RESET` has no values, and `RESET ALL` has no name.
  case alterSystem(Identifier?, [SettingValue])
  case refresh(RefreshStatement)
  case listen(Identifier)
  case notify(channel: Identifier, payload: String?)
  /// UNLISTEN. A nil channel means `UNLISTEN *`.
  case unlisten(Identifier?)
  case grant(GrantStatement)
  case grantRole(GrantRoleStatement)
  case defaultPrivileges(DefaultPrivilegesStatement)
  case reassignOwned(from: [RoleName], to: RoleName)
  case dropOwned(by: [RoleName], DropBehavior?)
  /// A PostgreSQL statement that is recognized but not parsed, such as `CREATE SERVER`.
  case unsupported(UnsupportedStatement)
}

/// A statement recognized only by its first keywords. The rest is checked only for balanced
/// parentheses.
public struct UnsupportedStatement: Equatable, Sendable {
  /// The command tag, such as `CREATE SERVER`.
  public var tag: String
}

/// A relation's persistence: whether it outlives the session, and whether its changes are
/// WAL-logged.
public enum Persistence: Equatable, Sendable { case permanent, temporary, unlogged }

/// `CASCADE` or `RESTRICT`.
public enum DropBehavior: Equatable, Sendable { case restrict, cascade }

/// A role reference: a name, or a special role such as CURRENT_USER or PUBLIC.
public enum RoleName: Equatable, Sendable {
  case named(Identifier)
  case currentRole, currentUser, sessionUser, isPublic
}

/// One item of an option list, such as `fillfactor = 70`, `toast.autovacuum_enabled = false` or
/// `FORMAT csv`.
public struct OptionSetting: Equatable, Sendable {
  public var namespace: Identifier?
  public var name: Identifier
  /// The option's value, or nil if only its name is given.
  public var value: OptionValue?
}

/// The value of an option in an option list.
public indirect enum OptionValue: Equatable, Sendable {
  /// An identifier or keyword, such as `on`, `false` or `csv`.
  case word(String)
  case string(String)
  /// A number as written, including its sign.
  case number(String)
  case star
  case list([OptionValue])
  case type(TypeName)
  case operatorName(OperatorName)
}
