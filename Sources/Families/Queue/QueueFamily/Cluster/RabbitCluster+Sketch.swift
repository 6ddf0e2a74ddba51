import EngineAPI
import QueueEngine
import Simulation
import Topologies

extension RabbitCluster {
  var logs: [LogCopy] { quorumLogs + queues.compactMap(Self.classicLog) }

  /// A classic queue has no log, so its length stands for the position of its newest message.
  private static func classicLog(of queue: QueueOverview) -> LogCopy? {
    guard let count = queue.counts.map({ $0.readyCount + $0.unackedCount }) else { return nil }
    var tail = LogTail(
      "classic queue \(queue.name), not replicated", label: "",
      entries: count == 0 ? [] : [.init(at: count, term: 0)], end: (count, ""))
    (tail.id, tail.isLeader) = (queue.placement.id, true)
    tail.contains = { _ in count == 0 ? false : nil }
    return (queue.placement.home, tail)
  }

  private var quorumLogs: [LogCopy] {
    sortedNodes.flatMap { node in
      node.members.sorted { $0.key < $1.key }.compactMap { id, member -> LogCopy? in
        guard member.group[node.id] != nil else { return nil }
        var tail = member.group.nodes.tail(of: node.id, name: member.group.nodes.name)
        tail.id = id
        return (node.id, tail)
      }
    }
  }

  var sketch: ClusterSketch {
    var sketch = ClusterSketch(status, of: cluster, terms: .raft)
    let queues = queues
    for node in sortedNodes {
      guard var box = sketch.boxes[node.id] else { continue }
      let upCount = node.runningNodes.count
      box.status = FigureText(
        "sees \(upCount)/\(cluster.present.count) up",
        upCount < cluster.present.count ? .warning : .plain)
      for queue in queues {
        if let group = node.members[queue.placement.id]?.group, let raft = group[node.id] {
          box.logs.append(
            group.nodes.tail(
              of: node.id, name: "queue \(queue.name)",
              label: "\(raft.isLeader ? "★" : " ", .accent)\(queue.name)"))
          box.logs[box.logs.count - 1].id = queue.placement.id
          box.timer = box.timer ?? group.nodes.electionRow(of: node.id)
          sketch.legend = ["\("★", .accent) leads a quorum queue's log"]
        } else if queue.placement.home == node.id, let counts = queue.counts {
          box.rows.append(.text(" \(queue.name, .dim) \(counts.readyCount) ready"))
        }
      }
      box.timer = box.timer ?? node.tickRow
      sketch.boxes[node.id] = box
    }
    let stranded = queues.filter { !$0.placement.isQuorum && !cluster.isRunning($0.placement.home) }
    if let first = stranded.first {
      let others = stranded.count > 1 ? " and \(stranded.count - 1) more" : ""
      sketch.notes = [
        FigureNote(
          "offline", FigureText("\(first.name)\(others): a classic queue has no replica", .warning))
      ]
    }
    return sketch
  }
}

extension RabbitNode {
  /// The peer that is cut off, but whose connection has not timed out yet.
  fileprivate var tickRow: FigureCluster.Row? {
    let silent = peers.filter {
      $1.link.isUp && !(network.areLinked(id, $0) && cluster.isRunning($0))
    }
    return silent.map { (time: $1.link.lastReceived, node: $0) }.min { $0 < $1 }.map {
      .countdown(
        "drop n\($0.node + 1)", left: $0.time + DistributionLink.tickTime - network.now,
        of: DistributionLink.tickTime)
    }
  }
}
