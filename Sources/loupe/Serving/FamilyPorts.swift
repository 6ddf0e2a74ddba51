import EngineAPI
import EngineHost
import Server
import Sockets
import Topologies

/// The ports of one family: its usual one, which is also n1's, and one for each further node that
/// its clusters have had. A node keeps its port until the process ends.
final class FamilyPorts {
  let service: Service
  let familyIndex: Int
  private(set) var ports: [Int]
  /// The cluster as the ports last reflected it; nil for a single node.
  var served: (host: EngineHost, cluster: ServedCluster)?
  private let picksAnyPort: Bool

  /// - Parameter picksAnyPort: whether further nodes get arbitrary ports, not consecutive ones.
  init(_ service: Service, familyIndex: Int, port: Int, picksAnyPort: Bool) {
    (self.service, self.familyIndex) = (service, familyIndex)
    (ports, self.picksAnyPort) = ([port], picksAnyPort)
  }

  /// Empty unless each node has a port.
  var nodes: [ServedCluster.Node] { served?.cluster.nodes ?? [] }

  /// Listens on further ports until there is one for each node.
  func grow(to count: Int, on server: SocketServer, host: String) throws(SocketRefusal) {
    while ports.count < count {
      let next = ports[0] + ports.count
      if !picksAnyPort, next <= 65535, let port = try? server.listen(on: host, port: next) {
        ports.append(port)
      } else {
        ports.append(try server.listen(on: host, port: 0))
      }
    }
  }

  /// How the port of a node must treat clients now.
  func mode(of node: Int) -> PortMode {
    guard node < nodes.count else { return node == 0 ? .open : .closed }
    return switch nodes[node].state {
    case .running: .open
    case .paused: .paused
    case .stopped: .closed
    }
  }

  /// Nil unless each node has a port.
  func addresses(at host: String) -> ClusterAddresses? {
    guard let cluster = served?.cluster, !cluster.nodes.isEmpty else { return nil }
    let present = zip(ports, cluster.nodes).filter { !$0.1.hasLeft }.map(\.0)
    return ClusterAddresses(host: host, ports: present, settings: cluster.settings)
  }
}
