import EngineAPI
import GraphEngine
import Simulation
import Topologies

// Messages outside Raft: transaction polling and status requests.
extension GraphServer {
  private enum Catchup {
    case commits([GraphCommit])
    case storeCopy(GraphCommit)
  }

  /// A server that does not report its status within this time is listed as unavailable.
  private static let statusTimeout = Ticks.second

  /// The connection to a stopped node is refused at once, so it costs no timeout.
  private func acceptsConnections(_ other: Int) -> Bool {
    model.network.state(of: other) != .stopped
  }

  /// Makes a secondary poll the primaries in turn.
  func startPolling() {
    var turn = node
    model.network.every(model.settings.pullInterval, on: node) { [weak self] in
      guard let self else { return }
      let primaries = model.primaries.filter(acceptsConnections)
      turn += 1
      if !primaries.isEmpty { pull(from: primaries[turn % primaries.count]) }
    }
  }

  func pull(from upstream: Int) {
    let id = replica.transactionID
    model.network.request(
      ("TxPullRequest", "TxPullResponse"), from: node, to: upstream,
      handle: { [unowned model] in model.servers[upstream]?.catchup(after: id) },
      receive: { [weak self] (response: Catchup) in self?.receive(response) })
  }

  private func catchup(after id: Int) -> Catchup {
    guard id < replica.transactionID else { return .commits([]) }
    guard let start = recent.lastIndex(where: { $0.previousID == id }) else {
      return .storeCopy(replica.storeCopy())
    }
    return .commits(Array(recent[start...]))
  }

  private func receive(_ response: Catchup) {
    update { () throws(EngineError) in
      switch response {
      case .commits(let commits): for commit in commits { try apply(commit) }
      case .storeCopy(let copy): try install(copy)
      }
    }
  }

  /// The last transaction, and the term if this server is the leader.
  private var report: (transactionID: Int, leaderTerm: Int?) {
    (replica.transactionID, isLeader ? model.raft[node]?.currentTerm : nil)
  }

  /// Requests the status of all servers. If two claim leadership, the one with the higher term is
  /// the writer.
  func collectStatus(done: @escaping ([ServerStatus]) -> Void) {
    let (model, nodes) = (model, model.cluster.present)
    let others = nodes.map(\.id).filter { $0 != node && acceptsConnections($0) }
    var reports = [node: report]
    var missingCount = others.count
    func finish() {
      let term = reports.values.compactMap(\.leaderTerm).max()
      done(
        nodes.map { node in
          var status = ServerStatus(
            name: node.name, address: model.cluster.address(of: node.id).description,
            isPrimary: model.settings.isPrimary(node.id))
          status.transactionID = reports[node.id]?.transactionID
          status.isWriter = term != nil && reports[node.id]?.leaderTerm == term
          return status
        })
    }
    if others.isEmpty { return finish() }
    for other in others {
      model.network.call(
        ("status request", "status response"), from: node, to: other, timeout: Self.statusTimeout,
        handle: { (respond: @escaping ((transactionID: Int, leaderTerm: Int?)) -> Void) in
          if let server = model.servers[other] { respond(server.report) }
        },
        done: { response in
          reports[other] = response
          missingCount -= 1
          if missingCount == 0 { finish() }
        })
    }
  }
}
