import EngineAPI
import Simulation

/// An optional part of a ``ClusterModel``, which a model declares by conforming to it.
package protocol ClusterCapability: AnyObject {
  var cluster: Cluster { get }
}

/// The capabilities of a model. They are looked up once, because a cast per event is too slow.
package struct ClusterCapabilities {
  /// Stands in for a model that leaves its engines or its faults to the cluster.
  private final class Defaults: EngineHosting, FaultHandling {
    unowned let cluster: Cluster

    init(_ cluster: Cluster) { self.cluster = cluster }
  }

  let hosting: any EngineHosting
  let faults: any FaultHandling
  package let storage: (any StateSaving)?
  package let replication: (any LogReplicating)?
  let raft: (any RaftBased)?
  /// Nil unless all writes go to one node at a time.
  package let primary: (any PrimaryBased)?
  let leaderless: (any Leaderless)?
  let commands: (any CommandHandling)?
  let completion: (any ViewCompleting)?
  let shake: (any ShakeConfiguring)?

  init(of model: (any ClusterModel)?, on cluster: Cluster) {
    hosting = model as? any EngineHosting ?? Defaults(cluster)
    faults = model as? any FaultHandling ?? Defaults(cluster)
    storage = model as? any StateSaving
    replication = model as? any LogReplicating
    raft = model as? any RaftBased
    primary = (model as? any PrimaryBased).flatMap { $0.hasSinglePrimary ? $0 : nil }
    leaderless = model as? any Leaderless
    commands = model as? any CommandHandling
    completion = model as? any ViewCompleting
    shake = model as? any ShakeConfiguring
  }

  /// Whether a row is stored on more than one node.
  var hasReplicas: Bool { replication != nil || leaderless != nil }
}

/// A protocol that reacts to faults, besides starting and stopping nodes.
package protocol FaultHandling: ClusterCapability {
  /// Called after the links have changed or a node was stopped, paused or started.
  func didApply(_ fault: Fault)
  /// Does what the real process does, or leaves to the operating system, before it ends.
  func prepareToStop(_ node: Int, _ mode: StopMode) throws(EngineError)
  /// Runs the protocol timers that use the nodes' clocks, which stood still for this long.
  func didSkip(_ duration: Tick) throws(EngineError)
}

extension FaultHandling {
  package func didApply(_ fault: Fault) {}

  package func prepareToStop(_ node: Int, _ mode: StopMode) throws(EngineError) {
    if mode != .power { try writeBack(node) }
  }

  package func didSkip(_ duration: Tick) throws(EngineError) {
    guard duration >= Ticks.second else { return }
    // Logs are synced at least once a second, unless the disk refuses.
    for id in cluster.model?.memberNodes ?? [] where cluster.isRunning(id) { try? writeBack(id) }
  }

  /// Makes everything durable that a node has written, as the operating system eventually does.
  package func writeBack(_ node: Int) throws(EngineError) {
    for engine in cluster.engines(of: node) { try engine.flushBuffers() }
    try cluster.nodes[node].sync()
  }
}

/// A model whose files hold the cluster's time and the nodes' roles.
package protocol StateSaving: ClusterCapability {
  /// Stores the elapsed cluster time.
  func save() throws(EngineError)
  /// Whether a restart from the files would give new clients the same data, roles and settings.
  var survivesRestart: Bool { get }
}

extension StateSaving {
  package var survivesRestart: Bool { false }
}

/// A protocol in which leaders send logs to replicas.
package protocol LogReplicating: ClusterCapability {
  /// The replicated logs on the nodes that are not stopped. It is read for every typed statement.
  var logs: [LogCopy] { get }
  /// Whether some node accepts writes.
  var hasLeader: Bool { get }
  /// The counters that drivers expect never to decrease, such as terms and transaction IDs.
  var epochs: [Int] { get }
}

extension LogReplicating {
  package var hasLeader: Bool { true }
  package var epochs: [Int] { [] }
}

/// A protocol with Raft groups.
package protocol RaftBased: ClusterCapability {
  /// The groups of `\view raft` and `\align`; nil until the cluster has started.
  var raftGroups: [ProtocolGroup<RaftNode>]? { get }
}

/// A protocol that can send all writes to one node.
package protocol PrimaryBased: ClusterCapability {
  /// False if the cluster's settings give each shard its own primary.
  var hasSinglePrimary: Bool { get }
  /// The node to which a proxy would send writes; nil during a failover.
  var primaryNode: Int? { get }
  /// Replaces a stopped primary as an operator would, if the cluster does not do so itself.
  func failOverManually(from node: Int) throws(EngineError)
}

extension PrimaryBased {
  package func failOverManually(from node: Int) throws(EngineError) {}
}

/// A protocol in which any node coordinates a request.
package protocol Leaderless: ClusterCapability {
  /// Whether a running node's port is open.
  func acceptsClients(on node: Int) -> Bool
  var failureDetector: Gossiper { get }
  /// The messages of the last request that a node coordinated.
  var lastActivity: Activity? { get }
  /// The replication factor that suits each data center.
  var usualReplicationFactor: Int { get }
  /// False if the nodes store data without running the family's commands.
  var runsCommandsOnNodes: Bool { get }
}

/// A model with cluster commands of its own, such as `\split`.
package protocol CommandHandling: ClusterCapability {
  /// - Returns: nil for any other command.
  func run(_ command: ClusterCommand) throws(EngineError) -> Outcome?
}

/// A model whose views take arguments that the prompt can complete.
package protocol ViewCompleting: ClusterCapability {
  func arguments(of topic: String, after words: [String]) -> [String]?
}

/// A model whose guarantees depend on more than its topology.
package protocol ShakeConfiguring: ClusterCapability {
  /// The settings of `\shake` that describe this cluster, besides those of its `\topology`.
  var shakeSettings: [String] { get }
}
