import EngineAPI
import Simulation

/// `\nodes` and the cluster picture.
extension RangeCluster: RaftBased {
  /// The system range comes last, because it is the least interesting one.
  private var listedRanges: [ReplicatedRange] {
    Array(directory.all.dropFirst() + directory.all.prefix(1))
  }

  package var raftGroups: [ProtocolGroup<RaftNode>]? { listedRanges.map(\.group.nodes) }

  package var logs: [LogCopy] {
    var logs: [LogCopy] = []
    for range in directory.all {
      for replica in range.replicas { logs.append((replica.node, replica.tail)) }
    }
    return logs
  }

  package var hasLeader: Bool { directory.all.contains { $0.leader != nil } }

  private func leaseholders(on node: Int) -> [RangeLeader] {
    (processes[node]?.replicas ?? []).compactMap(\.leadership).filter { $0.leaseTimeLeft > 0 }
  }

  package var status: ClusterStatus {
    var headings: [FigureTable.Heading] = [
      .init("replicas", alignsRight: true, meaning: "the ranges that it stores"),
      .init("leads", meaning: "the ranges whose lease it holds; r0 has the catalog"),
    ]
    if !cluster.deployment.regions.isEmpty { headings.insert(.init("region"), at: 0) }
    var nodes: [Int: ClusterStatus.Node] = [:]
    for node in memberNodes {
      let led = leaseholders(on: node).map(\.range).sorted { $0.id < $1.id }
      let count = directory.all.count { $0.voters.contains(node) }
      let names = led.count > 6 ? "\(led.count) ranges" : led.map(\.name).joined(separator: " ")
      let cells = [cluster.region(of: node), "\(count)", names].compactMap(\.self)
      nodes[node] = ClusterStatus.Node(
        role: led.isEmpty ? "follower" : "leader", isLeader: !led.isEmpty,
        cells: cells.map { FigureText($0) })
    }
    return ClusterStatus(
      configuration: settings.summary, headings: headings, nodes: nodes, conclusion: conclusion)
  }

  private var conclusion: String {
    func subject(_ ranges: [ReplicatedRange]) -> String {
      (ranges.count > 3 ? "\(ranges.count) ranges" : ranges.map(\.name).inProse)
        + (ranges.count == 1 ? " has" : " have")
    }
    let leaderless = directory.all.filter { range in
      range.leader.map { !hasMajority($0.voters, from: $0.node) } ?? true
    }
    let lost = leaderless.filter { range in
      !range.voters.nodes.contains { hasMajority(range.voters, from: $0) }
    }
    if !lost.isEmpty { return "\(subject(lost)) no majority, and cannot commit writes" }
    if !leaderless.isEmpty {
      return "\(subject(leaderless)) no working leader; an election follows when the lease expires"
    }
    let skewed = memberNodes.first { abs(clock.reading(on: $0) - clock.now) > settings.epsilon }
    return skewed.map { "n\($0 + 1)'s clock is off by more than ε, so reads can be stale" }
      ?? "every range has a leader and a majority of its replicas"
  }

  package var sketch: ClusterSketch {
    var sketch = ClusterSketch(status, of: cluster, terms: .raft)
    let ranges = listedRanges
    for (node, process) in processes {
      let leaders = leaseholders(on: node)
      sketch.boxes[node]?.status = "leads \(leaders.count) of \(process.replicas.count)"
      sketch.boxes[node]?.logs = ranges.compactMap { $0.replica(on: node)?.tail }
      let elections = ranges.filter { range in
        range.leader.map { !reaches($0.node, from: node) } ?? true
      }
      sketch.boxes[node]?.timer =
        elections.lazy.compactMap { $0.group.nodes.electionRow(of: node) }.first
        ?? leaders.map(\.leaseTimeLeft).min().map {
          .countdown("lease", left: $0, of: settings.lease)
        }
    }
    sketch.legend = ["★ leader"]
    return sketch
  }
}
