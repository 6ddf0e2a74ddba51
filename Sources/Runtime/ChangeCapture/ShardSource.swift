import EngineAPI

/// The shards of one family, which a flow reads without the router.
package protocol Shards {
  /// All shards, including those that are down.
  var nodes: [Int] { get }
  /// Runs statements on one shard.
  func shard(_ node: Int) -> any Databases
  /// Whether every shard has all rows of a table.
  func isCopied(_ table: String) throws(EngineError) -> Bool
  /// - Returns: nil if none was saved, or rows have moved between shards since.
  func position(of table: String) throws(EngineError) -> JSON?
  /// Calls ``sync()``, and then stores a position with the cluster's metadata.
  func save(position: JSON?, of table: String) throws(EngineError)
  /// Makes the writes of all running shards durable.
  func sync() throws(EngineError)
}

/// Databases of which some may be sharded.
package protocol ShardedDatabases: Databases {
  /// - Returns: nil if the family is not sharded.
  func shards(of family: String) -> (any Shards)?
}

/// A source that can read the log of a single shard. It writes no rows there, so its caller stores
/// the cursors, whose format is specific to the source.
package protocol ShardSource: ChangeSource {
  /// Starts to capture changes, and skips those that are pending.
  /// - Returns: the cursor at the end of the log.
  func skipToEnd(on shard: any Databases) throws(EngineError) -> String
  /// The next rows of a snapshot; empty at its end.
  func rows(after last: Change?, on shard: any Databases) throws(EngineError) -> [Change]
  /// The next changes after a cursor. Their numbers have no meaning.
  func changes(after cursor: String, on shard: any Databases, router: any Databases)
    throws(EngineError) -> [Change]
  /// - Returns: the cursor after the last change of a batch.
  func acknowledge(through last: Change, after cursor: String, on shard: any Databases)
    throws(EngineError) -> String
  func pendingCount(after cursor: String, on shard: any Databases) throws(EngineError) -> Int
  func end(on shard: any Databases) throws(EngineError)
}
