/// How many writes of each node a version has seen.
///
///     [2, 0] and [1, 1]: neither has seen the other, so they are concurrent
struct VersionVector: Equatable, Sendable {
  private(set) var counts: [Int] = []

  subscript(node: Int) -> Int { node < counts.count ? counts[node] : 0 }

  mutating func increment(_ node: Int) {
    while counts.count <= node { counts.append(0) }
    counts[node] += 1
  }

  /// Whether it has seen all that another has.
  func covers(_ other: VersionVector) -> Bool {
    other.counts.indices.allSatisfy { self[$0] >= other[$0] }
  }

  func merged(with other: VersionVector) -> VersionVector {
    var merged = VersionVector()
    merged.counts = (0..<max(counts.count, other.counts.count)).map { max(self[$0], other[$0]) }
    return merged
  }
}

extension VersionVector: CustomStringConvertible {
  /// `{n1:2, n2:1}`.
  var description: String {
    let parts = counts.enumerated().filter { $0.element > 0 }
    return "{" + parts.map { "n\($0.offset + 1):\($0.element)" }.joined(separator: ", ") + "}"
  }
}
