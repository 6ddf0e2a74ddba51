import EngineAPI

extension Demonstration {
  static let ringDemonstration = Demonstration(
    name: "ring", summary: "a fifth node: how many keys move, and who has how many"
  ) { RingExperiment($0).report() }
}

/// Keys spread over four nodes, and then over five.
private struct RingExperiment {
  private struct Move {
    var name: String
    var movedShare: Double
    /// Moved from one of the old nodes to another old one: for nothing.
    var uselessShare: Double
  }

  private static let nodeCount = 4

  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  private func move(_ name: String, keyCount: Int, _ place: (UInt64, _ nodeCount: Int) -> Int)
    -> Move
  {
    var (movedCount, uselessCount) = (0, 0)
    for key in 0..<keyCount {
      let position = HashRing.position(ofKey: key)
      let (old, new) = (place(position, Self.nodeCount), place(position, Self.nodeCount + 1))
      guard old != new else { continue }
      movedCount += 1
      if new != Self.nodeCount { uselessCount += 1 }
    }
    return Move(
      name: name, movedShare: Double(movedCount) / Double(keyCount),
      uselessShare: Double(uselessCount) / Double(keyCount))
  }

  /// How unlike the shares of ten nodes are: their deviation in parts of their mean.
  private func unevenness(tokenCount: Int, count: Int) -> Double {
    var random = settings.random(for: "tokens")
    let squares = (0..<count).map { _ -> Double in
      let ring = HashRing(nodes: 0..<10, tokenCountPerNode: tokenCount, seed: random.next())
      let shares = ring.shares
      return (0..<10).map { node in
        let share = (shares[node] ?? 0) * 10 - 1
        return share * share
      }.mean
    }
    return squares.mean.squareRoot()
  }

  func report() -> DemonstrationReport {
    let keyCount = settings.count(50_000, quick: 5000)
    var random = settings.random(for: "rings")
    let small = HashRing(nodes: 0..<Self.nodeCount, tokenCountPerNode: 128, seed: random.next())
    let large = small.adding(Self.nodeCount)
    let moves = [
      move("key modulo nodes", keyCount: keyCount) { Int($0 % UInt64($1)) },
      move("ring, 128 places a node", keyCount: keyCount) { position, count in
        (count == Self.nodeCount ? small : large).owner(at: position)
      },
      move("jump hash", keyCount: keyCount) { KeyPlacement.jump($0, nodeCount: $1) },
      move("rendezvous", keyCount: keyCount) { KeyPlacement.rendezvous($0, nodeCount: $1) },
    ]
    let ringCount = settings.count(400, quick: 60)
    let uneven = [1, 16, 128].map {
      (count: $0, value: unevenness(tokenCount: $0, count: ringCount))
    }
    let fair = 1 / Double(Self.nodeCount + 1)
    let slack = settings.isQuick ? 3.0 : 1.0
    return DemonstrationReport(
      "\(keyCount) keys on four nodes, and a fifth comes.",
      figures: [
        .bars(
          moves.map { Bar($0.name, fraction: $0.movedShare, text: "\($0.movedShare.percent) move") }
        )
      ],
      verdicts: moves.enumerated().map { place, move in
        Verdict(
          "\(move.name): moved", move.movedShare, expected: place == 0 ? 1 - fair : fair,
          // The share of a ring's new node is drawn, too.
          within: (place == 1 ? 0.05 : 0.01) * slack, decimals: 3)
      } + [
        Verdict(
          "modulo: keys move to the new node only", holds: moves[0].uselessShare == 0,
          expected: false),
        Verdict(
          "all others: keys move to the new node only",
          holds: moves.dropFirst().allSatisfy { $0.uselessShare == 0 }),
      ]
        + uneven.map { tokens in
          // The deviation of shares that N·V places drawn at random cut.
          let expected = (9 / Double(10 * tokens.count + 1)).squareRoot()
          return Verdict(
            "unevenness, \(tokens.count) places a node", tokens.value, expected: expected,
            within: expected * 0.06 * slack, decimals: 3)
        },
      conclusion: "with modulo \(moves[0].movedShare.percent) of the keys move when a fifth node "
        + "comes, on a ring \(moves[1].movedShare.percent): those that the new node gets")
  }
}
