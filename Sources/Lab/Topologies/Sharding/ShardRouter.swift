import EngineAPI
import Simulation

/// A family's support for `\topology FAMILY sharded`.
package struct ShardingSupport: Sendable {
  /// The router assigns each partition to a shard, so there is no shard key to configure.
  let assignsPartitions: Bool
  let makeRouter: @Sendable ([Sharding.Column]) -> any ShardRouter

  /// - Parameter makeRouter: receives the shard keys from `by=`.
  package init(
    assignsPartitions: Bool = false,
    makeRouter: @escaping @Sendable ([Sharding.Column]) -> any ShardRouter
  ) {
    (self.assignsPartitions, self.makeRouter) = (assignsPartitions, makeRouter)
  }
}

/// Sends a family's statements to the right shards and merges the results.
package protocol ShardRouter: AnyObject {
  /// Shards draw the same: what all of them do alike comes out alike.
  var hasEqualSeeds: Bool { get }
  /// A client may have a transaction over several shards.
  var hasTransactions: Bool { get }

  /// Looks at what there is when it is spread for the first time, on every shard all of it.
  /// - Throws: `unsupported` for what can't be spread.
  func prepare(_ cluster: ShardedEngine) throws(EngineError)
  /// A shard's engine has been opened.
  func didStart(_ engine: any Engine, at node: Int, of cluster: ShardedEngine)
  /// The router's own session for a client, which becomes ``ShardClient/routerSession``.
  /// - Returns: nil if the shards' sessions hold all of a client's state.
  func openSession(named name: String, on cluster: ShardedEngine) throws(EngineError)
    -> (any Session)?
  func execute(_ statement: ClientStatement, for client: ShardClient, on cluster: ShardedEngine)
    throws(EngineError) -> Outcome
  /// Answers a request that changes nothing, as ``Session/peek(request:)`` does.
  /// - Returns: nil if the request must be executed.
  func peek(_ request: any Request, for client: ShardClient, on cluster: ShardedEngine)
    throws(EngineError) -> Outcome?
  /// Whether a statement may be typed to one shard, past the router.
  /// - Throws: what the family's system says if not.
  func checkDirect(_ statement: ClientStatement, at node: Int, of cluster: ShardedEngine)
    throws(EngineError)
  /// The keys of a shard's rows, one for each row.
  func keys(at node: Int, of cluster: ShardedEngine) throws(EngineError) -> [ShardKey]
  func rowCount(at node: Int, of cluster: ShardedEngine) throws(EngineError) -> Int
  /// Deletes what another shard has by the map.
  /// - Returns: whether there was something.
  @discardableResult
  func removeForeignRows(at node: Int, of cluster: ShardedEngine) throws(EngineError) -> Bool

  /// - Throws: `unsupported` if no shard can take over rows of another one.
  func checkMerge() throws(EngineError)
  /// Has a shard take all rows of another one, beside its own.
  func addRows(of source: Int, to target: Int, of cluster: ShardedEngine) throws(EngineError)

  // Of a family whose clients have transactions over several shards.

  /// The statement that begins a transaction at a shard.
  var beginStatement: String { get }
  /// The statement that commits or rolls back a transaction at a shard.
  func words(for outcome: CommitNode.Outcome) -> String
  /// Has a session draw what any other would that gets the same seed.
  func seed(_ session: any Session, with seed: UInt64)
  /// Sees to it that a shard can commit whatever comes: once it has said yes it can't say no.
  func prepareCommit(in session: any Session) throws(EngineError)
  /// What tables there are may have changed.
  func forgetTables()
  /// A new shard has taken over rows of another one.
  func welcome(_ node: Int, of cluster: ShardedEngine) throws(EngineError)
}

extension ShardRouter {
  package var hasEqualSeeds: Bool { false }
  package var hasTransactions: Bool { false }
  package func prepare(_ cluster: ShardedEngine) throws(EngineError) {}
  package func didStart(_ engine: any Engine, at node: Int, of cluster: ShardedEngine) {}
  package func openSession(named name: String, on cluster: ShardedEngine) throws(EngineError)
    -> (any Session)?
  { nil }
  package func peek(_ request: any Request, for client: ShardClient, on cluster: ShardedEngine)
    throws(EngineError) -> Outcome?
  { nil }
  package func rowCount(at node: Int, of cluster: ShardedEngine) throws(EngineError) -> Int {
    try keys(at: node, of: cluster).count
  }
  package func checkMerge() throws(EngineError) {}
  package var beginStatement: String { "" }
  package func words(for outcome: CommitNode.Outcome) -> String { "" }
  package func seed(_ session: any Session, with seed: UInt64) {}
  package func prepareCommit(in session: any Session) throws(EngineError) {}
  package func forgetTables() {}
  package func welcome(_ node: Int, of cluster: ShardedEngine) throws(EngineError) {}
}

extension ShardedEngine {
  private static let keeperName = "(router)"

  /// The cluster's time, which includes the time that messages have taken.
  package var nowMilliseconds: Int64 { environment.time.nowMilliseconds + leadMilliseconds }

  /// The environment of an engine that belongs to the router and stores nothing.
  /// - Parameter clock: is replaced by the environment's clock.
  package func routerEnvironment(_ clock: inout StatementClock) -> Environment {
    clock = StatementClock(nowMilliseconds: nowMilliseconds, stopwatch: environment.time)
    return Environment(
      time: clock, disk: MemoryDisk(), budget: environment.budget,
      seed: StableHash.hash("router", seed: environment.seed),
      callDepthMax: environment.callDepthMax)
  }

  /// The session that looks after a shard's rows.
  package func keeper(at node: Int) throws(EngineError) -> any Session {
    try session(of: ShardClient(name: Self.keeperName, node: node), at: node)
  }
}
