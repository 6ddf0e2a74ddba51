import Core
import TextAnalysis

/// Takes documents up one by one, and makes a segment of them.
struct SegmentBuilder {
  /// The words of one text, back to back.
  private struct WordRun {
    var bytes: [UInt8] = []
    var ends: [(end: Int, position: Int)] = []

    @inline(__always)
    func visit(_ body: (UnsafeRawBufferPointer, _ position: Int) -> Void) {
      bytes.withUnsafeBytes { bytes in
        var start = 0
        for (end, position) in ends {
          body(UnsafeRawBufferPointer(rebasing: bytes[start..<end]), position)
          start = end
        }
      }
    }
  }

  /// A field on its way into a segment.
  private final class FieldBuilder {
    var field: Field
    let analyzer: Analyzer?
    var terms = TermTable()
    var tokens = TermTokens()
    var lengths: [(document: UInt32, count: Int)] = []
    var numbers: [(document: UInt32, value: Int64)] = []
    var vectors: [UInt32: [Float]] = [:]
    var completions: [(document: UInt32, value: FieldValue.Completion)] = []
    var documents: [UInt32] = []
    /// Behind the last word of the document that is added.
    var position = 0
    /// Of the text that was added last; their room serves the next one.
    private var words = WordRun()

    init(_ field: Field, _ analyzer: Analyzer?) {
      self.field = field
      self.analyzer = analyzer
    }

    /// Adds the words of a text. All are read first, so their slots come from memory together.
    /// - Returns: how many they are.
    func add(_ text: String, of document: UInt32, _ analyzer: Analyzer) -> Int {
      // A property would be counted with each word.
      var read = WordRun()
      swap(&read, &words)
      defer { swap(&read, &words) }
      read.bytes.removeAll(keepingCapacity: true)
      read.ends.removeAll(keepingCapacity: true)
      let first = position
      let length = analyzer.forEachTerm(in: text) { term, place in
        read.bytes.append(contentsOf: term)
        read.ends.append((read.bytes.count, first + place))
      }
      position += length + Analyzer.valueGap
      Self.number(read, of: document, &terms, &tokens)
      return read.ends.count
    }

    private static func number(
      _ words: WordRun, of document: UInt32, _ terms: inout TermTable, _ tokens: inout TermTokens
    ) {
      words.visit { word, _ in terms.foresee(word) }
      words.visit { tokens.append(TermToken(terms.number(of: $0), document, $1)) }
    }
  }

  private var builders: [String: FieldBuilder] = [:]
  /// Nil for objects in documents.
  private(set) var stored: [StoredDocument?] = []
  private var roots: [UInt32] = []
  private var nested: [UInt32: (path: String, offset: Int)] = [:]
  /// Words of all fields, which are most of what it takes in memory.
  private(set) var wordCount = 0

  var count: Int { stored.count }

  /// Documents as a whole.
  var rootCount: Int { stored.count - nested.count }

  /// - Throws: if a field's analyzer can't be made; nothing is taken up then.
  mutating func add(
    _ document: StoredDocument, _ parts: [ParsedDocument], _ analysis: FieldAnalysis
  ) throws(SearchFault) {
    var targets: [FieldBuilder] = []
    for part in parts {
      for (field, _) in part.values { targets.append(try builder(for: field, analysis)) }
    }
    let root = UInt32(stored.count + parts.count - 1)
    var next = 0
    for part in parts {
      let number = UInt32(stored.count)
      if let path = part.nestedPath { nested[number] = (path, part.offset) }
      stored.append(number == root ? document : nil)
      roots.append(root)
      for (_, value) in part.values {
        let builder = targets[next]
        next += 1
        if builder.documents.last != number {
          builder.documents.append(number)
          builder.position = 0
          if builder.analyzer != nil { builder.lengths.append((number, 0)) }
        }
        let before = builder.tokens.count
        Self.add(value, number, to: builder)
        wordCount += builder.tokens.count - before
      }
    }
  }

  private mutating func builder(for field: Field, _ analysis: FieldAnalysis) throws(SearchFault)
    -> FieldBuilder
  {
    if let known = builders[field.name] {
      known.field = field
      return known
    }
    let builder = FieldBuilder(field, try analysis.indexAnalyzer(for: field))
    builders[field.name] = builder
    return builder
  }

  private static func add(_ value: FieldValue, _ document: UInt32, to builder: FieldBuilder) {
    switch value {
    case .text(let text):
      guard let analyzer = builder.analyzer else { return }
      let count = builder.add(text, of: document, analyzer)
      builder.lengths[builder.lengths.count - 1].count += count
      if builder.field.type == .tokenCount { builder.numbers.append((document, Int64(count))) }
    case .term(let term):
      let bytes = builder.analyzer.map { $0.tokens(in: String(decoding: term, as: UTF8.self)) }
      let normalized = bytes?.first?.bytes ?? term
      builder.tokens.append(TermToken(builder.terms.number(of: normalized), document, 0))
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

  /// Everything added so far, in order.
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
    // Phrases need positions, whether the mapping keeps them or not; only what it keeps is asked.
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
