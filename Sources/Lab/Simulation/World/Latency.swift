import EngineAPI

/// How long something takes: a distribution to draw from.
package indirect enum Latency: Equatable, Sendable {
  case constant(Tick)
  /// Every moment of a range is as likely as any other.
  case uniform(Tick, Tick)
  case exponential(mean: Tick)
  /// Most are near the median, few take many times as long.
  case logNormal(median: Tick, sigma: Double)
  /// Never below `scale`; the smaller the shape, the longer the tail.
  case pareto(scale: Tick, shape: Double)
  /// The first with a probability, else the second.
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
  /// A number from 0 up to, but not including, 1.
  mutating func unit() -> Double { Double(next() >> 11) * 0x1p-53 }

  /// A number of the normal distribution around 0 with a deviation of 1.
  ///
  /// **Source:** G. E. P. Box, M. E. Muller, 1958. The second number that they get is not kept, so
  /// that each draw costs the same.
  mutating func normal() -> Double {
    let (radius, angle) = (1 - unit(), unit())
    return (-2 * Math.log(radius)).squareRoot() * Math.cos(2 * .pi * angle)
  }

  package mutating func shuffle<Element>(_ elements: inout [Element]) {
    guard elements.count > 1 else { return }
    for place in stride(from: elements.count - 1, to: 0, by: -1) {
      elements.swapAt(place, below(place + 1))
    }
  }
}
