import EngineAPI

/// Machines that break and are mended, for many years: how often a spare one is there.
struct FleetYears {
  /// So many are down at a time on average.
  var normallyDownCount: Double
  var spareCount: Int

  /// - Returns: which share of the machines that broke was replaced at once, and how many were down
  ///   on average.
  func run(failureCount: Int, _ random: inout SeededRandom) -> (replaced: Double, down: Double) {
    // Mending takes one unit of time, so failures come `normallyDownCount` to a unit.
    var (now, replacedCount, downtime) = (0.0, 0, 0.0)
    var mended: [Double] = []
    for _ in 0..<failureCount {
      now += -Math.log(1 - random.unit()) / normallyDownCount
      mended.removeAll { $0 <= now }
      if mended.count < spareCount { replacedCount += 1 }
      let duration = -Math.log(1 - random.unit())
      mended.append(now + duration)
      downtime += duration
    }
    return (Double(replacedCount) / Double(failureCount), downtime / now)
  }

  /// The same by Poisson's distribution: fewer are down than there are spare ones.
  var expectedShare: Double {
    var (term, sum) = (Math.exp(-normallyDownCount), 0.0)
    for count in 0..<spareCount {
      sum += term
      term *= normallyDownCount / Double(count + 1)
    }
    return sum
  }
}
