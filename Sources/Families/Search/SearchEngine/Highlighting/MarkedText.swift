import EngineAPI

/// One value of a field, with its tokens and the matches of a query among them. Offsets count
/// UTF-16 code units, as fragment sizes do in Elasticsearch.
struct MarkedText {
  struct Mark {
    var range: Range<Int>
    var token: Int
    /// A key shared by all matches of the same term or pattern.
    var key: [UInt8]
    var boost: Float
    /// The number of the query's term, which selects a tag in the fast vector highlighter.
    var number: Int
    /// The positions of the phrase that contains this match.
    var phrase: Range<Int>?
  }

  let units: [UInt16]
  let tokens: [(range: Range<Int>, position: Int, bytes: [UInt8])]
  /// The matches, sorted by range.
  var marks: [Mark] = []

  init(_ text: String, _ analyzed: [AnalyzedToken], offsetMax: Int?) {
    let units = Array(text.utf16)
    let offsets = TextOffsets(text)
    self.units = units
    let size = text.utf8.count
    tokens = analyzed.compactMap { token in
      let (start, end) = (offsets[min(token.start, size)], offsets[min(token.end, size)])
      return start <= offsetMax ?? .max
        ? (start..<max(start, end), token.position, token.bytes) : nil
    }
  }

  mutating func mark(_ terms: [HighlightTerm], _ budget: StatementBudget) throws(SearchError) {
    var byTerm: [[UInt8]: [Int]] = [:]
    for (index, token) in tokens.enumerated() { byTerm[token.bytes, default: []].append(index) }
    let tokens = tokens
    func found(_ pattern: TermPattern) throws(SearchError) -> [Int] {
      try PlanRunner.poll(budget)
      return try tokens.indices.typedFilter { (index) throws(SearchError) in
        try pattern.matches(tokens[index].bytes)
      }
    }
    for (number, term) in terms.enumerated() {
      func add(_ index: Int, pattern: TermPattern? = nil, phrase: Range<Int>? = nil) {
        // No term starts with the byte 0xFF.
        let key = pattern == nil ? tokens[index].bytes : [0xFF] + Array("\(number)".utf8)
        let boost = term.boost * (pattern?.share(tokens[index].bytes) ?? 1)
        marks.append(
          Mark(
            range: tokens[index].range, token: index, key: key, boost: boost, number: number,
            phrase: phrase))
      }
      switch term.target {
      case .term(let bytes): for index in byTerm[bytes] ?? [] { add(index) }
      case .pattern(let pattern): for index in try found(pattern) { add(index, pattern: pattern) }
      case .span(let query):
        var members: [ObjectIdentifier: [Int: [Int]]] = [:]
        for group in query.groups(includesExcluded: true) {
          let own = try group.pattern.map(found) ?? group.terms.flatMap { byTerm[$0] ?? [] }
          members[ObjectIdentifier(group)] = Dictionary(grouping: own) { tokens[$0].position }
        }
        let spans = query.spans(
          { members[ObjectIdentifier($0)]?.keys.sorted() ?? [] }, withLeaves: true)
        for span in spans {
          for (position, group) in span.leaves {
            for index in members[ObjectIdentifier(group)]?[position] ?? [] {
              add(index, phrase: span.start..<span.end)
            }
          }
        }
      }
    }
    sortMarks()
  }

  mutating func sortMarks() {
    var seen: Set<Identity> = []
    marks = marks.filter { seen.insert(Identity(range: $0.range, key: $0.key)).inserted }
      .sorted {
        ($0.range.lowerBound, $0.range.upperBound) < ($1.range.lowerBound, $1.range.upperBound)
      }
  }

  private struct Identity: Hashable {
    var range: Range<Int>
    var key: [UInt8]
  }

  /// A part of the text, with tags around some ranges of it. Overlapping ranges share their tags.
  func fragment(
    _ bounds: Range<Int>, _ ranges: [(range: Range<Int>, tag: Int)], _ style: HighlightRequest.Style
  ) -> String {
    var (result, position) = ("", bounds.lowerBound)
    var rest = ranges[...]
    func copy(upTo end: Int) {
      let end = max(position, min(end, bounds.upperBound))
      let text = String(decoding: units[position..<end], as: UTF16.self)
      result += style.escapesHTML ? Self.escaped(text) : text
      position = end
    }
    while let (range, tag) = rest.popFirst() {
      var end = range.upperBound
      while let next = rest.first?.range, next.lowerBound < end {
        end = max(end, next.upperBound)
        rest.removeFirst()
      }
      copy(upTo: range.lowerBound)
      result += style.tags.before[tag % style.tags.before.count]
      copy(upTo: end)
      result += style.tags.after[tag % style.tags.after.count]
    }
    copy(upTo: bounds.upperBound)
    return result
  }

  private static func escaped(_ text: String) -> String {
    let entities: [Unicode.Scalar: String] = [
      "\"": "&quot;", "&": "&amp;", "<": "&lt;", ">": "&gt;", "'": "&#x27;", "/": "&#x2F;",
    ]
    return text.unicodeScalars.reduce(into: "") { $0 += entities[$1] ?? String($1) }
  }
}
