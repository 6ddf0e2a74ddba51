import EngineAPI

/// A rumour among nodes that talk in rounds: who knows it tells some others, drawn at random.
///
/// **Source:** A. Demers et al., "Epidemic Algorithms for Replicated Database Maintenance", 1987.
struct Rumor: Sendable {
  enum Style: Sendable {
    /// Who knows tells others.
    case push
    /// Who asks hears, too.
    case pushPull
  }

  private var knows: [Bool]
  private(set) var knowingCount = 1
  private(set) var roundCount = 0
  /// Of a thousand messages so many are lost.
  var lostPerThousand = 0
  let style: Style
  /// How many others each one tells in a round.
  let fanout: Int

  init(nodeCount: Int, fanout: Int, style: Style = .push) {
    knows = [Bool](repeating: false, count: nodeCount)
    knows[0] = true
    (self.fanout, self.style) = (fanout, style)
  }

  var isKnownToAll: Bool { knowingCount == knows.count }

  /// Everybody talks once, with what it knew when the round began.
  mutating func round(_ random: inout SeededRandom) {
    let before = knows
    roundCount += 1
    for node in before.indices where style == .pushPull || before[node] {
      for _ in 0..<fanout {
        var other = random.below(before.count - 1)
        if other >= node { other += 1 }
        if lostPerThousand > 0, random.below(1000) < lostPerThousand { continue }
        if before[node] { tell(other) } else if before[other] { tell(node) }
      }
    }
  }

  private mutating func tell(_ node: Int) {
    guard !knows[node] else { return }
    knows[node] = true
    knowingCount += 1
  }

  /// In how many rounds everybody knows.
  static func roundCount(_ rumour: Rumor, _ random: inout SeededRandom) -> Int {
    var rumour = rumour
    while !rumour.isKnownToAll { rumour.round(&random) }
    return rumour.roundCount
  }
}
