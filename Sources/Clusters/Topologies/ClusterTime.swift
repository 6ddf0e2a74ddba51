import EngineAPI
import Simulation

/// A cluster's simulated time, as the time controls need it.
package struct ClusterTime {
  /// What `\advance` prints if no node reported anything.
  package static let noEventsMessage = "no events to report"

  private let network: ClusterNetwork
  package var now: Tick
  /// How far the nodes' clocks are ahead of the workbench's.
  package var elapsed: Tick
  /// How far commands have moved time, with or without the nodes' clocks.
  package var advanced: Tick
  /// Whether the cluster's timeouts are too short to follow in real time.
  package var playsSlowly: Bool
  /// How long until the next timer or message is due; only if ``playsSlowly`` without a load.
  package var untilEvent: Tick?
  /// How long until the next message arrives; only if ``playsSlowly`` without a load.
  package var untilArrival: Tick?

  /// How far one frame of `\play` should move: a part of a message's flight, or during quiet time a
  /// step that grows. Nil if the cluster follows the real clock.
  package var frameDuration: Tick? {
    guard !network.followsClock else { return nil }
    let quiet = network.now - (network.history.eventTimes.last ?? 0)
    let step = min(500 * Ticks.millisecond, max(50 * Ticks.millisecond, quiet / 10))
    return min(step, network.shortestFlight.map { $0 / 7 } ?? .max)
  }

  /// When the latest event before the present happened. Time moves in whole microseconds.
  package var previousEventTime: Tick? {
    network.history.eventTimes.last { $0 <= now - Ticks.microsecond }
  }

  /// The event that has just happened, if any.
  package var eventText: String? {
    network.history.eventTimes.last == previousEventTime ? nil : network.history.lastEventText
  }

  /// `t=1.25 s`, as in the titles of views.
  package var text: String { "t=\(Ticks.text(now))" }

  /// - Returns: nil for an engine on one node.
  package init?(_ engine: any Engine) {
    guard let cluster = (engine as? ClusterEngine)?.cluster else { return nil }
    network = cluster.network
    (now, elapsed, playsSlowly) = (network.now, network.elapsed, cluster.pacing.playsSlowly)
    advanced = network.elapsed + network.skipped
    // A load plays in real time, and has too many timers to sort for each slice.
    guard playsSlowly, cluster.load?.isRunning != true else { return }
    untilEvent = network.nextEventTime.map { $0 - network.now }
    untilArrival = network.flights.first.map { $0.arrival - network.now }
  }
}
