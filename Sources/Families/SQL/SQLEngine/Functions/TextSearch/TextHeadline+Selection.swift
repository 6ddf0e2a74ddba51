import EngineAPI

/// Chooses the tokens that a headline shows.
extension TextHeadline {
  /// The best single excerpt. It should contain its whole cover, then have the most matches, and
  /// then end with a long word.
  func excerpt(of covers: [Range<Int>]) throws(EngineError) -> Range<Int>? {
    var best: (range: Range<Int>, score: (Int, Int, Int))?
    for cover in covers {
      try budget.check()
      let range = fitted(cover)
      let score = (
        range.upperBound >= cover.upperBound ? 1 : 0, matchCount(range),
        isBoundary(range.upperBound - 1) ? 1 : 0
      )
      if best.map({ score > $0.score }) ?? true { best = (range, score) }
    }
    return best?.range
  }

  /// Shortens or extends a cover to between MinWords and MaxWords.
  private func fitted(_ cover: Range<Int>) -> Range<Int> {
    let (least, most) = (options.wordCountMin, options.wordCountMax)
    var start = cover.lowerBound
    var end = end(from: start, wordCount: most, limit: cover.upperBound)
    var count = wordCount(start..<end)
    guard count < most else {
      // PostgreSQL begins to look for a boundary one token after the cut.
      var last = min(end, cover.upperBound - 1)
      while count > least, !isBoundary(last) {
        count -= tokens[last].wordCount
        end = last
        last -= 1
      }
      return start..<end
    }
    while end < tokens.count, count < most, count < least || !isBoundary(end - 1) {
      count += tokens[end].wordCount
      end += 1
    }
    guard count < least else { return start..<end }
    while start > 0, count < most, count < least || !isBoundary(start) {
      start -= 1
      count += tokens[start].wordCount
    }
    return start..<end
  }

  private struct Fragment {
    var range: Range<Int>
    var wordCount: Int
    var matchCount: Int
  }

  /// Up to MaxFragments excerpts that do not overlap, in the order of the document. Those with
  /// more matches are preferred, and then the shorter ones.
  func fragments(of covers: [Range<Int>]) throws(EngineError) -> [Range<Int>] {
    var candidates: [Fragment] = []
    for cover in covers {
      try budget.check(taking: MemoryLayout<Fragment>.stride)
      var rest = cover
      while let start = rest.first(where: { tokens[$0].isMatch }) {
        let fragment = firstFragment(of: start..<cover.upperBound)
        candidates.append(fragment)
        rest = fragment.range.upperBound..<cover.upperBound
      }
    }
    candidates.sort { ($1.matchCount, $0.wordCount) < ($0.matchCount, $1.wordCount) }
    var isShown = [Bool](repeating: false, count: tokens.count)
    var chosen: [Range<Int>] = []
    for candidate in candidates where chosen.count < options.fragmentCountMax {
      try budget.check()
      guard !isShown[candidate.range].contains(true) else { continue }
      let range = widened(candidate, isShown)
      for index in range { isShown[index] = true }
      chosen.append(range)
    }
    return chosen.sorted { $0.lowerBound < $1.lowerBound }
  }

  /// The first MaxWords words of a cover, up to a match.
  private func firstFragment(of cover: Range<Int>) -> Fragment {
    let start = cover.lowerBound
    let cut = end(from: start, wordCount: options.wordCountMax, limit: cover.upperBound)
    var fragment = Fragment(
      range: cover, wordCount: wordCount(start..<cut), matchCount: matchCount(start..<cut))
    guard cut < cover.upperBound - 1 else { return fragment }
    let last = (start...cut).last { tokens[$0].isMatch } ?? start
    fragment.range = start..<last + 1
    fragment.wordCount -= wordCount(last + 1..<cut + 1)
    return fragment
  }

  /// Adds context on both sides, up to MaxWords or to a fragment that is already shown.
  private func widened(_ fragment: Fragment, _ isShown: [Bool]) -> Range<Int> {
    var spare = options.wordCountMax - fragment.wordCount
    let core = fragment.range
    var (start, end) = (core.lowerBound, core.upperBound)
    var before = spare / 2
    while start > 0, before > 0, !isShown[start - 1] {
      start -= 1
      before -= tokens[start].wordCount
    }
    start = (start..<core.lowerBound).first(where: isBoundary) ?? core.lowerBound
    spare -= wordCount(start..<core.lowerBound)
    while end < tokens.count, spare > 0, !isShown[end] {
      spare -= tokens[end].wordCount
      end += 1
    }
    return start..<((core.upperBound..<end).last(where: isBoundary) ?? core.upperBound - 1) + 1
  }
}
