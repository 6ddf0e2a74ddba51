/// What the cells of a column are, in words that each family has a type for.
public enum ValueType: String, CaseIterable, Sendable {
  case boolean
  /// Whole, and within 64 bits.
  case integer
  /// Exact, with any number of digits.
  case decimal
  /// With an exponent, so of binary precision.
  case real
  case date, time, timestamp
  /// A timestamp that says how far from UTC it is.
  case instant
  case json, text
}

/// A table as a file shows it, or as it is to be.
public struct TableShape: Equatable, Sendable {
  /// A name and what is under it.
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
  /// The column whose values tell the rows apart; nil if there is none.
  public var keyIndex: Int?

  public init(name: String, columns: [Column], keyIndex: Int? = nil) {
    self.name = name
    self.columns = columns
    self.keyIndex = keyIndex
  }
}

/// Something that was taken for granted, and what to type where it is wrong.
public struct Assumption: Equatable, Sendable {
  public var text: String
  /// Options of the command; empty if there is no other way.
  public var otherwise: String

  public init(_ text: String, otherwise: String = "") {
    self.text = text
    self.otherwise = otherwise
  }
}

/// How a family takes the rows of a file: as statements of its own.
///
///     opening ─► adding a batch ─► adding a batch ─► … ─► closing
///          └──────────┴──── an error, Ctrl-C ────┴──────► abandoning
///
/// The shell runs them like all others, so the log, the journal and `\undo` know of them.
public protocol BulkLoader: AnyObject {
  /// What the rows become: `table stock`.
  var target: String { get }
  /// The columns of the file, in its order, by the names and types that the target has for them.
  /// Cells come in the text form of that type.
  var columns: [TableShape.Column] { get }
  /// What the family chose by itself.
  var assumptions: [Assumption] { get }
  var opening: [RawStatement] { get }
  /// - Throws: `conflict` where a row would take the place of something else.
  func statements(adding batch: RowBatch) throws(EngineError) -> [RawStatement]
  var closing: [RawStatement] { get }
  /// Statements after which all is as it was before the first.
  var abandoning: [RawStatement] { get }
}

/// A statement as text, or as words that are split already.
public enum RawStatement: Equatable, Sendable {
  case text([UInt8])
  case words([[UInt8]])

  public static func text(_ text: String) -> RawStatement { .text(Array(text.utf8)) }
}

/// What `\export` writes.
public enum ExportedRows {
  /// The rows that a statement gives.
  case statement(String)
  case rows(any RowSource)
}
