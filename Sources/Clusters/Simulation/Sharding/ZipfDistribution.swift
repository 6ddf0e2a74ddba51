import EngineAPI

/// A Zipf distribution: the n-th number is drawn `1/n` times as often as the first. Word
/// frequencies, city sizes and popularity follow this law.
struct ZipfDistribution: Sendable {
  /// The cumulative probability of each number.
  private let sums: [Double]

  init(count: Int) {
    var (sums, sum) = ([Double](), 0.0)
    for rank in 1...count {
      sum += 1 / Double(rank)
      sums.append(sum)
    }
    self.sums = sums.map { $0 / sum }
  }

  /// - Returns: a zero-based rank.
  /// - Complexity: O(log count).
  func draw(_ random: inout SeededRandom) -> Int {
    let point = random.unit()
    return sums.dropLast().partitionPoint { $0 < point }
  }
}
