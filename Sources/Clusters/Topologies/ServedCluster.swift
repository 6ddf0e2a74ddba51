import EngineAPI
import Simulation

/// A cluster as `loupe serve` sees it: the state of each node's port, and whether time runs.
package struct ServedCluster {
  package struct Node: Equatable {
    package typealias State = ClusterNetwork.State

    package var state: State
    /// Increases whenever the node's connections end.
    package var generation: Int
    package var hasLeft: Bool
    /// If false, clients get no packet from the node, not even a reset of their connections.
    package var isReachable: Bool
  }

  /// How a cluster's time relates to the workbench's clock.
  package enum TimeMode: String {
    /// Only commands move it, together with the nodes' clocks.
    case virtual
    /// Only commands move it, and the nodes' clocks stay with the workbench's.
    case frozen
    /// It also follows the workbench's clock.
    case real
  }

  static let commandName = "serve"

  package let engine: any Engine
  /// Empty for a cluster that clients reach through a single port.
  package private(set) var nodes: [Node] = []
  /// The addresses that the cluster reports to drivers, by node.
  package private(set) var addresses: [NodeAddress] = []
  /// Whether all writes go to one node at a time.
  package private(set) var hasSinglePrimary = false
  /// The primary node; nil during a failover.
  package private(set) var primary: Int?
  package let timeMode: TimeMode
  /// The words of its `\topology` command, if its nodes have ports.
  package private(set) var settings: [String] = []

  /// - Returns: nil for an engine on one node.
  package init?(_ engine: any Engine) {
    self.engine = engine
    guard let engine = engine as? ClusterEngine else { return nil }
    let (cluster, network) = (engine.cluster, engine.cluster.network)
    timeMode = network.followsClock ? .real : network.holdsClocks ? .frozen : .virtual
    guard cluster.hasNodePorts else { return }
    (addresses, settings) = (network.addresses, cluster.topology.settings)
    hasSinglePrimary = cluster.capabilities.primary != nil
    primary = cluster.capabilities.primary?.primaryNode
    nodes = cluster.nodes.map {
      let isOpen = cluster.capabilities.leaderless?.acceptsClients(on: $0.id) ?? true
      let state = isOpen ? network.state(of: $0.id) : .stopped
      return Node(
        state: $0.isReachable ? state : .paused, generation: $0.connectionEpoch,
        hasLeft: $0.hasLeft, isReachable: $0.isReachable)
    }
  }

  /// The cluster command that sets the addresses and starts or stops the clock. It changes no data,
  /// and it is a command so that the undo journal replays it.
  package static func command(addresses: [NodeAddress], timeMode: TimeMode) -> String {
    ([commandName, timeMode.rawValue] + addresses.map { "\($0.host) \($0.port)" })
      .joined(separator: " ")
  }

  /// Runs ``command(addresses:timeMode:)``.
  static func run(_ words: [Substring], on network: ClusterNetwork) throws(EngineError) {
    let addresses = stride(from: 3, to: words.count, by: 2).compactMap { index in
      UInt16(words[index]).map { NodeAddress(host: String(words[index - 1]), port: Int($0)) }
    }
    guard words.count == 2 + 2 * addresses.count, let mode = TimeMode(rawValue: String(words[1]))
    else {
      throw .cluster("usage: \(commandName) real|frozen|virtual [HOST PORT]…")
    }
    (network.addresses, network.followsClock) = (addresses, mode == .real)
    network.holdsClocks = mode != .virtual
  }
}
