import EngineAPI
import Simulation
import Topologies

/// The sql engine on in-memory shards, as after `\topology sql sharded`, with cost measurement.
final class ShardedDatabase {
  /// The cost of one or more statements.
  struct Cost {
    var shardCount: Int
    var duration: Tick
    var usesTwoPhaseCommit: Bool
  }

  /// A statement that has just run.
  struct Event {
    var client: String
    var statement: String
    var shards: [Int]
    var rows: [[String?]]
    var error: EngineError?
  }

  let cluster: ShardedCluster
  private let engine: any Engine
  /// Called after each statement.
  var observer: ((Event) -> Void)?
  private let budget: StatementBudget
  private var sessions: [String: any Session] = [:]
  private var contacted: Set<Int> = []

  /// - Parameter keys: the shard keys, as after `by=`.
  init(schema: [String], keys: String, shardCount: Int, _ settings: Demonstration.Settings)
    throws(EngineError)
  {
    let missing = EngineError("reference", .reference, "this demo needs the sql family")
    guard let family = settings.families.first(where: { $0.name == "sql" }) else { throw missing }
    budget = StatementBudget(interrupt: SimulationControl.interrupt ?? InterruptFlag())
    let environment = Environment(
      time: VirtualClock(), disk: MemoryDisk(), budget: budget, seed: settings.seed)
    // Creating the tables before the shards exist saves a two-phase commit for each.
    let standalone = try family.open(environment)
    let session = try standalone.openSession(named: "setup")
    for statement in schema { _ = try session.execute(statement) }
    session.close()
    try standalone.close()
    let topology = try Topology(parsing: ["sharded", "nodes=\(shardCount)", "by=\(keys)"])
    engine = try topology.replicating(family).open(environment)
    guard let cluster = (engine as? ClusterEngine)?.model as? ShardedCluster
    else { throw missing }
    self.cluster = cluster
  }

  /// Runs a statement through the router.
  @discardableResult
  func run(_ statement: String, as client: String = "app") throws(EngineError) -> [[String?]] {
    var event = Event(client: client, statement: statement, shards: [], rows: [])
    do throws(EngineError) { event.rows = try execute(statement, as: client) } catch {
      event.error = error
    }
    event.shards = cluster.shardsContacted(by: client)
    contacted.formUnion(event.shards)
    observer?(event)
    if let error = event.error { throw error }
    return event.rows
  }

  /// Runs statements, and reports whether they succeeded.
  /// - Throws: only `interrupted`.
  func succeeds(_ work: () throws(EngineError) -> Void) throws(EngineError) -> Bool {
    do throws(EngineError) { try work() } catch {
      try budget.checkLimits()
      return false
    }
    return true
  }

  func cost(of work: () throws(EngineError) -> Void) throws(EngineError) -> Cost {
    let (start, commitCount) = (cluster.elapsedTime, cluster.twoPhaseCommitCount)
    contacted = []
    try work()
    return Cost(
      shardCount: contacted.count, duration: cluster.elapsedTime - start,
      usesTwoPhaseCommit: cluster.twoPhaseCommitCount > commitCount)
  }

  func command(_ command: ClusterCommand) throws(EngineError) {
    try budget.checkLimits()
    _ = try engine.openSession(for: .control).execute(request: command)
  }

  /// Queries one shard directly, bypassing the router.
  func rows(_ query: String, on shard: Int) throws(EngineError) -> [[String?]] {
    try execute(query, as: "inspector@n\(shard + 1)")
  }

  private func execute(_ statement: String, as client: String) throws(EngineError) -> [[String?]] {
    try budget.checkLimits()
    let session: any Session =
      if let open = sessions[client] { open } else { try engine.openSession(named: client) }
    sessions[client] = session
    guard case .rows(let source) = try session.execute(statement) else { return [] }
    return try source.cellTexts()
  }
}

extension [ShardedDatabase.Cost] {
  var meanShardCount: Double {
    Double(map(\.shardCount).reduce(0, +)) / Double(Swift.max(1, count))
  }
  var meanDuration: Tick { map(\.duration).reduce(0, +) / Swift.max(1, count) }
}
