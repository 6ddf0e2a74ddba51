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
  /// Whether all shards use the same random seed, so that identical statements give identical
  /// results.
  var hasEqualSeeds: Bool { get }

  /// Inspects the existing data when it is first sharded, while every shard still has a full copy.
  /// - Throws: `unsupported` if the data cannot be sharded.
  func prepare(_ cluster: ShardedCluster) throws(EngineError)
  /// Called after a shard's engine has been opened.
  func didStart(_ engine: any Engine, at node: Int, of cluster: ShardedCluster)
  /// The router's own session for a client, which becomes ``ShardClient/routerSession``.
  /// - Returns: nil if the shards' sessions hold all of a client's state.
  func openSession(named name: String, on cluster: ShardedCluster) throws(EngineError)
    -> (any Session)?
  func execute(_ statement: ClientStatement, for client: ShardClient, on cluster: ShardedCluster)
    throws(EngineError) -> Outcome
  /// Serves a read-only request, as ``Session/peek(request:)`` does.
  /// - Returns: nil if the request must be executed.
  func peek(_ request: any Request, for client: ShardClient, on cluster: ShardedCluster)
    throws(EngineError) -> Outcome?
  /// Checks whether a statement may be sent directly to one shard, bypassing the router.
  /// - Throws: the real system's error if it may not.
  func checkDirect(_ statement: ClientStatement, at node: Int, of cluster: ShardedCluster)
    throws(EngineError)
  /// The shard key of each of a shard's rows.
  func keys(at node: Int, of cluster: ShardedCluster) throws(EngineError) -> [ShardKey]
  func rowCount(at node: Int, of cluster: ShardedCluster) throws(EngineError) -> Int
  /// Whether every shard has all rows of a table, whose name is as the user typed it.
  func isCopied(_ table: String, on cluster: ShardedCluster) throws(EngineError) -> Bool
  /// The keys of `by=` that match no column; empty while there are no tables.
  func unmatchedKeys(of cluster: ShardedCluster) throws(EngineError) -> [Sharding.Column]
  /// Deletes the rows that the map assigns to other shards.
  /// - Returns: whether any rows were deleted.
  @discardableResult
  func removeForeignRows(at node: Int, of cluster: ShardedCluster) throws(EngineError) -> Bool

  /// Adds all rows of `source` to those of `target`.
  func addRows(of source: Int, to target: Int, of cluster: ShardedCluster) throws(EngineError)

}

extension ShardRouter {
  package var hasEqualSeeds: Bool { false }
  package func prepare(_ cluster: ShardedCluster) throws(EngineError) {}
  package func didStart(_ engine: any Engine, at node: Int, of cluster: ShardedCluster) {}
  package func openSession(named name: String, on cluster: ShardedCluster) throws(EngineError)
    -> (any Session)?
  { nil }
  package func peek(_ request: any Request, for client: ShardClient, on cluster: ShardedCluster)
    throws(EngineError) -> Outcome?
  { nil }
  package func rowCount(at node: Int, of cluster: ShardedCluster) throws(EngineError) -> Int {
    try keys(at: node, of: cluster).count
  }
  package func isCopied(_ table: String, on cluster: ShardedCluster) throws(EngineError) -> Bool {
    false
  }
  package func unmatchedKeys(of cluster: ShardedCluster) throws(EngineError) -> [Sharding.Column] {
    []
  }
}

extension ShardedCluster {
  private static let maintenanceSessionName = "(router)"

  /// The keys of `by=`.
  package var configuredKeys: [Sharding.Column] { topology.sharding.columns }

  /// The command that makes this cluster with other keys.
  package func command(by keys: [String]) -> String {
    let others = topology.settings.filter { !$0.lowercased().hasPrefix("by=") }
    let own = keys.isEmpty ? [] : ["by=" + keys.joined(separator: ",")]
    return (["\\topology", family.name] + others + own).joined(separator: " ")
  }

  /// The time on a correct clock.
  package var nowMilliseconds: Int64 { network.microseconds / 1000 }

  /// The environment of an engine that belongs to the router and stores nothing.
  /// - Parameter clock: is replaced by the environment's clock.
  package func routerEnvironment(_ clock: inout StatementClock, _ image: DiskImage = DiskImage())
    -> Environment
  {
    clock = StatementClock(nowMilliseconds: nowMilliseconds, stopwatch: environment.time)
    return cluster.environment(
      clock, MemoryDisk(image), seed: StableHash.hash("router", seed: environment.seed))
  }

  /// The router's internal session for maintaining a shard's rows.
  package func maintenanceSession(at node: Int) throws(EngineError) -> any Session {
    try session(of: ShardClient(name: Self.maintenanceSessionName, node: node), at: node)
  }
}
