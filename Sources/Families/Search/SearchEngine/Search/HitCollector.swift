import EngineAPI

/// Adds the matches in the segments of one index to the top hits, and reads the sort values of as
/// few of them as it can.
struct HitCollector {
  private let target: Int
  private let sorters: [SortReader]
  private let keys: [SortKey]
  /// Only hits that come after this one are collected.
  private let after: Hit?
  private let context: SearchContext
  /// Whether a sort key is a script. A script can fail, so it runs for every match.
  private let hasScript: Bool

  init(target: Int, _ sorters: [SortReader], after: Hit? = nil, _ context: SearchContext) {
    (self.target, self.sorters, self.after, self.context) = (target, sorters, after, context)
    keys = sorters.map(\.key)
    hasScript = sorters.contains { if case .script = $0.key.subject { true } else { false } }
  }

  /// Adds a segment's matches. Segments must be added in order.
  /// - Parameter reader: the position of the segment among those of the index.
  func add(_ matches: Matches, in segment: Segment, reader: Int, to top: inout TopHits)
    throws(SearchError)
  {
    guard !keys.isEmpty else { return addByScore(matches, reader, to: &top) }
    if try addInOrder(matches, segment, reader, to: &top) { return }
    for position in 0..<matches.count {
      let (document, score) = (matches.documents[position], matches.score(at: position))
      if !hasScript, let bound = top.worst?.sort[0] {
        let first = try sorters[0].value(segment, document, score: score)
        if bound.precedes(first, isDescending: keys[0].isDescending) == true { continue }
      }
      let hit = try hit(document, score, segment, reader)
      if isAfter(hit) { top.add(hit) }
    }
  }

  private func addByScore(_ matches: Matches, _ reader: Int, to top: inout TopHits) {
    func hit(_ position: Int) -> Hit {
      Hit(
        target: target, reader: reader, document: matches.documents[position],
        score: matches.score(at: position))
    }
    // With equal scores, the matches are already in the order of hits.
    let isOrdered = matches.scores.isEmpty
    let start = isOrdered ? (0..<matches.count).partitionPoint { !isAfter(hit($0)) } : 0
    // A later document loses a tie.
    var scoreToBeat = top.scoreToBeat
    for position in start..<matches.count {
      if let scoreToBeat, matches.score(at: position) <= scoreToBeat {
        if isOrdered { break }
        continue
      }
      guard isAfter(hit(position)) else { continue }
      context.examinedCount += 1
      top.add(hit(position))
      scoreToBeat = top.scoreToBeat
    }
  }

  /// Reads the matches in the segment's order by the leading sort keys, up to the first that cannot
  /// be a top hit.
  /// - Returns: false if there is no such order, or it would save nothing.
  private func addInOrder(
    _ matches: Matches, _ segment: Segment, _ reader: Int, to top: inout TopHits
  ) throws(SearchError) -> Bool {
    guard !hasScript, matches.count > top.countMax else { return false }
    let leading = sorters.prefix { $0.orderKey != nil || $0.key.isScore && matches.scores.isEmpty }
    let fixed = leading.filter { !$0.key.isScore }
    guard !fixed.isEmpty else { return false }
    let order = try segment.orders.value(
      for: fixed.compactMap(\.orderKey), matchCount: matches.count
    ) { () throws(SearchError) in try SegmentOrder(fixed, segment) }
    guard let order else { return false }
    // Whether one hit precedes another, whatever the values of the remaining keys are.
    func surelyPrecedes(_ a: Hit, _ b: Hit) -> Bool {
      leading.count == keys.count
        ? !b.precedes(a, by: keys) : a.order(b, by: keys[..<leading.count]) == true
    }
    var (start, end) = (0, segment.count)
    while let after, start < end {
      let middle = (start + end) / 2
      let own = try hit(order.documents[middle], matches.constantScore, segment, reader)
      if surelyPrecedes(own, after) { start = middle + 1 } else { end = middle }
    }
    try order.forEach(of: matches.documents, from: start) { (document) throws(SearchError) in
      let own = try hit(document, matches.score(of: document) ?? 0, segment, reader)
      if let worst = top.worst, surelyPrecedes(worst, own) { return false }
      if isAfter(own) { top.add(own) }
      return true
    }
    return true
  }

  private func hit(_ document: UInt32, _ score: Float, _ segment: Segment, _ reader: Int)
    throws(SearchError) -> Hit
  {
    context.examinedCount += 1
    let values = try sorters.map { (sorter) throws(SearchError) in
      try sorter.value(segment, document, score: score)
    }
    return Hit(target: target, reader: reader, document: document, score: score, sort: values)
  }

  private func isAfter(_ hit: Hit) -> Bool { after?.precedes(hit, by: keys) ?? true }
}
