import ChangeCapture
import EngineAPI
import Simulation
import Topologies

/// Counts a candidate's records, and its stale reads on a cluster.
extension Decision {
  /// - Parameter client: the session, with its node if it has one.
  static func count(
    _ candidate: Candidate, _ databases: MemoryDatabases, as client: String = "pattern"
  ) throws(EngineError) -> Int {
    let outcome: Outcome
    do throws(EngineError) {
      outcome = try databases.run(.text(candidate.count), in: candidate.family, as: client)
    } catch {
      // The table or collection itself was lost in the crash, so no records survived.
      guard error.category == .reference else { throw error }
      return 0
    }
    switch outcome {
    case .reply(.integer(let count)): return Int(count)
    case .value(.int32(let count)): return Int(count)
    case .value(.int64(let count)): return Int(count)
    case .value(.double(let count)): return Int(count)
    case .response(let response):
      guard case .number(let digits)? = (try? JSON(parsing: response.body))?["count"] else {
        return 0
      }
      return Int(digits) ?? 0
    case .rows(let source):
      var (rowCount, first) = (0, "")
      while let batch = try source.nextBatch() {
        if rowCount == 0, batch.rowCount > 0 {
          first = batch.cell(row: 0, column: 0).map { String(decoding: $0, as: UTF8.self) } ?? ""
        }
        rowCount += batch.rowCount
      }
      return candidate.family == "stream" ? rowCount : Int(first) ?? 0
    default: return 0
    }
  }

  /// Reads immediately after each write, on three nodes that use the system's own replication.
  ///
  /// If stale reads are allowed, the reader uses a replica. Otherwise it uses the leader, or a
  /// quorum in a system without one.
  static func staleReadCount(
    _ candidate: Candidate, _ reads: Reads, _ seed: UInt64, _ families: [Family]
  ) throws(EngineError) -> Int {
    guard let family = families.first(where: { $0.name == candidate.family }) else { return 0 }
    let hasLeader = candidate.system.hasLeader
    let quorum = reads == .latest ? ["r=2", "w=2"] : []
    let topology = try Topology(
      parsing: hasLeader ? [candidate.system.topology ?? "replicas"] : ["quorum"] + quorum)
    let databases = MemoryDatabases(families: [try topology.replicating(family)], seed: seed)
    for statement in candidate.setupStatements {
      _ = try databases.run(statement, in: candidate.family)
    }
    func control(_ command: ClusterCommand) throws(EngineError) {
      _ = try databases.run(
        .words(command.storedWords), in: candidate.family, as: ClusterCommand.sessionName)
    }
    try control(.advance(.init(2 * Ticks.second)))
    if !hasLeader {
      // All three nodes are replicas.
      let replication = "{'class': 'SimpleStrategy', 'replication_factor': 3}"
      _ = try databases.run(
        .text("ALTER KEYSPACE app WITH replication = \(replication)"), in: candidate.family)
    }
    if !hasLeader || reads != .latest {
      // Make the reader's node lag by a few milliseconds.
      try control(.fault(.slow(1, by: 8 * Ticks.millisecond)))
    }
    let usesReplica = candidate.system.servesReplicaReads && (!hasLeader || reads == .old)
    let reader = usesReplica ? "reader@n2" : "reader"
    let write = (reads == .latest ? candidate.visibleWrite : nil) ?? candidate.write
    var oldCount = 0
    for number in 1...replicaReadCount {
      _ = try databases.run(
        write.replacing("#", with: "\(number)"), in: candidate.family)
      if try count(candidate, databases, as: reader) < number { oldCount += 1 }
    }
    return oldCount
  }
}
