/// The inverted index of one field in a segment: terms, postings and positions.
///
///     terms       brown        fox          quick        sorted and concatenated
///     postings    0, 3         0            0, 7         documents of each term
///     positions   [2] [0, 4]   [3]          [1] [0]      of each posting; none for keywords
///
/// Each level is a flat array, with offsets into the next level.
struct TermIndex: Sendable {
  private(set) var bytes: [UInt8] = []
  private(set) var starts: [UInt32] = [0]
  /// The first eight bytes of each term as an integer, which decides most comparisons.
  private var prefixKeys: [UInt64] = []
  /// The offset of each term's postings, plus a final end offset.
  private(set) var postingStarts: [UInt32] = [0]
  private(set) var documents: [UInt32] = []
  /// The offset of each posting's positions; empty for keyword fields, which have no positions.
  private(set) var positionStarts: [UInt32] = []
  private(set) var positions: [UInt32] = []

  var count: Int { starts.count - 1 }
  var hasPositions: Bool { !positionStarts.isEmpty }

  init() {}

  /// The raw arrays of an index. Each corresponds to the property of the same name.
  struct Parts {
    var bytes: [UInt8] = []
    var starts: [UInt32] = [0]
    var postingStarts: [UInt32] = [0]
    var documents: [UInt32] = []
    var positionStarts: [UInt32] = []
    var positions: [UInt32] = []
  }

  init(_ parts: Parts) {
    (bytes, starts) = (parts.bytes, parts.starts)
    (postingStarts, documents) = (parts.postingStarts, parts.documents)
    (positionStarts, positions) = (parts.positionStarts, parts.positions)
    prefixKeys = (0..<count).map { term in
      self[term].withUnsafeBytes { TermTable.prefixKey(of: $0) }
    }
  }

  /// - Parameter tokens: sorted by document and position. Their term numbers refer to `terms`.
  init(_ terms: TermTable, _ tokens: TermTokens, hasPositions: Bool) {
    let order = terms.sorted()
    var ranks = [UInt32](repeating: 0, count: terms.count)
    bytes.reserveCapacity(terms.bytes.count)
    starts.reserveCapacity(terms.count + 1)
    prefixKeys.reserveCapacity(terms.count)
    for (rank, number) in order.enumerated() {
      ranks[Int(number)] = UInt32(rank)
      append(terms[Int(number)])
    }
    // Counting sort by term. It is stable, so each term's tokens keep their order.
    var offsets = [UInt32](repeating: 0, count: terms.count + 1)
    for token in tokens.parts.joined() { offsets[Int(ranks[Int(token.term)]) + 1] += 1 }
    for rank in 0..<terms.count { offsets[rank + 1] += offsets[rank] }
    let ends = offsets
    documents = [UInt32](repeating: 0, count: tokens.count)
    positions = [UInt32](repeating: 0, count: hasPositions ? tokens.count : 0)
    for part in tokens.parts {
      for token in part {
        let rank = Int(ranks[Int(token.term)])
        documents[Int(offsets[rank])] = token.document
        if hasPositions { positions[Int(offsets[rank])] = token.position }
        offsets[rank] += 1
      }
    }
    makePostings(ends, hasPositions)
  }

  /// Collapses a term's tokens within each document into one posting.
  /// - Parameter ends: the boundaries of each term's tokens in ``documents``.
  private mutating func makePostings(_ ends: [UInt32], _ hasPositions: Bool) {
    postingStarts.reserveCapacity(ends.count)
    if hasPositions { positionStarts.reserveCapacity(documents.count + 1) }
    var count = 0
    for rank in 0..<(ends.count - 1) {
      var last = UInt32.max
      for tokenIndex in Int(ends[rank])..<Int(ends[rank + 1]) where documents[tokenIndex] != last {
        last = documents[tokenIndex]
        documents[count] = last
        count += 1
        if hasPositions { positionStarts.append(UInt32(tokenIndex)) }
      }
      postingStarts.append(UInt32(count))
    }
    documents.removeLast(documents.count - count)
    if hasPositions { positionStarts.append(UInt32(positions.count)) }
  }

  /// One input of a merge. The documents of consecutive parts get consecutive numbers.
  struct Part {
    var terms: TermIndex
    /// The new number of each document; `UInt32.max` for deleted documents.
    var numbers: [UInt32]

    /// The constant offset from old to new document numbers; nil if any document is dropped.
    var documentOffset: UInt32? {
      guard let first = numbers.first, let last = numbers.last, first != .max, last != .max,
        Int(last) - Int(first) == numbers.count - 1
      else { return nil }
      return first
    }
  }

  /// K-way merge: each part's terms are sorted, so the smallest current term comes next.
  init(merging parts: [Part], hasPositions: Bool) {
    documents.reserveCapacity(parts.reduce(0) { $0 + $1.terms.documents.count })
    if hasPositions {
      positionStarts.reserveCapacity(documents.capacity + 1)
      positions.reserveCapacity(parts.reduce(0) { $0 + $1.terms.positions.count })
    }
    let distances = parts.map(\.documentOffset)
    var cursors = [Int](repeating: 0, count: parts.count)
    while let term = Self.smallestTerm(parts, cursors) {
      let before = documents.count
      for index in parts.indices {
        let cursor = cursors[index]
        guard cursor < parts[index].terms.count, parts[index].terms[cursor].elementsEqual(term)
        else {
          continue
        }
        let postings = parts[index].terms.postings(of: cursor)
        if let distance = distances[index] {
          append(postings, of: parts[index].terms, movedBy: distance, hasPositions)
        } else {
          append(postings, of: parts[index], hasPositions)
        }
        cursors[index] += 1
      }
      guard documents.count > before else { continue }
      append(term)
      postingStarts.append(UInt32(documents.count))
    }
    if hasPositions { positionStarts.append(UInt32(positions.count)) }
  }

  private mutating func append(_ term: ArraySlice<UInt8>) {
    bytes += term
    starts.append(UInt32(bytes.count))
    prefixKeys.append(term.withUnsafeBytes { TermTable.prefixKey(of: $0) })
  }

  private static func smallestTerm(_ parts: [Part], _ cursors: [Int]) -> ArraySlice<UInt8>? {
    var least: ArraySlice<UInt8>?
    for index in parts.indices where cursors[index] < parts[index].terms.count {
      let term = parts[index].terms[cursors[index]]
      if least.map({ term.lexicographicallyPrecedes($0) }) ?? true { least = term }
    }
    return least
  }

  /// Fast path for a part without deletions: copies its postings with a constant offset.
  private mutating func append(
    _ postings: Range<Int>, of terms: TermIndex, movedBy distance: UInt32, _ hasPositions: Bool
  ) {
    terms.documents.withUnsafeBufferPointer { others in
      for posting in postings { documents.append(others[posting] + distance) }
    }
    guard hasPositions else { return }
    let first = terms.positionStarts[postings.lowerBound]
    let shift = UInt32(positions.count) &- first
    terms.positionStarts.withUnsafeBufferPointer { starts in
      for posting in postings { positionStarts.append(starts[posting] &+ shift) }
    }
    positions += terms.positions[Int(first)..<Int(terms.positionStarts[postings.upperBound])]
  }

  private mutating func append(_ postings: Range<Int>, of part: Part, _ hasPositions: Bool) {
    for posting in postings {
      let document = part.numbers[Int(part.terms.documents[posting])]
      guard document != .max else { continue }
      documents.append(document)
      guard hasPositions else { continue }
      positionStarts.append(UInt32(positions.count))
      let start = Int(part.terms.positionStarts[posting])
      for positionIndex in start..<Int(part.terms.positionStarts[posting + 1]) {
        positions.append(part.terms.positions[positionIndex])
      }
    }
  }

  // Term lookup.

  subscript(term: Int) -> ArraySlice<UInt8> { bytes[Int(starts[term])..<Int(starts[term + 1])] }

  func postings(of term: Int) -> Range<Int> {
    Int(postingStarts[term])..<Int(postingStarts[term + 1])
  }

  /// Returns the ordinal of the first term that is not less than `wanted`.
  func lowerBound(_ wanted: [UInt8]) -> Int {
    let beginning = wanted.withUnsafeBytes { TermTable.prefixKey(of: $0) }
    var (low, high) = (0, count)
    while low < high {
      let middle = (low + high) / 2
      let own = prefixKeys[middle]
      let isBefore = own == beginning ? isTerm(middle, before: wanted) : own < beginning
      if isBefore { low = middle + 1 } else { high = middle }
    }
    return low
  }

  private func isTerm(_ term: Int, before wanted: [UInt8]) -> Bool {
    let (start, end) = (Int(starts[term]), Int(starts[term + 1]))
    let shared = min(end - start, wanted.count)
    for index in 0..<shared where bytes[start + index] != wanted[index] {
      return bytes[start + index] < wanted[index]
    }
    return end - start < wanted.count
  }

  func find(_ term: [UInt8]) -> Int? {
    let ordinal = lowerBound(term)
    return ordinal < count && self[ordinal].elementsEqual(term) ? ordinal : nil
  }

  func terms(withPrefix prefix: [UInt8]) -> Range<Int> {
    let first = lowerBound(prefix)
    var end = prefix
    while let last = end.last {
      if last < 0xFF {
        end[end.count - 1] = last + 1
        return first..<max(first, lowerBound(end))
      }
      end.removeLast()
    }
    return first..<count
  }

  /// Returns the first term after `term` that does not share its prefix.
  /// - Parameter length: the prefix length in bytes.
  func end(ofPrefix length: Int, from term: Int) -> Int {
    let start = Int(starts[term])
    let shift = UInt64(64 - 8 * min(length, 8))
    let beginning = prefixKeys[term] >> shift
    func begins(_ other: Int) -> Bool {
      // A shorter term with the same zero-padded bytes sorts before `term`, so it cannot occur
      // here.
      guard prefixKeys[other] >> shift == beginning else { return false }
      guard length > 8 else { return true }
      let own = Int(starts[other])
      guard Int(starts[other + 1]) - own >= length else { return false }
      for index in 0..<length where bytes[own + index] != bytes[start + index] { return false }
      return true
    }
    // Most runs are short, so use galloping search to find the end.
    var (low, step) = (term, 1)
    while low + step < count, begins(low + step) {
      low += step
      step *= 2
    }
    var high = min(low + step, count)
    while low + 1 < high {
      let middle = (low + high) / 2
      if begins(middle) { low = middle } else { high = middle }
    }
    return high
  }

  // Postings.

  /// Returns the number of occurrences of a posting's term in its document.
  func frequency(of posting: Int) -> Int {
    hasPositions ? Int(positionStarts[posting + 1] - positionStarts[posting]) : 1
  }

  func positions(of posting: Int) -> ArraySlice<UInt32> {
    positions[Int(positionStarts[posting])..<Int(positionStarts[posting + 1])]
  }

  /// Returns the documents that contain any of `terms`, in ascending order.
  /// - Parameter documentCount: the number of documents in the segment.
  func documents(of terms: some Collection<Int>, documentCount: Int) -> [UInt32] {
    if terms.count == 1, let term = terms.first { return Array(documents[postings(of: term)]) }
    var found = DocumentBits(noneOf: documentCount)
    for term in terms { for posting in postings(of: term) { found.insert(documents[posting]) } }
    return found.documents
  }

  /// Returns the term ordinals of each document, in ascending order.
  func ordinals(documentCount: Int) -> ValueColumn<UInt32> {
    var starts = [Int](repeating: 0, count: documentCount + 1)
    for document in documents { starts[Int(document) + 1] += 1 }
    for document in 0..<documentCount { starts[document + 1] += starts[document] }
    var pairs = [(document: UInt32, value: UInt32)](
      repeating: (document: 0, value: 0), count: documents.count)
    for term in 0..<count {
      for posting in postings(of: term) {
        let document = documents[posting]
        pairs[starts[Int(document)]] = (document, UInt32(term))
        starts[Int(document)] += 1
      }
    }
    return ValueColumn(pairs, documentCount: documentCount)
  }
}
