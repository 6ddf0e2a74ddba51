/// The server side of a wire protocol: its default port, its handler, and the environment variables
/// that point drivers to it.
public struct Service: Sendable {
  /// Handles the first bytes of a connection without an engine, on the thread that reads sockets.
  /// - Returns: a response, after which the connection continues; empty to close the connection;
  ///   nil if the bytes are for a ``ProtocolHandler``.
  package typealias EarlyHandler = @Sendable ([UInt8], Cancellations) -> [UInt8]?

  public var family: String
  public var protocolName: String
  /// The real system's default port.
  public var port: Int
  var makeHandler: @Sendable (Connection) -> any ProtocolHandler
  var handleEarly: EarlyHandler?
  /// Environment variables that tell drivers and frameworks where the service listens.
  public var variables: @Sendable (_ host: String, _ port: Int) -> [(name: String, value: String)]

  package init(
    family: String, protocolName: String, port: Int,
    makeHandler: @escaping @Sendable (Connection) -> any ProtocolHandler,
    handleEarly: EarlyHandler? = nil,
    variables: @escaping @Sendable (_ host: String, _ port: Int) -> [(name: String, value: String)]
  ) {
    (self.family, self.protocolName, self.port) = (family, protocolName, port)
    (self.makeHandler, self.handleEarly, self.variables) = (makeHandler, handleEarly, variables)
  }
}
