import EngineAPI
import SQLSyntax

/// The shards, as a router's planner sees them.
protocol ShardMap: AnyObject {
  var host: any ShardHost { get }
  /// Whether the session's catalog has changes that the shards have yet to get.
  var hasUnshippedChanges: Bool { get }
}

/// The shards, as a router's running plan sees them.
protocol ShardConnections: ShardMap {
  var traffic: ShardTraffic { get set }
  var work: ShardWork { get set }
  /// Enters a shard whose request the caller has added to ``traffic``.
  func connection(to shard: Int, locking tables: [ObjectID]) throws(EngineError)
    -> any ShardConnection
  /// Enters a shard for work that the command does not have to wait for, such as a write.
  func connection(to shard: Int, _ words: @autoclosure () -> String, locking tables: [ObjectID])
    throws(EngineError) -> any ShardConnection
  func noteAsked(_ shards: [Int])
}

/// The part of a router's transaction that is on one shard.
protocol ShardConnection: AnyObject {
  var shard: Int { get }
  var runContext: any RunContext { get }
  var transaction: Transaction? { get }
  func awaitCopies(of tables: [ObjectID]?) throws(EngineError)
  func visibility(_ seen: Visibility) -> Visibility
  func context(for statement: ExecutionContext) -> ExecutionContext
  func noteWrittenRows()
}

/// What the transaction has done.
struct ShardWork {
  var hasRead = false
  var hasWrittenRows = false
  var hasWrittenCopies = false
  var hasSetSequence = false
}
