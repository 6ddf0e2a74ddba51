import EngineAPI

/// The parts of psql's behavior that need a family's lexer.
package protocol PsqlDialect: Sendable {
  /// The offset of the first backslash outside strings and comments.
  func commandStart(in text: [UInt8]) -> Int?
  /// The client-side form of `COPY … FROM 'file'` or `COPY … TO 'file'`; nil for other statements.
  func fileCopy(_ statement: Span<UInt8>) -> FileTransfer?
  /// Parses the arguments of a `\copy` that names a standard stream. The path is the stream's
  /// name: `stdin`, `stdout`, `pstdin` or `pstdout`.
  func streamCopy(_ arguments: String) -> FileTransfer?
}
