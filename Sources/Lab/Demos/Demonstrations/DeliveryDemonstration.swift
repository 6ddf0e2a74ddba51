import ChangeCapture
import EngineAPI
import Simulation

extension Demonstration {
  static let deliveryDemonstration = Demonstration(
    name: "delivery", summary: "at most once, at least once, and once in effect", family: "kv"
  ) { DeliveryExperiment($0).report() }
}

/// Payments are sent over a network that loses one message in ten, and one answer in five.
private struct DeliveryExperiment {
  private static let (lossShare, answerLossShare) = (0.1, 0.2)

  private struct Outcome {
    var sendCount = 0
    /// How often a payment arrived.
    var deliveryCount = 0
    /// What the account has in the end, where each payment is of 1.
    var balance = 0
  }

  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  /// - Parameters:
  ///   - isRepeated: sends until an answer comes.
  ///   - hasNumbers: the receiver remembers which payments it has had.
  private func play(_ count: Int, isRepeated: Bool, hasNumbers: Bool) throws(EngineError)
    -> Outcome
  {
    var random = settings.random(for: "network")
    let databases = MemoryDatabases(families: settings.families, seed: settings.seed)
    var outcome = Outcome()
    for payment in 0..<count {
      var isAnswered = false
      repeat {
        outcome.sendCount += 1
        if random.chance(1, in: 10) { continue }
        outcome.deliveryCount += 1
        var isNew = true
        if hasNumbers {
          let answer = try databases.run("SET payment:\(payment) 1 NX", in: "kv")
          if case .reply(.null) = answer { isNew = false }
        }
        if isNew { _ = try databases.run("INCR balance", in: "kv") }
        isAnswered = !random.chance(1, in: 5)
      } while isRepeated && !isAnswered
    }
    if case .reply(.bulk(let digits)) = try databases.run("GET balance", in: "kv") {
      outcome.balance = Int(String(decoding: digits, as: UTF8.self)) ?? 0
    }
    return outcome
  }

  func report() -> DemonstrationReport {
    do throws(EngineError) { return try measured() } catch { return .failed(error) }
  }

  private func measured() throws(EngineError) -> DemonstrationReport {
    let count = settings.count(20_000, quick: 3000)
    let once = try play(count, isRepeated: false, hasNumbers: false)
    let repeated = try play(count, isRepeated: true, hasNumbers: false)
    let numbered = try play(count, isRepeated: true, hasNumbers: true)
    let rows = zip(
      ["sent once", "sent until answered", "the same, with numbers"], [once, repeated, numbered]
    ).map { name, found in
      FigureTable.Row([
        name, "\(found.sendCount)", "\(found.deliveryCount)", "\(found.balance)",
        "\(found.balance - count)",
      ])
    }
    let (loss, answerLoss) = (Self.lossShare, Self.answerLossShare)
    let total = Double(count)
    let tolerance = settings.isQuick ? 0.04 : 0.015
    let names = ["messages", "arrived", "in the account", "wrong by"]
    return DemonstrationReport(
      "\(count) payments of 1 each. One message in ten is lost, and one answer in five.",
      figures: [
        .table(
          FigureTable([.init("")] + names.map { .init($0, alignsRight: true) }, rows: rows))
      ],
      verdicts: [
        Verdict(
          "sent once: share that is lost", 1 - Double(once.balance) / total, expected: loss,
          within: tolerance, decimals: 3),
        Verdict(
          "until answered: arrivals a payment, 1/(1-0.2)", Double(repeated.deliveryCount) / total,
          expected: 1 / (1 - answerLoss), within: tolerance, decimals: 3),
        Verdict(
          "until answered: messages a payment, 1/(0.9·0.8)", Double(repeated.sendCount) / total,
          expected: 1 / ((1 - loss) * (1 - answerLoss)), within: tolerance, decimals: 3),
        Verdict("with numbers: payments in the account", numbered.balance, expected: count),
      ],
      conclusion: "who sends once loses \(count - once.balance) payments, who repeats books "
        + "\(repeated.balance - count) twice; numbers that the receiver remembers mend it")
  }
}
