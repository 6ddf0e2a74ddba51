/// A connection to a real server, through a driver for its protocol.
///
/// A request is a list of words, which each family documents at its ``RemoteExecution``
/// conformance. Engines use no sockets: like the disk, the server is passed in.
public protocol RemoteServer: AnyObject {
  /// Sends a request and waits for the response.
  /// - Returns: ``Outcome/blocked(waitsFor:)`` if the response will arrive later as an event.
  /// - Throws: the server's error, or a `device` error if the connection is lost.
  func sendRequest(_ words: [[UInt8]]) throws(EngineError) -> Outcome
}

/// A session that can act as a client of a real server. It parses the input, sends it to the server
/// and formats the response like a local result. Its own engine stays empty.
public protocol RemoteExecution: AnyObject {
  /// Runs one statement, as typed, on `server`.
  func relay(_ statement: Span<UInt8>, parameters: Parameters, to server: any RemoteServer)
    throws(EngineError) -> Outcome
  /// Runs a command that is already split into words on `server`.
  func relay(words: [[UInt8]], to server: any RemoteServer) throws(EngineError) -> Outcome
  /// Lists a part of a server's catalog, as `\dt` does; nil if the family has no such command.
  /// - Parameter query: runs a statement on the server.
  func listing(
    _ name: String, pattern: String?, isLong: Bool,
    querying query: @escaping (String) throws(EngineError) -> Outcome
  ) throws(EngineError) -> Outcome?
  /// Converts a message pushed by the server to the family's display format.
  func formatPush(_ push: Push) -> Push
}

extension RemoteExecution {
  public func relay(words: [[UInt8]], to server: any RemoteServer) throws(EngineError) -> Outcome {
    throw EngineError("usage", .usage, "this family takes statements as text, not as words")
  }

  public func listing(
    _ name: String, pattern: String?, isLong: Bool,
    querying query: @escaping (String) throws(EngineError) -> Outcome
  ) throws(EngineError) -> Outcome? { nil }

  public func formatPush(_ push: Push) -> Push { push }
}

extension RemoteServer {
  /// Sends a request and returns the response as raw protocol bytes.
  public func requestBytes(_ words: [[UInt8]]) throws(EngineError) -> [UInt8] {
    guard case .reply(.bulk(let bytes)) = try sendRequest(words) else { throw .malformedResponse() }
    return bytes
  }
}

extension EngineError {
  /// The error for using a feature of the built-in engines while connected to a real server.
  /// - Parameter hint: if nil, the hint explains how to switch back to the built-in engines.
  public static func builtInOnly(_ what: String, hint: String? = nil) -> EngineError {
    EngineError(
      "unsupported", .unsupported, "\(what) works only with Loupe's built-in engines",
      hint: hint ?? "`\\connect here` switches to them, and `\\connect there` switches back.")
  }

  /// The error for a server response that violates the protocol.
  public static func malformedResponse(_ reason: String? = nil) -> EngineError {
    EngineError(
      "connection", .device,
      "cannot parse the server's response" + (reason.map { ": \($0)" } ?? ""))
  }
}
