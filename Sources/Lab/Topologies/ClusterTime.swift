import EngineAPI
import Simulation

/// A cluster's simulated time, as the time controls need it.
package struct ClusterTime {
  /// What `\advance` prints if no node reported anything.
  package static let noEventsMessage = "no events to report"

  package var now: Tick
  /// How far the nodes' clocks are ahead of the workbench's.
  package var elapsed: Tick
  /// Whether the cluster's timeouts are too short to follow in real time.
  package var playsSlowly: Bool
  /// How long until the next timer or message is due; only if ``playsSlowly``.
  package var untilEvent: Tick?
  /// How long until the next message arrives; only if ``playsSlowly``.
  package var untilArrival: Tick?

  /// `t=1.25 s`, as in the titles of views.
  package var text: String { "t=\(Ticks.text(now))" }

  /// - Returns: nil for an engine on one node.
  package init?(_ engine: any Engine) {
    guard let cluster = (engine as? ClusterEngine)?.cluster else { return nil }
    let network = cluster.network
    (now, elapsed, playsSlowly) = (network.now, network.elapsed, cluster.pacing.playsSlowly)
    guard playsSlowly else { return }
    untilEvent = network.nextEventTime.map { $0 - network.now }
    untilArrival = network.flights.first.map { $0.arrival - network.now }
  }
}
