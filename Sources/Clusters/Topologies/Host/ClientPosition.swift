import EngineAPI
import Experiments
import Simulation

/// Where a client is, which nodes it reaches, and where it sends its reads.
///
///     statement ─► admit ─► the model chooses a node ─► deliver ─► node ─► receive ─► result
///                           (leader, choose, nearest)
///
/// Invariants:
/// 1. No request or reply crosses `\partition clients`. It is held until `\heal`.
/// 2. A client learns about leaders only from running nodes that it reaches.
///
/// **Differs:** a driver caches the leaders and refreshes them in the background. Here the nodes
/// are asked before each request, which takes no time.
package struct ClientPosition {
  /// The node that another node, or the node itself, believes to lead a shard.
  package typealias Belief = (leader: Int, term: Int)

  private unowned let cluster: Cluster
  /// The node that the client names. All of its packets pass through that node.
  private let node: Int?
  private let isDriver: Bool
  /// Nil to follow the session's own read preference or access mode.
  package internal(set) var route: ReadRoute?
  /// Whether the client is one of a load's pool, which spreads its requests over suitable nodes.
  package internal(set) var isPooled = false

  /// - Parameter client: nil for any client that names no node.
  package init(of client: ClientIdentity? = nil, in cluster: Cluster) {
    self.cluster = cluster
    node = client?.node
    isDriver = client?.isDriver == true
  }

  package var readsFromReplicas: Bool { route == .replicas }

  // MARK: - Knowledge

  /// Whether packets pass between the client and a node, which may be stopped.
  package func reaches(_ node: Int) -> Bool { !cluster.nodes[node].isCutFromClients }

  /// Whether a node would respond to the client now.
  package func getsResponse(from node: Int) -> Bool { reaches(node) && cluster.isRunning(node) }

  /// The nodes on the client's side of a partition; nil if it reaches all of them.
  package var side: [Int]? {
    guard cluster.nodes.contains(where: \.isCutFromClients) else { return nil }
    return cluster.nodes.indices.filter(reaches)
  }

  /// The leader in the highest term that the responding nodes report. It may be unreachable. A
  /// reachable node counts only if it claims the role itself.
  package func leader(_ belief: (Int) -> Belief?) -> Int? {
    var newest: Belief?
    for node in cluster.nodes.indices where getsResponse(from: node) {
      guard let reported = belief(node), reported.leader == node || !reaches(reported.leader),
        reported.term >= newest?.term ?? .min
      else { continue }
      newest = reported
    }
    return newest?.leader
  }

  /// The first of some nodes that responds, preferably in the client's region.
  package func nearest(among candidates: [Int]) -> Int? {
    let live = candidates.filter(getsResponse)
    return live.first { cluster.distance(from: node, to: $0) == 0 } ?? live.first
  }

  /// One of several nodes that can serve a request. A single client stays with the nearest, so that
  /// a user can follow it.
  package func choose(among candidates: [Int]) -> Int? {
    guard isPooled else { return nearest(among: candidates) }
    return cluster.spread(among: candidates.filter(getsResponse), from: node)
  }

  // MARK: - The gate

  /// For a request whose work is done without messages.
  /// - Throws: a timeout if the node is beyond a partition.
  package func requireLink(to target: Int) throws(EngineError) {
    guard isOpen(node ?? target) else { throw timeout(node ?? target) }
  }

  /// Starts a statement, unless the client reaches no node that could accept it.
  func admit(_ pending: PendingStatement, _ start: @escaping () -> Void) {
    if let node { return deliver(pending, to: node, start) }
    guard side != nil, let members = cluster.model?.memberNodes, let first = members.first,
      !members.contains(where: reaches)
    else { return start() }
    deliver(pending, to: first, start)
  }

  /// Runs work when a request arrives at a node. Beyond a partition, a concurrent request waits.
  /// Any other one times out at once, because no command can heal the partition while it runs.
  func deliver(_ pending: PendingStatement, to target: Int, _ arrive: @escaping () -> Void) {
    guard !pending.isFinished else { return arrive() }
    let peer = node ?? target
    // The client sends a statement's next request only after the reply to the previous one.
    if pending.peer.map(isOpen) != false {
      guard isOpen(peer) || pending.isConcurrent else { return pending.fail(timeout(peer)) }
      pending.peer = peer
      if isOpen(peer) { return arrive() }
    }
    pending.heldPacket = { deliver(pending, to: target, arrive) }
  }

  /// Runs work when the replies of some nodes have arrived at the client.
  func receive(_ pending: PendingStatement, from senders: [Int], _ arrive: @escaping () -> Void) {
    guard pending.done != nil, !senders.allSatisfy({ isOpen(node ?? $0) }) else { return arrive() }
    pending.heldPacket = { receive(pending, from: senders, arrive) }
  }

  /// A node's port holds a driver's packets itself, so that the driver's own timeouts apply.
  func isOpen(_ peer: Int) -> Bool { reaches(peer) || isDriver && cluster.hasNodePorts }

  private func timeout(_ peer: Int) -> EngineError {
    EngineError(
      "timeout", .conflict, "the connection to \(cluster.nodes[peer].name) timed out",
      hint: "It is cut off from the clients. Name another node, or use \\settle or \\heal.")
  }
}

extension Cluster {
  /// Ends the partition of the clients, and lets the held packets continue.
  func reconnectClients() {
    for node in nodes {
      node.isCutFromClients = false
      for case .pushed(let push, let session) in exchange(&node.heldPushes, with: []) {
        events.append(push, to: session)
      }
    }
    guard pending.contains(where: { $0.heldPacket != nil }) else { return }
    network.after(0, on: nil) { [unowned self] in
      for statement in pending { statement.heldPacket.take()?() }
    }
  }
}

extension ClusterEngine {
  /// Refuses a route that this topology does not have.
  package func requireRoute(_ route: ReadRoute) throws(EngineError) {
    let routes = model.readRoutes
    guard !routes.contains(route) else { return }
    guard !routes.isEmpty else {
      throw .cluster(
        "reads=\(route.rawValue) does not apply, because every copy in this topology serves reads",
        hint: "Leave out reads=.")
    }
    throw .cluster(
      "reads=replicas needs replicas that serve reads, and this topology has none",
      hint: "Leave out reads=. In sql, doc, kv, cql and cypher, `\\topology replicas` starts a "
        + "leader with such replicas.")
  }
}
