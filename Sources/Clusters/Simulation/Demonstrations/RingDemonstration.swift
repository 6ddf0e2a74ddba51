import EngineAPI

private let nodes = Demonstration.Parameter.count(
  "nodes", 4, in: 2...16, "cluster size before a node joins")
private let tokens = Demonstration.Parameter.count(
  "tokens", 128, in: 1...256, "tokens (virtual nodes) per node")

extension Demonstration {
  static let ringDemonstration = Demonstration(
    name: "ring", summary: "consistent hashing: how many keys move when a node joins",
    source: .model, parameters: [nodes, tokens]
  ) { RingExperiment($0).report() }
}

/// Places keys by four rules, before and after a node joins.
private struct RingExperiment {
  private struct Move {
    var name: String
    var movedShare: Double
    /// The fraction of keys that moved between two old nodes, which is unnecessary.
    var uselessShare: Double
  }

  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  private func move(_ name: String, keyCount: Int, _ owner: (UInt64, _ nodeCount: Int) -> Int)
    -> Move
  {
    var (movedCount, uselessCount) = (0, 0)
    for key in 0..<keyCount {
      let hash = StableHash.hash(UInt64(key))
      let (old, new) = (owner(hash, settings[nodes]), owner(hash, settings[nodes] + 1))
      guard old != new else { continue }
      movedCount += 1
      if new != settings[nodes] { uselessCount += 1 }
    }
    return Move(
      name: name, movedShare: Double(movedCount) / Double(keyCount),
      uselessShare: Double(uselessCount) / Double(keyCount))
  }

  /// The coefficient of variation of ten nodes' shares.
  private func shareVariation(tokenCount: Int, count: Int) -> Double {
    var random = settings.random(for: "tokens")
    let squares = (0..<count).map { _ -> Double in
      let ring = TokenRing(nodeCount: 10, randomTokensPerNode: tokenCount, seed: random.next())
      var shares = [Double](repeating: 0, count: 10)
      for (index, entry) in ring.entries.enumerated() {
        shares[entry.node] += Double(ring.width(at: index)) / 0x1p64
      }
      return shares.map { $0 * 10 - 1 }.map { $0 * $0 }.mean
    }
    return squares.mean.squareRoot()
  }

  /// Compares the imbalance with that of the arcs between uniformly random tokens.
  private func imbalanceVerdict(tokenCount: Int) -> Verdict {
    let expected = (9 / Double(10 * tokenCount + 1)).squareRoot()
    return Verdict(
      "imbalance of 10 nodes, \(counted(tokenCount, "token")) each",
      shareVariation(tokenCount: tokenCount, count: settings.count(400, quick: 60)),
      expected: expected,
      within: expected * (settings.isQuick ? 0.18 : 0.07), decimals: 3)
  }

  func report() -> DemonstrationReport {
    let keyCount = settings.count(50_000, quick: 5000)
    var random = settings.random(for: "rings")
    let large = TokenRing(
      nodeCount: settings[nodes] + 1, randomTokensPerNode: settings[tokens], seed: random.next())
    let small = large.removing(settings[nodes])
    let moves = [
      move("hash modulo nodes", keyCount: keyCount) { Int($0 % UInt64($1)) },
      move("token ring", keyCount: keyCount) { hash, count in
        let ring = count == settings[nodes] ? small : large
        return ring.entries[ring.index(of: TokenRing.token(ofHash: hash))].node
      },
      move("jump hash", keyCount: keyCount) { KeyPlacement.jump($0, nodeCount: $1) },
      move("rendezvous hashing", keyCount: keyCount) { KeyPlacement.rendezvous($0, nodeCount: $1) },
    ]
    let fair = 1 / Double(settings[nodes] + 1)
    let keyError = 2 / Double(keyCount).squareRoot()
    // The share of a ring's new node depends on its random tokens. With few, it can be anything.
    let tokenError = 4 * fair / Double(settings[tokens]).squareRoot()
    let moved = moves.enumerated().map { index, move in
      Verdict(
        "\(move.name): share moved", move.movedShare, expected: index == 0 ? 1 - fair : fair,
        within: keyError + (index == 1 ? tokenError : 0), decimals: 3
      ).only(if: index != 1 || settings[tokens] >= 32)
    }
    let minimal: [Verdict?] = [
      Verdict(
        "modulo: keys move only to the new node", holds: moves[0].uselessShare == 0, expected: false
      ),
      Verdict(
        "others: keys move only to the new node",
        holds: moves.dropFirst().allSatisfy { $0.uselessShare == 0 }),
    ]
    let imbalance: [Verdict?] = Set([1, 16, settings[tokens]]).sorted().map(imbalanceVerdict)
    let bars = moves.map { move in
      Bar(
        move.name, fraction: move.movedShare, text: "\(move.movedShare.percent) move",
        role: move.uselessShare == 0 ? .good : .bad)
    }
    return DemonstrationReport(
      "\(keyCount) keys are placed on \(settings[nodes]) nodes, and one more node joins. Imbalance "
        + "is the standard deviation of the nodes' shares, divided by their mean.",
      figures: [.bars(bars)], verdicts: moved + minimal + imbalance,
      conclusion:
        "when a node joins, hash modulo nodes moves \(moves[0].movedShare.percent) of the "
        + "keys; a token ring moves only the \(moves[1].movedShare.percent) that the new node gets")
  }
}

/// Alternatives to the token ring for mapping keys to nodes.
enum KeyPlacement {
  /// Jump consistent hash: needs no table and balances evenly, but nodes can be added or removed
  /// only at the end.
  ///
  /// **Source:** J. Lamping, E. Veach, "A Fast, Minimal Memory, Consistent Hash Algorithm", 2014.
  static func jump(_ key: UInt64, nodeCount: Int) -> Int {
    var key = key
    var (node, next) = (-1, 0)
    while next < nodeCount {
      node = next
      key = key &* 2_862_933_555_777_941_757 &+ 1
      next = Int(Double(node + 1) * (Double(1 << 31) / Double((key >> 33) + 1)))
    }
    return node
  }

  /// Rendezvous (highest random weight) hashing: the key goes to the node with the highest hash of
  /// key and node.
  ///
  /// **Source:** D. G. Thaler, C. V. Ravishankar, 1998.
  static func rendezvous(_ key: UInt64, nodeCount: Int) -> Int {
    var best = (weight: UInt64(0), node: 0)
    for node in 0..<nodeCount {
      let weight = StableHash.hash(key, seed: UInt64(node) &+ 1)
      if weight > best.weight { best = (weight, node) }
    }
    return best.node
  }
}
