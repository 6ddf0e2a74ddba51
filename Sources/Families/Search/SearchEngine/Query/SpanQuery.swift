/// A `span_…` query: it matches runs of positions in one field.
///
/// **Source:** Lucene's span queries. Like them, `near` advances each clause only forward, so it
/// finds one match per start position and not every combination.
indirect enum SpanQuery {
  case terms(TermGroup)
  case any([SpanQuery])
  case near([SpanQuery], slop: Int, isOrdered: Bool)
  /// A gap of a fixed number of positions, as a clause of an ordered `near`.
  case gap(Int)
  case first(SpanQuery, end: Int)
  case not(SpanQuery, exclude: SpanQuery, before: Int, after: Int)
  case containing(big: SpanQuery, little: SpanQuery)
  case within(big: SpanQuery, little: SpanQuery)

  struct Span {
    var start: Int
    /// The exclusive end position.
    var end: Int
    /// A match with this much slack counts `1 / (1 + slack)` toward the frequency.
    var slack = 0
    /// The terms that matched, if the caller requested them.
    var leaves: [(position: Int, group: TermGroup)] = []
  }

  /// - Parameter includesExcluded: whether to include terms that only prevent a match.
  func groups(includesExcluded: Bool) -> [TermGroup] {
    let parts: [SpanQuery]
    switch self {
    case .terms(let group): return [group]
    case .gap: return []
    case .any(let all), .near(let all, _, _): parts = all
    case .first(let inner, _): parts = [inner]
    case .not(let inner, let exclude, _, _): parts = includesExcluded ? [inner, exclude] : [inner]
    case .containing(let big, let little), .within(let big, let little): parts = [big, little]
    }
    return parts.flatMap { $0.groups(includesExcluded: includesExcluded) }
  }

  /// The matches in one document, ordered by start and then by end.
  func spans(_ positions: TermGroup.Positions, withLeaves: Bool = false) -> [Span] {
    func spans(of part: SpanQuery) -> [Span] { part.spans(positions, withLeaves: withLeaves) }
    switch self {
    case .terms(let group):
      return positions(group).map {
        Span(start: $0, end: $0 + 1, leaves: withLeaves ? [($0, group)] : [])
      }
    case .gap: return []
    case .any(let parts):
      return parts.flatMap(spans).sorted { ($0.start, $0.end) < ($1.start, $1.end) }
    case .near(let parts, let slop, let isOrdered):
      let lists = parts.map(spans)
      guard lists.count > 1 else { return lists.first ?? [] }
      return isOrdered ? Self.ordered(parts, lists, slop) : Self.unordered(lists, slop)
    case .first(let inner, let end): return spans(of: inner).filter { $0.end <= end }
    case .not(let inner, let exclude, let before, let after):
      var others = spans(of: exclude)[...]
      return spans(of: inner).filter { span in
        others = others.drop { $0.end <= span.start - before }
        return others.first.map { span.end + after <= $0.start } ?? true
      }
    case .containing(let big, let little):
      var others = spans(of: little)[...]
      return spans(of: big).compactMap { span in
        others = others.drop { $0.start < span.start }
        guard let other = others.first, other.end <= span.end else { return nil }
        return span.adding(other)
      }
    case .within(let big, let little):
      var others = spans(of: big)[...]
      return spans(of: little).compactMap { span in
        others = others.drop { $0.end < span.end }
        guard let other = others.first, other.start <= span.start else { return nil }
        return span.adding(other)
      }
    }
  }

  private static func ordered(_ parts: [SpanQuery], _ lists: [[Span]], _ slop: Int) -> [Span] {
    var rests = lists.map { $0[...] }
    let leading = parts.prefix { if case .gap = $0 { true } else { false } }.count
    guard leading < parts.count else { return [] }
    var found: [Span] = []
    for first in lists[leading] {
      var whole = first
      whole.slack = 0
      for (index, part) in parts.enumerated() where index != leading {
        if case .gap(let width) = part {
          if index < leading { whole.start -= width } else { whole.end += width }
          continue
        }
        rests[index] = rests[index].drop { $0.start < whole.end }
        guard let next = rests[index].first else { return found }
        whole.slack += next.start - whole.end
        whole.end = next.end
        whole.leaves += next.leaves
      }
      if whole.slack <= slop, whole.start >= 0 { found.append(whole) }
    }
    return found
  }

  private static func unordered(_ lists: [[Span]], _ slop: Int) -> [Span] {
    var rests = lists.map { $0[...] }
    var (found, end): ([Span], Int) = ([], 0)
    while true {
      let window = rests.compactMap(\.first)
      guard window.count == lists.count,
        let first = window.indices.min(by: {
          (window[$0].start, window[$0].end) < (window[$1].start, window[$1].end)
        })
      else { return found }
      let start = window[first].start
      end = window.reduce(end) { max($0, $1.end) }
      if window.reduce(end - start, { $0 - ($1.end - $1.start) }) <= slop {
        found.append(
          Span(start: start, end: end, slack: end - start, leaves: window.flatMap(\.leaves)))
      }
      rests[first].removeFirst()
    }
  }
}

extension SpanQuery.Span {
  fileprivate func adding(_ other: Self) -> Self {
    Self(start: start, end: end, slack: slack, leaves: leaves + other.leaves)
  }
}
