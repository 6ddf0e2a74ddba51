import EngineAPI
import Simulation

private let shards = Demonstration.Parameter.count("shards", 4, in: 3...8, "number of shards")
private let customers = Demonstration.Parameter.count(
  "customers", 80, in: 8...1000, "customers in the workload")
private let today = Demonstration.Parameter.percent(
  "today", 60, in: 0...100, "share of the tickets that are for today")
private let buyers = Demonstration.Parameter.count(
  "buyers", 3, in: 1...TicketOffice.buyers.count, "concurrent buyers of the last seat")

extension Demonstration {
  static let shardKeyDemonstration = Demonstration(
    name: "shardkey", summary: "choosing a shard key: scatter-gather, hot shards and uniqueness",
    family: "sql", source: .engine, parameters: [shards, customers, today, buyers]
  ) { settings in
    do throws(EngineError) { return try ShardKeyExperiment(settings: settings).report() } catch {
      return .failed(error)
    }
  }
}

/// Runs the same statements on three sharded sql clusters that differ only in their shard key.
struct ShardKeyExperiment: Sendable {
  private struct Result {
    var key: String
    var load: TicketOffice.Load
    var hasUniqueIndex: Bool
    var soldCount: Int
  }

  /// A shard is hot if it gets this multiple of the mean number of requests.
  private static let hotImbalance = 1.7

  let settings: Demonstration.Settings
  /// Modifies the options of every run. Tests use it to break the mechanism.
  var adjust: @Sendable (inout TicketOffice.Options) -> Void = { _ in }

  private func office(by key: String) throws(EngineError) -> TicketOffice {
    var options = TicketOffice.Options(
      key: key, shardCount: settings[shards], todayPercent: settings[today],
      buyerCount: settings[buyers])
    adjust(&options)
    return try TicketOffice(options, settings)
  }

  private func run(by key: String) throws(EngineError) -> Result {
    let office = try office(by: key)
    let load = try office.serve(
      customerCount: settings[customers], settings.random(for: "customers"))
    let (hasUniqueIndex, soldCount) = try office.sellLastSeat()
    return Result(key: key, load: load, hasUniqueIndex: hasUniqueIndex, soldCount: soldCount)
  }

  private func frames() throws(EngineError) -> [Playback.Frame] {
    var frames: [Playback.Frame] = []
    for key in ["customer", "train"] {
      let office = try office(by: key)
      let column = ("tickets for the last seat", "SELECT customer FROM tickets ORDER BY 1;")
      frames += try office.database.frames("Sharded by \(key)", columns: [column]) {
        () throws(EngineError) in _ = try office.sellLastSeat()
      }
    }
    return frames
  }

  func report() throws(EngineError) -> DemonstrationReport {
    let (day, customer, train) = (try run(by: "day"), try run(by: "customer"), try run(by: "train"))
    let results = [day, customer, train]
    let isLargeSample = settings[customers] >= 80
    return DemonstrationReport(
      "A tickets table is hashed over \(settings[shards]) shards by day, by customer or by train. "
        + "Customers check a train, buy a ticket and sometimes list their tickets. Then "
        + "\(counted(settings[buyers], "buyer sees", "buyers see")) the same last seat free and "
        + "\(settings[buyers] == 1 ? "buys" : "buy") it.",
      figures: [table(results), lastSeat(results)],
      verdicts: [
        Verdict(
          "by train: shards per train query", train.load.availabilityQueries.meanShardCount,
          expected: 1, within: 0, decimals: 1),
        Verdict(
          "by customer: shards per train query", customer.load.availabilityQueries.meanShardCount,
          expected: Double(settings[shards]), within: 0, decimals: 1),
        Verdict("by train: no shard is hot", holds: train.load.imbalance < Self.hotImbalance)
          .only(if: isLargeSample),
        Verdict(
          "by day: no shard is hot", holds: day.load.imbalance < Self.hotImbalance, expected: false
        ).only(if: isLargeSample && settings[today] >= 60),
        Verdict("by train: the seat is sold once", holds: train.soldCount == 1),
        Verdict(
          "by customer: the seat is sold once", holds: customer.soldCount == 1,
          expected: settings[buyers] == 1),
      ],
      conclusion: "the last seat was sold \(Self.times(customer.soldCount)) when sharded by "
        + "customer and \(Self.times(train.soldCount)) when sharded by train; by day, the busiest "
        + "shard got \(Math.format(day.load.imbalance, decimals: 1)) times the mean load",
      frames: (try? frames()) ?? [])
  }

  private static func times(_ count: Int) -> String { count == 1 ? "once" : "\(count) times" }

  private func table(_ results: [Result]) -> Figure {
    let titles = ["shards per train query", "per customer query"]
    let rows = results.map { result in
      let load = result.load
      let fanOuts = [load.availabilityQueries, load.customerQueries].map(\.meanShardCount)
      let isHot = load.imbalance >= Self.hotImbalance
      let share = load.imbalance / Double(load.requestCounts.count)
      let bar = FigureText.bar(share, columns: 8, isHot ? .bad : .good)
      return FigureTable.Row(
        styled: [FigureText(result.key)]
          + fanOuts.map { FigureText(Math.format($0, decimals: 1), $0 > 1 ? .warning : .good) }
          + ["\(bar) \(share.percent)\(isHot ? " hot" : "", .bad)"],
        explanation: "Requests per shard: "
          + load.requestCounts.map { "\($0)" }.joined(separator: ", "))
    }
    let busiest = FigureTable.Heading(
      "busiest shard", meaning: "its share of the requests; hot from 1.7 times the mean")
    return .table(
      FigureTable(
        [.init("shard key")] + titles.map { .init($0, alignsRight: true) } + [busiest], rows: rows))
  }

  private func lastSeat(_ results: [Result]) -> Figure {
    let rows = results.map { result in
      FigureTable.Row(styled: [
        FigureText(result.key),
        result.hasUniqueIndex ? "enforced" : FigureText("refused: lacks the shard key", .warning),
        FigureText("\(result.soldCount)", result.soldCount == 1 ? .good : .bad),
      ])
    }
    let headings: [FigureTable.Heading] = [
      .init("shard key"), .init("UNIQUE (train, day, seat)"),
      .init("tickets for the last seat", alignsRight: true),
    ]
    return .table(FigureTable(headings, rows: rows))
  }
}
