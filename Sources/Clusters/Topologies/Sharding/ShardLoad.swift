import Simulation

/// Request statistics since the shard map last changed, used to find hot shards and split points.
package struct ShardLoad: Sendable {
  private static let counterCount = 32
  private static let sampleCountMax = 256
  /// The minimum number of requests for meaningful statistics.
  private static let countMin = 20

  /// A shard that receives far more than its fair share of requests.
  struct Hot: Equatable, Sendable {
    var node: Int
    var share: Double
    /// The key that receives more than half of the shard's requests, if any.
    var key: String?
  }

  private(set) var counts: [Int] = []
  private var hitters: [HeavyHitters<String>] = []
  /// For each shard, the positions of its most recently requested keys.
  private var samples: [[ShardPoint]] = []

  private mutating func grow(to count: Int) {
    while counts.count < count {
      counts.append(0)
      hitters.append(HeavyHitters(counterCount: Self.counterCount))
      samples.append([])
    }
  }

  mutating func recordRequest(to node: Int, count: Int = 1) {
    grow(to: node + 1)
    counts[node] += count
  }

  package mutating func record(_ key: ShardKey, at point: ShardPoint, on node: Int) {
    grow(to: node + 1)
    hitters[node].record(key.displayText)
    if samples[node].count == Self.sampleCountMax { samples[node].removeFirst(16) }
    samples[node].append(point)
  }

  func count(of node: Int) -> Int { node < counts.count ? counts[node] : 0 }

  /// The fraction of all requests that a shard received.
  func share(of node: Int) -> Double {
    Double(count(of: node)) / Double(max(1, counts.reduce(0, +)))
  }

  /// The busiest shard, if it receives more than 1.5 times its fair share of requests.
  func hottest(of nodes: [Int]) -> Hot? {
    let total = counts.reduce(0, +)
    guard nodes.count > 1, total >= Self.countMin,
      let node = nodes.max(by: { count(of: $0) < count(of: $1) }),
      share(of: node) > 1.5 / Double(nodes.count)
    else { return nil }
    let first = hitters[node].first
    let isOneKey = first.map { 2 * $0.count > counts[node] } ?? false
    return Hot(node: node, share: share(of: node), key: isOneKey ? first?.key : nil)
  }

  /// The median of a shard's recently requested keys; nil if there are too few samples.
  func median(of node: Int) -> ShardPoint? {
    guard node < samples.count, samples[node].count >= Self.countMin else { return nil }
    return samples[node].sorted()[samples[node].count / 2]
  }
}
