/// A family-independent column type, which each family maps to one of its own.
public enum ValueType: String, CaseIterable, Sendable {
  case boolean
  /// A 64-bit integer.
  case integer
  /// An exact, arbitrary-precision decimal.
  case decimal
  /// A binary floating-point number, used for values written with an exponent.
  case real
  case date, time, timestamp
  /// A timestamp with a UTC offset.
  case instant
  case json, text
}

/// The schema of a table, either inferred from a file or requested for the target.
public struct TableShape: Equatable, Sendable {
  /// A column's name and type.
  public struct Column: Equatable, Sendable {
    public var name: String
    public var type: ValueType

    public init(_ name: String, _ type: ValueType) {
      self.name = name
      self.type = type
    }
  }

  public var name: String
  public var columns: [Column]
  /// The index of the unique key column; nil if there is none.
  public var keyIndex: Int?

  public init(name: String, columns: [Column], keyIndex: Int? = nil) {
    self.name = name
    self.columns = columns
    self.keyIndex = keyIndex
  }
}

/// A setting that the import inferred, and how to override it.
public struct InferredSetting: Equatable, Sendable {
  public var text: String
  /// The command options that override the setting; empty if it cannot be overridden.
  public var otherwise: String

  public init(_ text: String, otherwise: String = "") {
    self.text = text
    self.otherwise = otherwise
  }
}

/// Converts the rows of a file into a family's own statements.
///
///     setup ─► add a batch ─► add a batch ─► … ─► finish
///       └───────────┴─── an error, Ctrl-C ───┴──────► rollback
///
/// The shell runs them like any other statements, so they are logged, journaled and covered by
/// `\undo`. A batch is not spelled out in the query language. It follows a short statement in the
/// form that the engine's write path takes, such as BSON or CQL's binary values.
public protocol BulkLoader: AnyObject {
  /// A description of the import's destination, such as `table stock`.
  var target: String { get }
  /// The file's columns in file order, with the target's names and types. Cells are passed in the
  /// text format of that type.
  var columns: [TableShape.Column] { get }
  /// The settings that the family inferred.
  var inferredSettings: [InferredSetting] { get }
  var setupStatements: [RawStatement] { get }
  /// Returns the statements that insert a batch of rows.
  /// - Throws: `conflict` if a row would overwrite existing data.
  func statements(adding batch: RowBatch) throws(EngineError) -> [RawStatement]
  var finishStatements: [RawStatement] { get }
  /// The statements that undo the import after an error or Ctrl-C.
  var rollbackStatements: [RawStatement] { get }
}

/// A statement, either as text or already split into words.
public enum RawStatement: Equatable, Sendable {
  case text([UInt8])
  case words([[UInt8]])

  public static func text(_ text: String) -> RawStatement { .text(Array(text.utf8)) }
}

/// The source of the rows that `\export` writes.
public enum ExportedRows {
  /// Exports the result of this statement.
  case statement(String)
  case rows(any RowSource)
}
