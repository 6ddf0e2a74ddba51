/// The addresses at which drivers reach the nodes of a cluster.
public struct ClusterAddresses: Sendable {
  public var host: String
  /// The port of each node, excluding nodes that have left the cluster.
  public var ports: [Int]
  /// The words of the `\topology` command, such as `cluster` and `shards=2`.
  public var settings: [String]

  public init(host: String, ports: [Int], settings: [String]) {
    (self.host, self.ports, self.settings) = (host, ports, settings)
  }

  /// Each node as `host:port`.
  public var all: [String] { ports.map { Service.address(host, $0) } }

  /// The node addresses as a comma-separated list: `host:port,host:port`.
  public var list: String { all.joined(separator: ",") }
}
