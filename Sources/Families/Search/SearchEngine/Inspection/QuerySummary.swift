import EngineAPI

/// The last search on an index: its terms, and its first hits with each term's share of the score.
struct QuerySummary: Equatable {
  struct Term: Equatable {
    var text: String
    var documentFrequency: Int
    var documentCount: Int
  }

  struct Share: Equatable {
    var term: String
    var score: Double
    var frequency: Int
  }

  struct ScoredDocument: Equatable {
    var id: String
    var score: Double
    /// Each term's contribution, largest first. Empty unless the score is a sum of term scores.
    var shares: [Share] = []
    /// The field length in terms; nil if it does not affect the score.
    var length: Int?
  }

  var text: String
  var scoring: SearchRecord.Scoring
  var isSorted: Bool
  var matchCount: Int
  var isCountPartial: Bool
  var terms: [Term] = []
  var averageLength: Double?
  var hits: [ScoredDocument]

  init(_ search: SearchRecord, _ index: SearchIndex?) {
    text = Excerpt.line(of: Array(search.query.serialized().utf8)[...], lengthMax: 200)
    (scoring, isSorted, matchCount) = (search.scoring, search.isSorted, search.matchCount)
    isCountPartial = search.isCountPartial
    let namesFields = search.lookups.contains { $0.field != search.lookups.first?.field }
    func name(_ bytes: [UInt8], _ field: String) -> String {
      let text = index?.mapping.field(field)?.text(ofTerm: bytes)
      return (namesFields ? field + ":" : "") + (text ?? String(decoding: bytes, as: UTF8.self))
    }
    for lookup in search.lookups {
      let term = Term(
        text: name(lookup.bytes, lookup.field), documentFrequency: lookup.documentFrequency,
        documentCount: lookup.documentCount)
      if !terms.contains(term) { terms.append(term) }
    }
    if !namesFields, let norms = search.terms.first?.norms, norms.values.count > 1 {
      averageLength = Double(norms.averageLength)
    }
    hits = search.hits.map { document, score in
      var hit = ScoredDocument(id: document.id, score: Double(score))
      guard let location = document.location,
        let segment = index?.readers.first(where: { $0.segment.number == location.segment })?
          .segment
      else { return hit }
      let parts = Self.parts(of: score, search.terms, location.document, in: segment)
      hit.shares = parts.map {
        Share(term: name($0.term.bytes, $0.term.field), score: $0.score, frequency: $0.frequency)
      }
      if !namesFields, let term = parts.first?.term, term.norms.values.count > 1,
        let lengths = segment.fields[term.field]?.lengths, !lengths.isEmpty
      {
        hit.length = Int(lengths[Int(location.document)])
      }
      return hit
    }
  }

  private typealias Part = (term: ScoredTerm, score: Double, frequency: Int)

  /// The term scores that add up to a document's score: all of them, or those of the best field.
  private static func parts(
    of score: Float, _ terms: [ScoredTerm], _ document: UInt32, in segment: Segment
  ) -> [Part] {
    let all = terms.compactMap { term -> Part? in
      guard let field = segment.fields[term.field], let number = field.terms.find(term.bytes) else {
        return nil
      }
      let postings = field.terms.postings(of: number)
      let posting = field.terms.documents.lowerBound(
        document, from: postings.lowerBound, to: postings.upperBound)
      guard postings.contains(posting), field.terms.documents[posting] == document else {
        return nil
      }
      let score = term.scores(of: posting..<posting + 1, in: field)[0]
      return (term, Double(score), field.terms.frequency(of: posting))
    }
    let candidates = [all] + all.map { part in all.filter { $0.term.field == part.term.field } }
    let found = candidates.first { parts in
      abs(parts.reduce(0) { $0 + $1.score } - Double(score)) <= Double(score) * 1e-4
    }
    return (found ?? []).sorted { $0.score > $1.score }
  }

  /// An explanation of why the top hit ranks first; nil if there is none.
  var conclusion: String? {
    guard matchCount > 0 else {
      let missing = terms.filter { $0.documentFrequency == 0 }.map { "'\($0.text)'" }
      return "the last search matched no documents"
        + (missing.isEmpty
          ? "" : "; the index does not contain \(missing.joined(separator: " or "))")
    }
    guard let first = hits.first else { return nil }
    if isSorted { return "the hits are ordered as the request specified, not by these scores" }
    switch scoring {
    case .constant: return "this query gives constant scores, so BM25 does not rank its hits"
    case .custom: return "this query computes its own scores, which are not plain BM25"
    case .bm25: break
    }
    guard let best = first.shares.first, let least = first.shares.last,
      let strong = terms.first(where: { $0.text == best.term }),
      let weak = terms.first(where: { $0.text == least.term })
    else { return nil }
    let frequency = "\(strong.documentFrequency) of \(counted(strong.documentCount, "document"))"
    guard best.score > least.score, strong.documentFrequency < weak.documentFrequency else {
      return "'\(best.term)' is in \(frequency), and adds \(Self.text(best.score)) to the score "
        + "of document \(first.id)"
    }
    return "'\(best.term)' (in \(frequency)) is rarer than '\(least.term)' (in "
      + "\(weak.documentFrequency)), and adds the most to the score of document \(first.id)"
  }

  /// The query's summary line: `quick (df 1) fox (df 3) · 3 hits · BM25 …`.
  var notes: [FigureNote] {
    let words = terms.map { term -> FigureText in
      let role: Figure.Role = term.documentFrequency == 0 ? .bad : .accent
      return "\(term.text, role) \("(df \(term.documentFrequency))", .dim)"
    }
    var line = words.isEmpty ? FigureText(text) : FigureText(joining: words)
    line.append(" · \(isCountPartial ? "at least " : "")\(counted(matchCount, "hit"))")
    if scoring == .bm25, !hits.isEmpty {
      let average = averageLength.map { " avgdl=\(Self.text($0, decimals: 1))" } ?? ""
      line.append(" · BM25 k1=\(LengthWeights.k1) b=\(LengthWeights.b)\(average)", .dim)
    }
    return [FigureNote("query", line)]
  }

  /// The scores of the hits on one line; nil if the search returned none.
  var scoreNote: FigureNote? {
    let scores = hits.map { hit -> FigureText in
      "doc \(hit.id): \(Self.text(hit.score), .accent)"
    }
    return hits.isEmpty ? nil : FigureNote("scores", FigureText(joining: scores, separator: " · "))
  }

  /// A bar for each hit; nil if the search returned none.
  var hitTable: Figure? {
    guard let top = hits.map(\.score).max() else { return nil }
    let rows = hits.map { hit in
      let shares = hit.shares.map { share -> FigureText in
        let frequency = share.frequency > 1 ? " (tf \(share.frequency))" : ""
        return "\(share.term, .accent) \(Self.text(share.score))\(frequency, .dim)"
      }
      let quote = hit.id.contains("'") ? "\"" : "'"
      return FigureTable.Row(
        styled: [
          FigureText("doc " + hit.id), FigureText(Self.text(hit.score)),
          .bar(top > 0 ? hit.score / top : 0, columns: 14, .accent),
          FigureText(joining: shares, separator: " + "),
          FigureText(hit.length.map { "\($0)" } ?? "", .dim),
        ], item: hit.id.allSatisfy { $0.isLetter || $0.isNumber } ? hit.id : quote + hit.id + quote)
    }
    var headings: [FigureTable.Heading] = [
      .init("hit"), .init("score", alignsRight: true, meaning: "the relevance of the document"),
      .init(""),
      .init("term scores", isOptional: true, meaning: "what each query term adds to the score"),
      .init("length", alignsRight: true, isOptional: true, meaning: "the terms in the field"),
    ]
    if hits.allSatisfy({ $0.length == nil }) { headings.removeLast() }
    if hits.allSatisfy(\.shares.isEmpty) { headings.removeLast() }
    let trimmed = rows.map {
      FigureTable.Row(styled: Array($0.texts.prefix(headings.count)), item: $0.item)
    }
    return .table(FigureTable(headings, rows: trimmed))
  }

  private static func text(_ value: Double, decimals: Int = 3) -> String {
    guard value >= 0, value < 1e12 else { return "\(value)" }
    let scale = (0..<decimals).reduce(1) { product, _ in product * 10 }
    let scaled = Int((value * Double(scale)).rounded())
    return "\(scaled / scale)." + zeroPadded(scaled % scale, width: decimals)
  }
}
