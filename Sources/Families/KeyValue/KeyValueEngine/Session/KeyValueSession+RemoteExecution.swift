import EngineAPI

/// Remote execution: sends a command's words to a real Redis server.
extension KeyValueSession: RemoteExecution {
  func relay(_ statement: Span<UInt8>, parameters: Parameters, to server: any RemoteServer)
    throws(EngineError) -> Outcome
  {
    guard case .none = parameters else {
      throw .reply("ERR commands take no parameters; put the values in the command")
    }
    let split = statement.withUnsafeBytes { (text) -> Result<[[UInt8]], EngineError> in
      do throws(EngineError) { return .success(try words(of: text)?.map { Array($0) } ?? []) } catch
      { return .failure(error) }
    }
    return try relay(words: try split.get(), to: server)
  }

  func relay(words: [[UInt8]], to server: any RemoteServer) throws(EngineError) -> Outcome {
    words.isEmpty ? .reply(.null) : try server.sendRequest(words)
  }
}
