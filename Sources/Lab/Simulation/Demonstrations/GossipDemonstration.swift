import EngineAPI

extension Demonstration {
  static let gossipDemonstration = Demonstration(
    name: "gossip", summary: "a rumour among a thousand nodes: how soon all know"
  ) { GossipExperiment($0).report() }
}

private struct GossipExperiment {
  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  private func meanRounds(_ rumour: Rumor, _ name: String, count: Int) -> Double {
    var random = settings.random(for: name)
    return (0..<count).map { _ in Double(Rumor.roundCount(rumour, &random)) }.mean
  }

  func report() -> DemonstrationReport {
    let nodeCount = 1000
    let count = settings.count(400, quick: 12)
    let tolerance = settings.isQuick ? 1.2 : 0.2
    let one = meanRounds(Rumor(nodeCount: nodeCount, fanout: 1), "one", count: count)
    let three = meanRounds(Rumor(nodeCount: nodeCount, fanout: 3), "three", count: count)
    let both = meanRounds(
      Rumor(nodeCount: nodeCount, fanout: 1, style: .pushPull), "both", count: count)
    var lossy = Rumor(nodeCount: 30, fanout: 3)
    lossy.lostPerThousand = 250
    let (few, fewLossy) = (
      meanRounds(Rumor(nodeCount: 30, fanout: 3), "few", count: count * 10),
      meanRounds(lossy, "lossy", count: count * 10)
    )
    return DemonstrationReport(
      "One of a thousand nodes knows something. In each round whoever knows it tells three others.",
      figures: [.bars(curve(nodeCount))],
      verdicts: [
        Verdict(
          "rounds until all know, 1 told", one, expected: 18.1, within: tolerance, decimals: 1),
        Verdict("the same, 3 told", three, expected: 8.15, within: tolerance),
        Verdict("the same, 1 asked and told", both, expected: 9.15, within: tolerance),
        Verdict("30 nodes, 3 told", few, expected: 4.34, within: tolerance / 2),
        Verdict("the same, a quarter of it lost", fewLossy, expected: 5.1, within: tolerance),
      ],
      conclusion: "a thousand nodes know in \(Int(three.rounded())) rounds what one knew; among "
        + "thirty, losing a quarter of the messages costs "
        + "\(Math.format(fewLossy - few, decimals: 1)) rounds more")
  }

  private func curve(_ nodeCount: Int) -> [Bar] {
    var rumour = Rumor(nodeCount: nodeCount, fanout: 3)
    var random = settings.random(for: "curve")
    var bars: [Bar] = []
    while !rumour.isKnownToAll {
      rumour.round(&random)
      bars.append(
        Bar(
          "round \(rumour.roundCount)",
          fraction: Double(rumour.knowingCount) / Double(nodeCount),
          text: "\(rumour.knowingCount) know"))
    }
    return bars
  }
}
