/// The server side of a wire protocol: its default port, its handler, and the environment variables
/// that point drivers to it.
public struct Service: Sendable {
  /// Handles the first bytes of a connection without an engine, on the thread that reads sockets.
  /// - Returns: a response, after which the connection continues; empty to close the connection;
  ///   nil if the bytes are for a ``ProtocolHandler``.
  package typealias EarlyHandler = @Sendable ([UInt8], Cancellations) -> [UInt8]?

  /// Environment variables with their values.
  public typealias Variables = [(name: String, value: String)]

  public var family: String
  public var protocolName: String
  /// The real system's default port.
  public var port: Int
  var makeHandler: @Sendable (Connection) -> any ProtocolHandler
  var handleEarly: EarlyHandler?
  /// Environment variables that tell drivers and frameworks where the service listens.
  public var variables: @Sendable (_ host: String, _ port: Int) -> Variables
  /// The environment variables that differ for a cluster, because they list its nodes.
  var clusterVariables: @Sendable (ClusterAddresses) -> Variables

  /// The URL of a port that follows a cluster's primary; nil if clusters have none.
  public var primaryURL: (@Sendable (_ address: String) -> String)?
  /// Whether drivers distinguish a cluster's nodes by IP address, and use one port for all.
  public var hasAddressPerNode: Bool

  package init(
    family: String, protocolName: String, port: Int,
    makeHandler: @escaping @Sendable (Connection) -> any ProtocolHandler,
    handleEarly: EarlyHandler? = nil, hasAddressPerNode: Bool = false,
    primaryURL: (@Sendable (_ address: String) -> String)? = nil,
    variables: @escaping @Sendable (_ host: String, _ port: Int) -> Variables,
    clusterVariables: @escaping @Sendable (ClusterAddresses) -> Variables = { _ in [] }
  ) {
    (self.family, self.protocolName, self.port) = (family, protocolName, port)
    (self.makeHandler, self.handleEarly, self.variables) = (makeHandler, handleEarly, variables)
    self.clusterVariables = clusterVariables
    (self.primaryURL, self.hasAddressPerNode) = (primaryURL, hasAddressPerNode)
  }

  /// `host:port`, with brackets around an IPv6 address.
  public static func address(_ host: String, _ port: Int) -> String {
    host.contains(":") ? "[\(host)]:\(port)" : "\(host):\(port)"
  }

  /// The variables for a cluster. Those that cannot list several nodes point to the primary's
  /// port, or else to the first node.
  public func variables(of cluster: ClusterAddresses, primaryPort: Int?) -> Variables {
    guard let first = cluster.ports.first else { return [] }
    let lists = clusterVariables(cluster) + [("LOUPE_\(family.uppercased())_NODES", cluster.list)]
    let others = variables(cluster.host, primaryPort ?? first).filter { own in
      !lists.contains { $0.name == own.name }
    }
    return others + lists
  }
}
