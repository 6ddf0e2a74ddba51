/// The number of writes from each node that a version includes: Dynamo's vector clock (§4.4).
///
///     [2, 0] and [1, 1] are concurrent, because neither descends from the other
struct VersionVector: Equatable, Sendable {
  private(set) var counts: [Int] = []

  subscript(node: Int) -> Int { node < counts.count ? counts[node] : 0 }

  mutating func increment(_ node: Int) {
    while counts.count <= node { counts.append(0) }
    counts[node] += 1
  }

  /// Whether this version includes every write of another.
  func descends(from other: VersionVector) -> Bool {
    other.counts.indices.allSatisfy { self[$0] >= other[$0] }
  }

  func merged(with other: VersionVector) -> VersionVector {
    var merged = VersionVector()
    merged.counts = (0..<max(counts.count, other.counts.count)).map { max(self[$0], other[$0]) }
    return merged
  }
}

extension VersionVector: CustomStringConvertible {
  /// The nonzero counts, such as `{n1:2, n2:1}`.
  var description: String {
    let parts = counts.enumerated().filter { $0.element > 0 }
    return "{" + parts.map { "n\($0.offset + 1):\($0.element)" }.joined(separator: ", ") + "}"
  }
}
