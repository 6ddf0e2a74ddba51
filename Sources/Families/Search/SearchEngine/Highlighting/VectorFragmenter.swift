/// The `fvh` highlighter. It centers a window of `fragment_size` on the matches and widens it to
/// boundaries. A phrase gets one pair of tags, and each term of the query gets the next tag.
///
/// **Source:** the behavior of Lucene's fast vector highlighter.
struct VectorFragmenter {
  private typealias Match = (range: Range<Int>, tag: Int, boost: Float)

  private static let margin = 6

  private let style: HighlightRequest.Style

  init(_ style: HighlightRequest.Style) throws(SearchError) {
    guard style.fragmentCount == 0 || style.fragmentSize >= 3 * Self.margin else {
      throw .illegalArgument(
        "fragCharSize(\(style.fragmentSize)) is too small. It must be \(3 * Self.margin) or higher."
      )
    }
    self.style = style
  }

  func fragments(_ texts: [MarkedText]) -> [String] {
    var found = texts.flatMap(scored)
    if style.isOrderedByScore { found.sort { $0.score > $1.score } }
    if found.isEmpty, style.noMatchSize > 0, let first = texts.first {
      let end = min(style.noMatchSize, first.units.count)
      return [first.fragment(widener(first)(0..<end), [], style)]
    }
    return found.prefix(style.fragmentCount == 0 ? .max : style.fragmentCount).map(\.text)
  }

  private func matches(_ text: MarkedText) -> [Match] {
    var matches: [Match] = []
    for (index, mark) in text.marks.enumerated() {
      let before = index > 0 ? text.marks[index - 1] : nil
      if let last = matches.last, mark.phrase != nil, before?.phrase == mark.phrase,
        before?.token == mark.token - 1
      {
        matches[matches.count - 1].range =
          last.range.lowerBound..<max(last.range.upperBound, mark.range.upperBound)
      } else {
        matches.append((mark.range, mark.number, mark.boost))
      }
    }
    return matches
  }

  private func scored(_ text: MarkedText) -> [(text: String, score: Float)] {
    var rest = matches(text)[...]
    guard !rest.isEmpty else { return [] }
    let size = style.fragmentCount == 0 ? 4 * text.units.count : style.fragmentSize
    let widened = widener(text)
    var (found, end): ([(text: String, score: Float)], Int) = ([], 0)
    while let first = rest.popFirst() {
      let start = first.range.lowerBound
      guard start >= end else { continue }
      let reach = max(first.range.upperBound, max(start - Self.margin, end) + size)
      let own = [first] + rest.prefix { $0.range.upperBound <= reach }
      rest = rest.dropFirst(own.count - 1)
      let length = (own.map(\.range.upperBound).max() ?? start) - start
      let from = max(end, start - max(0, (size - length) / 2))
      end = from + max(length, size)
      let fragment = text.fragment(
        widened(from..<min(end, text.units.count)), own.map { ($0.range, $0.tag) }, style)
      found.append((fragment, own.reduce(0) { $0 + $1.boost }))
    }
    return found
  }

  /// Returns a function that moves the ends of a range outward to boundaries.
  private func widener(_ text: MarkedText) -> (Range<Int>) -> Range<Int> {
    let units = text.units
    if style.scanner == "word" || style.scanner == "sentence" {
      let boundaries: TextBoundaries =
        style.scanner == "word" ? .words(of: units) : .sentences(of: units)
      return { boundaries.preceding($0.lowerBound)..<boundaries.following($0.upperBound) }
    }
    let (reach, isBoundary) = (style.boundaryDistanceMax, { style.boundaries.contains($0) })
    return { range in
      let (start, end) = (range.lowerBound, range.upperBound)
      let before = units[..<start].suffix(reach).lastIndex(where: isBoundary).map { $0 + 1 }
      let after = units[end...].prefix(reach).firstIndex(where: isBoundary)
      let first = before ?? (start <= reach ? 0 : start)
      let last = after ?? (units.count - end < reach ? units.count : end)
      return first..<last
    }
  }
}
