import EngineAPI
import GraphEngine
import Simulation
import Topologies

extension GraphCluster {
  /// The last transaction that any running server has applied.
  var latestTransactionID: Int { servers.values.map(\.replica.transactionID).max() ?? 0 }

  var status: ClusterStatus {
    let latest = latestTransactionID
    let nodes = servers.mapValues { server in
      let (member, id) = (raft[server.node], server.replica.transactionID)
      var node = ClusterStatus.Node(
        role: server.role, isLeader: server.isLeader,
        cells: [
          FigureText(member.map { "\($0.currentTerm)" } ?? "-"), FigureText("\(id)"),
          FigureText("\(latest - id)", id < latest ? .warning : .plain),
        ])
      node.position = (
        member?.currentTerm ?? 0, member?.log.lastIndex ?? 0, member?.commitIndex ?? 0
      )
      return node
    }
    let secondaryCount = cluster.present.count - primaries.count
    return ClusterStatus(
      configuration: GraphClusterSettings.summary(primaries.count, secondaryCount),
      headings: [
        .init("term", alignsRight: true, meaning: "its Raft term"),
        .init("last txn", alignsRight: true, meaning: "the last transaction that it has applied"),
        .init("lag", alignsRight: true, meaning: "the committed transactions that it lacks"),
      ], nodes: nodes, conclusion: availability)
  }

  var logs: [LogCopy] {
    servers.keys.sorted().filter { raft[$0] != nil }.map { ($0, raft.nodes.tail(of: $0)) }
  }

  var sketch: ClusterSketch {
    var sketch = ClusterSketch(status, of: cluster, terms: .raft)
    for (node, server) in servers {
      let term = raft[node].map { "term \($0.currentTerm), " } ?? ""
      sketch.boxes[node]?.status = "\(term)txn \(server.replica.transactionID)"
      guard raft[node] != nil else { continue }
      sketch.boxes[node]?.logs = [raft.nodes.tail(of: node)]
      sketch.boxes[node]?.timer = raft.nodes.electionRow(of: node)
    }
    return sketch
  }

  private var availability: String {
    guard let writer else {
      let majority = Quorum.size(of: primaries.count)
      let canElect = primaries.contains { candidate in
        cluster.isRunning(candidate)
          && primaries.count { isReachable($0, from: candidate) } >= majority
      }
      return canElect
        ? "writes are unavailable until a majority of the primaries elects a new leader"
        : "writes are unavailable, because no majority of the primaries is connected"
    }
    let count = spareCount(of: writer)
    return "n\(writer + 1) accepts writes; "
      + (count == 0
        ? "they stop if one more primary fails"
        : "\(counted(count, "more primary", "more primaries")) can fail")
  }

  var raftGroups: [ProtocolGroup<RaftNode>]? { [raft.nodes] }

  var topics: [Topic] {
    [
      Topic(
        "cypher.replication", "the Raft log and the applied transactions of each server", pane: 2)
    ]
  }

  func viewModel(of topic: String, arguments: [String]) throws(EngineError) -> any ViewModel {
    guard arguments.isEmpty else { throw .cluster("usage: \\view cypher.replication") }
    return GraphReplicationViewModel(self)
  }
}
