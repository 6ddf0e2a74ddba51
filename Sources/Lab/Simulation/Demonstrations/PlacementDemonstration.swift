import EngineAPI

extension Demonstration {
  static let placementDemonstration = Demonstration(
    name: "index",
    summary: "looking for what is not the sharding key: local, global and near indexes"
  ) { PlacementExperiment($0).report() }
}

/// Users on eight shards by their number, looked for by their e-mail addresses; and on three
/// continents, by their number or by where they live.
private struct PlacementExperiment {
  private static let shardCount = 8
  private static let regionCount = 3
  private static let (near, far) = (5 * Ticks.millisecond, 85 * Ticks.millisecond)
  /// An index that is written later than the row.
  private static let indexDelay = 50 * Ticks.millisecond

  private struct Index {
    var name: String
    var shardsPerRead = 0.0
    var shardsPerWrite = 0.0
    /// Looked for right after they were written, and not found.
    var missedShare = 0.0
  }

  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  private static func shard(of number: Int) -> Int {
    Int(StableHash.hash(UInt64(number)) % UInt64(shardCount))
  }

  /// - Parameters:
  ///   - isGlobal: the index is spread by what is looked for, else each shard has one of its rows.
  ///   - isLate: rows are acknowledged before the index has them.
  private func play(_ name: String, isGlobal: Bool, isLate: Bool = false, count: Int) -> Index {
    var random = settings.random(for: "users")
    var index = Index(name: name)
    var (readCount, writeCount, missedCount) = (0, 0, 0)
    for _ in 0..<count {
      let user = random.below(1 << 40)
      let row = Self.shard(of: user)
      // An address says nothing of a number.
      let address = Self.shard(of: user ^ 0x5DEE_CE66)
      writeCount += isGlobal && address != row ? 2 : 1
      // The index says which shard has the row; a local one has the row itself.
      readCount += isGlobal ? (address == row ? 1 : 2) : Self.shardCount
      // Somebody looks within a tenth of a second.
      if isLate, random.below(100 * Ticks.millisecond) < Self.indexDelay { missedCount += 1 }
    }
    let all = Double(count)
    index.shardsPerRead = Double(readCount) / all
    index.shardsPerWrite = Double(writeCount) / all
    index.missedShare = Double(missedCount) / all
    return index
  }

  /// Users whose rows are where they live, or anywhere; one request in ten is on a journey.
  private func meanTime(isByRegion: Bool, count: Int) -> Double {
    var random = settings.random(for: "journeys")
    var sum = 0
    for _ in 0..<count {
      let (home, user) = (random.below(Self.regionCount), random.below(1 << 40))
      let place = random.below(10) == 0 ? random.below(Self.regionCount) : home
      let row = isByRegion ? home : Self.shard(of: user) % Self.regionCount
      sum += 2 * (place == row ? Self.near : Self.far)
    }
    return Ticks.inMilliseconds(sum / count)
  }

  func report() -> DemonstrationReport {
    let count = settings.count(100_000, quick: 20_000)
    let indexes = [
      play("local: each shard has one of its rows", isGlobal: false, count: count),
      play("global: spread by the address", isGlobal: true, count: count),
      play("global, written 50 ms later", isGlobal: true, isLate: true, count: count),
    ]
    let (byRegion, anywhere) = (
      meanTime(isByRegion: true, count: count), meanTime(isByRegion: false, count: count)
    )
    let rows = indexes.map {
      FigureTable.Row([
        $0.name, Math.format($0.shardsPerRead, decimals: 1),
        Math.format($0.shardsPerWrite, decimals: 1), $0.missedShare.percent,
      ])
    }
    let two = 2 - 1 / Double(Self.shardCount)
    let (near, far) = (2 * Ticks.inMilliseconds(Self.near), 2 * Ticks.inMilliseconds(Self.far))
    // On a journey one in three is at home all the same. Eight shards are not three equal parts.
    let away = 0.1 * 2 / 3
    let slack = settings.isQuick ? 3.0 : 1.0
    return DemonstrationReport(
      "Users are spread over \(Self.shardCount) shards by their number, and somebody looks for an "
        + "e-mail address.",
      figures: [
        .table(
          FigureTable(
            [
              .init("index"), .init("shards a read", alignsRight: true),
              .init("a write", alignsRight: true), .init("not found yet", alignsRight: true),
            ], rows: rows))
      ],
      verdicts: [
        Verdict(
          "global index: a read asks, 2 - 1/8", indexes[1].shardsPerRead, expected: two,
          within: 0.01 * slack),
        Verdict(
          "global index: a write is for as many", indexes[1].shardsPerWrite, expected: two,
          within: 0.01 * slack),
        Verdict(
          "written later: what was just saved is found", holds: indexes[2].missedShare == 0,
          expected: false),
        Verdict(
          "rows where their users live: a request, ms", byRegion,
          expected: near * (1 - away) + far * away, within: 1.5 * slack, decimals: 1),
        Verdict(
          "rows anywhere: a request, ms", anywhere, expected: near / 3 + far * 2 / 3,
          within: 2 * slack, decimals: 1),
      ],
      conclusion: "a local index makes each read ask \(Self.shardCount) shards, a global one makes "
        + "\((indexes[1].shardsPerWrite - 1).percent) of the writes transactions over two; rows "
        + "that are near their users answer in \(Int(byRegion)) ms, not in \(Int(anywhere))")
  }
}
