import EngineAPI

/// The documents that contain a term or a partial phrase, with its positions in each.
///
///     documents    3          7     12
///     positions    [0, 4]     [2]   [5, 9]
///
/// A phrase is matched by joining the runs of its words, shortest first. Each join keeps only the
/// positions at which the phrase continues.
struct PositionRun {
  private(set) var documents: [UInt32] = []
  /// The offset of each document's first position, plus a final end offset.
  private(set) var starts: [UInt32] = []
  private(set) var positions: [UInt32] = []
  /// The part of ``documents`` that belongs to this run, because the arrays hold all terms of a
  /// field.
  private(set) var range: Range<Int> = 0..<0

  var count: Int { range.count }

  func positions(at position: Int) -> ArraySlice<UInt32> {
    positions[Int(starts[position])..<Int(starts[position + 1])]
  }

  init() {}

  /// The union of the positions of several terms, so that synonyms count as one word.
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

  /// Keeps the positions for which the other run has a position at the given distance.
  /// - Parameter distance: the other run's position minus this run's; it may be negative.
  func joined(_ other: PositionRun, distance: Int) -> PositionRun {
    var result = PositionRun()
    result.documents.reserveCapacity(min(count, other.count))
    result.starts.reserveCapacity(min(count, other.count) + 1)
    result.positions.reserveCapacity(min(count, other.count))
    documents.withUnsafeBufferPointer { documents in
      other.documents.withUnsafeBufferPointer { others in
        var (own, their) = (range.lowerBound, other.range.lowerBound)
        let gallops = other.count / 16 > count
        while own < range.upperBound, their < other.range.upperBound {
          let (a, b) = (documents[own], others[their])
          if a == b {
            result.add(a, self, own, other, their, distance)
            own += 1
            their += 1
          } else if gallops, b < a {
            their = Self.gallop(others, from: their, to: a, end: other.range.upperBound)
          } else {
            // The comparison is unpredictable, so advance without branching.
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

  /// Galloping search for the first index from `start` whose document is at least `document`.
  private static func gallop(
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

  /// Adds the matching positions, if any, of a document that is in both runs.
  @inline(__always)
  private mutating func add(
    _ document: UInt32, _ a: PositionRun, _ own: Int, _ b: PositionRun, _ their: Int,
    _ distance: Int
  ) {
    var (position, other) = (Int(a.starts[own]), Int(b.starts[their]))
    let (end, otherEnd) = (Int(a.starts[own + 1]), Int(b.starts[their + 1]))
    let start = positions.count
    while position < end, other < otherEnd {
      let (x, y) = (Int(a.positions[position]) + distance, Int(b.positions[other]))
      if x == y { positions.append(a.positions[position]) }
      position += Int(counting: x <= y)
      other += Int(counting: y <= x)
    }
    guard positions.count > start else { return }
    documents.append(document)
    starts.append(UInt32(start))
  }
}
