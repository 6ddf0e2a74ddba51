import EngineAPI

/// Accumulates documents in memory and builds a segment from them.
struct SegmentBuilder {
  /// The tokens of analyzed text, concatenated in one buffer.
  fileprivate struct WordRun {
    var bytes: [UInt8] = []
    var ends: [(end: Int, position: Int)] = []

    @inline(__always)
    func visit(_ range: Range<Int>, _ body: (UnsafeRawBufferPointer, _ position: Int) -> Void) {
      bytes.withUnsafeBytes { bytes in
        var start = range.lowerBound == 0 ? 0 : ends[range.lowerBound - 1].end
        for index in range {
          let (end, position) = ends[index]
          body(UnsafeRawBufferPointer(rebasing: bytes[start..<end]), position)
          start = end
        }
      }
    }
  }

  /// A document whose text fields have been analyzed. Nothing can fail after this, so a rejected
  /// document leaves no trace in a builder.
  struct Analyzed {
    fileprivate let parts: [ParsedDocument]
    /// For each value: its field, its words in the builder's run, and the positions that they span.
    fileprivate var values: [(target: FieldBuilder, words: Range<Int>, length: Int)] = []
    fileprivate var newFields: [String: FieldBuilder] = [:]
    /// Whether the terms are together so long that one of them may be too long for Lucene.
    fileprivate var isLarge = false
  }

  /// Accumulates one field's terms and values for the segment.
  fileprivate final class FieldBuilder {
    var field: Field
    let analyzer: Analyzer?
    var terms = TermTable()
    var tokens = TermTokens()
    var lengths: [(document: UInt32, count: Int)] = []
    var numbers: [(document: UInt32, value: Int64)] = []
    var vectors: [UInt32: [Float]] = [:]
    var completions: [(document: UInt32, value: FieldValue.Completion)] = []
    var documents: [UInt32] = []
    /// The position after the last token of the document being added.
    var position = 0

    init(_ field: Field, _ analyzer: Analyzer?) {
      self.field = field
      self.analyzer = analyzer
    }

    /// Adds the tokens of a text. Their hash slots are prefetched first, so that cache misses
    /// overlap.
    func add(_ words: WordRun, _ range: Range<Int>, of document: UInt32) {
      Self.number(words, range, of: document, from: position, &terms, &tokens)
    }

    private static func number(
      _ words: WordRun, _ range: Range<Int>, of document: UInt32, from first: Int,
      _ terms: inout TermTable, _ tokens: inout TermTokens
    ) {
      words.visit(range) { word, _ in terms.prefetch(word) }
      words.visit(range) { tokens.append(TermToken(terms.number(of: $0), document, first + $1)) }
    }
  }

  private var builders: [String: FieldBuilder] = [:]
  /// The stored form of each document; nil for nested objects.
  private(set) var stored: [StoredDocument?] = []
  private var roots: [UInt32] = []
  private var nested: [UInt32: (path: String, offset: Int)] = [:]
  /// The number of tokens in all fields, which dominates the builder's memory usage.
  private(set) var wordCount = 0
  private var termCount = 0
  /// The tokens of the most recently analyzed document. The buffer is reused for the next one.
  private var words = WordRun()
  /// The ``buildSizeBytes`` up to which the memory check has already passed.
  private var admittedSizeBytes = 1 << 20

  /// The approximate memory that ``build(number:)`` allocates.
  private var buildSizeBytes: Int { 16 * wordCount + 64 * termCount + 32 * stored.count }

  var count: Int { stored.count }

  /// The number of top-level documents.
  var rootCount: Int { stored.count - nested.count }

  /// Whether there is too little memory for the tables to grow. Checked only at size thresholds.
  mutating func isShortOfMemory(_ budget: StatementBudget) -> Bool {
    guard buildSizeBytes > admittedSizeBytes else { return false }
    if case .memory? = budget.poll(
      taking: StatementBudget.readingIntervalBytes + 6 * buildSizeBytes)
    {
      return true
    }
    admittedSizeBytes = buildSizeBytes + buildSizeBytes / 4
    return false
  }

  /// Analyzes a document for the next ``add(_:_:)``.
  /// - Parameter budget: must also have room for the refresh that follows, which can't be refused.
  ///   Nil for a stored document.
  mutating func analyze(
    _ parts: [ParsedDocument], _ analysis: FieldAnalysis, _ budget: StatementBudget?
  ) throws(SearchError) -> Analyzed {
    // A local avoids reference counting on the property for each token, and is freed after an
    // error.
    var run = WordRun()
    swap(&run, &words)
    run.bytes.removeAll(keepingCapacity: true)
    run.ends.removeAll(keepingCapacity: true)
    let meter = AnalysisMeter(budget)
    var analyzed = Analyzed(parts: parts)
    var sizeBytes = 0
    for part in parts {
      for (field, value) in part.values {
        var known = builders[field.name] ?? analyzed.newFields[field.name]
        if known == nil {
          known = FieldBuilder(field, try analysis.indexAnalyzer(for: field))
          analyzed.newFields[field.name] = known
        }
        guard let target = known else { continue }
        let first = run.ends.count
        let length = try Self.read(value, target.analyzer, into: &run, meter)
        analyzed.values.append((target, first..<run.ends.count, length))
        if case .term(let term) = value { sizeBytes += 3 * term.count }
      }
    }
    analyzed.isLarge = sizeBytes + run.bytes.count > SearchContext.termSizeBytesMax
    sizeBytes += 96 * (run.ends.count + analyzed.values.count) + 3 * run.bytes.count
    let isDue = buildSizeBytes > admittedSizeBytes
    _ = meter.reserve(sizeBytes + (isDue || sizeBytes > 1 << 20 ? 3 * buildSizeBytes : 0))
    try meter.check()
    if isDue, budget != nil { admittedSizeBytes = buildSizeBytes + buildSizeBytes / 4 }
    swap(&run, &words)
    return analyzed
  }

  /// The first term that is too long for Lucene in the document that was analyzed last.
  func immenseTerm(in analyzed: Analyzed) -> (field: String, sizeBytes: Int)? {
    guard analyzed.isLarge else { return nil }
    for (source, result) in zip(analyzed.parts.flatMap(\.values), analyzed.values) {
      let field = source.field
      guard field.isIndexed || field.hasDocValues, field.type != .wildcard, field.type != .binary
      else { continue }
      var sizeBytes = 0
      if case .term(let term) = source.value, result.words.isEmpty { sizeBytes = term.count }
      for word in result.words {
        sizeBytes = max(sizeBytes, words.ends[word].0 - (word == 0 ? 0 : words.ends[word - 1].0))
      }
      if sizeBytes > SearchContext.termSizeBytesMax { return (field.name, sizeBytes) }
    }
    return nil
  }

  /// Appends the words of a text, or the normalized form of a keyword.
  /// - Returns: the number of positions that they span.
  private static func read(
    _ value: FieldValue, _ analyzer: Analyzer?, into run: inout WordRun, _ meter: AnalysisMeter
  ) throws(SearchError) -> Int {
    guard let analyzer else { return 0 }
    switch value {
    case .text(let text):
      return try analyzer.forEachTerm(in: text, meter) { term, position in
        run.bytes.append(contentsOf: term)
        run.ends.append((run.bytes.count, position))
      }
    case .term(let term):
      let tokens = try analyzer.tokens(in: String(decoding: term, as: UTF8.self), meter)
      run.bytes += tokens.first?.bytes ?? term
      run.ends.append((run.bytes.count, 0))
      return 0
    default: return 0
    }
  }

  /// - Parameter analyzed: the result of the last call of ``analyze(_:_:_:)``.
  mutating func add(_ document: StoredDocument, _ analyzed: Analyzed) {
    let parts = analyzed.parts
    for (name, builder) in analyzed.newFields { builders[name] = builder }
    let root = UInt32(stored.count + parts.count - 1)
    var next = 0
    for part in parts {
      let number = UInt32(stored.count)
      if let path = part.nestedPath { nested[number] = (path, part.offset) }
      stored.append(number == root ? document : nil)
      roots.append(root)
      for (field, value) in part.values {
        let (builder, range, length) = analyzed.values[next]
        builder.field = field
        next += 1
        if builder.documents.last != number {
          builder.documents.append(number)
          builder.position = 0
          if builder.analyzer != nil { builder.lengths.append((number, 0)) }
        }
        let before = (words: builder.tokens.count, terms: builder.terms.count)
        add(value, range, length, number, to: builder)
        wordCount += builder.tokens.count - before.words
        termCount += builder.terms.count - before.terms
      }
    }
  }

  private func add(
    _ value: FieldValue, _ range: Range<Int>, _ length: Int, _ document: UInt32,
    to builder: FieldBuilder
  ) {
    switch value {
    case .text:
      guard builder.analyzer != nil else { return }
      builder.add(words, range, of: document)
      let gap = builder.analyzer?.positionGap(in: builder.field) ?? 0
      builder.position = min(builder.position + length + gap, 1 << 31)
      builder.lengths[builder.lengths.count - 1].count += range.count
      if builder.field.type == .tokenCount {
        let countsGaps = builder.field.parameters["enable_position_increments"]?.bool ?? true
        builder.numbers.append((document, Int64(countsGaps ? length : range.count)))
      }
    case .term where !range.isEmpty: builder.add(words, range, of: document)
    case .term(let term):
      builder.tokens.append(TermToken(builder.terms.number(of: term), document, 0))
    case .number(let number): builder.numbers.append((document, number))
    case .range(let low, let high):
      builder.numbers.append((document, low))
      builder.numbers.append((document, high))
    case .termRange(let first, let last):
      builder.tokens.append(TermToken(builder.terms.number(of: first + last), document, 0))
    case .completion(let completion): builder.completions.append((document, completion))
    case .vector(let vector): builder.vectors[document] = vector
    case .present: break
    }
  }

  /// Builds a segment from all added documents, in insertion order.
  func build(number: Int) -> Segment {
    Segment(
      number: number, stored: stored, roots: roots, nested: nested,
      fields: builders.mapValues { finish($0) })
  }

  private func finish(_ builder: FieldBuilder) -> FieldIndex {
    let field = builder.field
    var index = FieldIndex(field: field)
    index.documents = builder.documents
    index.vectors = VectorIndex(builder.vectors, field)
    index.completions = builder.completions
    if !builder.numbers.isEmpty {
      index.numbers = ValueColumn(
        builder.numbers, documentCount: stored.count, keepsOrder: field.type.isRange)
    }
    guard builder.terms.count > 0 || !builder.lengths.isEmpty else { return index }
    // Text fields always store positions for phrase queries. Queries use them only if the mapping
    // enables them.
    index.terms = TermIndex(builder.terms, builder.tokens, hasPositions: field.type.isText)
    if field.type.isText {
      index.lengths = [UInt32](repeating: 0, count: stored.count)
      for (document, count) in builder.lengths { index.lengths[Int(document)] = UInt32(count) }
      index.norms = index.lengths.map(LengthNorm.byte)
    }
    if field.isAggregatable || field.type.isKeyword || field.type == .ip {
      index.ordinals = index.terms.ordinals(documentCount: stored.count)
    }
    return index
  }
}
