import EngineAPI
import Simulation

/// A cluster as `loupe serve` sees it: the state of each node's port, and whether time runs.
package struct ServedCluster {
  package struct Node: Equatable {
    package enum State: Equatable {
      case running, paused, stopped
    }

    package var state: State
    /// Increases whenever the node's connections end.
    package var generation: Int
    package var hasLeft: Bool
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
  package let followsClock: Bool
  /// The words of its `\topology` command, if its nodes have ports.
  package private(set) var settings: [String] = []

  /// - Returns: nil for an engine on one node.
  package init?(_ engine: any Engine) {
    self.engine = engine
    switch engine {
    case let native as NativeClusterEngine:
      let network = native.cluster.network
      (followsClock, addresses) = (network.followsClock, network.addresses)
      settings = native.topology.settings
      hasSinglePrimary = native.model.hasSinglePrimary
      if hasSinglePrimary { primary = native.model.primaryNode }
      nodes = native.cluster.nodes.map {
        Node(
          state: Self.state(of: $0.id, in: network), generation: $0.connectionEpoch,
          hasLeft: $0.hasLeft)
      }
    case let ring as RingEngine:
      let network = ring.cluster.network
      (followsClock, addresses) = (network.followsClock, network.addresses)
      settings = ring.topology.settings
      nodes = ring.cluster.members.map {
        // Cassandra opens its client port only after a node has joined.
        let isMember = $0.status == .normal || $0.status == .leaving
        return Node(
          state: isMember ? Self.state(of: $0.id, in: network) : .stopped,
          generation: network.life(of: $0.id), hasLeft: $0.status == .left)
      }
    case let replicated as LogShippingCluster: followsClock = replicated.wallClock.isFollowed
    case let sharded as ShardedCluster: followsClock = sharded.wallClock.isFollowed
    default: return nil
    }
  }

  private static func state(of node: Int, in network: ClusterNetwork) -> Node.State {
    switch network.state(of: node) {
    case .running: .running
    case .paused: .paused
    case .stopped: .stopped
    }
  }

  /// The cluster command that sets the addresses and starts or stops the clock. It changes no data,
  /// and it is a command so that the undo journal replays it.
  package static func command(addresses: [NodeAddress], followsClock: Bool) -> String {
    ([commandName, followsClock ? "real" : "virtual"] + addresses.map { "\($0.host) \($0.port)" })
      .joined(separator: " ")
  }

  /// Runs ``command(addresses:followsClock:)``.
  static func run(_ words: [Substring], on engine: any ClusterEngine) throws(EngineError) {
    let addresses = stride(from: 3, to: words.count, by: 2).compactMap { index in
      UInt16(words[index]).map { NodeAddress(host: String(words[index - 1]), port: Int($0)) }
    }
    guard words.count == 2 + 2 * addresses.count, words[1] == "real" || words[1] == "virtual" else {
      throw .cluster("usage: \(commandName) real|virtual [HOST PORT]…")
    }
    let followsClock = words[1] == "real"
    func configure(_ network: ClusterNetwork) {
      network.addresses = addresses
      network.followsClock = followsClock
    }
    switch engine {
    case let native as NativeClusterEngine: configure(native.cluster.network)
    case let ring as RingEngine: configure(ring.cluster.network)
    case let replicated as LogShippingCluster:
      replicated.wallClock.follow(followsClock ? replicated.environment.time : nil)
    case let sharded as ShardedCluster:
      sharded.wallClock.follow(followsClock ? sharded.environment.time : nil)
    default: break
    }
  }
}
