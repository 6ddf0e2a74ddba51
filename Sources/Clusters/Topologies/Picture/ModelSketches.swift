import EngineAPI
import Simulation

// The boxes of the topologies that all families share.

extension LogShippingCluster {
  var logs: [LogCopy] {
    memberNodes.filter { raft.state(of: $0) != .stopped }.map { ($0, raft.tail(of: $0)) }
  }

  var sketch: ClusterSketch {
    var sketch = ClusterSketch(
      topology.summary(for: family), conclusion: nodesView.claim?.words, terms: .raft)
    sketch.terms.acknowledgesPending = readsOnFollowers
    for node in memberNodes where raft.state(of: node) != .stopped {
      sketch.boxes[node] = NodeBox(
        role: raft[node].role.words, isLeader: raft[node].isLeader,
        status: "term \(raft[node].currentTerm)", logs: [raft.tail(of: node)],
        timer: raft.electionRow(of: node))
    }
    return sketch
  }
}

extension RingCluster {
  package var sketch: ClusterSketch {
    let writes = RecentWrites(self).writes
    var sketch = ClusterSketch(
      "leaderless ring", conclusion: conclusion(about: writes),
      terms: .init("write", committed: "one of the latest writes"))
    for member in present {
      var box = NodeBox(role: member.status == .normal ? "replica" : "\(member.status)")
      let entries = writes.compactMap { write -> FigureCluster.Entry? in
        if write.lost.contains(member.id) { return .lost }
        return write.holders.contains(member.id)
          ? .committed : write.lacking.contains(member.id) ? .missing : nil
      }
      if !writes.isEmpty { box.rows = [.log("writes", entries: entries, end: "")] }
      if member.process != nil {
        if member.status == .normal, lastRun?.coordinator == member.id { box.role = "coordinator" }
        let hintCount = members.reduce(0) { $0 + member.hintCount(for: $1.id) }
        let upCount = gossip.liveNodes[member.id].count
        box.status = FigureText(
          (hintCount > 0 ? "" : "sees ") + "\(upCount)/\(present.count) up",
          upCount < present.count ? .warning : .plain)
        if hintCount > 0 { box.status.append(", " + counted(hintCount, "hint"), .warning) }
        box.timer = suspicion(at: member.id)
      }
      sketch.boxes[member.id] = box
    }
    let lostCount = writes.count { $0.lost.count > 0 }
    if lostCount > 0 {
      sketch.loss =
        "a crash destroyed every copy of \(lostCount) of the last " + counted(writes.count, "write")
    }
    return sketch
  }

  /// The peer that a node is closest to marking down.
  private func suspicion(at node: Int) -> FigureCluster.Row? {
    let peers = gossip.liveNodes[node].nodes.filter { $0 != node }.map {
      (phi: gossip.views[node][$0]?.phi(at: network.now) ?? 0, node: $0)
    }
    guard let (phi, peer) = peers.max(by: { $0 < $1 }) else { return nil }
    let share = phi / gossip.phiMax
    let bar = FigureText.bar(
      share, columns: 5, share < 0.4 ? .good : share < 0.75 ? .warning : .bad)
    return .text("\("phi", .dim) n\(peer + 1)\(bar)\(Math.format(phi, decimals: 1))")
  }

  private func conclusion(about writes: [RecentWrites.Write]) -> String {
    let start = "a ring has no leader, so any running node can coordinate"
    guard !writes.isEmpty else { return start }
    let count = writes.count { !$0.holders.nodes.contains(where: isRunning) }
    return count == 0
      ? "\(start); each recent write is on a running replica"
      : "\(start); \(counted(count, "recent write is", "recent writes are")) on no running replica"
  }
}

extension ShardedCluster {
  package var sketch: ClusterSketch {
    let (shardClaim, commitClaim) = (
      ShardsViewModel(self, countsRows: false).claim,
      commits.last?.outcome == nil ? nil : CommitsViewModel(self).claim
    )
    let isInDoubt = serving.contains { !commitNodes[$0].inDoubt.isEmpty }
    var sketch = ClusterSketch(
      cluster.topology.summary(for: family),
      conclusion: (isInDoubt ? CommitsViewModel(self).claim : shardClaim ?? commitClaim)?.words,
      terms: .init("row"))
    sketch.order = shards.indices.filter { shards[$0].status != .removed }
    for node in sketch.order ?? [] {
      let isStaging = shards[node].status == .staging
      var box = NodeBox(
        role: "shard", status: FigureText(isStaging ? "receiving rows" : map.summary(for: node)))
      if transactional != nil { box.rows = [.text("")] }
      let open = commits.first { record in
        shards[node].prepared.contains(record.number)
      }
      if let record = open ?? commits.last,
        let part = record.parts.first(where: { $0.node == node })
      {
        (box.role, box.isLeader) =
          node == record.coordinator ? ("coordinator", true) : ("participant", false)
        let state =
          switch commitNodes[node].outcomes[record.number] {
          case .committed?: FigureText("✓ committed", .good)
          case nil where open != nil:
            part.promised == nil ? FigureText("active") : FigureText("prepared", .warning)
          default: FigureText("✗ rolled back", .bad)
          }
        if network.state(of: node) == .stopped { box.status = "was \(box.role)" }
        box.rows = [.text("T\(record.number) \(state)")]
        if open != nil, let since = part.promised {
          box.timer = .text(FigureText("locked for \(Ticks.text(network.now - since))", .warning))
        }
      }
      sketch.boxes[node] = box
    }
    return sketch
  }
}
