import EngineAPI
import Experiments

/// A replication or sharding protocol that runs on the nodes of a ``Cluster``.
///
/// A node's code may use only that node's memory and disk, and the messages that reach it. The
/// members that describe the whole cluster are for views. A client asks the nodes that its
/// ``ClientPosition`` reaches.
///
/// This is what every model has. ``ClusterCapabilities`` lists the optional parts.
package protocol ClusterModel: AnyObject {
  /// The model's owner, which it must not retain.
  var cluster: Cluster { get }

  /// Starts the stored nodes, or new ones from the single engine on the cluster's disk.
  func open() throws(EngineError)
  /// Starts a node's process from its disk, after a crash too.
  func start(_ node: Int) throws(EngineError)
  /// Discards a node's memory without writing anything. Its disk then loses all unsynced writes.
  func stop(_ node: Int)
  /// Erases the data of a stopped node.
  func wipe(_ node: Int) throws(EngineError)
  /// Like ``wipe(_:)``, for a node of which any file may be damaged.
  func rebuild(_ node: Int) throws(EngineError)
  /// Whether the running nodes replicate all the data of a stopped one.
  func othersHaveData(of node: Int) -> Bool
  /// Whether the cluster accepts writes, and its reachable replicas have caught up.
  var isSettled: Bool { get }
  func join() throws(EngineError)
  func leave(_ node: Int) throws(EngineError)
  /// Shuts down cleanly.
  func close() throws(EngineError)
  /// Breaks reference cycles when the cluster is freed. It must write nothing.
  func release()

  func connect(_ client: ClientIdentity) throws(EngineError) -> any ClusterConnection
  /// The nodes that users see.
  var memberNodes: [Int] { get }
  /// The node of views and commands that name none.
  var defaultNode: Int { get }
  /// The routes that a client can choose for its reads; empty if every copy serves them.
  var readRoutes: [ReadRoute] { get }

  /// A node's engine, for its views and events; nil while the node is stopped.
  func engine(of node: Int) -> (any Engine)?

  /// The contents of `\nodes`.
  var nodesView: any ViewModel { get }
  /// The contents of `\view cluster`. Reading it changes nothing, and costs what is drawn.
  var sketch: ClusterSketch { get }
  /// The model's views, prefixed with the family's name. They can redefine those of every cluster.
  var topics: [Topic] { get }
  /// Builds a view without side effects; nil leaves it to the cluster or to the node's engine.
  func viewModel(of topic: String, arguments: [String], at node: Int?) throws(EngineError)
    -> (any ViewModel)?
  /// - Throws: if the node is stopped or has left.
  func viewedNode(_ node: Int?) throws(EngineError) -> ViewedNode
}

extension ClusterModel {
  package var readRoutes: [ReadRoute] { [.leader] }
  package func release() {}
  package func rebuild(_ node: Int) throws(EngineError) { try wipe(node) }
  package func othersHaveData(of node: Int) -> Bool { cluster.capabilities.hasReplicas }
  package var memberNodes: [Int] { cluster.present.map(\.id) }

  package func wipe(_ node: Int) throws(EngineError) {
    try cluster.nodes[node].replaceData(with: DiskImage())
  }
}
