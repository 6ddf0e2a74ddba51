import ChangeCapture
import EngineAPI
import Topologies

/// How many records a family has, and how soon its other machines know of them.
extension Decision {
  /// - Parameter client: who asks.
  static func count(
    _ candidate: Candidate, _ databases: MemoryDatabases, as client: String = "pattern"
  ) throws(EngineError) -> Int {
    let outcome: Outcome
    do throws(EngineError) {
      outcome = try databases.run(.text(candidate.count), in: candidate.family, as: client)
    } catch {
      // What held the records is gone as well.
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

  /// Writes at one of three machines, and asks another one right after that.
  ///
  /// Each system copies as it does by itself. For the latest its leader answers all reads, or reads
  /// and writes have to meet.
  static func oldReadCount(
    _ candidate: Candidate, _ reads: Reads, _ seed: UInt64, _ families: [Family]
  ) throws(EngineError) -> Int {
    guard let family = families.first(where: { $0.name == candidate.family }) else { return 0 }
    let hasLeader = candidate.family != "cql"
    let (usual, strict) =
      hasLeader ? (["replicas"], ["raft"]) : (["quorum"], ["quorum", "r=2", "w=2"])
    let topology = try Topology(parsing: reads == .latest ? strict : usual)
    let databases = MemoryDatabases(families: [try topology.replicating(family)], seed: seed)
    for statement in candidate.opening {
      _ = try databases.run(statement, in: candidate.family)
    }
    _ = try databases.run(
      .text("advance 2s"), in: candidate.family, as: ClusterCommand.sessionName)
    if !hasLeader {
      // All three nodes are replicas.
      let replication = "{'class': 'SimpleStrategy', 'replication_factor': 3}"
      _ = try databases.run(
        .text("ALTER KEYSPACE app WITH replication = \(replication)"), in: candidate.family)
    }
    if !hasLeader || reads != .latest {
      // The reader's node is a few milliseconds behind.
      _ = try databases.run(
        .text("slow n2 8ms"), in: candidate.family, as: ClusterCommand.sessionName)
    }
    // A Kafka consumer reads from the partition's leader, because followers do not serve it.
    let reader = candidate.family == "stream" ? "reader" : "reader@n2"
    var oldCount = 0
    for number in 1...replicaReadCount {
      _ = try databases.run(
        candidate.write.replacing("#", with: "\(number)"), in: candidate.family)
      if try count(candidate, databases, as: reader) < number { oldCount += 1 }
    }
    return oldCount
  }
}
