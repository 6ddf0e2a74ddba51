/// The relationships of a node in one direction, in ascending order of their IDs.
///
/// Each link names the node at its other end, so a traversal step needs no search.
///
///     node 7 ─► [ rel 3, KNOWS, node 9 │ rel 8, LIKES, node 2 │ … ]
struct AdjacencyList {
  /// An adjacency entry: a relationship, its type and the node at its other end.
  struct Link {
    var relationship: UInt32
    var type: UInt32
    var neighbor: UInt32
  }

  private var base: UnsafeMutablePointer<Link>?
  private(set) var count: UInt32 = 0
  /// How many slots of the allocation precede `base`. Removals near the front vacate them.
  private var offset: UInt16 = 0
  /// The base-2 logarithm of the allocation's slot count.
  private var capacityBits: UInt8 = 0
  /// Whether the owning ``AdjacencyColumn`` has deferred removals or sorting for this list.
  var hasPendingWork = false

  var links: UnsafeBufferPointer<Link> { UnsafeBufferPointer(start: base, count: Int(count)) }

  mutating func insert(_ link: Link, at index: Int, retiringTo retired: inout RetiredLinkBuffers) {
    if base == nil || Int(count) + Int(offset) == 1 << capacityBits { reallocate(&retired) }
    guard let base else { return }
    if index < count { (base + index + 1).update(from: base + index, count: Int(count) - index) }
    base[index] = link
    count += 1
  }

  /// Moves the links to an allocation with at least 50% spare capacity.
  private mutating func reallocate(_ retired: inout RetiredLinkBuffers) {
    let bits = max(1, Int.bitWidth - (Int(count) * 3 / 2).leadingZeroBitCount)
    let new = UnsafeMutablePointer<Link>.allocate(capacity: 1 << bits)
    if let base {
      new.update(from: base, count: Int(count))
      retired.add(base - Int(offset))
    }
    (base, offset, capacityBits) = (new, 0, UInt8(bits))
  }

  /// Closes the gaps from the nearer end of the list.
  /// - Parameter indexes: in ascending order.
  mutating func remove(
    at indexes: some BidirectionalCollection<Int>, retiringTo retired: inout RetiredLinkBuffers
  ) {
    guard let base, let first = indexes.first, let last = indexes.last else { return }
    let isNearFront = last < Int(count) - 1 - first
    let movedOffset = UInt16(exactly: Int(offset) + indexes.count)
    var shift = 0
    if isNearFront, let movedOffset {
      var end = last
      for index in indexes.reversed() {
        if index < end {
          (base + index + 1 + shift).update(from: base + index + 1, count: end - index - 1)
        }
        (end, shift) = (index, shift + 1)
      }
      (base + shift).update(from: base, count: end)
      (self.base, offset) = (base + shift, movedOffset)
    } else {
      var start = first
      for index in indexes {
        (base + start - shift).update(from: base + start, count: index - start)
        (start, shift) = (index + 1, shift + 1)
      }
      (base + start - shift).update(from: base + start, count: Int(count) - start)
    }
    count -= UInt32(shift)
    let isSparse = capacityBits > 4 && Int(count) < 1 << (capacityBits - 3)
    if isSparse || isNearFront && movedOffset == nil { reallocate(&retired) }
  }

  func sort() {
    var links = UnsafeMutableBufferPointer(start: base, count: Int(count))
    links.sort { $0.relationship < $1.relationship }
  }

  mutating func free(retiringTo retired: inout RetiredLinkBuffers) {
    if let base { retired.add(base - Int(offset)) }
    self = AdjacencyList()
  }
}
