import EngineAPI
import KeyValueEngine
import Simulation
import Topologies

extension RedisDeployment {
  var logs: [LogCopy] {
    servers.compactMap { $0 }.map { server in
      var tail = server.tail
      // A restarted primary has only the writes that its files kept.
      tail.contains = { [tail] in tail.contains($0) ?? ($0.position <= tail.end.position) }
      return (server.id, tail)
    }
  }

  var sketch: ClusterSketch {
    var sketch = ClusterSketch(status, of: cluster, terms: .init("write"))
    for server in servers.compactMap({ $0 }) {
      sketch.boxes[server.id]?.status = server.summary
      sketch.boxes[server.id]?.logs = [server.tail]
      sketch.boxes[server.id]?.timer = server.sentinel?.row ?? server.bus?.row
      if let count = server.crash?.lostCount, count > 0, server.resyncCounts.full > 0 {
        sketch.loss =
          "n\(server.id + 1) restarted without \(counted(count, "unsynced write")), and its "
          + "replicas "
          + "copied its data"
      }
    }
    // Each replica is drawn under the primary that it starts with.
    if let count = options.shardCount, memberNodes.count == 2 * count {
      sketch.order = memberNodes.sorted { ($0 % count, $0) < ($1 % count, $1) }
    }
    return sketch
  }
}

extension RedisServer {
  /// The first range of slots of its shard; empty without Redis Cluster.
  private var slotsText: String {
    guard let bus else { return "" }
    let ranges = bus.slots.slots(of: bus.shardPrimary)
    guard let first = ranges.first else { return "no slots" }
    return "slots \(first.lowerBound)-\(first.upperBound)" + (ranges.count > 1 ? ", …" : "")
  }

  fileprivate var summary: FigureText {
    guard let primary else {
      return FigureText(bus == nil ? counted(replicas.count, "replica") : slotsText)
    }
    return link?.isUp == true
      ? "follows n\(primary + 1)" : FigureText("link to n\(primary + 1) down", .warning)
  }

  /// Its last crash, if it has been a primary ever since.
  fileprivate var crash: (history: ReplicationHistory, lostCount: Int)? {
    primary == nil && history.id == history.firstID ? deployment.crashes[id] : nil
  }

  fileprivate var tail: LogTail {
    // A restart begins a new stream, but until that is used, the data is still the old stream's.
    let earlier = history.offset == 0 && replicas.isEmpty ? crash : nil
    let history = earlier?.history ?? self.history
    let offsets = history.writeOffsets.dropLast(earlier?.lostCount ?? 0)
    func key(_ id: String) -> Int { Int(truncatingIfNeeded: StableHash.hash(id, seed: 0)) }
    let ends = [(id: history.id, offset: history.offset), history.previous].compactMap(\.self)
      .map { (key: key($0.id), offset: $0.offset) }
    var tail = LogTail(
      slotsText, label: "writes",
      entries: offsets.map { LogTail.Entry(at: $0, term: ends[0].key) },
      end: (earlier == nil ? history.offset : offsets.last ?? 0, ""))
    tail.id = history.firstID
    tail.isLeader = primary == nil
    tail.term = leaderTerm
    guard earlier == nil else { return tail }
    tail.contains = { entry in
      ends.first { $0.key == entry.term }.map { entry.position <= $0.offset }
    }
    return tail
  }
}

extension Sentinel {
  fileprivate var row: FigureCluster.Row {
    let name = "n\(primary + 1)"
    if let voteCount { return .votes("votes", voteCount, of: max(quorum, majority)) }
    guard !isDown(primary) else {
      return .text(FigureText("\(name) is \(isPrimaryObjectivelyDown ? "ODOWN" : "SDOWN")", .bad))
    }
    guard let since = silentSince[primary] else { return .text("\("sentinel:", .dim) \(name) ok") }
    return .countdown(
      "SDOWN in", left: since + options.downAfter - server.network.now, of: options.downAfter)
  }
}

extension ClusterBus {
  fileprivate var row: FigureCluster.Row {
    if let election, election.epoch != nil {
      return .votes("votes", election.voters.count, of: quorum)
    }
    let silent = others.filter { peers[$0].health == .ok }.compactMap { peers[$0].pingSent }
    if let sent = silent.min(), now - sent > 10 * Ticks.millisecond {
      return .countdown("PFAIL in", left: sent + nodeTimeout - now, of: nodeTimeout)
    }
    let flags = others.filter { peers[$0].health != .ok }.map {
      "n\($0 + 1) is \(peers[$0].health == .failed ? "FAIL" : "PFAIL")"
    }
    return .text(
      flags.isEmpty
        ? FigureText("offset \(server.history.offset)", .dim)
        : FigureText(flags.joined(separator: ", "), .warning))
  }
}
