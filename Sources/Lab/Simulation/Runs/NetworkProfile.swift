import EngineAPI

/// How a network is on the day of a trial: what is right must not depend on it.
struct NetworkProfile: Equatable, Sendable {
  /// That of a quiet day, in which everything has to settle.
  static let calm = NetworkProfile(
    latency: .uniform(Ticks.millisecond, 10 * Ticks.millisecond), keepsOrder: false)

  var latency: Latency
  /// Links are connections, in which nothing overtakes.
  var keepsOrder: Bool

  private init(latency: Latency, keepsOrder: Bool) {
    (self.latency, self.keepsOrder) = (latency, keepsOrder)
  }

  /// The one that a seed draws.
  init(seed: UInt64) {
    var random = RandomStreams.stream("weather", seed)
    let millisecond = Ticks.millisecond
    latency =
      switch random.below(5) {
      case 0: .exponential(mean: 4 * millisecond)
      case 1: .logNormal(median: 3 * millisecond, sigma: 0.8)
      // Few messages take a hundred times as long, as on the internet.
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
  mutating func set(_ weather: NetworkProfile) {
    (latency, keepsOrder) = (weather.latency, weather.keepsOrder)
  }
}
