import ChangeCapture
import EngineAPI
import Simulation

private let crashes = Demonstration.Parameter.percent(
  "crashes", 10, in: 0...50, "dual writes that crash between the two databases")
private let races = Demonstration.Parameter.percent(
  "races", 10, in: 0...50, "dual writes that race with another client")

extension Demonstration {
  static let outboxDemonstration = Demonstration(
    name: "outbox", summary: "dual writes versus change data capture (CDC), under faults",
    family: "sql", source: .engine, parameters: [crashes, races]
  ) { OutboxExperiment($0).report() }
}

/// Prices change in sql, and kv must receive the changes.
struct OutboxExperiment {
  /// The counters of one run.
  struct Outcome {
    /// The number of keys on which kv and sql differ at the end.
    var differentCount = 0
    /// The number of crashes and races between the two writes.
    var faultCount = 0
    var repeatedCount = 0
  }

  private static let productCount = 30

  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  private func prepared(_ seed: UInt64) throws(EngineError) -> MemoryDatabases {
    let databases = MemoryDatabases(families: settings.families, seed: seed)
    _ = try databases.run("CREATE TABLE products (id int PRIMARY KEY, price int)", in: "sql")
    _ = try databases.run(
      "INSERT INTO products SELECT n, 0 FROM generate_series(1, \(Self.productCount)) n", in: "sql")
    return databases
  }

  /// The application writes to both. It may crash in between, or race with another client so that
  /// the first to write to sql is the last to write to kv.
  func runDualWrites(seed: UInt64) throws(EngineError) -> Outcome {
    var random = SeededRandom(seed: seed)
    let databases = try prepared(seed)
    var outcome = Outcome()
    func store(_ price: Int, _ id: Int) throws(EngineError) {
      _ = try databases.run("UPDATE products SET price = \(price) WHERE id = \(id)", in: "sql")
    }
    func writeToCache(_ price: Int, _ id: Int) throws(EngineError) {
      _ = try databases.run("HSET products:\(id) price \(price)", in: "kv")
    }
    for id in 1...Self.productCount {
      switch random.below(100) {
      case ..<settings[crashes]:
        try store(id, id)
        outcome.faultCount += 1
      case ..<(settings[crashes] + settings[races]):
        try store(id, id)
        try store(id + 1, id)
        try writeToCache(id + 1, id)
        try writeToCache(id, id)
        outcome.faultCount += 1
      default:
        try store(id, id)
        try writeToCache(id, id)
      }
    }
    outcome.differentCount = try databases.stalePriceCount()
    return outcome
  }

  /// The application writes only to sql, and a flow updates kv. The power fails now and then.
  func runChangeCapture(seed: UInt64) throws(EngineError) -> Outcome {
    var random = SeededRandom(seed: seed)
    let databases = try prepared(seed)
    var outcome = Outcome()
    var id = 1
    while id <= Self.productCount {
      databases.statementsUntilCrash = 20 + random.below(300)
      do throws(EngineError) {
        var flow = try ChangeFlow(from: "sql", "products", to: ["kv"], among: databases.families)
        try flow.begin(databases)
        while id <= Self.productCount {
          _ = try databases.run("UPDATE products SET price = \(id) WHERE id = \(id)", in: "sql")
          id += 1
          flow.advance(databases)
        }
        if databases.statementsUntilCrash == 0 { throw MemoryDatabases.powerFailure }
      } catch {
        guard error == MemoryDatabases.powerFailure else { throw error }
        outcome.faultCount += 1
      }
      if databases.statementsUntilCrash == 0 { try databases.restart() }
    }
    databases.statementsUntilCrash = nil
    var flow = try ChangeFlow(from: "sql", "products", to: ["kv"], among: databases.families)
    try flow.begin(databases)
    flow.advance(databases)
    outcome.differentCount = try databases.stalePriceCount()
    let rows = try databases.rows("consume products partition=0 from=beginning", in: "stream")
    // A product never gets the same price twice, so equal rows are duplicate deliveries.
    let published = rows.map { (try? JSON(parsing: $0[4] ?? ""))?["row"]?.serialized() ?? "" }
    outcome.repeatedCount = published.count - Set(published).count
    return outcome
  }

  func report() -> DemonstrationReport {
    do throws(EngineError) { return try measured() } catch { return .failed(error) }
  }

  private func measured() throws(EngineError) -> DemonstrationReport {
    var (twice, flow) = (Outcome(), Outcome())
    for round in 0..<UInt64(settings.count(20, quick: 3)) {
      let written = try runDualWrites(seed: settings.seed &+ round)
      twice.differentCount += written.differentCount
      twice.faultCount += written.faultCount
      let followed = try runChangeCapture(seed: settings.seed &+ round)
      flow.differentCount += followed.differentCount
      flow.faultCount += followed.faultCount
      flow.repeatedCount += followed.repeatedCount
    }
    let rows: [[FigureText]] = [
      ["dual writes", "\(twice.faultCount)", .problems(twice.differentCount), "-"],
      ["CDC", "\(flow.faultCount)", .problems(flow.differentCount), "\(flow.repeatedCount)"],
    ]
    let faultPercent = settings[crashes] + settings[races]
    return DemonstrationReport(
      "Prices change in sql, and kv must receive them. Dual writes suffer crashes and races, and "
        + "CDC, which writes only to sql, suffers power failures.",
      figures: [.results(["method", "faults", "keys that differ", "delivered twice"], rows)],
      verdicts: [
        Verdict(
          "dual writes: sql and kv agree", holds: twice.differentCount == 0,
          expected: faultPercent == 0
        ).only(if: faultPercent == 0 || faultPercent >= 10),
        Verdict("CDC: sql and kv agree", holds: flow.differentCount == 0),
      ],
      conclusion: "dual writes left \(counted(twice.differentCount, "key")) permanently wrong; "
        + "CDC left \(flow.differentCount), and delivered "
        + "\(counted(flow.repeatedCount, "change")) twice")
  }
}
