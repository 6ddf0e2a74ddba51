import EngineAPI

/// A table of a database file, with the names that it has there.
public struct SourceTable: Sendable {
  /// A column's default, if every database can express it.
  public enum Default: Sendable {
    case literal(String)
    case currentTimestamp, currentDate, currentTime
  }

  /// A column, with the type that fits its values.
  public struct Column: Sendable {
    public var name: String
    public var type: ValueType
    /// Whether its cells are bytes, written as `\x` and hexadecimal digits.
    public var isBinary = false
    public var isRequired = false
    public var defaultValue: Default?

    public init(_ name: String, _ type: ValueType) {
      self.name = name
      self.type = type
    }
  }

  /// An index on columns. One without a name belongs to a unique constraint.
  public struct Index: Sendable {
    public var name: String?
    public var isUnique: Bool
    public var keys: [(column: String, isDescending: Bool)] = []

    public init(name: String?, isUnique: Bool) {
      self.name = name
      self.isUnique = isUnique
    }
  }

  /// A foreign key. Without parent columns, it refers to the primary key.
  public struct ForeignKey: Sendable {
    public var parent: String
    public var columns: [String] = []
    public var parentColumns: [String] = []
    /// Standard SQL's referential actions, such as `SET NULL`.
    public var actions: (update: String, delete: String)
    public var isDeferred = false

    public init(parent: String, actions: (update: String, delete: String)) {
      self.parent = parent
      self.actions = actions
    }
  }

  public var name: String
  public var columns: [Column]
  public var primaryKey: [String] = []
  /// Whether a new row without a key gets the next number.
  public var numbersRows = false
  /// The highest number that it has ever given to a row, if that is recorded.
  public var lastNumber = 0
  public var indexes: [Index] = []
  public var foreignKeys: [ForeignKey] = []

  public init(name: String, columns: [Column]) {
    self.name = name
    self.columns = columns
  }
}

/// A key, an index or a default, which is added to a table after its rows.
public struct TableDefinition: Sendable {
  /// What a report calls it, such as `the primary key of orders`.
  public var subject: String
  public var statements: [String]
  /// A weaker form for rows that violate it, and what the report says then.
  public var weaker: (statement: String, remark: String)?

  public init(_ subject: String, _ statements: [String]) {
    self.subject = subject
    self.statements = statements
  }
}

/// The kind of a statement in a dump.
public enum DumpStatement: Sendable {
  case createsTable, loadsRows, setsEncoding, controlsTransaction, other
  /// It drops something, as a dump does to replace an earlier load.
  case drops
  /// It sets an owner, a privilege or a comment.
  case annotates
}

/// The statements of a family that loads whole databases: dumps, and the tables of database files.
public protocol DatabaseDialect: Sendable {
  /// Runs a statement, and returns its rows as text.
  typealias Execute = (String) throws(EngineError) -> [[String]]
  /// Puts the session back as it was, and returns what has changed regardless.
  typealias Restore = (Execute) throws(EngineError) -> [String]

  func kind(of statement: Span<UInt8>) -> DumpStatement
  func creation(ofRole name: String) -> String
  /// Whether a statement has failed because its table exists.
  func isExistingTable(_ error: EngineError) -> Bool
  func isMissingObject(_ error: EngineError) -> Bool
  /// Whether a statement or its rows are not in the session's encoding.
  func isInvalidText(_ error: EngineError) -> Bool
  /// Reads the session's settings, which a dump will change.
  func saveSession(_ execute: Execute) throws(EngineError) -> Restore

  /// A name of the source as a query must write it.
  func spelling(of name: String) -> String
  func creation(of table: SourceTable) -> String
  /// In the order in which they can be added.
  func definitions(of tables: [SourceTable]) -> [TableDefinition]
}
