import EngineAPI

extension Demonstration {
  static let hotKeyDemonstration = Demonstration(
    name: "hotkey", summary: "one key gets more than its share: what splitting its shard helps"
  ) { HotKeyExperiment($0).report() }
}

/// A thousand keys on ten shards, asked for as celebrities are.
private struct HotKeyExperiment {
  private static let keyCount = 1000
  private static let shardCount = 10
  /// Parts that the hottest key is cut into.
  private static let saltCount = 10

  let settings: Demonstration.Settings
  let distribution = ZipfDistribution(count: HotKeyExperiment.keyCount)

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  /// How often each key is asked for.
  private func loads(requestCount: Int) -> (byKey: [Int], hitters: HeavyHitters<Int>) {
    var random = settings.random(for: "requests")
    var loads = [Int](repeating: 0, count: Self.keyCount)
    var hitters = HeavyHitters<Int>(counterCount: 50)
    for _ in 0..<requestCount {
      let key = distribution.draw(&random)
      loads[key] += 1
      hitters.note(key)
    }
    return (loads, hitters)
  }

  /// Which shard each key is on.
  private func placement(_ seed: UInt64) -> [Int] {
    (0..<Self.keyCount).map { key in
      Int(StableHash.hash(UInt64(key), seed: seed) % UInt64(Self.shardCount))
    }
  }

  /// Cuts the hottest shard in two of the same load, as far as keys can be parted, until there are
  /// twice as many.
  private func splitting(_ placement: [Int], _ loads: [Int]) -> [Int] {
    var placement = placement
    for new in Self.shardCount..<(2 * Self.shardCount) {
      let sums = Self.sums(placement, loads, count: new)
      guard let hottest = sums.indices.max(by: { sums[$0] < sums[$1] }) else { break }
      var moved = 0
      for key in placement.indices where placement[key] == hottest {
        guard moved + loads[key] <= sums[hottest] / 2 else { continue }
        moved += loads[key]
        placement[key] = new
      }
    }
    return placement
  }

  private static func sums(_ placement: [Int], _ loads: [Int], count: Int) -> [Int] {
    var sums = [Int](repeating: 0, count: count)
    for (key, shard) in placement.enumerated() { sums[shard] += loads[key] }
    return sums
  }

  private func hottestShare(_ placement: [Int], _ loads: [Int]) -> Double {
    let sums = Self.sums(placement, loads, count: 2 * Self.shardCount)
    return Double(sums.max() ?? 0) / Double(max(1, sums.reduce(0, +)))
  }

  func report() -> DemonstrationReport {
    let (loads, hitters) = loads(requestCount: settings.count(500_000, quick: 50_000))
    let total = Double(loads.reduce(0, +))
    let keyShare = Double(loads[0]) / total
    // Where the hottest keys meet is chance: a hundred ways to place them.
    let placements = (0..<100).map { placement(settings.seed &+ $0) }
    let before = placements.map { hottestShare($0, loads) }.mean
    let after = placements.map { hottestShare(splitting($0, loads), loads) }.mean
    // The hottest key as many, each with a part of its requests.
    var salted = loads
    salted[0] = loads[0] / Self.saltCount
    salted += [Int](repeating: loads[0] / Self.saltCount, count: Self.saltCount - 1)
    let spread = placements.map { placement in
      let parts = (1..<Self.saltCount).map { (placement[0] + $0) % Self.shardCount }
      return hottestShare(splitting(placement + parts, salted), salted)
    }.mean
    let bars = [
      ("ten shards", before), ("twenty, the hottest split each time", after),
      ("and the hottest key as ten keys", spread),
    ]
    return DemonstrationReport(
      "\(Self.keyCount) keys on \(Self.shardCount) shards; the n-th is asked for 1/n as often as "
        + "the first. How much the hottest shard gets:",
      figures: [.bars(bars.map { Bar($0, fraction: $1, text: $1.percent) })],
      verdicts: [
        Verdict(
          "share of the hottest key, 1 / H(1000)", keyShare, expected: distribution.firstShare,
          within: settings.isQuick ? 0.01 : 0.003, decimals: 3),
        Verdict(
          "share of the hottest of ten shards", before, expected: 0.22, within: 0.02, decimals: 3),
        Verdict(
          "fifty counters name the five hottest keys",
          holds: hitters.keys(5).sorted() == [0, 1, 2, 3, 4]),
        Verdict(
          "split, the hottest shard gets no more than that key", holds: after < keyShare + 0.005),
        Verdict(
          "and less than that key", holds: after < keyShare - 0.005, expected: false
        ),
        Verdict(
          "the key cut in ten: the hottest shard gets", spread.percent,
          rule: "less than the key did", isAsExpected: spread < keyShare / 1.5),
      ],
      conclusion: "splitting brings the hottest shard from \(before.percent) to \(after.percent), "
        + "which is what its hottest key gets alone: below that only the key itself can be cut")
  }
}
