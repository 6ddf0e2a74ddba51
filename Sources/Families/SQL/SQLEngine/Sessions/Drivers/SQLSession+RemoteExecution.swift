import EngineAPI

/// Sends a statement verbatim to a real PostgreSQL server, with any COPY data as a second word.
extension SQLSession: RemoteExecution {
  func relay(_ statement: Span<UInt8>, parameters: Parameters, to server: any RemoteServer)
    throws(EngineError) -> Outcome
  {
    guard case .none = parameters else { throw .builtInOnly("a statement with parameters") }
    let text = statement.withUnsafeBufferPointer { Array($0) }
    guard let (end, start) = CopyExtent.split(statement) else {
      return try server.sendRequest([text])
    }
    return try server.sendRequest([Array(text[..<end]), Array(text[start...])])
  }
}
