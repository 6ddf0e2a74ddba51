/// Where drivers find the nodes of a cluster.
public struct ClusterAddresses: Sendable {
  public var host: String
  /// By node, without the nodes that have left.
  public var ports: [Int]
  /// The words of the `\topology` command, such as `cluster` and `shards=2`.
  public var settings: [String]

  public init(host: String, ports: [Int], settings: [String]) {
    (self.host, self.ports, self.settings) = (host, ports, settings)
  }

  /// Each node as `host:port`.
  public var all: [String] { ports.map { Service.address(host, $0) } }

  /// `host:port,host:port`
  public var list: String { all.joined(separator: ",") }
}
