/// The relationships of a node in one direction, by their numbers.
///
/// Each link names the node at its other end, so that a step through the graph is a look at memory
/// and no search.
///
///     node 7 ─► [ rel 3, KNOWS, node 9 │ rel 8, LIKES, node 2 │ … ]
struct AdjacencyList {
  /// A relationship as one of its nodes sees it.
  struct Link {
    var relationship: UInt32
    var type: UInt32
    var neighbour: UInt32
  }

  private(set) var base: UnsafeMutablePointer<Link>?
  private(set) var count: UInt32 = 0
  private var capacity: UInt32 = 0

  var links: UnsafeBufferPointer<Link> { UnsafeBufferPointer(start: base, count: Int(count)) }

  /// Adds a link at its place: nearly always behind all others, as numbers only rise.
  /// - Parameter isNewest: no relationship has a higher number, so the list need not be read.
  mutating func insert(_ link: Link, isNewest: Bool, leaving outgrown: inout OutgrownLinks) {
    if count == capacity { grow(&outgrown) }
    guard let base else { return }
    var index = Int(count)
    while !isNewest, index > 0, base[index - 1].relationship > link.relationship {
      base[index] = base[index - 1]
      index -= 1
    }
    base[index] = link
    count += 1
  }

  private mutating func grow(_ outgrown: inout OutgrownLinks) {
    let larger = capacity == 0 ? 2 : capacity * 2
    let new = UnsafeMutablePointer<Link>.allocate(capacity: Int(larger))
    if let base {
      new.update(from: base, count: Int(count))
      outgrown.add(base)
    }
    base = new
    capacity = larger
  }

  /// - Complexity: O(log n) to find it, O(n) to close the gap.
  mutating func remove(relationship: UInt32) {
    guard let base else { return }
    var (low, high) = (0, Int(count))
    while low < high {
      let middle = (low + high) / 2
      if base[middle].relationship < relationship { low = middle + 1 } else { high = middle }
    }
    guard low < Int(count), base[low].relationship == relationship else { return }
    (base + low).update(from: base + low + 1, count: Int(count) - low - 1)
    count -= 1
  }

  mutating func free(leaving outgrown: inout OutgrownLinks) {
    if let base { outgrown.add(base) }
    base = nil
    count = 0
    capacity = 0
  }
}
