import ChangeCapture
import EngineAPI
import Simulation

extension Demonstration {
  static let captureDemonstration = Demonstration(
    name: "capture", summary: "change data capture (CDC): triggers versus reading the WAL",
    family: "sql", source: .engine
  ) { CaptureExperiment($0).report() }
}

/// Runs the same updates without capture, with a trigger, and with log-based capture.
private struct CaptureExperiment {
  private static let productCount = 50

  private struct Outcome {
    /// WAL bytes per change that the writer generates, and that relaying the change generates.
    var writtenBytes = 0.0
    var relayedBytes = 0.0
    /// Disk bytes per pending change that a checkpoint cannot reclaim.
    var retainedBytes = 0.0
    /// The changes of two concurrent transactions, in the order in which they were captured.
    var order: [String] = []
    /// The number of products whose price in kv differs from sql at the end.
    var differentCount = 0
  }

  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  private func walPosition(_ databases: MemoryDatabases) throws(EngineError) -> Double {
    let rows = try databases.rows("SELECT loupe_wal_lsn() - '0/0'", in: "sql")
    return Double((rows.first?.first ?? nil) ?? "") ?? 0
  }

  private func change(_ count: Int, _ databases: MemoryDatabases) throws(EngineError) -> Double {
    let before = try walPosition(databases)
    for number in 0..<count {
      _ = try databases.run(
        "UPDATE products SET price = price + 1 WHERE id = \(number % Self.productCount)", in: "sql")
    }
    return (try walPosition(databases) - before) / Double(count)
  }

  private func play(_ capture: ChangeFlow.Capture?) throws(EngineError) -> Outcome {
    let count = settings.count(1000, quick: 100)
    let databases = MemoryDatabases(families: settings.families, seed: settings.seed)
    _ = try databases.run(
      "CREATE TABLE products (id int PRIMARY KEY, name text, price int)", in: "sql")
    _ = try databases.run(
      "INSERT INTO products SELECT n, 'product ' || n, 0 FROM generate_series(0, "
        + "\(Self.productCount - 1)) n", in: "sql")
    var outcome = Outcome()
    guard let capture else {
      outcome.writtenBytes = try change(count, databases)
      _ = try databases.run("CHECKPOINT", in: "sql")
      return outcome
    }
    var flow = try ChangeFlow(
      from: "sql", "products", to: ["kv"], by: capture, among: databases.families)
    try flow.begin(databases)
    flow.advance(databases)
    outcome.writtenBytes = try change(count, databases)
    let before = try walPosition(databases)
    flow.advance(databases)
    outcome.relayedBytes = (try walPosition(databases) - before) / Double(count)
    outcome.order = try order(&flow, databases)
    _ = try databases.run("CHECKPOINT", in: "sql")
    let idleSizeBytes = try databases.sizeBytes(of: "sql")
    _ = try change(count, databases)
    _ = try databases.run("CHECKPOINT", in: "sql")
    outcome.retainedBytes =
      Double(try databases.sizeBytes(of: "sql") - idleSizeBytes) / Double(count)
    try databases.restart()
    flow.advance(databases)
    outcome.differentCount = try databases.stalePriceCount()
    return outcome
  }

  /// The capture order of two transactions, of which Ada's writes first and Ben's commits first.
  private func order(_ flow: inout ChangeFlow, _ databases: MemoryDatabases) throws(EngineError)
    -> [String]
  {
    for (client, statement) in [
      ("Ada", "BEGIN"), ("Ada", "UPDATE products SET name = 'by Ada' WHERE id = 1"),
      ("Ben", "UPDATE products SET name = 'by Ben' WHERE id = 2"), ("Ada", "COMMIT"),
    ] { _ = try databases.run(.text(statement), in: "sql", as: client) }
    flow.advance(databases)
    let rows = try databases.rows("consume products partition=0 from=beginning", in: "stream")
    return rows.suffix(2).map { row in
      (try? JSON(parsing: row[4] ?? ""))?["row"]?["name"]?.stringValue ?? ""
    }
  }

  func report() -> DemonstrationReport {
    do throws(EngineError) { return try measured() } catch { return .failed(error) }
  }

  private func measured() throws(EngineError) -> DemonstrationReport {
    let (none, trigger, log) = (try play(nil), try play(.trigger), try play(.log))
    func bytes(_ value: Double) -> String { "\(Int(value.rounded()))" }
    let rows = [("no capture", none), ("trigger", trigger), ("WAL", log)].map {
      name, found in
      FigureTable.Row(
        [name, bytes(found.writtenBytes)]
          + (found.order.isEmpty
            ? ["-", "-"] : [bytes(found.relayedBytes), bytes(found.retainedBytes)]))
    }
    let titles = ["WAL of the writer", "WAL of the relay", "backlog on disk"]
    let commits = ["by Ben", "by Ada"]
    return DemonstrationReport(
      "Prices change in sql, and a relay sends the changes to kv. The table shows bytes per "
        + "change. The backlog is what a checkpoint must keep while the relay is stopped.",
      figures: [
        .table(
          FigureTable([.init("")] + titles.map { .init($0, alignsRight: true) }, rows: rows))
      ],
      verdicts: [
        Verdict("WAL: changes arrive in commit order", holds: log.order == commits),
        Verdict(
          "trigger: changes arrive in commit order", holds: trigger.order == commits,
          expected: false),
        Verdict(
          "stale prices after a checkpoint and crash",
          trigger.differentCount + log.differentCount, expected: 0),
      ],
      conclusion: "a trigger makes each update write \(factor(trigger, none)) times as much WAL, "
        + "and log-based capture \(factor(log, none)) times; but the WAL is then kept until the "
        + "relay has read it")
  }

  private func factor(_ found: Outcome, _ none: Outcome) -> String {
    Math.format(found.writtenBytes / max(1, none.writtenBytes), decimals: 1)
  }
}

extension MemoryDatabases {
  /// The number of products whose price in kv differs from the price in sql.
  func stalePriceCount() throws(EngineError) -> Int {
    var count = 0
    for row in try rows("SELECT id, price FROM products", in: "sql") {
      let reply = try run("HGET products:\(row[0] ?? "") price", in: "kv")
      if case .reply(.bulk(let price)) = reply, String(decoding: price, as: UTF8.self) == row[1] {
        continue
      }
      count += 1
    }
    return count
  }
}
