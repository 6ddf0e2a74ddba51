import DocumentEngine
import EngineAPI
import Experiments
import Simulation
import Topologies

/// `\topology doc multileader`: every ``LeaderNode`` accepts writes, and replicates them later.
///
/// It models CouchDB servers that replicate continuously to each other. MongoDB has no such mode.
final class MultiLeaderCluster: FamilyClusterModel, MultiLeader {
  unowned let cluster: Cluster
  /// The nodes that are running or paused.
  private(set) var leaders: [Int: LeaderNode] = [:]
  var willRun: ((ClientStatement, Int) -> Void)?
  private var shells: ShellHost?

  init(_ cluster: Cluster) { self.cluster = cluster }

  // MARK: - Nodes

  func load(_ standalone: DiskImage) throws(EngineError) {
    for node in cluster.nodes { try node.replaceData(with: standalone) }
    let first = try LeaderNode(0, of: self)
    try first.adoptData()
    try first.store.engine.close()
    for node in cluster.nodes.dropFirst() {
      try cluster.stopCopyingIfInterrupted()
      try RevisionStore(on: node).append(first.trees.revisions)
    }
  }

  func start(_ node: Int) throws(EngineError) {
    let leader = try LeaderNode(node, of: self)
    leaders[node] = leader
    try leader.start()
  }

  func stop(_ node: Int) { leaders[node] = nil }

  func bootstrap() throws(EngineError) {
    cluster.wait(atMost: 2 * Ticks.millisecond) { false }
    shells = try ShellHost(self, salt: UInt64(allRevisions.values.reduce(0, +)))
  }

  /// A new node starts empty, and its first heartbeat fetches all revisions.
  func prepareToJoin(_ node: Int) {}

  func prepareToLeave(_ node: Int) throws(EngineError) {
    func isCopied() -> Bool {
      guard let own = leaders[node]?.trees.checkpoint else { return false }
      return leaders.contains { $0 != node && $1.trees.missingCount(of: own) == 0 }
    }
    let timeout = 2 * LeaderNode.heartbeatInterval + cluster.regionAllowance
    guard cluster.wait(atMost: timeout, until: isCopied) else {
      throw .cluster(
        "n\(node + 1) may have revisions that no other node has",
        hint: "It must be running and connected to another node before it can leave.")
    }
  }

  func wipe(_ node: Int) throws(EngineError) { try LeaderNode.wipe(cluster.nodes[node]) }

  /// The revisions that at least one running or paused node has.
  var allRevisions: RevisionStore.Checkpoint {
    leaders.values.reduce(into: [:]) { $0.merge($1.trees.checkpoint, uniquingKeysWith: max) }
  }

  var isSettled: Bool {
    leaders.keys.contains(where: cluster.isRunning)
      && leaders.allSatisfy { id, leader in
        cluster.reachable(from: id).allSatisfy {
          leaders[$0]?.trees.checkpoint == leader.trees.checkpoint
        }
      }
  }

  func engine(of node: Int) -> (any Engine)? { leaders[node]?.store.engine }

  /// A TTL index deletes documents as a client does.
  func advanceEngines(of node: Int) throws(EngineError) {
    defer { leaders[node]?.publishWrites() }
    try engine(of: node)?.advance()
  }

  func connect(_ client: ClientIdentity) throws(EngineError) -> any ClusterConnection {
    guard let shells else { throw .cluster("the cluster has not started") }
    return try DocumentConnection(client, shells)
  }

  /// The nearest node that responds.
  var defaultNode: Int {
    ClientPosition(in: cluster).nearest(among: memberNodes) ?? cluster.present.first?.id ?? 0
  }

  var readRoutes: [ReadRoute] { [] }
}

extension MultiLeaderCluster: DocumentServers {
  var isSharded: Bool { false }

  func store(of node: Int) -> ReplicaStore? { leaders[node]?.store }

  /// To a driver, each node is a standalone server.
  func hello(_ command: BSONDocument, at node: Int) -> BSONDocument? {
    leaders[node].map { _ in hello(command, at: node, isWritable: true, version: 0, [:]) }
  }

  func run(_ request: MemberRequest, on node: Int, done: @escaping (MemberResponse) -> Void) {
    var response = MemberResponse(
      Result { () throws(EngineError) in try reply(to: request, on: node) })
    response.node = node
    done(response)
  }

  private func reply(to request: MemberRequest, on node: Int) throws(EngineError) -> BSONDocument {
    guard let leader = leaders[node] else { throw ReplicationErrors.down(node) }
    if request.command.isHello, let reply = hello(request.command, at: node) { return reply }
    try MultiLeaderRules.check(request)
    if let statement = request.pending?.statement { willRun?(statement, node) }
    let wasDeferred = cluster.budget.interrupt.setDeferred(false)
    let result = Result { () throws(EngineError) in
      try leader.store.run(request.command, in: request.database, for: request.caller)
    }
    cluster.budget.interrupt.setDeferred(wasDeferred)
    // A command that failed can have written some documents.
    let hasWritten = leader.publishWrites()
    if hasWritten != false { cluster.changes += 1 }
    guard hasWritten != nil else { throw .hostUnreachable(node) }
    return try result.get()
  }

  func route(
    _ request: MemberRequest, _: InterceptedCommand, _: DriverSession, of statement: ShellStatement,
    done: @escaping (MemberResponse) -> Void
  ) {
    if let node = statement.connection.client.node { return run(request, on: node, done: done) }
    // A load's clients use all nearby leaders, as they would behind a load balancer.
    let node = statement.pending.position.choose(among: memberNodes) ?? defaultNode
    cluster.deliver(statement.pending, to: node) { [self] in run(request, on: node, done: done) }
  }

  /// Without transactions, no command waits.
  func resumeWaiters() {}
}
