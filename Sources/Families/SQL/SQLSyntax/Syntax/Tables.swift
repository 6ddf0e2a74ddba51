/// `CREATE TABLE t (…) …`, and its forms `OF type` and `PARTITION OF parent`.
public struct CreateTableStatement: Equatable, Sendable {
  public var name: QualifiedName
  public var persistence: Persistence = .permanent
  public var ifNotExists = false
  /// Columns, table constraints and LIKE clauses, in source order.
  public var elements: [TableElement] = []
  public var inherits: [QualifiedName] = []
  /// The composite type in `OF type`.
  public var ofType: QualifiedName?
  /// The parent table in `PARTITION OF parent`.
  public var partitionOf: QualifiedName?
  public var partitionBound: PartitionBound?
  public var partitionBy: PartitionKey?
  /// The table access method in `USING method`.
  public var accessMethod: Identifier?
  public var options: [OptionSetting] = []
  public var onCommit: OnCommit?
  public var tablespace: Identifier?

  /// The ON COMMIT behavior of a temporary table.
  public enum OnCommit: Equatable, Sendable { case preserveRows, deleteRows, drop }
}

/// One item in the parentheses of CREATE TABLE.
public enum TableElement: Equatable, Sendable {
  case column(ColumnDefinition)
  case constraint(TableConstraint)
  case like(LikeClause)
}

/// A column definition, `name type constraints`. The type is nil in `CREATE TABLE OF` and
/// `PARTITION OF`.
public struct ColumnDefinition: Equatable, Sendable {
  public var name: Identifier
  public var type: TypeName?
  public var collation: QualifiedName?
  public var compression: Identifier?
  public var constraints: [ColumnConstraint] = []
  public var span: SyntaxSpan
}

/// A column constraint, optionally named with `CONSTRAINT name`.
public struct ColumnConstraint: Equatable, Sendable {
  public var name: Identifier?
  public var kind: Kind
  public var timing = ConstraintTiming()
  public var span: SyntaxSpan

  /// The kind of column constraint.
  public enum Kind: Equatable, Sendable {
    case notNull
    case null
    case defaultValue(Expression)
    case check(Expression, noInherit: Bool)
    case unique(IndexSettings, nullsNotDistinct: Bool)
    case primaryKey(IndexSettings)
    case references(ForeignKeyReference)
    case identity(always: Bool, [SequenceOption])
    /// `GENERATED ALWAYS AS (…) STORED`.
    case generated(Expression)
  }
}

/// A table constraint, optionally named with `CONSTRAINT name`.
public struct TableConstraint: Equatable, Sendable {
  public var name: Identifier?
  public var kind: Kind
  public var timing = ConstraintTiming()
  /// True for `NOT VALID`, which skips checking existing rows.
  public var isNotValid = false
  public var span: SyntaxSpan

  /// The kind of table constraint.
  public enum Kind: Equatable, Sendable {
    case check(Expression, noInherit: Bool)
    case unique([Identifier], IndexSettings, nullsNotDistinct: Bool)
    case primaryKey([Identifier], IndexSettings)
    /// `UNIQUE USING INDEX i`.
    case uniqueUsingIndex(Identifier)
    case primaryKeyUsingIndex(Identifier)
    case foreignKey([Identifier], ForeignKeyReference)
    case exclude(method: Identifier?, [Exclusion], IndexSettings, filter: Expression?)
  }

  /// One `element WITH operator` item of an exclusion constraint.
  public struct Exclusion: Equatable, Sendable {
    public var element: IndexElement
    public var operatorName: OperatorName
  }
}

/// `INCLUDE (…) WITH (…) USING INDEX TABLESPACE s`.
public struct IndexSettings: Equatable, Sendable {
  public var include: [Identifier] = []
  public var options: [OptionSetting] = []
  public var tablespace: Identifier?
}

/// A constraint's DEFERRABLE and INITIALLY options. Each is nil if not specified.
public struct ConstraintTiming: Equatable, Sendable {
  public var isDeferrable: Bool?
  public var isInitiallyDeferred: Bool?

  public init(isDeferrable: Bool? = nil, isInitiallyDeferred: Bool? = nil) {
    self.isDeferrable = isDeferrable
    self.isInitiallyDeferred = isInitiallyDeferred
  }
}

/// `REFERENCES t (…) MATCH FULL ON DELETE … ON UPDATE …`.
public struct ForeignKeyReference: Equatable, Sendable {
  public var table: QualifiedName
  /// The referenced columns. Empty means the primary key.
  public var columns: [Identifier] = []
  public var match: Match = .simple
  public var onDelete: Action = .noAction
  public var onUpdate: Action = .noAction

  /// The MATCH type, which determines how nulls in a multicolumn foreign key are handled.
  public enum Match: Equatable, Sendable { case simple, full, partial }

  /// The referential action for ON DELETE or ON UPDATE.
  public enum Action: Equatable, Sendable {
    case noAction, restrict, cascade
    /// SET NULL. In ON DELETE, a non-empty list limits it to those columns.
    case setNull([Identifier])
    case setDefault([Identifier])
  }
}

/// `LIKE t INCLUDING DEFAULTS EXCLUDING INDEXES`.
public struct LikeClause: Equatable, Sendable {
  public var table: QualifiedName
  /// The properties to copy besides column names, types and NOT NULL, after applying all INCLUDING
  /// and EXCLUDING options.
  public var includes: Set<Part> = []

  /// A table property that INCLUDING or EXCLUDING can name.
  public enum Part: String, Equatable, Sendable, CaseIterable {
    case comments, compression, constraints, defaults, generated, identity, indexes, statistics,
      storage
  }
}

/// `PARTITION BY RANGE (a, lower(b))`.
public struct PartitionKey: Equatable, Sendable {
  /// The partitioning strategy: `list`, `range` or `hash`. The binder rejects any other.
  public var strategy: Identifier
  public var elements: [IndexElement]
}

/// The bound of a partition: `FOR VALUES …` or DEFAULT.
public enum PartitionBound: Equatable, Sendable {
  case isDefault
  case values([Expression])
  /// A range bound. `MINVALUE` and `MAXVALUE` are represented as column references.
  case range(from: [Expression], to: [Expression])
  case hash(modulus: Int, remainder: Int)
}

/// `CREATE TABLE t (…) AS query`, `CREATE MATERIALIZED VIEW`.
public struct CreateTableAsStatement: Equatable, Sendable {
  public var name: QualifiedName
  public var isMaterializedView: Bool
  public var persistence: Persistence = .permanent
  public var ifNotExists = false
  public var columns: [Identifier] = []
  public var accessMethod: Identifier?
  public var options: [OptionSetting] = []
  public var onCommit: CreateTableStatement.OnCommit?
  public var tablespace: Identifier?
  /// The query or EXECUTE statement that supplies the rows.
  public var source: Statement
  public var withData = true
}

/// One index key: a column or expression, with its ordering options.
public struct IndexElement: Equatable, Sendable {
  /// The key expression, which is ``Expression/Kind/column(_:)`` for a plain column name.
  public var expression: Expression
  public var collation: QualifiedName?
  public var operatorClass: QualifiedName?
  public var operatorClassOptions: [OptionSetting] = []
  public var direction: SortKey.Direction = .unspecified
  public var nulls: SortKey.Nulls = .unspecified
}

/// `CREATE [UNIQUE] INDEX i ON t USING m (…) INCLUDE (…) WITH (…) WHERE …`.
public struct CreateIndexStatement: Equatable, Sendable {
  /// The index name, or nil to generate one from the table and column names.
  public var name: Identifier?
  public var table: QualifiedName
  public var isOnly = false
  public var isUnique = false
  public var isConcurrent = false
  public var ifNotExists = false
  public var nullsNotDistinct = false
  /// The index access method, or nil for the default, `btree`.
  public var method: Identifier?
  public var elements: [IndexElement] = []
  public var include: [IndexElement] = []
  public var options: [OptionSetting] = []
  public var tablespace: Identifier?
  public var filter: Expression?
}

extension ColumnConstraint {
  /// Creates a constraint generated by the engine, with no source span.
  public init(_ kind: Kind) { self.init(kind: kind, span: .none) }
}

extension TableConstraint {
  /// Creates a CHECK constraint generated by the engine.
  public init(check: Expression, named name: Identifier, isNotValid: Bool) {
    self.init(
      name: name, kind: .check(check, noInherit: false), isNotValid: isNotValid, span: .none)
  }
}
