import EngineAPI

extension Demonstration {
  static let shardKeyDemonstration = Demonstration(
    name: "shardkey", summary: "four applications on eight shards: by which column to spread them"
  ) { ShardKeyExperiment($0).report() }
}

/// The same operations by each key, and the last seats of a train sold by two of them.
private struct ShardKeyExperiment {
  private static let shardCount = 8
  private static let seatCount = 50
  private static let latency = 5 * Ticks.millisecond

  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  /// Two hundred customers want the last fifty seats within a tenth of a second.
  /// - Parameter isByTrain: one shard has the train, and looks and sells in one step. Otherwise the
  ///   shards are asked how many are sold, and then one of them sells.
  /// - Returns: how many tickets were sold.
  private func soldCount(isByTrain: Bool) -> Int {
    var random = settings.random(for: "customers")
    let starts = (0..<200).map { _ in random.below(100 * Ticks.millisecond) }.sorted()
    var sales: [Tick] = []
    for start in starts {
      let look = start + Self.latency
      let sale = isByTrain ? look : look + 2 * Self.latency
      if sales.count(where: { $0 <= look }) < Self.seatCount { sales.append(sale) }
    }
    return sales.count
  }

  func report() -> DemonstrationReport {
    let count = settings.count(100_000, quick: 20_000)
    let choices = ShardKeyChoice.all
    let loads = choices.map {
      $0.load(
        shardCount: Self.shardCount, operationCount: count,
        settings.random(for: "\($0.application) by \($0.key)"))
    }
    func load(_ application: String, _ key: String) -> ShardKeyChoice.Load {
      let place = choices.firstIndex { $0.application == application && $0.key == key } ?? 0
      return loads[place]
    }
    let rows = zip(choices, loads).map { choice, load in
      FigureTable.Row([
        choice.application, choice.key, Math.format(load.unevenness, decimals: 1),
        Math.format(load.shardsPerOperation, decimals: 1), load.spreadShare.percent,
      ])
    }
    let sold = (byCustomer: soldCount(isByTrain: false), byTrain: soldCount(isByTrain: true))
    let days = load("tickets", "day").unevenness
    return DemonstrationReport(
      "\(count) operations of each application, by alternative keys. 1.0 is a load that is even.",
      figures: [
        .table(
          FigureTable(
            [
              .init("application"), .init("key"), .init("hottest shard", alignsRight: true),
              .init("shards asked", alignsRight: true), .init("on several", alignsRight: true),
            ], rows: rows))
      ],
      verdicts: [
        Verdict(
          "transfers over two shards, 1 - 1/8",
          // Half of the operations are transfers.
          2 * load("bank", "customer").spreadShare, expected: 0.875, within: 0.02, decimals: 3),
        Verdict(
          "messages by conversation: shards asked",
          load("messages", "conversation").shardsPerOperation, expected: 1, within: 0),
        Verdict(
          "rides by driver: shards asked, 4/5 + 8/5", load("rides", "driver").shardsPerOperation,
          expected: 2.4, within: 0.1),
        Verdict(
          "tickets by day: the hottest shard", Math.format(days, decimals: 1),
          rule: "over twice the mean", isAsExpected: days > 2),
        Verdict(
          "no seat is sold twice, by customer", holds: sold.byCustomer <= Self.seatCount,
          expected: false),
        Verdict("no seat is sold twice, by train", sold.byTrain, expected: Self.seatCount),
      ],
      conclusion: "what must not happen twice belongs on one shard: by customer "
        + "\(sold.byCustomer) tickets were sold for \(Self.seatCount) seats, by train "
        + "\(sold.byTrain)")
  }
}
