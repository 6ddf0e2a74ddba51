import EngineAPI

/// A rule of an `intervals` query. It matches minimal intervals: none contains another.
///
/// **Source:** Boldi, Vigna, "Efficient Optimally Lazy Algorithms for Minimal-Interval Semantics",
/// as Lucene applies it.
indirect enum IntervalSource {
  case terms(TermGroup)
  /// An interval extended by `before` leading positions, where analysis removed stop words.
  case extended(IntervalSource, before: Int)
  case any([IntervalSource])
  case all([IntervalSource], isOrdered: Bool)
  case limited(IntervalSource, gapCountMax: Int)
  case related(IntervalSource, Relation, IntervalSource)
  case tested(IntervalSource, (Interval) -> Bool)

  /// An inclusive range of positions.
  struct Interval {
    var start: Int
    var end: Int
    /// The number of positions between the interval's direct parts.
    var gapCount = 0

    var width: Int { end - start + 1 }
  }

  enum Relation: String, CaseIterable {
    case containing, containedBy = "contained_by", notContaining = "not_containing"
    case notContainedBy = "not_contained_by", overlapping, notOverlapping = "not_overlapping"
    case before, after

    fileprivate var isNegated: Bool { rawValue.hasPrefix("not_") }

    /// - Parameter others: minimal and in order, so that both their starts and their ends ascend.
    fileprivate func holds(_ own: Interval, _ others: [Interval]) -> Bool {
      func first(_ isBefore: (Interval) -> Bool) -> Interval? {
        others[others.partitionPoint(isBefore)...].first
      }
      switch self {
      case .containing: return first { $0.start < own.start }.map { $0.end <= own.end } ?? false
      case .containedBy: return first { $0.end < own.end }.map { $0.start <= own.start } ?? false
      case .overlapping: return first { $0.end < own.start }.map { $0.start <= own.end } ?? false
      case .notContaining: return !Relation.containing.holds(own, others)
      case .notContainedBy: return !Relation.containedBy.holds(own, others)
      case .notOverlapping: return !Relation.overlapping.holds(own, others)
      case .before: return others.last.map { own.end < $0.start } ?? false
      case .after: return others.first.map { own.start > $0.end } ?? false
      }
    }
  }

  /// - Parameter includesExcluded: whether to include the terms of negated filters.
  func groups(includesExcluded: Bool) -> [TermGroup] {
    let parts: [IntervalSource]
    switch self {
    case .terms(let group): return [group]
    case .any(let all), .all(let all, _): parts = all
    case .extended(let inner, _), .limited(let inner, _), .tested(let inner, _): parts = [inner]
    case .related(let inner, let relation, let other):
      parts = includesExcluded || !relation.isNegated ? [inner, other] : [inner]
    }
    return parts.flatMap { $0.groups(includesExcluded: includesExcluded) }
  }

  /// The width of the closest possible match, as far as scoring is concerned.
  var widthMin: Int {
    switch self {
    case .terms: 1
    case .extended(let inner, let before): inner.widthMin + before
    case .any(let parts): parts.map(\.widthMin).min() ?? 0
    case .all(let parts, let isOrdered):
      Self.repeats(parts, onlyAdjacent: isOrdered).reduce(0) { $0 + $1.source.widthMin }
    case .limited(let inner, _), .related(let inner, _, _), .tested(let inner, _): inner.widthMin
    }
  }

  /// Equivalent alternative rules, with `any_of` hoisted to the top. A filter is applied to each,
  /// since a shorter alternative would otherwise hide a longer one that passes the filter.
  func alternatives() throws(SearchError) -> [IntervalSource] {
    switch self {
    case .any(let parts) where parts.contains { $0.widthMin > 1 }:
      return try parts.map { (part) throws(SearchError) in try part.alternatives() }.flatMap { $0 }
    case .all(let parts, let isOrdered):
      var lists: [[IntervalSource]] = [[]]
      for part in parts {
        let own = try part.alternatives()
        guard lists.count * own.count <= QueryCompiler.clauseCountMax else {
          throw .illegalArgument("Too many disjunctions to expand")
        }
        lists = lists.flatMap { list in own.map { list + [$0] } }
      }
      return lists.map { .all($0, isOrdered: isOrdered) }
    default: return [self]
    }
  }

  /// The matches in one document, in order.
  func intervals(_ positions: TermGroup.Positions) -> [Interval] {
    switch self {
    case .terms(let group): return positions(group).map { Interval(start: $0, end: $0) }
    case .extended(let inner, let before):
      return inner.intervals(positions).map {
        Interval(start: max(0, $0.start - before), end: $0.end)
      }
    case .any(let parts): return Self.minimal(parts.flatMap { $0.intervals(positions) })
    case .all(let parts, isOrdered: true):
      return Self.ordered(parts.map { $0.intervals(positions) })
    case .all(let parts, isOrdered: false):
      // A repeated term must occur that many times.
      return Self.unordered(
        Self.repeats(parts, onlyAdjacent: false).map { ($0.intervals(positions), $1) })
    case .limited(let inner, let most):
      return inner.intervals(positions).filter { $0.gapCount <= most }
    case .related(let inner, let relation, let other):
      let others = other.intervals(positions)
      return inner.intervals(positions).filter { relation.holds($0, others) }
    case .tested(let inner, let test): return inner.intervals(positions).filter(test)
    }
  }

  private static func repeats(_ parts: [IntervalSource], onlyAdjacent: Bool) -> [(
    source: IntervalSource, count: Int
  )] {
    var result: [(source: IntervalSource, count: Int)] = []
    for part in parts {
      let same = result.indices.suffix(onlyAdjacent ? 1 : .max).first { index in
        guard case .terms(let a) = part, case .terms(let b) = result[index].source else {
          return false
        }
        return a.field == b.field && a.terms == b.terms
      }
      if let same { result[same].count += 1 } else { result.append((part, 1)) }
    }
    return result
  }

  private static func minimal(_ intervals: [Interval]) -> [Interval] {
    var result: [Interval] = []
    for interval in intervals.sorted(by: { ($0.end, $1.start) < ($1.end, $0.start) })
    where interval.start > result.last?.start ?? -1 {
      result.append(interval)
    }
    return result
  }

  private static func ordered(_ lists: [[Interval]]) -> [Interval] {
    var rests = lists.map { $0[...] }
    var found: [Interval] = []
    search: for first in lists.first ?? [] {
      var whole = Interval(start: first.start, end: first.end)
      for index in rests.indices.dropFirst() {
        rests[index] = rests[index].drop { $0.start <= whole.end }
        guard let next = rests[index].first else { break search }
        whole.gapCount += next.start - whole.end - 1
        whole.end = next.end
      }
      found.append(whole)
    }
    return minimal(found)
  }

  private static func unordered(_ lists: [(intervals: [Interval], count: Int)]) -> [Interval] {
    var rests = lists.map { $0.intervals[...] }
    var found: [Interval] = []
    while zip(rests, lists).allSatisfy({ $0.count >= $1.count }) {
      let window = zip(rests, lists).flatMap { $0.prefix($1.count) }
      guard let start = window.map(\.start).min(), let end = window.map(\.end).max(),
        let first = rests.firstIndex(where: { $0.first?.start == start })
      else { break }
      let gapCount = window.reduce(end - start + 1) { $0 - $1.width }
      found.append(Interval(start: start, end: end, gapCount: gapCount))
      rests[first].removeFirst()
    }
    return minimal(found)
  }
}
