import EngineAPI
import EngineHost
import Server
import Simulation
import Sockets
import Topologies

/// The ports of one family: its default port, which is also n1's, one for each additional node that
/// its clusters have had, and one that routes to the primary. Ports stay assigned until the process
/// exits.
final class FamilyPorts {
  /// The default offset of the primary's port from the family's port.
  private static let primaryOffset = 100
  private static let loopback = "127.0.0.1"

  let service: Service
  let familyIndex: Int
  private(set) var ports: [Int]
  /// Nil until `--port` or a cluster needs it.
  var primaryPort: Int?
  /// The connections that came through ``primaryPort``.
  var primaryConnections: Set<Int> = []
  /// The cluster as the ports last reflected it; nil for a single node.
  var served: (host: EngineHost, cluster: ServedCluster)?
  private let host: String
  private let advertisement: Advertisement
  private let picksAnyPort: Bool
  /// Whether node N also listens on 127.0.0.N, at n1's port.
  private var hasAddressPerNode: Bool

  /// - Parameter picksAnyPort: whether additional nodes get arbitrary ports instead of consecutive
  ///   ones.
  init(
    _ service: Service, familyIndex: Int, host: String, port: Int, picksAnyPort: Bool,
    advertisement: Advertisement
  ) {
    (self.service, self.familyIndex, self.host) = (service, familyIndex, host)
    (ports, self.picksAnyPort, self.advertisement) = ([port], picksAnyPort, advertisement)
    hasAddressPerNode =
      service.hasAddressPerNode && host == Self.loopback
      && !advertisement.applies(to: service.family)
  }

  /// Empty unless each node has a port.
  var nodes: [ServedCluster.Node] { served?.cluster.nodes ?? [] }

  /// The node that ``primaryPort`` routes to; nil during a failover, and in a cluster without a
  /// primary.
  var primary: Int? {
    guard !nodes.isEmpty else { return 0 }
    return served?.cluster.primary.flatMap { nodes[$0].state == .stopped ? nil : $0 }
  }

  /// Listens on the additional ports that a cluster needs.
  func grow(for cluster: ServedCluster, on server: SocketServer) throws(SocketError) {
    while ports.count < cluster.nodes.count {
      let port = try listen(on: server, offset: ports.count)
      ports.append(port)
      guard hasAddressPerNode else { continue }
      // On macOS, loopback addresses other than 127.0.0.1 exist only if they are configured.
      let alias: Void? = try? server.listen(
        on: Self.address(ofNode: ports.count - 1), port: ports[0], aliasOf: port)
      hasAddressPerNode = alias != nil
    }
    if cluster.hasSinglePrimary, primaryPort == nil {
      primaryPort = try listen(on: server, offset: Self.primaryOffset)
    }
  }

  private func listen(on server: SocketServer, offset: Int) throws(SocketError) -> Int {
    let next = ports[0] + offset
    if !picksAnyPort, next <= 65535, let port = try? server.listen(on: host, port: next) {
      return port
    }
    return try server.listen(on: host, port: 0)
  }

  private static func address(ofNode node: Int) -> String { "127.0.0.\(node + 1)" }

  /// How a node's port must currently treat clients.
  func mode(of node: Int?) -> PortMode {
    guard let node else { return .closed }
    guard node < nodes.count else { return node == 0 ? .open : .closed }
    return switch nodes[node].state {
    case .running: .open
    case .paused: .paused
    case .stopped: .closed
    }
  }

  /// The port number that is advertised to clients for `port`.
  func advertised(_ port: Int) -> Int {
    if let node = ports.firstIndex(of: port) {
      return advertisement.port(of: service.family, offset: node) ?? port
    }
    return advertisement.port(of: Arguments.primaryPortName(of: service))
      ?? advertisement.port(of: service.family, offset: Self.primaryOffset) ?? port
  }

  /// The addresses that discovery reports for the first nodes.
  func discoveryAddresses(count: Int, at host: String) -> [NodeAddress] {
    ports.prefix(count).enumerated().map { node, port in
      hasAddressPerNode
        ? NodeAddress(host: Self.address(ofNode: node), port: ports[0])
        : NodeAddress(host: host, port: advertised(port))
    }
  }

  /// The ports of the nodes that have not left, by node; empty unless each node has a port.
  var nodePorts: [(node: Int, port: Int)] {
    zip(nodes.indices, ports).filter { !nodes[$0.0].hasLeft }.map { ($0.0, $0.1) }
  }
}
