/// The `plain` highlighter. It cuts a value between tokens at about every `fragment_size`
/// characters, and ranks the fragments by the distinct terms in them.
///
/// **Source:** the behavior of Lucene's original highlighter.
struct PlainFragmenter {
  let style: HighlightRequest.Style

  func fragments(_ texts: [MarkedText]) -> [String] {
    var found = texts.flatMap { text in
      scored(text).sorted { $0.score > $1.score }.prefix(max(1, style.fragmentCount))
    }
    if style.isOrderedByScore { found.sort { $0.score > $1.score } }
    guard found.isEmpty, style.noMatchSize > 0, let first = texts.first else {
      return found.prefix(style.fragmentCount == 0 ? .max : style.fragmentCount).map(\.text)
    }
    let ends = first.tokens.map(\.range.upperBound)
    let short = ends.prefix { $0 < style.noMatchSize }
    let end =
      ends.dropFirst(short.count).first == style.noMatchSize ? style.noMatchSize : short.last
    guard let end, end > 0 else { return [] }
    return [String(decoding: first.units[..<end], as: UTF16.self)]
  }

  private func scored(_ text: MarkedText) -> [(text: String, score: Float)] {
    guard !text.marks.isEmpty else { return [] }
    var rest = text.marks[...]
    let cuts = cuts(text)
    return zip([0] + cuts, cuts + [text.units.count]).compactMap { start, end in
      let own = rest.prefix { $0.range.lowerBound < end }
      rest = rest.dropFirst(own.count)
      var boosts: [[UInt8]: Float] = [:]
      for mark in own {
        let term = text.tokens[mark.token].bytes
        boosts[term] = max(boosts[term] ?? 0, mark.boost)
      }
      guard !own.isEmpty else { return nil }
      let score = boosts.values.sorted().reduce(0, +)
      return (text.fragment(start..<max(start, end), own.map { ($0.range, 0) }, style), score)
    }
  }

  /// The offsets at which fragments end.
  private func cuts(_ text: MarkedText) -> [Int] {
    guard style.fragmentCount > 0 else { return [] }
    // For each term, the start and end positions of the phrases that contain it.
    var phraseEnds: [[UInt8]: [Int: Int]] = [:]
    for mark in text.marks.reversed() {
      guard let phrase = mark.phrase else { continue }
      phraseEnds[text.tokens[mark.token].bytes, default: [:]][phrase.lowerBound] = phrase.upperBound
    }
    let marked = Set(text.marks.map(\.token))
    var cuts: [Int] = []
    // The overlapping tokens so far, and the end of the part of them that is shown.
    var (groupEnd, shownEnd, isGroupMarked) = (0, 0, false)
    var (position, phraseEnd) = (-1, -1)
    for (index, token) in text.tokens.enumerated() {
      let end = token.range.upperBound
      guard index == 0 || token.range.lowerBound >= groupEnd else {
        groupEnd = max(groupEnd, end)
        if marked.contains(index) {
          (shownEnd, isGroupMarked) = (isGroupMarked ? max(shownEnd, end) : end, true)
        }
        continue
      }
      defer { (groupEnd, shownEnd, isGroupMarked) = (end, end, marked.contains(index)) }
      guard index > 0 else { continue }
      if style.keepsPhrases {
        position += token.position - text.tokens[index - 1].position
        guard phraseEnd <= position else { continue }
        phraseEnd = phraseEnds[token.bytes]?[position] ?? -1
        guard text.units.count - end >= style.fragmentSize / 2 else { continue }
      }
      if end >= style.fragmentSize * (cuts.count + 1) { cuts.append(shownEnd) }
    }
    return cuts
  }
}
