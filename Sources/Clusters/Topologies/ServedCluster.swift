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
  package enum TimeMode: String, Sendable {
    /// Only commands move it, together with the nodes' clocks.
    case virtual
    /// Only commands move it, and the nodes' clocks stay with the workbench's.
    case frozen
    /// It also follows the workbench's clock.
    case real
  }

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
    addresses = network.addresses
    settings = cluster.topology.settings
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
}
