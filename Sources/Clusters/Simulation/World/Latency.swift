import EngineAPI

/// A probability distribution of durations.
package indirect enum Latency: Equatable, Sendable {
  case constant(Tick)
  /// A uniform distribution between two bounds.
  case uniform(Tick, Tick)
  case exponential(mean: Tick)
  /// A long-tailed distribution: most samples are near the median, and a few are many times larger.
  case logNormal(median: Tick, sigma: Double)
  /// A Pareto distribution with minimum `scale`. A smaller `shape` gives a longer tail.
  case pareto(scale: Tick, shape: Double)
  /// Draws from the first distribution with the given probability, and otherwise from the second.
  case mixed(Double, Latency, Latency)

  static let zero = Latency.constant(0)

  package func draw(_ random: inout SeededRandom) -> Tick {
    switch self {
    case .constant(let time): time
    case .uniform(let least, let most): least + random.below(most - least + 1)
    case .exponential(let mean): Int(-Math.log(1 - random.unit()) * Double(mean))
    case .logNormal(let median, let sigma):
      Int(Double(median) * Math.exp(sigma * random.normal()))
    case .pareto(let scale, let shape):
      Int(min(Double(scale) / Math.pow(1 - random.unit(), 1 / shape), 1e15))
    case .mixed(let share, let first, let second):
      random.unit() < share ? first.draw(&random) : second.draw(&random)
    }
  }
}

extension SeededRandom {
  /// A uniform sample from `0..<1`.
  mutating func unit() -> Double { Double(next() >> 11) * 0x1p-53 }

  /// A sample from the standard normal distribution.
  ///
  /// **Source:** G. E. P. Box, M. E. Muller, 1958. The transform's second sample is discarded, so
  /// every draw has the same cost.
  mutating func normal() -> Double {
    let (radius, angle) = (1 - unit(), unit())
    return (-2 * Math.log(radius)).squareRoot() * Math.cos(2 * .pi * angle)
  }

  package mutating func shuffle<Element>(_ elements: inout [Element]) {
    guard elements.count > 1 else { return }
    for index in stride(from: elements.count - 1, to: 0, by: -1) {
      elements.swapAt(index, below(index + 1))
    }
  }
}
