import Containers
import EngineAPI

/// One index of a search, with its segment readers and the query plan compiled for it.
struct SearchTarget {
  let index: SearchIndex
  let readers: [SegmentReader]
  let compiler: QueryCompiler
  let plan: Plan
  /// The shards that `routing` and `preference` select; nil for all.
  let shards: Set<Int>?
  /// The filter of the alias through which the index is searched.
  var aliasFilter: JSON?
  var aliasPlan: Plan?

  func shard(of document: UInt32, in segment: Segment) -> Int {
    guard index.shardCount > 1, let stored = segment.stored[Int(document)] else { return 0 }
    return index.shardNumber(of: stored.routing ?? stored.id)
  }
}

/// A matching document with its score and sort values.
struct Hit {
  /// The position of the hit's index among the search targets. `reader` and `document` locate the
  /// hit within that index.
  var target: Int
  var reader: Int
  var document: UInt32
  var score: Float
  var sort: [SortValue] = []
  /// The rescorers whose queries have changed its score.
  var rescoredBy: [Int] = []

  /// Whether it comes before another hit by some leading sort keys; nil for a tie.
  func order(_ other: Hit, by keys: ArraySlice<SortKey>) -> Bool? {
    for index in keys.indices {
      let isDescending = keys[index].isDescending
      if let order = sort[index].precedes(other.sort[index], isDescending: isDescending) {
        return order
      }
    }
    return nil
  }

  /// Compares by the sort keys, or by score if there are none, and then by index order.
  func precedes(_ other: Hit, by keys: [SortKey]) -> Bool {
    guard keys.isEmpty else { return order(other, by: keys[...]) ?? isIndexed(before: other) }
    return score == other.score ? isIndexed(before: other) : score > other.score
  }

  private func isIndexed(before other: Hit) -> Bool {
    (target, reader, document) < (other.target, other.reader, other.document)
  }
}

/// Collects the top `countMax` hits in sort order.
struct TopHits {
  private struct WorstFirst: HeapOrder {
    let keys: [SortKey]

    func precedes(_ a: Hit, _ b: Hit) -> Bool { b.precedes(a, by: keys) }
  }

  let countMax: Int
  private var heap: BinaryHeap<WorstFirst>

  init(_ countMax: Int, by keys: [SortKey]) {
    self.countMax = countMax
    heap = BinaryHeap(WorstFirst(keys: keys))
  }

  /// The hit that a new hit must precede to be kept; nil until the heap is full.
  var worst: Hit? { heap.count < countMax ? nil : heap.first }

  /// The score that a new hit must exceed to be kept; nil until the heap is full.
  var scoreToBeat: Float? {
    heap.count < countMax ? nil : heap.first?.score ?? .infinity
  }

  mutating func add(_ hit: Hit) {
    if heap.count < countMax {
      heap.insert(hit)
    } else if let worst = heap.first, hit.precedes(worst, by: heap.order.keys) {
      heap.replace(at: 0, with: hit)
    }
  }

  var sorted: [Hit] { heap.elements.sorted { $0.precedes($1, by: heap.order.keys) } }
}
