/// What breaks the rules of the protocol.
struct CQLFault: Error {
  var reason: String
  /// Of the request that it is about.
  var stream: UInt16 = 0
  /// Nobody knows where the next request begins.
  var endsConnection = false
  /// Of the protocol in which its sender may understand the answer; nil for the one agreed on.
  var version: UInt8?

  init(_ reason: String, stream: UInt16 = 0, endsConnection: Bool = false, version: UInt8? = nil) {
    (self.reason, self.stream, self.version) = (reason, stream, version)
    self.endsConnection = endsConnection
  }
}
