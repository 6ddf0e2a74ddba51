/// Identifies one write to a key by the replica that led it and that replica's write counter.
package struct Dot: Hashable, Sendable {
  package var node: Int
  package var counter: Int

  package init(node: Int, counter: Int) { (self.node, self.counter) = (node, counter) }
}

/// The number of writes from each node that a version includes: Dynamo's vector clock (§4.4).
///
///     [2, 0] and [1, 1] are concurrent, because neither descends from the other
package struct VersionVector: Hashable, Sendable {
  /// The counter of each node, without trailing zeros.
  package private(set) var counters: [Int] = []

  package init() {}

  package func contains(_ dot: Dot) -> Bool {
    dot.node < counters.count && dot.counter <= counters[dot.node]
  }

  /// Whether this version includes every write of another.
  func descends(from other: VersionVector) -> Bool {
    counters.count >= other.counters.count && zip(counters, other.counters).allSatisfy { $0 >= $1 }
  }

  package mutating func insert(_ dot: Dot) {
    guard dot.counter > 0, !contains(dot) else { return }
    while counters.count <= dot.node { counters.append(0) }
    counters[dot.node] = dot.counter
  }

  package mutating func formUnion(_ other: VersionVector) {
    for (node, counter) in other.counters.enumerated() { insert(Dot(node: node, counter: counter)) }
  }

  package mutating func advance(_ node: Int) -> Dot {
    let dot = Dot(node: node, counter: (node < counters.count ? counters[node] : 0) + 1)
    insert(dot)
    return dot
  }

  /// The nonzero counters, each formatted as `n1:2`, or as `n1':2` after n1 has lost its disk.
  var labels: [String] {
    counters.enumerated().filter { $1 > 0 }.map { writer, counter in
      let (wipeCount, node) = writer.quotientAndRemainder(dividingBy: ClusterNetwork.nodeCountMax)
      return "n\(node + 1)\(String(repeating: "'", count: wipeCount)):\(counter)"
    }
  }

  package var text: String { "[\(labels.joined(separator: " "))]" }
}
