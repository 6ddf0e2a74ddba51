/// What becomes of machines that arrive: an orchestrator's rule.
///
/// 1. Those that are down are replaced first.
/// 2. So many stay idle: 1.5 times as many as are normally down.
/// 3. Of the rest each full set of replicas becomes a new shard.
/// 4. Who is left over helps some shard as one more replica, until needed: a reclaim contract.
struct FleetPlan: Equatable, Sendable {
  static let replicaCount = 3

  var shardCount: Int
  /// Machines that shards lack.
  var missingCount: Int
  var idleCount = 0
  /// Replicas that may be taken back.
  var lentCount = 0
  /// On an average day.
  let normallyDownCount: Double

  init(shardCount: Int, missingCount: Int = 0, normallyDownCount: Double) {
    (self.shardCount, self.missingCount) = (shardCount, missingCount)
    self.normallyDownCount = normallyDownCount
  }

  /// X.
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
    // Who was lent to a shard may found a new one.
    let free = left + lentCount
    shardCount += free / Self.replicaCount
    lentCount = free % Self.replicaCount
  }

  /// A machine of a shard fails: an idle one takes its place, or one that was lent.
  /// - Returns: whether there was one.
  mutating func fail() -> Bool {
    if idleCount > 0 {
      idleCount -= 1
    } else if lentCount > 0 {
      lentCount -= 1
    } else {
      missingCount += 1
      return false
    }
    return true
  }
}
