/// An API that is served over HTTP. ``HTTPHandler`` parses, guards and decompresses its requests.
package protocol HTTPApplication {
  /// Runs a request, and calls `send` once: immediately, or when the request stops waiting.
  func respond(
    to request: HTTPRequest, body: [UInt8], on connection: Connection,
    send: @escaping (HTTPResponse) -> Void)
  /// The API's own error response for a request that never reaches it.
  /// - Parameter request: nil if it cannot be parsed.
  func response(refusing request: HTTPRequest?, _ refusal: HTTPRefusal) -> HTTPResponse
  func disconnectRule(for request: HTTPRequest) -> DisconnectRule
}

extension HTTPApplication {
  package func disconnectRule(for request: HTTPRequest) -> DisconnectRule { .finish }
}

/// The reason why ``HTTPHandler`` rejects a request.
package struct HTTPRefusal: Error {
  package let status: Int
  package let reason: String

  init(_ status: Int, _ reason: String) { (self.status, self.reason) = (status, reason) }
}
