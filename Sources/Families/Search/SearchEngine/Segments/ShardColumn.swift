/// The shard of each document in a segment. On a single node, the shards share their segments.
struct ShardColumn {
  private let numbers: [UInt16]
  /// The shards that occur, in ascending order.
  let distinct: [Int]

  init(_ segment: Segment, _ layout: ShardLayout) {
    numbers = segment.roots.map { root in
      UInt16(clamping: segment.stored[Int(root)].map { layout.shard(of: $0.routing ?? $0.id) } ?? 0)
    }
    distinct = Set(numbers).sorted().map { Int($0) }
  }

  subscript(document: UInt32) -> Int { Int(numbers[Int(document)]) }
}
