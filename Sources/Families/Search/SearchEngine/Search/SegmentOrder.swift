/// All documents of a segment in the order of some sort keys, with ties in index order.
///
/// A sorted search finds its starting point by binary search, reads matches from there, and stops
/// at the first one that is not among the top hits.
///
/// **Source:** early termination on Lucene's sorted indices. Differs: the order is derived in
/// memory for any sort that is requested, and cached (``SegmentCache``).
struct SegmentOrder {
  /// Everything that the order of one sort key depends on.
  struct Key: Equatable {
    /// Nil for `_doc`.
    var field: String?
    var isDescending: Bool
    var mode: SortKey.Mode
    var numericType: FieldType?
    var missing: SortValue
  }

  let documents: [UInt32]
  /// The position of each document in ``documents``.
  private let ranks: [UInt32]

  init(_ sorters: [SortReader], _ segment: Segment) throws(SearchError) {
    var documents = Array(0..<UInt32(segment.count))
    var ranks = documents
    for sorter in sorters.reversed() {
      try PlanRunner.poll(sorter.key.context.budget, taking: 32 * segment.count)
      documents.stableSort(by: try sorter.sortableValues(segment))
    }
    for rank in documents.indices { ranks[Int(documents[rank])] = UInt32(rank) }
    (self.documents, self.ranks) = (documents, ranks)
  }

  /// Visits some of the documents in this order until `body` returns false.
  /// - Parameters:
  ///   - matches: the documents to visit, in index order.
  ///   - start: the position in ``documents`` to start at.
  func forEach(
    of matches: [UInt32], from start: Int, while body: (UInt32) throws(SearchError) -> Bool
  ) throws(SearchError) {
    let (count, isAll) = (documents.count, matches.count == documents.count)
    // Matches can be rare at this end of the order, so the search for them is limited to the time
    // that sorting them by rank takes.
    let end = isAll ? count : min(count, start + matches.count / 16)
    for document in documents[start..<end] where isAll || matches.binaryContains(document) {
      guard try body(document) else { return }
    }
    guard end < count else { return }
    let sorted = matches.map { ranks[Int($0)] }.ascending(below: count)
    for rank in sorted[sorted.lowerBound(UInt32(end))...] {
      guard try body(documents[Int(rank)]) else { return }
    }
  }
}
