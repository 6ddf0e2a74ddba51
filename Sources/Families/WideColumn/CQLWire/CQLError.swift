/// A violation of the native protocol.
struct CQLError: Error {
  var reason: String
  /// The stream ID of the offending request.
  var stream: UInt16 = 0
  /// Whether the connection must close because the start of the next request is unknown.
  var endsConnection = false
  /// The protocol version for the error response, so that the sender can parse it; nil for the
  /// negotiated version.
  var version: UInt8?

  init(_ reason: String, stream: UInt16 = 0, endsConnection: Bool = false, version: UInt8? = nil) {
    (self.reason, self.stream, self.version) = (reason, stream, version)
    self.endsConnection = endsConnection
  }
}
