import EngineAPI
import EngineHost
import Workbench

/// COPY with a file runs in the client, as `\copy` does. The engine sees only the rows, so the undo
/// journal does not depend on the file, and a network client cannot reach one.
extension Console {
  /// The recovery log holds the rows of a file up to this size, and otherwise the file's name.
  private static let loggedSizeBytesMax = 16 << 20

  /// - Returns: nil if the statement should be sent as it is. A real server uses its own files.
  func fileCopy(_ statement: Span<UInt8>, in session: HostedSession) -> FileTransfer? {
    guard let copy = psqlDialect(of: session)?.fileCopy(statement), files.isUnrestricted,
      !workbench.isAtServer(session)
    else { return nil }
    return copy
  }

  func run(_ copy: FileTransfer, for statement: Span<UInt8>, in session: HostedSession)
    throws(EngineError) -> Outcome
  {
    let original = statement.withUnsafeBufferPointer { Array($0) }
    let name = String(decoding: original, as: UTF8.self).trimmed
    do throws(EngineError) {
      return try workbench.run(copy, named: name, in: session, files) { text in
        if !log(text, in: session) { _ = recoveryLog.append(original.span, in: session) }
      }
    } catch var error {
      if error.code == "file" {
        // The engine refuses the original statement, which aborts an open transaction.
        _ = try? workbench.execute(original.span, in: session)
        _ = log(Array("COPY;".utf8), in: session)
      }
      // The position refers to the rewritten statement.
      error.span = nil
      throw error
    }
  }

  /// Logs a statement with its rows, if a replay would read them back as the same one statement.
  private func log(_ text: [UInt8], in session: HostedSession) -> Bool {
    guard recoveryLog.isOn, text.count <= Self.loggedSizeBytesMax,
      String(validating: text, as: UTF8.self) != nil,
      case .statement(text.count) = session.session.extent(of: text.span, isAtEnd: true)
    else { return false }
    return recoveryLog.append(text.span, in: session)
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
