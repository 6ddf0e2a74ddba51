import Simulation

/// The nodes' clocks as intervals. A node's interval contains true time if its clock is within ε.
///
///     earliest ◄── ε ── reading ── ε ──► latest
///
/// It follows the network's time, because the clocks of the nodes' engines do not advance while a
/// statement waits.
struct TrueTime {
  let network: ClusterNetwork
  let epsilon: Tick
  /// The true time at which the network started. A reopened cluster moves it past all stored
  /// timestamps. Its initial value leaves room for stale reads and slow clocks.
  private(set) var origin: Tick = 1_000_000_000 * Ticks.second

  init(_ network: ClusterNetwork, epsilon: Tick) {
    (self.network, self.epsilon) = (network, epsilon)
  }

  /// True time, which no node knows.
  var now: Tick { origin + network.now }

  func reading(on node: Int) -> Tick {
    now + Int(network.skewMicroseconds(of: node)) * Ticks.microsecond
  }

  func earliest(on node: Int) -> Tick { reading(on: node) - epsilon }
  func latest(on node: Int) -> Tick { reading(on: node) + epsilon }

  mutating func skip(past timestamp: Tick) { origin += max(0, timestamp + epsilon + 1 - now) }
}
