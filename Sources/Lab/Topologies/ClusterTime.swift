import EngineAPI
import Simulation

/// A cluster's simulated time, as the time controls need it.
package struct ClusterTime {
  /// What `\advance` prints if no node reported anything.
  package static let noEventsMessage = "no events to report"

  package var now: Tick
  /// Whether the cluster runs Raft, whose timeouts are too short to follow in real time.
  package var isRaft = false
  /// How long until the next timer or message is due; only with Raft.
  package var untilEvent: Tick?
  /// How long until the next message arrives; only with Raft.
  package var untilArrival: Tick?

  /// `t=1.25 s`, as in the titles of views.
  package var text: String { "t=\(Ticks.text(now))" }

  /// - Returns: nil for an engine on one node.
  package init?(_ engine: any Engine) {
    switch engine {
    case let ring as RingEngine: now = ring.cluster.network.now
    case let native as NativeClusterEngine: now = native.cluster.network.now
    case let sharded as ShardedCluster: now = sharded.world.now
    case let replicated as LogShippingCluster:
      let world = replicated.world
      (now, isRaft) = (world.now, true)
      untilEvent = world.nextEventTime.map { $0 - world.now }
      untilArrival = world.flights(countMax: 1).first.map { $0.arrival - world.now }
    default: return nil
    }
  }
}
