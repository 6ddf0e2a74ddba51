import DocumentEngine
import EngineAPI
import Simulation
import Topologies

extension DocumentCluster {
  var logs: [LogCopy] {
    members.sorted { $0.key < $1.key }.map { id, member in
      (id, member.tail(named: isSharded ? member.configuration.name : "", count: 2))
    }
  }

  var sketch: ClusterSketch {
    var sketch = ClusterSketch(
      status, of: cluster,
      terms: .init("write", committed: "majority-committed", pending: "not committed"))
    for (id, member) in members {
      guard var box = sketch.boxes[id] else { continue }
      let name = isSharded ? member.configuration.name : ""
      box.status = FigureText((isSharded ? "\(name), " : "") + "term \(member.term)")
      box.logs = [member.tail(named: name)]
      box.timer = .countdown(
        member.isPrimary ? "stepdown" : "timeout", left: member.deadline - cluster.network.now,
        of: settings.electionTimeout)
      if let election = member.election {
        box.timer = .votes(
          election.isDryRun ? "dry run" : "votes", election.votes.count,
          of: member.configuration.majority)
      } else if member.isPrimary ? hasMajority(member) : !member.isElectable {
        box.timer = nil
      }
      sketch.boxes[id] = box
    }
    return sketch
  }
}

extension ReplicaMember {
  /// Enters a request's oplog entry in the ledger.
  func noteWrite(at point: OpTime, of request: MemberRequest) {
    guard let receipt = request.pending?.receipt else { return }
    let name = model.isSharded ? configuration.name : ""
    model.cluster.ledger.add(
      receipt, at: Int(clamping: point.timestamp.word), in: "oplog \(name) \(point.term)"
    ) { WriteLedger.Log(id: name, leaderTerm: point.term, entryTerm: point.term) }
  }

  fileprivate func tail(named name: String, count: Int = LogTail.entryCountMax) -> LogTail {
    func position(_ point: OpTime) -> Int { Int(clamping: point.timestamp.word) }
    let entries = store.newestEntries(count).map {
      LogTail.Entry(at: position($0.point), term: $0.point.term, writeCount: $0.writeCount)
    }
    var tail = LogTail(name, label: "oplog", entries: entries, end: (position(store.last), ""))
    (tail.term, tail.isLeader, tail.committed) = (term, isPrimary, position(store.commitPoint))
    tail.contains = { [store] in
      store.hasEntry(at: BSONTimestamp(UInt64($0.position)), term: $0.term)
    }
    return tail
  }
}
