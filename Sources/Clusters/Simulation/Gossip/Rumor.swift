import EngineAPI

/// Rumor spreading in synchronous rounds: each informed node passes the rumor to random peers.
///
/// **Source:** A. Demers et al., "Epidemic Algorithms for Replicated Database Maintenance", 1987.
struct Rumor: Sendable {
  enum Style: Sendable {
    /// Informed nodes send the rumor to their peers.
    case push
    /// Uninformed nodes also pull the rumor from their peers.
    case pushPull
  }

  private var isInformed: [Bool]
  private(set) var informedCount = 1
  private(set) var roundCount = 0
  /// The message loss rate, per thousand messages.
  var lostPerThousand = 0
  let style: Style
  /// The number of peers that each node contacts per round.
  let fanout: Int

  init(nodeCount: Int, fanout: Int, style: Style = .push) {
    isInformed = [Bool](repeating: false, count: nodeCount)
    isInformed[0] = true
    (self.fanout, self.style) = (fanout, style)
  }

  var isKnownToAll: Bool { informedCount == isInformed.count }

  /// Runs one round, in which every node acts on its state at the start of the round.
  mutating func round(_ random: inout SeededRandom) {
    let before = isInformed
    roundCount += 1
    for node in before.indices where style == .pushPull || before[node] {
      for _ in 0..<fanout {
        var other = random.below(before.count - 1)
        if other >= node { other += 1 }
        if lostPerThousand > 0, random.below(1000) < lostPerThousand { continue }
        if before[node] { inform(other) } else if before[other] { inform(node) }
      }
    }
  }

  private mutating func inform(_ node: Int) {
    guard !isInformed[node] else { return }
    isInformed[node] = true
    informedCount += 1
  }

  /// The number of rounds until all nodes are informed.
  static func roundCount(_ rumor: Rumor, _ random: inout SeededRandom) -> Int {
    var rumor = rumor
    while !rumor.isKnownToAll { rumor.round(&random) }
    return rumor.roundCount
  }
}
