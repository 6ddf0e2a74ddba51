import EngineAPI

/// Draws numbers of which the first come far more often than the others: the n-th so often that its
/// share is `1/n` of that of the first. Words, cities and celebrities are spread so.
struct ZipfDistribution: Sendable {
  /// The shares of the first numbers, summed up.
  private let sums: [Double]

  init(count: Int) {
    var (sums, sum) = ([Double](), 0.0)
    for rank in 1...count {
      sum += 1 / Double(rank)
      sums.append(sum)
    }
    self.sums = sums.map { $0 / sum }
  }

  /// - Returns: a number from 0.
  /// - Complexity: O(log count).
  func draw(_ random: inout SeededRandom) -> Int {
    let point = random.unit()
    return sums.dropLast().partitionPoint { $0 < point }
  }
}
