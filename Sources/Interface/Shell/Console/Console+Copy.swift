import EngineAPI
import EngineHost
import Workbench

/// COPY with a file runs in the client, as `\copy` does. The engine sees only the rows, so the undo
/// journal does not depend on the file, and a network client cannot reach one.
extension Console {
  /// - Returns: nil if the statement should be sent as it is. A real server uses its own files.
  func fileCopy(_ statement: Span<UInt8>, in session: HostedSession) -> FileTransfer? {
    guard let copy = psqlDialect(of: session)?.fileCopy(statement), files.isUnrestricted,
      !workbench.servers.isAtServer(session)
    else { return nil }
    return copy
  }

  /// - Parameter copy: the statement's ``fileCopy(_:in:)``.
  func execute(_ statement: Span<UInt8>, as copy: FileTransfer?, in session: HostedSession)
    throws(EngineError) -> Outcome
  {
    guard let copy else { return try workbench.execute(statement, in: session, files) }
    let original = statement.withUnsafeBufferPointer { Array($0) }
    let name = String(decoding: original, as: UTF8.self).trimmed
    do throws(EngineError) {
      return try workbench.run(copy, named: name, in: session, files)
    } catch var error {
      if error.code == "file" {
        // The engine refuses the original statement, which aborts an open transaction.
        _ = try? workbench.execute(original.span, in: session)
      }
      // The position refers to the rewritten statement.
      error.span = nil
      throw error
    }
  }

  /// The statement for a `\copy` whose rows follow it in the script, or go to the query output.
  func inlineCopy(_ line: String, hasData: Bool) -> (text: [UInt8], session: HostedSession)? {
    guard let session = try? workbench.currentSession(),
      let copy = psqlDialect(of: session)?.streamCopy(String(line.drop { !$0.isWhitespace }))
    else { return nil }
    let isScriptStream = !copy.path.hasPrefix("p")
    let isInline =
      copy.direction == .intoSession
      ? isScriptStream && hasData : isScriptStream || printer.redirection == nil
    return isInline ? (Array("\(copy.statement)\n".utf8), session) : nil
  }
}
