import EngineAPI

private let shards = Demonstration.Parameter.count(
  "shards", 10, in: 4...32, "number of shards before splitting")
private let salts = Demonstration.Parameter.count(
  "salts", 10, in: 2...32, "number of keys that replace the hottest key")

extension Demonstration {
  static let hotKeyDemonstration = Demonstration(
    name: "hotkey", summary: "hot keys: why splitting a shard is not enough, and salting is",
    source: .model, parameters: [shards, salts]
  ) { HotKeyExperiment($0).report() }
}

/// Requests for a thousand hashed keys whose popularity follows Zipf's law.
private struct HotKeyExperiment {
  private static let keyCount = 1000

  let settings: Demonstration.Settings
  let distribution = ZipfDistribution(count: HotKeyExperiment.keyCount)

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  /// Draws random requests, and returns the count per key and the detected heavy hitters.
  private func loads(requestCount: Int) -> (byKey: [Int], hitters: HeavyHitters<Int>) {
    var random = settings.random(for: "requests")
    var loads = [Int](repeating: 0, count: Self.keyCount)
    var hitters = HeavyHitters<Int>(counterCount: 50)
    for _ in 0..<requestCount {
      let key = distribution.draw(&random)
      loads[key] += 1
      hitters.record(key)
    }
    return (loads, hitters)
  }

  /// The shard of each key under a hash seed.
  private func placement(_ seed: UInt64) -> [Int] {
    (0..<Self.keyCount).map { key in
      Int(StableHash.hash(UInt64(key), seed: seed) % UInt64(settings[shards]))
    }
  }

  /// Splits the hottest shard as evenly as its keys allow, until there are twice as many shards.
  private func splitting(_ placement: [Int], _ loads: [Int]) -> [Int] {
    var placement = placement
    for new in settings[shards]..<(2 * settings[shards]) {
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
    let sums = Self.sums(placement, loads, count: 2 * settings[shards])
    return Double(sums.max() ?? 0) / Double(max(1, sums.reduce(0, +)))
  }

  func report() -> DemonstrationReport {
    let (loads, hitters) = loads(requestCount: settings.count(500_000, quick: 50_000))
    let keyShare = Double(loads[0]) / Double(loads.reduce(0, +))
    // Hot keys share a shard by chance, so the results are averages over 100 placements.
    let placements = (0..<100).map { placement(settings.seed &+ $0) }
    let before = placements.map { hottestShare($0, loads) }.mean
    let after = placements.map { hottestShare(splitting($0, loads), loads) }.mean
    var salted = loads
    salted[0] = loads[0] / settings[salts]
    salted += [Int](repeating: salted[0], count: settings[salts] - 1)
    let spread = placements.map { placement in
      let parts = (1..<settings[salts]).map { (placement[0] + $0) % settings[shards] }
      return hottestShare(splitting(placement + parts, salted), salted)
    }.mean
    let bars = [
      ("\(settings[shards]) shards", before),
      ("after \(settings[shards]) splits", after),
      ("after salting too", spread),
    ]
    // Splits can isolate the key only if it has clearly more load than an average shard.
    let isDominant = keyShare * Double(settings[shards]) > 1.25
    return DemonstrationReport(
      "\(Self.keyCount) keys are hashed to \(settings[shards]) shards. The nth key gets 1/n as "
        + "many requests as the first (Zipf's law). The bars show the hottest shard's load.",
      figures: [.bars(bars.map { Bar($0, fraction: $1, text: $1.percent) })],
      verdicts: [
        Verdict(
          "50 counters find the top 5 keys", holds: hitters.keys(5).sorted() == [0, 1, 2, 3, 4]),
        Verdict("splits isolate the hottest key", holds: after < keyShare + 0.005)
          .only(if: isDominant),
        Verdict(
          "hottest shard after salting", spread.percent, rule: "< \(keyShare.percent)",
          isAsExpected: spread < keyShare
        ).only(if: isDominant),
      ],
      conclusion: "splitting lowers the hottest shard's load from \(before.percent) to "
        + "\(after.percent), and cannot go below the hottest key's \(keyShare.percent); salting "
        + "that key gives \(spread.percent)")
  }
}
