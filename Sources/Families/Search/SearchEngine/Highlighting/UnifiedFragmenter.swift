import EngineAPI

/// The default highlighter. A fragment starts with the sentence of a match and takes further whole
/// sentences up to `fragment_size`; a longer sentence is cut between words. Fragments are ranked by
/// BM25, as if each were a document.
///
/// **Source:** the behavior of Lucene's unified highlighter with Elasticsearch's bounded scanner.
struct UnifiedFragmenter {
  private struct Passage {
    var text: Int
    var range: Range<Int>
    var marks: [MarkedText.Mark]
    var score: Float = 0
  }

  /// The length of an average sentence.
  private static let pivot: Float = 87

  private let style: HighlightRequest.Style
  private let isWhole: Bool

  init(_ style: HighlightRequest.Style, isKeyword: Bool) throws(SearchError) {
    guard style.scanner != "chars" else {
      throw .illegalArgument("Invalid boundary scanner type: chars")
    }
    (self.style, isWhole) = (style, isKeyword || style.fragmentCount == 0)
  }

  func fragments(_ texts: [MarkedText]) -> [String] {
    // Lucene joins the values, and ignores a match that starts at the end of the joined text.
    let searched = texts.indices.dropLast(texts.last?.units.isEmpty == true ? 1 : 0)
    var passages = searched.flatMap { self.passages(of: texts[$0], $0) }
    if passages.isEmpty, style.noMatchSize > 0,
      let first = texts.firstIndex(where: { !$0.units.isEmpty })
    {
      let end = TextBoundaries.words(of: texts[first].units).following(style.noMatchSize)
      passages = [Passage(text: first, range: 0..<end, marks: [])]
    }
    score(&passages, texts)
    let best = passages.indices.sorted { (passages[$0].score, $0) > (passages[$1].score, $1) }
    var chosen = best.prefix(style.fragmentCount == 0 ? .max : style.fragmentCount).sorted().map {
      passages[$0]
    }
    if style.isOrderedByScore { chosen.sort { $0.score > $1.score } }
    return chosen.map {
      texts[$0.text].fragment($0.range, $0.marks.map { ($0.range, 0) }, style).trimmed
    }
  }

  private func passages(of text: MarkedText, _ number: Int) -> [Passage] {
    guard !text.marks.isEmpty else { return [] }
    let isBounded = !isWhole && style.scanner != "word" && style.fragmentSize > 0
    let words = isWhole ? nil : TextBoundaries.words(of: text.units)
    let main: TextBoundaries =
      isWhole
      ? .whole(text.units) : (style.scanner == "word" ? words : nil) ?? .sentences(of: text.units)
    var passages: [Passage] = []
    var (window, inner) = (0..<0, 0..<0)
    for mark in text.marks {
      let (start, end) = (mark.range.lowerBound, mark.range.upperBound)
      let lastEnd = passages.last?.range.upperBound ?? 0
      if start < lastEnd {
        passages[passages.count - 1].marks.append(mark)
        continue
      }
      let offset = start + 1
      if isBounded, let words {
        advance(&window, &inner, to: offset, main, words)
      } else {
        let first = main.preceding(offset)
        inner = first..<max(first, main.following(start))
      }
      let range = min(start, max(inner.lowerBound, lastEnd))..<max(end, inner.upperBound)
      passages.append(Passage(text: number, range: range, marks: [mark]))
    }
    return passages
  }

  /// - Parameters:
  ///   - window: the sentences that the last fragment was cut from.
  ///   - inner: the previous fragment on input, and the fragment around `offset` on output.
  private func advance(
    _ window: inout Range<Int>, _ inner: inout Range<Int>, to offset: Int,
    _ sentences: TextBoundaries, _ words: TextBoundaries
  ) {
    let size = style.fragmentSize
    var (start, end) = (inner.upperBound, window.upperBound)
    if offset <= window.lowerBound || offset >= window.upperBound {
      (start, end) = (sentences.preceding(offset), sentences.following(offset - 1))
      while case let next = sentences.following(end), next > end, next - start <= size {
        end = next
      }
      window = start..<max(start, end)
    }
    if end - start > size {
      if offset - size > start { start = max(start, words.preceding(offset - size)) }
      let reach = offset + max(0, size - (offset - start))
      if reach < end { end = min(end, words.following(reach)) }
    }
    inner = start..<max(start, end)
  }

  private func score(_ passages: inout [Passage], _ texts: [MarkedText]) {
    // The values count as one text, with a separator after each.
    let starts = texts.reduce(into: [0]) { $0.append(($0.last ?? 0) + $1.units.count + 1) }
    let sentenceCount = 1 + Float(starts[texts.count] - 1) / Self.pivot
    var totals: [[UInt8]: Float] = [:]
    for mark in texts.flatMap(\.marks) { totals[mark.key, default: 0] += 1 }
    for (index, passage) in passages.enumerated() {
      var counts: [[UInt8]: Float] = [:]
      for mark in passage.marks { counts[mark.key, default: 0] += 1 }
      let norm = 1.2 * (0.25 + 0.75 * Float(passage.range.count) / Self.pivot)
      var sum: Float = 0
      for key in passage.marks.map(\.key) {
        guard let count = counts.removeValue(forKey: key), let total = totals[key] else { continue }
        sum +=
          count / (count + norm) * 2.2
          * Float(Math.log(1 + Double((sentenceCount + 0.5) / (total + 0.5))))
      }
      // Earlier fragments get a small advantage.
      let start = Double(starts[passage.text] + passage.range.lowerBound)
      passages[index].score = sum * (1 + 1 / Float(Math.log(Double(Self.pivot) + start)))
    }
  }
}
