import EngineAPI

/// The terms of a field, with the documents and places that they are in.
struct TermsSnapshot: Snapshot {
  static let termCountMax = 12
  static let postingCountMax = 4

  struct Term: Equatable {
    var text: String
    var documentCount: Int
    /// `3: 0, 4` is document 3, where it is the first and the fifth word.
    var places: String
  }

  var index: String
  var field: String
  var termCount: Int
  var segmentCount: Int
  var terms: [Term] = []

  init(_ index: SearchIndex, _ field: Field) {
    self.index = index.name
    self.field = field.name
    var all: [[UInt8]: [String]] = [:]
    var counts: [[UInt8]: Int] = [:]
    for reader in index.readers {
      guard let terms = reader.segment.fields[field.name]?.terms else { continue }
      for number in 0..<terms.count {
        let bytes = Array(terms[number])
        for posting in terms.postings(of: number) where reader.live[terms.documents[posting]] {
          counts[bytes, default: 0] += 1
          guard all[bytes, default: []].count < Self.postingCountMax else { continue }
          let root = reader.segment.roots[Int(terms.documents[posting])]
          let id = reader.segment.stored[Int(root)]?.id ?? "?"
          let places =
            terms.hasPositions
            ? ": " + terms.positions(of: posting).prefix(4).map { "\($0)" }.joined(separator: ", ")
            : ""
          all[bytes, default: []].append(id + places)
        }
      }
    }
    termCount = counts.count
    segmentCount = index.readers.count
    let shown = counts.sorted {
      $0.value == $1.value
        ? $0.key.lexicographicallyPrecedes($1.key) : $0.value > $1.value
    }.prefix(Self.termCountMax)
    terms = shown.map { bytes, count in
      let text = DocumentValues.json(ofTerm: bytes, field).text ?? ""
      return Term(
        text: text, documentCount: count, places: (all[bytes] ?? []).joined(separator: "   "))
    }
  }

  var claim: Claim? {
    Claim(
      "a search for a word reads its line here, and no document",
      .rule(source: "Manning, Raghavan, Schütze: Introduction to Information Retrieval, 1.2"))
  }

  func figure() -> Figure {
    let rows = terms.map { FigureTable.Row([$0.text, "\($0.documentCount)", $0.places]) }
    return .panel(
      Figure.Panel(
        title: "terms", subject: "search:\(index) \(field)",
        facts: [counted(termCount, "term"), counted(segmentCount, "segment")],
        body: .table(
          FigureTable(
            [.init("term"), .init("docs", alignsRight: true), .init("document: positions")],
            rows: rows, omittedCount: termCount - terms.count, omittedWhat: "terms")),
        claim: claim))
  }
}

/// What each part of an analyzer makes of a text.
struct AnalysisSnapshot: Snapshot {
  struct Stage: Equatable {
    var name: String
    var words: [String]
  }

  var analyzer: String
  var text: String
  var stages: [Stage] = []

  init(_ analyzer: Analyzer, _ text: String, _ meter: AnalysisMeter) throws(SearchFault) {
    self.analyzer = analyzer.name
    self.text = text
    var filtered = FilteredText(Array(text.utf8))
    for filter in analyzer.characterFilters { filtered = filter.apply(filtered, meter) }
    var tokens = analyzer.tokenizer.tokens(filtered.bytes, meter)
    stages.append(Stage(name: analyzer.tokenizer.name, words: tokens.map(\.text)))
    for filter in analyzer.filters {
      filter.apply(&tokens, meter)
      stages.append(Stage(name: filter.name, words: tokens.map(\.text)))
    }
    try meter.check()
  }

  var claim: Claim? {
    Claim(
      "only what stands in the last line is found, and words of a search go the same way",
      .rule(source: "Elasticsearch reference, Text analysis"))
  }

  func figure() -> Figure {
    let rows = stages.map { FigureTable.Row([$0.name, $0.words.joined(separator: " · ")]) }
    return .panel(
      Figure.Panel(
        title: "analyze", subject: "search:\(analyzer)", facts: [],
        body: .table(FigureTable([.init("step"), .init("words")], rows: rows)), claim: claim))
  }
}
