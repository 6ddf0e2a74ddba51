import EngineAPI

/// The network's behavior in one simulation run. Correctness must not depend on it.
struct NetworkProfile: Equatable, Sendable {
  /// A low-latency network, used while the cluster recovers at the end of a run.
  static let calm = NetworkProfile(
    latency: .uniform(Ticks.millisecond, 10 * Ticks.millisecond), keepsOrder: false)

  var latency: Latency
  /// Whether each link delivers messages in order, like a TCP connection.
  var keepsOrder: Bool

  private init(latency: Latency, keepsOrder: Bool) {
    (self.latency, self.keepsOrder) = (latency, keepsOrder)
  }

  /// Chooses a random profile from a seed.
  init(seed: UInt64) {
    var random = RandomStreams.stream("weather", seed)
    let millisecond = Ticks.millisecond
    latency =
      switch random.below(5) {
      case 0: .exponential(mean: 4 * millisecond)
      case 1: .logNormal(median: 3 * millisecond, sigma: 0.8)
      // A heavy tail: a few messages take a hundred times as long, as on the internet.
      case 2:
        .mixed(
          0.97, .uniform(millisecond, 5 * millisecond), .pareto(scale: 20 * millisecond, shape: 1.2)
        )
      default: Self.calm.latency
      }
    keepsOrder = random.chance(1, in: 3)
  }
}

extension Network {
  mutating func set(_ profile: NetworkProfile) {
    (latency, keepsOrder) = (profile.latency, profile.keepsOrder)
  }
}
