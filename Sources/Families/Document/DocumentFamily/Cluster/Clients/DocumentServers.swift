import DocumentEngine
import EngineAPI
import Simulation
import Topologies

/// The nodes of a cluster, as its shells and drivers reach them.
protocol DocumentServers: ClusterModel {
  /// Whether a node's port belongs to a router.
  var isSharded: Bool { get }
  /// Nil while the node is stopped.
  func store(of node: Int) -> ReplicaStore?
  /// Nil while the node is stopped.
  func hello(_ command: BSONDocument, at node: Int) -> BSONDocument?
  /// Runs a request that has arrived at a node.
  func run(_ request: MemberRequest, on node: Int, done: @escaping (MemberResponse) -> Void)
  /// Sends a statement's command to its node, to a suitable one, or to a router.
  func route(
    _ request: MemberRequest, _ command: InterceptedCommand, _ session: DriverSession,
    of statement: ShellStatement, done: @escaping (MemberResponse) -> Void) throws(EngineError)
  /// Continues the commands that waited for a transaction.
  func resumeWaiters()
}

extension DocumentServers {
  var stores: [ReplicaStore] { cluster.nodes.compactMap { store(of: $0.id) } }
}

extension DocumentCluster: DocumentServers {
  func store(of node: Int) -> ReplicaStore? { members[node]?.store }

  func hello(_ command: BSONDocument, at node: Int) -> BSONDocument? {
    members[node].map { isSharded ? routerHello(command, at: node) : $0.hello(command) }
  }

  func run(_ request: MemberRequest, on node: Int, done: @escaping (MemberResponse) -> Void) {
    guard let member = members[node] else {
      return done(MemberResponse(.failure(ReplicationErrors.down(node))))
    }
    member.run(request) { [unowned self] response in
      var response = response
      if case .connection = request.caller, response.error ?? response.concernError != nil {
        response.topologyVersion = topologyVersion(member.topologyVersion, of: node)
      }
      done(response)
    }
  }

  func route(
    _ request: MemberRequest, _ command: InterceptedCommand, _ session: DriverSession,
    of statement: ShellStatement, done: @escaping (MemberResponse) -> Void
  ) throws(EngineError) {
    let position = statement.pending.position
    let preference = try ReadPreference.forSelecting(request.command, along: position.route)
    if isSharded {
      let node = statement.connection.client.node ?? bestRouter(for: position)
      let router = MongosCommand(command, session, on: node, preference, of: statement, in: self)
      cluster.deliver(statement.pending, to: node, isRouter: true) { router.start(done: done) }
    } else if let node = statement.connection.client.node {
      // As in mongosh, a direct connection can read from a secondary unless the preference is
      // `primary`.
      var request = request
      request.allowsSecondary = try ReadPreference.of(request.command) != .primary
      run(request, on: node, done: done)
    } else {
      ServerSelection(model: self, router: nil, isAbandoned: { statement.isAbandoned })
        .send(request, to: 0, preference, done: done)
    }
  }

  func resumeWaiters() {
    for id in members.keys.sorted() where cluster.isRunning(id) { members[id]?.resumeWaiters() }
  }

  /// The responding node that can reach the most primaries, or else the most nodes.
  private func bestRouter(for position: ClientPosition) -> Int {
    let running = cluster.present.map(\.id).filter(cluster.isRunning)
    let primaries = shards.compactMap { primary(of: $0)?.id }
    func reach(_ node: Int) -> (Int, Int) {
      let linked = running.filter { cluster.network.areLinked(node, $0) }
      return (primaries.count(where: linked.contains), linked.count)
    }
    return running.filter(position.reaches).max { reach($0) < reach($1) } ?? defaultNode
  }
}
