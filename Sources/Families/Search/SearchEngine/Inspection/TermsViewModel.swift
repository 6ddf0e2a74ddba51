import EngineAPI

/// The inverted index of a field: terms with their postings, and how the last search used them.
///
/// If not all terms fit, those of the last search and the last document take priority. The cost
/// does not grow with the index (``TermReader``).
struct TermsViewModel: ViewModel {
  static let termCountMax = 12
  /// A lower term limit that leaves room for the hits of a search.
  private static let termCountMaxWithQuery = 8
  private static let segmentCountMax = 5

  struct Posting: Equatable {
    var id: String
    var frequency: Int
    /// The term's first few positions in the document, zero-based.
    var positions: [Int]
  }

  struct Term: Equatable {
    var text: String
    var documentCount = 0
    /// The formatted postings: `3: 0, 4` means the first and fifth words of document 3.
    var postingsText = ""
    var postings: [Posting] = []
    /// Whether `documentCount` includes deleted documents, because the postings list was too long
    /// to filter.
    var countsDeleted = false
    var isQueried = false
  }

  /// The start of the field in the last document written, and its terms.
  struct Sample: Equatable {
    var text: String
    var terms: [String]
  }

  var index: String
  var field: String
  /// The number of distinct terms; a lower bound unless `isTermCountExact`.
  var termCount: Int
  var isTermCountExact: Bool
  var segmentCount: Int
  var documentCount: Int
  var analyzer: String?
  var prefix: String
  var terms: [Term] = []
  /// The newest segments, each with its documents.
  var segments: [String]
  var sample: Sample?
  var query: QuerySummary?
  var pending: RefreshViewModel.Row
  /// Whether a term query on a reopened copy of the index finds exactly these postings.
  var isProvable: Bool

  /// - Parameter search: the most recent search, if it ran on this index.
  init(_ index: SearchIndex, _ field: Field, prefix: String, search: SearchRecord?, now: Int64) {
    var reader = TermReader(index, field)
    (self.index, self.field, self.prefix) = (index.name, field.name, prefix)
    (termCount, isTermCountExact) = reader.termCount
    (segmentCount, documentCount) = (index.readers.count, index.visibleCount)
    segments = index.readers.suffix(Self.segmentCountMax).map(Self.text)
    pending = RefreshViewModel.Row(index, now: now)
    isProvable =
      field.type.isText && field.isIndexed && field.nestedPath == nil && !index.hasChanges
      && !index.hasOutdatedDocuments && !index.isClosed
    var written: [[UInt8]] = []
    if field.type.isText, let analyzer = try? index.analysis.indexAnalyzer(for: field) {
      self.analyzer = analyzer.name
      if let (text, isTruncated) = Self.lastValue(of: field, in: index),
        let tokens = try? analyzer.tokens(in: text, AnalysisMeter(nil, sizeBytesMax: 1 << 18))
      {
        written = tokens.prefix(Self.termCountMax).map(\.bytes)
        let more = isTruncated || tokens.count > written.count ? ["…"] : []
        sample = Sample(
          text: text + (isTruncated ? " …" : ""), terms: written.map(field.text(ofTerm:)) + more)
      }
    }
    let queried = search?.lookups.filter { $0.field == field.name }.map(\.bytes) ?? []
    if let search, !queried.isEmpty || search.lookups.isEmpty {
      query = QuerySummary(search, index)
    }
    let countMax = query == nil ? Self.termCountMax : Self.termCountMaxWithQuery
    let start = Array(prefix.utf8)
    var shown: [(bytes: [UInt8], term: Term)] = []
    for bytes in queried + written + reader.firstTerms(withPrefix: start, countMax: 2 * countMax)
    where shown.count < countMax && bytes.starts(with: start) {
      guard !shown.contains(where: { $0.bytes == bytes }), var term = reader.term(bytes) else {
        continue
      }
      term.isQueried = queried.contains(bytes)
      shown.append((bytes, term))
    }
    terms = shown.sorted { $0.bytes.lexicographicallyPrecedes($1.bytes) }.map(\.term)
  }

  /// `_0 {1, 2}`, or `_0 (500 docs)`.
  private static func text(of reader: SegmentReader) -> String {
    let segment = reader.segment
    let ids = segment.stored.prefix(5).enumerated().compactMap { number, document in
      reader.live[UInt32(number)] ? document?.id : nil
    }.joined(separator: ", ")
    return segment.count <= 5 && ids.count <= 24
      ? "_\(segment.number) {\(ids)}" : "_\(segment.number) (\(counted(reader.rootCount, "doc")))"
  }

  /// The first words of a field in the document that was written last.
  private static func lastValue(of field: Field, in index: SearchIndex) -> (
    String, isTruncated: Bool
  )? {
    guard let source = index.lastDocument?.source, source.count <= 16 << 10,
      let json = try? JSON(parsing: source)
    else { return nil }
    let nested = field.name.split(separator: ".").reduce(json as JSON?) { $0?[String($1)] }
    guard let text = (json[field.name] ?? nested)?.stringValue else { return nil }
    let words = text.split(maxSplits: 8, whereSeparator: \.isWhitespace)
    let start = words.prefix(8).joined(separator: " ")
    return (String(start.prefix(200)), words.count > 8 || start.count > 200)
  }

  var claim: Claim? {
    if let words = query?.conclusion { return Claim(words, .observation) }
    guard
      let term = terms.filter({ !$0.countsDeleted }).max(by: { $0.documentCount < $1.documentCount }
      )
    else { return pending.claim }
    let words =
      "a search for '\(term.text)' finds \(counted(term.documentCount, "document")) through "
      + "the term's postings list, without scanning any text"
    guard isProvable, term.text.utf8.count < 255 else { return Claim(words, .observation) }
    let body: JSON = ["query": ["term": .object([.init(field, .string(term.text))])]]
    return Claim(
      words,
      shownBy: [
        .run(
          "GET /\(index)/_count?filter_path=count \(body.serialized())",
          due: "{\"count\": \(term.documentCount)}")
      ])
  }
}
