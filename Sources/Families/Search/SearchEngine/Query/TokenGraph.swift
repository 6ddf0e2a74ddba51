/// The tokens of a query text as a graph, in which a multi-word synonym is a side path.
///
///     fast ─┬─ ny ──────────┬─ fox        three parts, of which the second has two paths
///           └─ new ── york ─┘
struct TokenGraph {
  /// The tokens between two positions that all paths pass through.
  struct Part {
    var position: Int
    var end: Int
    var paths: [[AnalyzedToken]]

    var hasSidePath: Bool { end > position + 1 }
    /// The alternatives of a part without a side path.
    var terms: [[UInt8]] { paths.compactMap(\.first?.bytes) }
  }

  private(set) var parts: [Part] = []

  var hasSidePath: Bool { parts.contains(where: \.hasSidePath) }

  init(_ tokens: [AnalyzedToken]) throws(SearchError) {
    // Shingles are indexed at the position of their first word, so they are not side paths.
    let isFlat = tokens.contains { $0.type == "shingle" }
    let tokens = isFlat ? tokens.map(\.withUnitLength) : tokens
    var index = 0
    while index < tokens.count {
      let start = tokens[index].position
      var (end, next) = (start + 1, index)
      while next < tokens.count, tokens[next].position < end {
        end = max(end, tokens[next].position + tokens[next].length)
        next += 1
      }
      parts.append(Part(position: start, end: end, paths: try Self.paths(tokens[index..<next])))
      index = next
    }
  }

  private static func paths(_ tokens: ArraySlice<AnalyzedToken>) throws(SearchError)
    -> [[AnalyzedToken]]
  {
    var complete: [[AnalyzedToken]] = []
    var open: [[AnalyzedToken]] = [[]]
    while let path = open.popLast() {
      let end = path.last.map { $0.position + max(1, $0.length) } ?? .min
      // A removed stop word leaves a hole, which the path skips.
      let rest = tokens.drop { $0.position < end }
      guard let position = rest.first?.position else {
        complete.append(path)
        continue
      }
      open += rest.prefix { $0.position == position }.reversed().map { path + [$0] }
      guard complete.count + open.count <= QueryCompiler.clauseCountMax else {
        throw QueryCompiler.tooManyClauses
      }
    }
    return complete
  }

  /// Every path through the whole graph, with consecutive positions except for the holes.
  func phrases() throws(SearchError) -> [[ScoredPhrase.Slot]] {
    var phrases: [[ScoredPhrase.Slot]] = [[]]
    var end = parts.first?.position ?? 0
    for part in parts {
      guard phrases.count * part.paths.count <= QueryCompiler.clauseCountMax else {
        throw QueryCompiler.tooManyClauses
      }
      let hole = part.position - end
      phrases = phrases.flatMap { phrase in
        part.paths.map { phrase + Self.slots($0, from: (phrase.last?.offset ?? -1) + 1 + hole) }
      }
      end = part.end
    }
    return phrases
  }

  static func slots(_ path: [AnalyzedToken], from start: Int = 0) -> [ScoredPhrase.Slot] {
    path.enumerated().map { .init(terms: [$1.bytes], offset: start + $0) }
  }

  /// The phrase of a graph without side paths.
  var slots: [ScoredPhrase.Slot] {
    parts.map { .init(terms: $0.terms, offset: $0.position - parts[0].position) }
  }
}
