import EngineAPI

/// Documents that have something, and where it stands in each of them.
///
///     documents    3          7     12
///     positions    [0, 4]     [2]   [5, 9]
///
/// A phrase is found by joining the runs of its words, the shortest first: of each join only those
/// places are left that go on as the phrase does.
struct PositionRun {
  private(set) var documents: [UInt32] = []
  /// Where the positions of each document begin, and one more.
  private(set) var starts: [UInt32] = []
  private(set) var positions: [UInt32] = []
  /// Which of ``documents`` are meant: a term's run lies among those of all others.
  private(set) var range: Range<Int> = 0..<0

  var count: Int { range.count }

  func positions(at place: Int) -> ArraySlice<UInt32> {
    positions[Int(starts[place])..<Int(starts[place + 1])]
  }

  init() {}

  /// What any of some terms has; words that stand for each other count as one.
  init(of terms: [[UInt8]], in index: TermIndex) {
    guard index.hasPositions else { return }
    let numbers = terms.compactMap(index.find)
    if numbers.count == 1 {
      (documents, starts, positions) = (index.documents, index.positionStarts, index.positions)
      range = index.postings(of: numbers[0])
      return
    }
    var all: [(document: UInt32, position: UInt32)] = []
    for number in numbers {
      for posting in index.postings(of: number) {
        for position in index.positions(of: posting) {
          all.append((index.documents[posting], position))
        }
      }
    }
    all.sort { ($0.document, $0.position) < ($1.document, $1.position) }
    for (document, position) in all {
      if documents.last != document {
        documents.append(document)
        starts.append(UInt32(positions.count))
      } else if positions.last == position {
        continue
      }
      positions.append(position)
    }
    starts.append(UInt32(positions.count))
    range = 0..<documents.count
  }

  /// Keeps the places that something in another run follows.
  /// - Parameter distance: from a place here to the one there; it may be negative.
  func joined(_ other: PositionRun, distance: Int) -> PositionRun {
    var result = PositionRun()
    result.documents.reserveCapacity(min(count, other.count))
    result.starts.reserveCapacity(min(count, other.count) + 1)
    result.positions.reserveCapacity(min(count, other.count))
    documents.withUnsafeBufferPointer { documents in
      other.documents.withUnsafeBufferPointer { others in
        var (own, their) = (range.lowerBound, other.range.lowerBound)
        let leaps = other.count / 16 > count
        while own < range.upperBound, their < other.range.upperBound {
          let (a, b) = (documents[own], others[their])
          if a == b {
            result.add(a, self, own, other, their, distance)
            own += 1
            their += 1
          } else if leaps, b < a {
            their = Self.leap(others, from: their, to: a, end: other.range.upperBound)
          } else {
            // Which of both is less can't be foretold, so nothing hangs on it but a sum.
            own += Int(counting: a < b)
            their += Int(counting: b < a)
          }
        }
      }
    }
    result.starts.append(UInt32(result.positions.count))
    result.range = 0..<result.documents.count
    return result
  }

  /// The first document from a place on that is not before another one, looked for in steps that
  /// double.
  private static func leap(
    _ documents: UnsafeBufferPointer<UInt32>, from start: Int, to document: UInt32, end: Int
  ) -> Int {
    var (low, step) = (start, 1)
    while low + step < end, documents[low + step] < document {
      low += step
      step *= 2
    }
    var high = min(low + step, end)
    while low + 1 < high {
      let middle = (low + high) / 2
      if documents[middle] < document { low = middle } else { high = middle }
    }
    return high
  }

  /// Adds the places of a document that both runs have, if there are any.
  @inline(__always)
  private mutating func add(
    _ document: UInt32, _ a: PositionRun, _ own: Int, _ b: PositionRun, _ their: Int,
    _ distance: Int
  ) {
    var (place, other) = (Int(a.starts[own]), Int(b.starts[their]))
    let (end, otherEnd) = (Int(a.starts[own + 1]), Int(b.starts[their + 1]))
    let start = positions.count
    while place < end, other < otherEnd {
      let (x, y) = (Int(a.positions[place]) + distance, Int(b.positions[other]))
      if x == y { positions.append(a.positions[place]) }
      place += Int(counting: x <= y)
      other += Int(counting: y <= x)
    }
    guard positions.count > start else { return }
    documents.append(document)
    starts.append(UInt32(start))
  }
}
