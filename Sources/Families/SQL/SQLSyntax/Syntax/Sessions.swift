/// A transaction control or savepoint statement.
public enum TransactionStatement: Equatable, Sendable {
  /// BEGIN and START TRANSACTION.
  case begin([TransactionMode], tag: String)
  /// COMMIT and END.
  case commit(andChain: Bool)
  /// ROLLBACK and ABORT.
  case rollback(andChain: Bool)
  case savepoint(Identifier)
  case release(Identifier)
  case rollbackTo(Identifier)
  case prepare(String)
  case commitPrepared(String)
  case rollbackPrepared(String)
}

/// One transaction characteristic in BEGIN or SET TRANSACTION.
public enum TransactionMode: Equatable, Sendable {
  case isolation(IsolationLevel)
  case readOnly, readWrite
  case deferrable, notDeferrable
}

/// A transaction isolation level.
public enum IsolationLevel: String, Equatable, Sendable, CaseIterable {
  case readUncommitted = "read uncommitted"
  case readCommitted = "read committed"
  case repeatableRead = "repeatable read"
  case serializable = "serializable"
}

/// `SET CONSTRAINTS ALL | names DEFERRED`.
public struct SetConstraintsStatement: Equatable, Sendable {
  /// The named constraints. Empty means ALL.
  public var constraints: [QualifiedName]
  public var isDeferred: Bool
}

/// `LOCK TABLE t IN … MODE NOWAIT`.
public struct LockStatement: Equatable, Sendable {
  public var tables: [TableReference]
  public var mode: Mode
  public var noWait: Bool

  /// A table-level lock mode.
  public enum Mode: String, Equatable, Sendable, CaseIterable {
    case accessShare = "access share"
    case rowShare = "row share"
    case rowExclusive = "row exclusive"
    case shareUpdateExclusive = "share update exclusive"
    case share = "share"
    case shareRowExclusive = "share row exclusive"
    case exclusive = "exclusive"
    case accessExclusive = "access exclusive"
  }
}

/// `SET [LOCAL] name TO value, …` and its special forms.
public struct SetStatement: Equatable, Sendable {
  public var scope: Scope
  public var target: Target

  public init(scope: Scope, target: Target) {
    self.scope = scope
    self.target = target
  }

  /// The scope of SET: SESSION, LOCAL or unspecified.
  public enum Scope: Equatable, Sendable { case session, local, unspecified }

  /// The setting or transaction property that SET changes.
  public enum Target: Equatable, Sendable {
    /// A setting, whose name may be dotted, and its values. An empty list means DEFAULT. `SET TIME
    /// ZONE`, `SCHEMA`, `NAMES`, `ROLE`, `SEED` and `XML OPTION` are converted to their equivalent
    /// settings.
    case variable(Identifier, [SettingValue])
    /// `SET name FROM CURRENT`, used in function definitions.
    case fromCurrent(Identifier)
    /// `SET TRANSACTION …`.
    case transaction([TransactionMode])
    /// `SET TRANSACTION SNAPSHOT 'id'`.
    case snapshot(String)
    /// `SET SESSION CHARACTERISTICS AS TRANSACTION …`.
    case characteristics([TransactionMode])
    /// `SET SESSION AUTHORIZATION r`. A nil role means DEFAULT.
    case sessionAuthorization(String?)
  }
}

/// One value in a SET statement.
public enum SettingValue: Equatable, Sendable {
  /// A bare word: `on`, `utc`, `public`.
  case word(String)
  case string(String)
  /// A number as written, including its sign.
  case number(String)
  /// `SET TIME ZONE INTERVAL '-08:00' HOUR TO MINUTE`.
  case interval(String, IntervalFields?)
}

/// `SHOW name`.
public enum ShowStatement: Equatable, Sendable {
  case variable(Identifier)
  case all
}

/// `RESET name`.
public enum ResetStatement: Equatable, Sendable {
  case variable(Identifier)
  case all
  case sessionAuthorization
}

/// The session state that DISCARD releases.
public enum DiscardTarget: Equatable, Sendable { case all, plans, sequences, temporary }

/// `EXPLAIN ANALYZE VERBOSE …`, `EXPLAIN (ANALYZE, FORMAT json) …`.
public struct ExplainStatement: Equatable, Sendable {
  /// The EXPLAIN options. Keywords in the legacy syntax are converted to options.
  public var options: [OptionSetting]
  public var statement: Statement
  /// The span of the explained statement.
  public var span: SyntaxSpan
}

/// `PREPARE name (types) AS statement`.
public struct PrepareStatement: Equatable, Sendable {
  public var name: Identifier
  public var types: [TypeName]
  public var statement: Statement
  /// The span of the prepared statement.
  public var span: SyntaxSpan
}

/// `EXECUTE name (arguments)`.
public struct ExecuteStatement: Equatable, Sendable {
  public var name: Identifier
  public var arguments: [Expression]
}

/// `DECLARE name CURSOR FOR query`.
public struct DeclareCursorStatement: Equatable, Sendable {
  public var name: Identifier
  public var isBinary = false
  /// True for SCROLL, false for NO SCROLL, and nil if neither is given.
  public var isScrollable: Bool?
  public var isInsensitive = false
  public var isAsensitive = false
  public var isHeld = false
  public var query: Query
  /// The span of the cursor's query.
  public var span: SyntaxSpan = .none
}

/// `FETCH direction FROM cursor`, `MOVE …`.
public struct FetchStatement: Equatable, Sendable {
  public var isMove: Bool
  public var direction: Direction
  public var cursor: Identifier

  /// The direction and row count of FETCH or MOVE.
  public enum Direction: Equatable, Sendable {
    /// Moves forward by a number of rows. NEXT is 1, and ALL is nil.
    case forward(Int64?)
    case backward(Int64?)
    /// Moves to an absolute row number. FIRST is 1, and LAST is −1.
    case absolute(Int64)
    case relative(Int64)
  }
}

/// `DO LANGUAGE l 'source'`.
public struct DoStatement: Equatable, Sendable {
  public var source: String
  /// The language of the code block, or nil for the default, `plpgsql`.
  public var language: Identifier?
}

/// `VACUUM (options) t (columns), …`.
public struct VacuumStatement: Equatable, Sendable {
  /// The VACUUM options. Keywords in the legacy syntax are converted to options.
  public var options: [OptionSetting]
  /// The tables to vacuum. Empty means all tables.
  public var tables: [VacuumTarget]
}

/// A table, with an optional column list, in VACUUM or ANALYZE.
public struct VacuumTarget: Equatable, Sendable {
  public var table: QualifiedName
  public var columns: [Identifier]
}

/// `ANALYZE (options) t (columns), …`.
public struct AnalyzeStatement: Equatable, Sendable {
  public var options: [OptionSetting]
  public var tables: [VacuumTarget]
}

/// `REINDEX (options) INDEX | TABLE | SCHEMA | DATABASE | SYSTEM [CONCURRENTLY] name`.
public struct ReindexStatement: Equatable, Sendable {
  public var target: Target
  public var options: [OptionSetting]
  public var isConcurrent: Bool

  /// Whether the statement cannot run inside a transaction block, regardless of which tables it
  /// affects.
  public var forbidsTransactionBlock: Bool {
    switch target {
    case .index, .table: isConcurrent
    case .schema, .database, .system: true
    }
  }

  /// The object whose indexes are rebuilt.
  public enum Target: Equatable, Sendable {
    case index(QualifiedName)
    case table(QualifiedName)
    case schema(Identifier)
    case database(Identifier?)
    case system(Identifier?)
  }
}

/// `CLUSTER (options) t USING i`.
public struct ClusterStatement: Equatable, Sendable {
  public var options: [OptionSetting]
  /// The table to cluster, or nil for all previously clustered tables.
  public var table: QualifiedName?
  public var index: Identifier?
}

/// `REFRESH MATERIALIZED VIEW CONCURRENTLY v WITH NO DATA`.
public struct RefreshStatement: Equatable, Sendable {
  public var name: QualifiedName
  public var isConcurrent: Bool
  public var withData: Bool
}
