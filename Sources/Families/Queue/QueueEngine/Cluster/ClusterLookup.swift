import EngineAPI

/// Finds the nodes of a broker's cluster and the queues that they hold, for listings and views. It
/// changes nothing, and treats a standalone broker as a cluster of one node.
struct ClusterLookup {
  private let broker: Broker

  init(_ broker: Broker) { self.broker = broker }

  /// The queue object that stores a queue's messages, and its broker, for listings and views.
  /// - Returns: nil if the queue cannot be reached.
  func holder(of queue: Queue) -> (queue: Queue, broker: Broker)? {
    guard let placement = queue.remote?.placement else { return (queue, broker) }
    guard let cluster = broker.cluster, let directory = cluster.directory else { return nil }
    if placement.isQuorum {
      return directory.members(of: placement).newest.map { ($0.replica.queue, $0.replica.broker) }
    }
    guard !cluster.isDown(queue), let home = directory.broker(of: placement.home)?.broker,
      let held = home.cluster?.queues[placement.id]
    else { return nil }
    return (held, home)
  }

  /// Like ``holder(of:)``, but throws instead of returning nil.
  /// - Throws: 404 if the queue cannot be reached.
  func reachableHolder(of queue: Queue) throws(EngineError) -> (queue: Queue, broker: Broker) {
    try broker.cluster?.expectUp(queue)
    guard let holder = holder(of: queue) else {
      throw .amqp(.notFound, "no node that holds \(queue.description) can be reached")
    }
    return holder
  }

  /// The broker and the others that a listing includes.
  var listedBrokers: [Broker] {
    guard let cluster = broker.cluster else { return [broker] }
    return cluster.runningNodes.compactMap { cluster.directory?.broker(of: $0)?.broker }
  }

  /// A queue's home node or leader, its state, and the reachable members of a quorum queue.
  func status(of queue: Queue, _ placement: QueuePlacement)
    -> (node: Int?, state: String, online: [Int])
  {
    let state = holder(of: queue) == nil ? "down" : "running"
    guard placement.isQuorum else { return (placement.home, state, []) }
    let members = broker.cluster?.directory?.members(of: placement) ?? []
    let isMinority = state == "running" && members.count <= placement.nodes.count / 2
    return (members.leader?.node, isMinority ? "minority" : state, members.map(\.node))
  }

  static let clusterName = "rabbit@localhost"

  var nodeName: String { broker.cluster.map { rabbitName(of: $0.node) } ?? Self.clusterName }

  var nodeNames: (all: [String], running: [String]) {
    guard let cluster = broker.cluster else { return ([nodeName], [nodeName]) }
    return (cluster.allNodes.map(rabbitName), cluster.runningNodes.map(rabbitName))
  }
}
