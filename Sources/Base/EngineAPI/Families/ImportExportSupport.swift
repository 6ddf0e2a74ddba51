/// A session's support for importing and exporting rows. The engine opens no files itself. Every
/// member has a default implementation.
public protocol ImportExportSupport: AnyObject {
  /// Parses `\copy TEXT` into a statement, a file and a direction; nil if the family has no such
  /// statement.
  func fileTransfer(_ text: String) throws(EngineError) -> FileTransfer?
  /// Creates a loader for a new table, or for an existing one with matching columns; nil if the
  /// family cannot import rows.
  /// - Throws: if the name belongs to an incompatible object. The error suggests a fix.
  func bulkLoader(for table: TableShape) throws(EngineError) -> (any BulkLoader)?
  /// Whether the family requires a key for each row; see ``TableShape/keyIndex``.
  var requiresKeys: Bool { get }
  /// Resolves the name or query given to `\export`; nil if the family cannot export rows.
  func exportSource(_ text: String) throws(EngineError) -> ExportedRows?
  /// The files that a statement reads, named as in the statement. Engines do not open files, so the
  /// contents are appended to the statement (``AttachedFiles``).
  func filesRead(by statement: Span<UInt8>) -> [String]
  /// A statement that imports a file in one of the family's native formats; nil if the file must be
  /// loaded row by row.
  func importStatement(file: String, into name: String?) throws(EngineError) -> String?
  /// A statement that returns the bytes of the exported file, if the file name selects one of the
  /// family's native formats.
  func exportStatement(_ text: String, file: String) throws(EngineError) -> String?
  /// Translates a command of the family's native shell into a workbench command, such as `\run
  /// 'FILE'` for cqlsh's SOURCE; nil for statements that the engine executes itself.
  func workbenchCommand(for statement: Span<UInt8>) -> String?
}

extension ImportExportSupport {
  public func fileTransfer(_ text: String) throws(EngineError) -> FileTransfer? { nil }

  public func bulkLoader(for table: TableShape) throws(EngineError) -> (any BulkLoader)? { nil }

  public var requiresKeys: Bool { false }

  public func exportSource(_ text: String) throws(EngineError) -> ExportedRows? { nil }

  public func filesRead(by statement: Span<UInt8>) -> [String] { [] }

  public func importStatement(file: String, into name: String?) throws(EngineError) -> String? {
    nil
  }

  public func exportStatement(_ text: String, file: String) throws(EngineError) -> String? { nil }

  public func workbenchCommand(for statement: Span<UInt8>) -> String? { nil }
}

/// A transfer between a file and a statement. The shell performs it, because engines do not open
/// files.
public struct FileTransfer: Equatable, Sendable {
  /// Whether the file is read or written.
  public enum Direction: Sendable {
    /// The file's contents are appended to the statement.
    case intoSession
    /// The statement returns single-column rows, which become the file's lines.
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
