import EngineAPI
import Simulation
import StreamEngine
import Topologies

extension KafkaCluster {
  private static let drawnPartitionCountMax = 32

  var logs: [LogCopy] {
    let partitions = ((try? reports(of: nil)) ?? []).filter { !$0.isInternal }
    return sortedNodes.flatMap { node in
      partitions.filter { $0.state.replicas.contains(node.id) }
        .compactMap { node.tail(of: $0, label: "", count: 1) }.map { LogCopy(node.id, $0) }
    }
  }

  var sketch: ClusterSketch {
    var sketch = ClusterSketch(
      status, of: cluster,
      terms: .init("record", committed: "committed", pending: "above the high watermark"))
    let partitions = ((try? reports(of: nil)) ?? []).filter { !$0.isInternal }.prefix(
      Self.drawnPartitionCountMax)
    let topics = Set(partitions.map(\.topic))
    if let topic = topics.first, topics.count == 1 { sketch.configuration += ", topic \(topic)" }
    func label(_ partition: PartitionReport) -> String {
      topics.count == 1 ? "P" + partition.name.dropFirst(partition.topic.count + 1) : partition.name
    }
    for node in sortedNodes {
      guard var box = sketch.boxes[node.id] else { continue }
      box.role = box.isLeader ? "controller" : "broker"
      box.logs = partitions.filter { $0.state.replicas.contains(node.id) }.compactMap {
        node.tail(of: $0, label: label($0))
      }
      let inSyncCount = partitions.count { $0.state.isr.contains(node.id) }
      box.status =
        shared?.gateway.metadata.brokers[node.id]?.isFenced != false
        ? FigureText("fenced", .bad)
        : FigureText(
          "in \(inSyncCount) of \(counted(box.logs.count, "ISR"))",
          inSyncCount < box.logs.count ? .warning : .plain)
      box.timer = node.sessionRow ?? shared?.quorum.nodes.electionRow(of: node.id)
      sketch.boxes[node.id] = box
    }
    guard !partitions.isEmpty else { return sketch }
    sketch.legend = ["\("★", .accent) partition leader"]
    let sets = partitions.prefix(3).map { partition -> FigureText in
      let names = partition.state.replicas.sorted().map {
        partition.state.isr.contains($0) ? FigureText("n\($0 + 1)") : FigureText("··", .bad)
      }
      return "\(label(partition), .dim) [\(FigureText(joining: names))]"
    }
    sketch.notes = [
      FigureNote(
        "ISR", FigureText(joining: sets + (partitions.count > 3 ? ["…"] : []), separator: "  "))
    ]
    return sketch
  }
}

extension PartitionReport {
  fileprivate var topic: String { String(name[..<(name.lastIndex(of: "-") ?? name.endIndex)]) }
}

extension KafkaNode {
  /// On the active controller: the broker whose session expires first.
  fileprivate var sessionRow: FigureCluster.Row? {
    let sessions = broker.metadata.liveBrokers.filter { $0 != id }.compactMap { node in
      heartbeats[node].map { (time: $0, node: node) }
    }
    guard isController, let (time, node) = sessions.min(by: { $0 < $1 }),
      network.now - time > model.heartbeatInterval + 10 * Ticks.millisecond
    else { return nil }
    return .countdown(
      "fence n\(node + 1)", left: time + model.sessionTimeout - network.now,
      of: model.sessionTimeout)
  }

  fileprivate func tail(
    of partition: PartitionReport, label: String, count: Int = LogTail.entryCountMax
  ) -> LogTail? {
    guard let replica = broker.replica(of: partition) else { return nil }
    let end = Int(replica.offsets.upperBound)
    var tail = LogTail(
      partition.name, label: "\(replica.isLeader ? "★" : " ", .accent)\(label)",
      entries: replica.offsets.suffix(count).map {
        .init(at: Int($0), term: Int(replica.lastEpoch))
      },
      end: (end - 1, "\(end)"))
    (tail.term, tail.isLeader) = (Int(replica.leaderEpoch), replica.isLeader)
    tail.id += " \(partition.topicNumber)"
    tail.committed = Int(replica.highWatermark) - 1
    tail.contains = { [broker] in
      broker.hasRecord(at: Int64($0.position), epoch: Int32($0.term), of: partition)
    }
    return tail
  }
}
