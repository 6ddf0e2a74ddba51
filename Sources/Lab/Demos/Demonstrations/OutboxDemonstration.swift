import ChangeCapture
import EngineAPI
import Simulation

extension Demonstration {
  static let outboxDemonstration = Demonstration(
    name: "outbox", summary: "two databases hear of a change: both written, or one by the other",
    family: "sql"
  ) { OutboxExperiment($0).report() }
}

/// Prices change in sql, and kv is to have them, too.
struct OutboxExperiment {
  /// What became of the changes.
  struct Outcome {
    /// Keys that differ in the end.
    var differentCount = 0
    /// How often something came between the two writes.
    var mishapCount = 0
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

  /// The program writes to both. One in ten times it dies in between, and one in ten times another
  /// one changes the same price: the first to write to sql is the last to write to kv.
  func writeTwice(seed: UInt64) throws(EngineError) -> Outcome {
    var random = SeededRandom(seed: seed)
    let databases = try prepared(seed)
    var outcome = Outcome()
    func store(_ price: Int, _ id: Int) throws(EngineError) {
      _ = try databases.run("UPDATE products SET price = \(price) WHERE id = \(id)", in: "sql")
    }
    func tell(_ price: Int, _ id: Int) throws(EngineError) {
      _ = try databases.run("HSET products:\(id) price \(price)", in: "kv")
    }
    for id in 1...Self.productCount {
      switch random.below(10) {
      case 0:
        try store(id, id)
        outcome.mishapCount += 1
      case 1:
        try store(id, id)
        try store(id + 1, id)
        try tell(id + 1, id)
        try tell(id, id)
        outcome.mishapCount += 1
      default:
        try store(id, id)
        try tell(id, id)
      }
    }
    outcome.differentCount = try databases.stalePriceCount()
    return outcome
  }

  /// The program writes to sql alone, and a flow tells kv. The power fails now and then.
  func follow(seed: UInt64) throws(EngineError) -> Outcome {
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
        outcome.mishapCount += 1
      }
      if databases.statementsUntilCrash == 0 { try databases.restart() }
    }
    databases.statementsUntilCrash = nil
    var flow = try ChangeFlow(from: "sql", "products", to: ["kv"], among: databases.families)
    try flow.begin(databases)
    flow.advance(databases)
    outcome.differentCount = try databases.stalePriceCount()
    let rows = try databases.rows("consume products partition=0 from=beginning", in: "stream")
    // No product has the same price twice.
    let told = rows.map { (try? JSON(parsing: $0[4] ?? ""))?["row"]?.serialized() ?? "" }
    outcome.repeatedCount = told.count - Set(told).count
    return outcome
  }

  func report() -> DemonstrationReport {
    do throws(EngineError) { return try measured() } catch { return .failed(error) }
  }

  private func measured() throws(EngineError) -> DemonstrationReport {
    var (twice, flow) = (Outcome(), Outcome())
    for round in 0..<UInt64(settings.count(20, quick: 3)) {
      let written = try writeTwice(seed: settings.seed &+ round)
      twice.differentCount += written.differentCount
      twice.mishapCount += written.mishapCount
      let followed = try follow(seed: settings.seed &+ round)
      flow.differentCount += followed.differentCount
      flow.mishapCount += followed.mishapCount
      flow.repeatedCount += followed.repeatedCount
    }
    let names = ["mishaps", "keys that differ", "told twice"]
    return DemonstrationReport(
      "Prices change in sql, and kv has to know them. Programs die and overtake each other, and "
        + "the power fails.",
      figures: [
        .table(
          FigureTable(
            [.init("")] + names.map { .init($0, alignsRight: true) },
            rows: [
              .init(["both are written", "\(twice.mishapCount)", "\(twice.differentCount)", "-"]),
              .init([
                "sql alone, and a flow", "\(flow.mishapCount)", "\(flow.differentCount)",
                "\(flow.repeatedCount)",
              ]),
            ]))
      ],
      verdicts: [
        Verdict(
          "both written: keys that differ, one a mishap", twice.differentCount,
          expected: twice.mishapCount),
        Verdict(
          "both written: they agree in the end", holds: twice.differentCount == 0, expected: false),
        Verdict("by a flow: keys that differ", flow.differentCount, expected: 0),
      ],
      conclusion:
        "\(counted(twice.differentCount, "key differs", "keys differ")) for good where both "
        + "are written; where "
        + "it flows none does, and "
        + "\(counted(flow.repeatedCount, "change was", "changes were")) told twice")
  }
}
