import EngineAPI
import SearchEngine
import Simulation
import Topologies

extension SearchCluster {
  var logs: [LogCopy] {
    let shards = newestState.sortedIndices.flatMap(\.shards).map(\.id)
    return nodes.sorted { $0.key < $1.key }.flatMap { id, node in
      shards.compactMap { node.tail(of: $0, label: "", count: 1) }.map { LogCopy(id, $0) }
    }
  }

  var sketch: ClusterSketch {
    var sketch = ClusterSketch(
      status, of: cluster, terms: .init("operation", acknowledgesPending: hasAsyncTranslog))
    let shards = newestState.sortedIndices.flatMap(\.shards).map(\.id).prefix(32)
    let isOneIndex = Set(shards.map(\.index)).count == 1
    if let shard = shards.first {
      sketch.legend = ["\("★", .accent) primary shard"]
      if isOneIndex { sketch.configuration = "index \(shard.index)" }
    }
    for (id, node) in nodes {
      sketch.boxes[id]?.status = "term \(raft[id]?.currentTerm ?? 0), state v\(node.state.version)"
      sketch.boxes[id]?.logs = shards.compactMap {
        node.tail(of: $0, label: isOneIndex ? "shard \($0.number)" : "\($0.index)/\($0.number)")
      }
      sketch.boxes[id]?.timer =
        node.leader == id ? node.followerCheckRow : raft.nodes.electionRow(of: id)
    }
    return sketch
  }
}

extension SearchNode {
  /// On the master: the node that has missed a check, and is removed first.
  fileprivate var followerCheckRow: FigureCluster.Row? {
    let overdue = masterState.lastResponseAt.filter {
      $0 != id && isResponsive($0) && network.now - $1 > 2 * Ticks.second
    }
    return overdue.map { (time: $1, node: $0) }.min { $0 < $1 }.map {
      .countdown(
        "check n\($0.node + 1)", left: $0.time + model.faultTimeout - network.now,
        of: model.faultTimeout)
    }
  }

  fileprivate func tail(of shard: ShardID, label: String, count: Int = LogTail.entryCountMax)
    -> LogTail?
  {
    guard let copy = copies[shard] else { return nil }
    let (store, end) = (copy.store, copy.store.nextSequenceNumber)
    var tail = LogTail(
      "\(shard)", label: "\(copy.group == nil ? " " : "★", .accent)\(label)",
      entries: (0..<end).suffix(count).map {
        .init(at: Int($0), term: store.term(at: $0))
      },
      end: (Int(end) - 1, "\(end)"))
    (tail.term, tail.isLeader) = (state[shard]?.term ?? 0, copy.group != nil)
    tail.id += shard.uuid
    tail.contains = { $0.position < end && store.term(at: Int64($0.position)) == $0.term }
    return tail
  }
}
