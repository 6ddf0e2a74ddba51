import EngineAPI
import GraphEngine
import Simulation
import Topologies

/// `\view cypher.replication`: the replication progress of each server of a ``GraphCluster``.
struct GraphReplicationViewModel: ViewModel {
  struct Server: Equatable, Sendable {
    var name: String
    var role: String
    /// Nil while the server is stopped.
    var transactionID: Int?
    /// Nil on a secondary.
    var commitIndex: Int?
    var lastIndex: Int?
  }

  var servers: [Server]
  var latestTransactionID: Int
  var pullInterval: String?

  init(_ model: GraphCluster) {
    servers = model.cluster.present.map { node in
      let (server, member) = (model.servers[node.id], model.raft[node.id])
      return Server(
        name: node.name, role: server?.role ?? "stopped",
        transactionID: server?.replica.transactionID, commitIndex: member?.commitIndex,
        lastIndex: member?.log.lastIndex)
    }
    latestTransactionID = model.latestTransactionID
    pullInterval = model.settings.secondaryCount > 0 ? Ticks.text(model.settings.pullInterval) : nil
  }

  var claim: Claim? { Claim(conclusion, .observation) }

  private var conclusion: String {
    let behind = servers.filter { $0.transactionID ?? .max < latestTransactionID }.map(\.name)
    guard behind.isEmpty else {
      return "reads on \(behind.joined(separator: " and ")) are stale, unless they wait for "
        + "bookmark \(Bookmark(transactionID: latestTransactionID))"
    }
    if let server = servers.first(where: { $0.lastIndex != $0.commitIndex }) {
      return "\(server.name) has Raft entries that are not known to be committed, so reads do not "
        + "see them"
    }
    return servers.allSatisfy { $0.transactionID == nil }
      ? "no server is running" : "all running servers have applied the same transactions"
  }

  func figure() -> Figure {
    let headings: [FigureTable.Heading] = [
      .init("node"), .init("role"),
      .init("Raft log", alignsRight: true, meaning: "the index of its last Raft entry"),
      .init("committed", alignsRight: true, meaning: "the last entry that it knows a majority has"),
      .init("last txn", alignsRight: true, meaning: "the last transaction that it has applied"),
      .init("lag", alignsRight: true, meaning: "the committed transactions that it lacks"),
    ]
    let rows = servers.map { server in
      let lag = server.transactionID.map { latestTransactionID - $0 }
      let numbers = [server.lastIndex, server.commitIndex, server.transactionID, lag]
      return FigureTable.Row(
        [server.name, server.role] + numbers.map { $0?.description ?? "-" },
        role: lag == nil ? .dim : lag == 0 ? .plain : .warning, item: server.name)
    }
    return .panel(
      Figure.Panel(
        title: "replication", subject: "cypher",
        facts: pullInterval.map { ["secondaries poll every \($0)"] } ?? [],
        body: .table(FigureTable(headings, rows: rows)), claim: claim,
        participants: servers.map(\.name)))
  }
}
