/// A policy that assigns new machines to shards.
///
/// 1. Missing replicas are replaced first.
/// 2. The fleet keeps 1.5 times as many spares as there are machines down on average.
/// 3. Each full set of replicas among the remaining machines becomes a new shard.
/// 4. The others serve as extra replicas until they are needed.
struct FleetPlan: Equatable, Sendable {
  static let replicaCount = 3

  var shardCount: Int
  /// The number of replicas that the shards are missing.
  var missingCount: Int
  var idleCount = 0
  /// Extra replicas, which can be reclaimed.
  var lentCount = 0
  let normallyDownCount: Double

  var idleCountNeeded: Int { Int((1.5 * normallyDownCount).rounded(.up)) }

  mutating func add(_ count: Int) {
    var left = count
    func take(_ wanted: Int) -> Int {
      let taken = max(0, min(left, wanted))
      left -= taken
      return taken
    }
    missingCount -= take(missingCount)
    idleCount += take(idleCountNeeded - idleCount)
    let free = left + lentCount
    shardCount += free / Self.replicaCount
    lentCount = free % Self.replicaCount
  }
}
