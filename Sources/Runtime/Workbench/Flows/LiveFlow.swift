import ChangeCapture
import EngineHost
import Topologies

/// A running flow, which propagates changes to other families between statements.
package struct LiveFlow {
  /// The state that a flow last saw, for detecting new changes.
  package struct SourceVersion: Equatable {
    var changeCount: Int?
    /// A reopened engine may have lost data.
    var engines: [Int?]
    /// The epoch of the source's shard map; nil if it is not sharded.
    var shardEpoch: Int?
  }

  package var flow: ChangeFlow
  /// Its index in ``FlowHistory/started``.
  var number: Int
  /// The data that it belongs to, for each of ``ChangeFlow/families``.
  var lineages: [Int]
  /// Why it cannot continue; nil if it can.
  var stopReason: String?
  package var isPaused = false
  package var lastSourceVersion: SourceVersion?
  /// The source's ``EngineHost/catalogVersion`` after the last advance.
  var lastCatalogVersion: Int?
  /// Whether its last advance applied all changes.
  var isComplete = false
  /// Whether it has stalled during a fault in a cluster, and is retried once that has settled.
  var awaitsCluster = false
  /// The stream's engine and change count when the flow last used its topic.
  var lastStreamVersion: [Int?] = []
  /// The view of a flow that is behind, and the state for which its backlog was counted.
  var backlog: (version: SourceVersion, viewModel: FlowViewModel)?

  var name: String { "the flow of \(flow.sourceFamily) \(flow.table)" }
  /// The lineages of the source and of the stream.
  var upstream: ArraySlice<Int> { lineages.prefix(2) }

  /// A trigger must follow a new definition before the next write, which it might otherwise fail.
  /// Changes that are pending when rows move between shards arrive only as their net effect, so
  /// none are deferred around a move.
  func canDefer(on source: EngineHost) -> Bool {
    if flow.usesTrigger, source.catalogVersion != lastCatalogVersion { return false }
    guard let cluster = source.shardedCluster else { return true }
    return !cluster.isMovingRows && cluster.map.epoch == lastSourceVersion?.shardEpoch
  }
}
