import Containers

/// An index as a search sees it, with the plan that it is asked by.
struct SearchTarget {
  let index: SearchIndex
  let readers: [SegmentReader]
  let compiler: QueryCompiler
  let plan: Plan
  /// The shards that `routing` and `preference` select; nil for all.
  let shards: Set<Int>?

  func shard(of document: UInt32, in segment: Segment) -> Int {
    guard index.shardCount > 1, let stored = segment.stored[Int(document)] else { return 0 }
    return index.shardNumber(of: stored.routing ?? stored.id)
  }
}

/// A document that was found.
struct Hit {
  /// Which index, which segment of it, which document there.
  var target: Int
  var reader: Int
  var document: UInt32
  var score: Float
  var sort: [SortValue] = []
  /// The rescorers whose queries have changed its score.
  var rescoredBy: [Int] = []
}

/// Keeps the first hits of all, in order.
struct TopHits {
  private struct WorstFirst: HeapOrder {
    let isBefore: (Hit, Hit) -> Bool

    func precedes(_ a: Hit, _ b: Hit) -> Bool { isBefore(b, a) }
  }

  private let countMax: Int
  private var heap: BinaryHeap<WorstFirst>

  init(_ countMax: Int, isBefore: @escaping (Hit, Hit) -> Bool) {
    self.countMax = countMax
    heap = BinaryHeap(WorstFirst(isBefore: isBefore))
  }

  /// What a later hit must be better than; nil while there is room.
  var scoreToBeat: Float? {
    heap.count < countMax ? nil : heap.first?.score ?? .infinity
  }

  mutating func add(_ hit: Hit) {
    if heap.count < countMax {
      heap.insert(hit)
    } else if let worst = heap.first, heap.order.isBefore(hit, worst) {
      heap.replace(at: 0, with: hit)
    }
  }

  var sorted: [Hit] { heap.elements.sorted(by: heap.order.isBefore) }
}
