import EngineAPI

/// A router whose transactions span shards. Its clients' sessions are in an engine of its own,
/// which also holds their waits. The cluster runs its two-phase commits.
package protocol TransactionalRouter: ShardRouter {
  /// Nil until the cluster is open.
  var engine: (any Engine)? { get }
  /// The names of the views that show that engine, and not a shard's.
  var topics: [String] { get }
  /// Opens the engine, once the shards have recovered and have no prepared transactions.
  func open(_ cluster: ShardedCluster) throws(EngineError)
  /// Runs the engine's timers.
  func advance() throws(EngineError)
  /// The blocked clients that can continue, or that have a result, oldest first.
  func unblockedClients() -> [String]
  /// The clients whose open transactions use a shard.
  func clients(using node: Int) -> [String]
  /// Rolls those transactions back, because the shard is gone.
  /// - Returns: the clients that have yet to learn of it.
  func didStop(_ node: Int, _ error: EngineError) -> [String]

  /// The global identifiers of the transactions that a shard has prepared.
  func preparedTransactions(in shard: any Engine) throws(EngineError) -> [String]
  /// - Parameter shard: nil for the router's own part, which it keeps while the outcome is unknown.
  func endPrepared(_ name: String, commits: Bool, in shard: (any Engine)?) throws(EngineError)
  /// Moves all rows of a folder in the earlier format to the first of its shards.
  func merge(_ folder: EarlierShards) throws(EngineError)
}
