import EngineAPI
import SQLEngine
import Simulation
import Topologies

extension StreamingCluster {
  var logs: [LogCopy] {
    sortedServers.map { ($0.id, $0.tail) }
  }

  var sketch: ClusterSketch {
    var sketch = ClusterSketch(status, of: cluster, terms: .init("transaction"))
    // ALTER SYSTEM can change the mode in which the cluster started.
    sketch.configuration = store == nil ? "manual failover" : "automatic failover"
    for server in sortedServers {
      sketch.boxes[server.id]?.status = "timeline \(server.history.current)"
      sketch.boxes[server.id]?.logs = [server.tail]
      if let store, store.holder == server.id || store.holder != nil && !server.isReceiving {
        sketch.boxes[server.id]?.timer = .countdown(
          store.holder == server.id ? "lease" : "n\((store.holder ?? 0) + 1) lease",
          left: store.expiry - cluster.network.now, of: store.leaseTime)
      } else if server.isReceiving, let upstream = server.receiver.upstream {
        sketch.boxes[server.id]?.timer = .text("follows n\(upstream + 1)")
      } else if server.isStandby {
        sketch.boxes[server.id]?.timer = .text(FigureText("not streaming", .warning))
      }
    }
    return sketch
  }
}

extension StreamingServer {
  fileprivate var isReceiving: Bool {
    receiver.isStreaming
      && receiver.upstream.map { network.areLinked(id, $0) && cluster.isRunning($0) } == true
  }

  /// A key for each timeline of its WAL, with the LSN at which it left that timeline. Two
  /// promotions can choose the same timeline ID, but not the same key.
  private var timelineEnds: [(key: Int, lsn: UInt64)] {
    let keys =
      [0] + history.forks.map { Int(truncatingIfNeeded: StableHash.hash($0.origin, seed: 0)) }
    return zip(keys, history.forks.map(\.startLSN) + [.max]).map { ($0, min($1, database.endLSN)) }
  }

  /// The key of the current timeline, and where its last commit ends.
  var lastCommit: (key: Int, lsn: UInt64)? {
    guard !isStandby, let key = timelineEnds.last?.key else { return nil }
    return model.recentCommits[key]?.last.map { (key, $0) }
  }

  /// Enters a statement's commit in the ledger, if there has been one since `earlier`.
  func noteCommit(for receipt: WriteReceipt, since earlier: UInt64?) {
    guard let (key, lsn) = lastCommit, lsn != earlier else { return }
    cluster.ledger.add(receipt, at: Int(lsn), in: "WAL \(key)") {
      WriteLedger.Log(id: "", leaderTerm: history.current, entryTerm: key)
    }
  }

  /// Remembers where a commit ends, because the WAL can be read only from its start.
  /// - Parameter isCommit: false to forget only the commits that a crash has lost.
  func noteEndOfWAL(isCommit: Bool) {
    guard !isStandby, let (key, end) = timelineEnds.last else { return }
    if !isCommit { cluster.ledger.truncate("WAL \(key)", after: Int(end)) }
    let kept = (model.recentCommits[key] ?? []).filter { isCommit ? $0 < end : $0 <= end }
    model.recentCommits[key] = (kept + (isCommit ? [end] : [])).suffix(LogTail.entryCountMax)
  }

  fileprivate var tail: LogTail {
    let ends = timelineEnds
    let entries = ends.flatMap { key, end in
      (model.recentCommits[key] ?? []).filter { $0 <= end }.map {
        LogTail.Entry(at: Int($0), term: key)
      }
    }
    var tail = LogTail(
      label: "WAL", entries: entries.suffix(LogTail.entryCountMax),
      end: (Int(database.endLSN), ReplicatedDatabase.text(ofLSN: database.endLSN)))
    (tail.term, tail.isLeader) = (history.current, !isStandby)
    tail.contains = { entry in ends.contains { $0.key == entry.term && entry.position <= $0.lsn } }
    return tail
  }
}
