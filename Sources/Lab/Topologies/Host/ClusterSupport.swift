import EngineAPI
import Simulation

/// A family's support for the kind of cluster that its real system runs:
/// `\topology FAMILY cluster`.
package struct ClusterSupport: Sendable {
  /// Whether `\topology FAMILY replicas` also starts this cluster, instead of the generic one.
  package var servesReplicas = false
  /// An example of each setting besides `nodes=`, such as `failover=auto`. Others are refused.
  package var settings: [String] = []
  /// Examples of the settings that only `\shake` takes.
  package var workloadSettings: [String] = []
  /// Settings that apply under `\shake` unless the user gives another value.
  package var workloadDefaults: [String] = []
  /// The workload of `\shake`, which receives both kinds of settings.
  package var makeWorkload: (@Sendable (ClusterSettings) throws(EngineError) -> SetWorkload)?
  /// The real system's port. Status commands show it unless the nodes have real ports.
  let port: Int
  let nodeCount: @Sendable (ClusterSettings) throws(EngineError) -> Int
  let makeModel: @Sendable (Cluster) throws(EngineError) -> any ClusterModel

  /// - Parameters:
  ///   - nodeCount: checks the settings, and returns the number of nodes of a new cluster.
  ///   - makeModel: must not retain the cluster, which owns the model.
  package init(
    port: Int, nodeCount: @escaping @Sendable (ClusterSettings) throws(EngineError) -> Int,
    makeModel: @escaping @Sendable (Cluster) throws(EngineError) -> any ClusterModel
  ) { (self.port, self.nodeCount, self.makeModel) = (port, nodeCount, makeModel) }
}

/// The replication protocol of one real system, running on the nodes of a ``Cluster``.
///
/// A node's code may use only that node's memory and disk, and the messages that reach it. The
/// members that describe the whole cluster are for views and for clients that name no node.
package protocol ClusterModel: AnyObject {
  /// Fills the nodes' disks of a new cluster. No node is running yet.
  /// - Parameter standalone: the files of a single engine; possibly none.
  func load(_ standalone: DiskImage) throws(EngineError)
  /// Starts a node's process from its disk, after a crash too.
  func start(_ node: Int) throws(EngineError)
  /// Discards a node's memory without writing anything. Its disk then loses all unsynced writes.
  func stop(_ node: Int)
  /// Called once all nodes of a new or reopened cluster have started. It should run the network
  /// until the cluster accepts clients, without waiting for election timeouts.
  func bootstrap() throws(EngineError)
  /// Called after the links have changed or a node was stopped, paused or started.
  func didApply(_ fault: Fault)
  /// Fills the disk of a node that `\join` adds. The node is started afterward.
  func prepareToJoin(_ node: Int) throws(EngineError)
  /// Removes a node from the protocol. The node is stopped afterward.
  func prepareToLeave(_ node: Int) throws(EngineError)

  func connect(_ client: ClusterClient) throws(EngineError) -> any ClusterConnection
  /// The node that serves clients and views that name none.
  var defaultNode: Int { get }
  /// Whether all writes go to one node at a time.
  var hasSinglePrimary: Bool { get }
  /// The node to which a proxy would send writes; nil during a failover.
  var primaryNode: Int? { get }
  /// A node's engine, for its views and events; nil while the node is stopped.
  func engine(of node: Int) -> (any Engine)?
  /// All open engines of a node, which are advanced, flushed and closed with it.
  func engines(of node: Int) -> [any Engine]
  /// Runs `\checkpoint`, `\flush` or `\compact` on a running node; nil if the node does not
  /// participate.
  func perform(_ task: MaintenanceTask, on node: Int) throws(EngineError) -> Outcome?

  /// The contents of `\nodes`.
  var status: ClusterStatus { get }
  /// The cluster's views, prefixed with the family's name. `\nodes` is the first pane.
  var topics: [Topic] { get }
  /// Builds a view. It must have no side effects.
  func viewModel(of topic: String, arguments: [String]) throws(EngineError) -> any ViewModel
}

extension ClusterModel {
  package var hasSinglePrimary: Bool { false }

  package var primaryNode: Int? { nil }

  package func didApply(_ fault: Fault) {}

  package func prepareToJoin(_ node: Int) throws(EngineError) {
    throw EngineError("unsupported", .unsupported, "this cluster cannot add nodes")
  }

  package func prepareToLeave(_ node: Int) throws(EngineError) {
    throw EngineError("unsupported", .unsupported, "this cluster cannot remove nodes")
  }

  package func engines(of node: Int) -> [any Engine] { engine(of: node).map { [$0] } ?? [] }

  package func perform(_ task: MaintenanceTask, on node: Int) throws(EngineError) -> Outcome? {
    try engine(of: node)?.perform(task)
  }
}

/// A session at the prompt, a driver's connection, or a client of `\shake`.
package struct ClusterClient: Sendable {
  /// The session's name, such as `main`, `@n2`, `B@n2` or `client7@n2`.
  package let name: String
  /// The node that it is connected to; nil if it finds the right node itself, as a driver would.
  package let node: Int?

  /// Whether the session belongs to a program that is connected through a port.
  package var isDriver: Bool {
    name.hasPrefix("client") && name.dropFirst("client".count).first?.isNumber == true
  }
}

/// The state of one client in a ``ClusterModel``.
package protocol ClusterConnection: AnyObject {
  /// A session of a real engine, for finding the end of a statement, completion and `\why`. It must
  /// exist even while all nodes are down, and getting it must change nothing.
  var local: any Session { get }
  /// Starts a statement without running the network. The statement finishes in a callback,
  /// immediately, or with an error thrown here.
  func execute(_ pending: PendingStatement) throws(EngineError)
  /// Serves a frequent read-only request, so that the undo journal need not record it.
  func peek(_ statement: ClientStatement) throws(EngineError) -> Outcome?
  func why() -> (any ViewModel)?
  /// See ``Session/takeNotices()``.
  func takeNotices() -> [String]
  func close()
}

extension ClusterConnection {
  package func peek(_ statement: ClientStatement) throws(EngineError) -> Outcome? { nil }

  package func why() -> (any ViewModel)? { local.why() }

  package func takeNotices() -> [String] { [] }
}
