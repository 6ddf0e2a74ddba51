import ChangeCapture
import EngineAPI
import Simulation

private let loss = Demonstration.Parameter.percent("loss", 10, in: 0...50, "requests that are lost")
private let ackLoss = Demonstration.Parameter.percent(
  "ack_loss", 20, in: 0...50, "acknowledgments that are lost")

extension Demonstration {
  static let deliveryDemonstration = Demonstration(
    name: "delivery", summary: "delivery guarantees: at most once, at least once and idempotency",
    family: "kv", source: .engine, parameters: [loss, ackLoss]
  ) { DeliveryExperiment($0).report() }
}

/// Sends payments to a receiver that keeps its ledger in kv. Random draws decide which requests and
/// acknowledgments are lost.
private struct DeliveryExperiment {
  private static let loggedCount = 8

  private enum Guarantee: String, CaseIterable {
    case atMostOnce = "at most once"
    case atLeastOnce = "at least once"
    case idempotent = "idempotency keys"
  }

  private struct Outcome {
    var log: StepLog
    var sendCount = 0
    /// The counts of lost and duplicated payments, both read from the ledger at the end.
    var lostCount = 0
    var duplicateCount = 0
  }

  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  private func play(_ guarantee: Guarantee, count: Int) throws(EngineError) -> Outcome {
    var random = settings.random(for: "network")
    let databases = MemoryDatabases(families: settings.families, seed: settings.seed)
    var outcome = Outcome(
      log: StepLog(
        guarantee.rawValue, headings: ["payment", "request", "acknowledgment", "balance"])
    )
    var balance = 0
    for payment in 1...count {
      var isAcknowledged = false
      repeat {
        outcome.sendCount += 1
        var request = FigureText("✗ lost", .bad)
        let hasArrived = random.below(100) >= settings[loss]
        if hasArrived {
          let isApplied = try receive(payment, guarantee, databases, &balance)
          request = isApplied ? FigureText("applied", .good) : FigureText("duplicate, skipped")
          isAcknowledged = random.below(100) >= settings[ackLoss]
        }
        guard payment <= Self.loggedCount else { continue }
        let response: FigureText =
          isAcknowledged ? "received" : hasArrived ? "\("✗ lost", .bad)" : ""
        outcome.log.add(
          "payment \(payment): \(request.plain)", ["\(payment)", request, response, "\(balance)"],
          isFault: !isAcknowledged)
      } while guarantee != .atMostOnce && !isAcknowledged
    }
    let appliedCount = try integer("SCARD applied", databases)
    (outcome.lostCount, outcome.duplicateCount) = (count - appliedCount, balance - appliedCount)
    return outcome
  }

  /// - Returns: whether the payment was added to the balance.
  private func receive(
    _ payment: Int, _ guarantee: Guarantee, _ databases: MemoryDatabases, _ balance: inout Int
  ) throws(EngineError) -> Bool {
    let isNew = try integer("SADD applied \(payment)", databases) == 1
    guard isNew || guarantee != .idempotent else { return false }
    balance = try integer("INCR balance", databases)
    return true
  }

  private func integer(_ statement: String, _ databases: MemoryDatabases) throws(EngineError) -> Int
  {
    guard case .reply(.integer(let value)) = try databases.run(statement, in: "kv") else {
      return 0
    }
    return Int(value)
  }

  func report() -> DemonstrationReport {
    do throws(EngineError) { return try measured() } catch { return .failed(error) }
  }

  private func measured() throws(EngineError) -> DemonstrationReport {
    let count = settings.count(20_000, quick: 2000)
    let (once, retried, keyed) = (
      try play(.atMostOnce, count: count), try play(.atLeastOnce, count: count),
      try play(.idempotent, count: count)
    )
    let rows = zip(Guarantee.allCases, [once, retried, keyed]).map { name, run -> [FigureText] in
      [
        "\(name.rawValue)", "\(run.sendCount)", .problems(run.lostCount),
        .problems(run.duplicateCount),
      ]
    }
    return DemonstrationReport(
      "A client sends \(count) payments to a ledger in kv. A random model of the network loses "
        + "\(settings[loss]) % of the requests and \(settings[ackLoss]) % of the acknowledgments.",
      figures: [.results(["delivery", "requests sent", "lost", "duplicates"], rows)],
      verdicts: [
        Verdict(
          "at most once: no lost payment", holds: once.lostCount == 0, expected: settings[loss] == 0
        ),
        Verdict(
          "at least once: no duplicate", holds: retried.duplicateCount == 0,
          expected: settings[ackLoss] == 0),
        Verdict(
          "idempotency keys: exactly once", holds: keyed.lostCount == 0 && keyed.duplicateCount == 0
        ),
      ],
      conclusion: "at-most-once delivery loses \(counted(once.lostCount, "payment")) and "
        + "at-least-once duplicates \(retried.duplicateCount); retries with idempotency keys lose "
        + "\(keyed.lostCount) and duplicate \(keyed.duplicateCount)",
      frames: [once, retried, keyed].flatMap(\.log.frames))
  }
}
