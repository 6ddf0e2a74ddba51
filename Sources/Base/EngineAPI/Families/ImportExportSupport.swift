/// A session's support for importing and exporting rows. The engine opens no files itself. Every
/// member has a default implementation.
public protocol ImportExportSupport: AnyObject {
  /// What `\copy TEXT` means: which statement moves data, and between it and which file. nil if the
  /// family has no such statement.
  func fileTransfer(_ text: String) throws(EngineError) -> FileTransfer?
  /// A place for the rows of a file: a new one, or one that is there and has such columns. nil if
  /// the family has none for rows.
  /// - Throws: if something else has the name, with a way out.
  func bulkLoader(for table: TableShape) throws(EngineError) -> (any BulkLoader)?
  /// The family needs a key in each row: see ``TableShape/keyIndex``.
  var wantsKeys: Bool { get }
  /// What a name or a query stands for in `\export`; nil if the family has no rows.
  func exported(_ text: String) throws(EngineError) -> ExportedRows?
  /// The files that a statement reads, by the names that it gives them. They are handed in behind
  /// it (``AttachedFiles``), as no engine opens any.
  func filesRead(by statement: Span<UInt8>) -> [String]
  /// A statement that reads a file whose form the family knows itself; nil where its rows are to be
  /// taken one by one.
  func importStatement(file: String, into name: String?) throws(EngineError) -> String?
  /// A statement that answers with what a file is to hold, as bytes, where the family knows the
  /// form that the file's name asks for.
  func exportStatement(_ text: String, file: String) throws(EngineError) -> String?
  /// The line of the workbench that a statement stands for, where it is a command of the family's
  /// usual shell: `\run 'FILE'` for cqlsh's SOURCE. nil for all that the engine answers itself.
  func workbenchLine(for statement: Span<UInt8>) -> String?
}

extension ImportExportSupport {
  public func fileTransfer(_ text: String) throws(EngineError) -> FileTransfer? { nil }

  public func bulkLoader(for table: TableShape) throws(EngineError) -> (any BulkLoader)? { nil }

  public var wantsKeys: Bool { false }

  public func exported(_ text: String) throws(EngineError) -> ExportedRows? { nil }

  public func filesRead(by statement: Span<UInt8>) -> [String] { [] }

  public func importStatement(file: String, into name: String?) throws(EngineError) -> String? {
    nil
  }

  public func exportStatement(_ text: String, file: String) throws(EngineError) -> String? { nil }

  public func workbenchLine(for statement: Span<UInt8>) -> String? { nil }
}

/// Data that the shell moves between a file, which no engine opens, and a statement.
public struct FileTransfer: Equatable, Sendable {
  /// Which way the data goes.
  public enum Direction: Sendable {
    /// The file's bytes stand behind the statement's end.
    case intoSession
    /// The statement gives rows of one column: the file's lines.
    case intoFile
  }

  public var direction: Direction
  public var path: String
  public var statement: String

  public init(_ direction: Direction, path: String, statement: String) {
    self.direction = direction
    self.path = path
    self.statement = statement
  }
}
