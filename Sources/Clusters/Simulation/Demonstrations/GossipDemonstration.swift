import EngineAPI

private let nodes = Demonstration.Parameter.count("nodes", 1000, in: 10...5000, "cluster size")
private let fanout = Demonstration.Parameter.count(
  "fanout", 3, in: 1...10, "peers that a node contacts in each round")
private let loss = Demonstration.Parameter.percent(
  "loss", 25, in: 0...50, "messages dropped in the lossy run")

extension Demonstration {
  static let gossipDemonstration = Demonstration(
    name: "gossip", summary: "gossip: how many rounds an update needs to reach every node",
    source: .model, parameters: [nodes, fanout, loss]
  ) { GossipExperiment($0).report() }
}

/// Spreads an update in synchronous rounds, and compares their number with the asymptotic results.
private struct GossipExperiment {
  let settings: Demonstration.Settings
  private let runCount: Int

  init(_ settings: Demonstration.Settings) {
    self.settings = settings
    runCount = settings.count(400, quick: 12)
  }

  private func meanRounds(_ rumor: Rumor, _ name: String) -> Double {
    var random = settings.random(for: name)
    return (0..<runCount).map { _ in Double(Rumor.roundCount(rumor, &random)) }.mean
  }

  /// The informed nodes first multiply by 1 + f per round, and then the others shrink by e^f, where
  /// f is the number of a node's messages that arrive. The constant term is about one round.
  private func push(fanout: Int, lossPercent: Int = 0) -> (rounds: Double, verdict: Verdict) {
    var rumor = Rumor(nodeCount: settings[nodes], fanout: fanout)
    rumor.lostPerThousand = 10 * lossPercent
    let name = "push, fanout \(fanout)" + (lossPercent > 0 ? ", \(lossPercent) % loss" : "")
    let rounds = meanRounds(rumor, name)
    let (f, logN) = (Double(fanout * (100 - lossPercent)) / 100, Math.log(Double(settings[nodes])))
    let verdict = Verdict(
      "rounds: \(name)", rounds, expected: logN / Math.log(1 + f) + logN / f + 1,
      within: tolerance(f), decimals: 1)
    return (rounds, verdict)
  }

  /// The tolerance: the error of the approximation plus four standard errors of the mean.
  private func tolerance(_ f: Double) -> Double {
    0.7 + 4 * 1.3 / f / Double(runCount).squareRoot()
  }

  func report() -> DemonstrationReport {
    let chosen = push(fanout: settings[fanout])
    let lossy = push(fanout: settings[fanout], lossPercent: settings[loss])
    let both = meanRounds(Rumor(nodeCount: settings[nodes], fanout: 1, style: .pushPull), "both")
    let logN = Math.log(Double(settings[nodes]))
    return DemonstrationReport(
      "One of \(settings[nodes]) nodes has an update. In each round, every node that has it sends "
        + "it to \(counted(settings[fanout], "random peer")).",
      figures: [.bars(curve())],
      verdicts: [
        settings[fanout] > 1 ? push(fanout: 1).verdict : nil, chosen.verdict,
        lossy.verdict.only(if: settings[loss] > 0),
        Verdict(
          "rounds: push-pull, fanout 1", both,
          expected: logN / Math.log(3) + Math.log(logN) / Math.log(2), within: tolerance(2),
          decimals: 1),
      ],
      conclusion: "an update reaches \(settings[nodes]) nodes in "
        + "\(Math.format(chosen.rounds, decimals: 1)) rounds on average, and in "
        + "\(Math.format(lossy.rounds, decimals: 1)) with \(settings[loss]) % message loss")
  }

  private func curve() -> [Bar] {
    var rumor = Rumor(nodeCount: settings[nodes], fanout: settings[fanout])
    var random = settings.random(for: "curve")
    var bars: [Bar] = []
    while !rumor.isKnownToAll {
      rumor.round(&random)
      bars.append(
        Bar(
          "round \(rumor.roundCount)",
          fraction: Double(rumor.informedCount) / Double(settings[nodes]),
          text: counted(rumor.informedCount, "node"), role: rumor.isKnownToAll ? .good : .plain))
    }
    return bars
  }
}
