import Core

/// An index as a search sees it, with the plan that it is asked by.
struct SearchTarget {
  let index: SearchIndex
  let readers: [SegmentReader]
  let compiler: QueryCompiler
  let plan: Plan
  let boost: Float
}

/// A document that was found.
struct Hit {
  /// Which index, which segment of it, which document there.
  var target: Int
  var reader: Int
  var document: UInt32
  var score: Float
  var sort: [SortValue] = []
}

/// Keeps the first hits of all, in order.
struct TopHits {
  private let isBefore: (Hit, Hit) -> Bool
  private let countMax: Int
  /// The last one first: what comes later takes its place, or is no hit.
  private var heap: [Hit] = []

  init(_ countMax: Int, isBefore: @escaping (Hit, Hit) -> Bool) {
    self.countMax = countMax
    self.isBefore = isBefore
  }

  /// What a later hit must be better than; nil while there is room.
  var scoreToBeat: Float? {
    heap.count < countMax ? nil : heap.first?.score ?? .infinity
  }

  mutating func add(_ hit: Hit) {
    guard countMax > 0 else { return }
    if heap.count < countMax {
      heap.append(hit)
      var place = heap.count - 1
      while place > 0, isBefore(heap[(place - 1) / 2], heap[place]) {
        heap.swapAt(place, (place - 1) / 2)
        place = (place - 1) / 2
      }
    } else if isBefore(hit, heap[0]) {
      heap[0] = hit
      sink()
    }
  }

  private mutating func sink() {
    var place = 0
    while true {
      var last = place
      for child in [2 * place + 1, 2 * place + 2] where child < heap.count {
        if isBefore(heap[last], heap[child]) { last = child }
      }
      if last == place { return }
      heap.swapAt(place, last)
      place = last
    }
  }

  var sorted: [Hit] { heap.sorted(by: isBefore) }
}
