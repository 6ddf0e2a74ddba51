import EngineAPI

/// A full-text index: an inverted index from the terms of some properties to the entities that
/// contain them.
///
///     title:  "harbor" ─► node 0 at 1 │ node 7 at 0, 4
///     text:   "ship"   ─► node 0 at 1
///
/// **Source:** Robertson, Zaragoza, "The Probabilistic Relevance Framework: BM25 and Beyond", 2009,
/// with Lucene's IDF. **Differs from Lucene:** lengths are exact, not rounded to a byte.
struct FullTextIndex {
  struct Posting: Numbered {
    var number: UInt32
    var positions: [Int]
  }

  /// The postings and length statistics of one indexed property.
  struct Field {
    fileprivate(set) var postings: [[UInt8]: NumberList<Posting>] = [:]
    /// Each entity's field length, in terms.
    fileprivate(set) var lengths: [UInt32: Int] = [:]
    fileprivate(set) var wordCount = 0

    /// The terms that satisfy a predicate, in byte order.
    func matchingTerms(where predicate: ([UInt8]) -> Bool) -> [[UInt8]] {
      postings.keys.filter(predicate).sorted { $0.lexicographicallyPrecedes($1) }
    }
  }

  private static let saturation: Float = 1.2
  private static let lengthWeight: Float = 0.75

  let analyze: ([UInt8]) -> [FullTextAnalyzer.Term]
  private(set) var fields: [Field]

  /// - Parameter analyzer: earlier releases stored any name, and an unknown one means the default.
  init(fieldCount: Int, analyzer: String?) {
    analyze = (analyzer.flatMap(FullTextAnalyzer.named) ?? .standard).make()
    fields = Array(repeating: Field(), count: fieldCount)
  }

  private func terms(of value: StoredValue) -> [FullTextAnalyzer.Term] {
    let texts: [[UInt8]] =
      switch value.value {
      case .text(let text): [text]
      case .list(let values):
        values.compactMap { if case .text(let text) = $0 { text } else { nil } }
      default: []
      }
    var terms: [FullTextAnalyzer.Term] = []
    for text in texts {
      // Leave a position gap so that a phrase cannot match across list elements.
      let start = terms.last.map { $0.position + 100 } ?? 0
      terms += analyze(text).map { ($0.bytes, $0.position + start) }
    }
    return terms
  }

  mutating func insert(_ entity: UInt32, _ properties: PropertyList, _ keys: [UInt32]) {
    for (field, key) in keys.enumerated() {
      guard let value = properties.find(key) else { continue }
      let terms = terms(of: value.pointee)
      guard !terms.isEmpty else { continue }
      var positions: [[UInt8]: [Int]] = [:]
      for term in terms { positions[term.bytes, default: []].append(term.position) }
      for (word, positions) in positions {
        fields[field].postings[word, default: NumberList()]
          .insert(Posting(number: entity, positions: positions))
      }
      fields[field].lengths[entity] = terms.count
      fields[field].wordCount += terms.count
    }
  }

  mutating func remove(_ entity: UInt32, _ properties: PropertyList, _ keys: [UInt32]) {
    for (field, key) in keys.enumerated() {
      guard let value = properties.find(key),
        let length = fields[field].lengths.removeValue(forKey: entity)
      else { continue }
      fields[field].wordCount -= length
      for word in Set(terms(of: value.pointee).map(\.bytes)) {
        var postings = fields[field].postings.removeValue(forKey: word) ?? NumberList()
        postings.remove(entity)
        if !postings.isEmpty { fields[field].postings[word] = postings }
      }
    }
  }

  /// The BM25 scores of entities in which a term or a phrase occurs `count` times. They have single
  /// precision, as in Lucene.
  func scores(_ postings: [(entity: UInt32, count: Int)], of terms: [[UInt8]], in field: Int)
    -> [UInt32: Float]
  {
    let field = fields[field]
    let total = Double(field.lengths.count)
    let rarity = terms.reduce(Float(0)) { sum, term in
      let found = Double(field.postings[term]?.count ?? 0)
      return sum + Float(Math.log(1 + (total - found + 0.5) / (found + 0.5)))
    }
    let average = Float(Double(field.wordCount) / max(1, total))
    var scores: [UInt32: Float] = [:]
    for (entity, count) in postings {
      let length = Self.lengthWeight * Float(field.lengths[entity] ?? 0) / average
      let inverseNorm = 1 / (Self.saturation * (1 - Self.lengthWeight + length))
      scores[entity] = rarity - rarity / (1 + Float(count) * inverseNorm)
    }
    return scores
  }
}

extension GraphStore {
  /// The inverted index of a full-text index, built on first use.
  func fullTextIndex(of position: Int) -> FullTextIndex {
    if let known = indexes[position].invertedIndex { return known }
    let definition = indexes[position].definition
    var words = FullTextIndex(
      fieldCount: definition.keys.count, analyzer: definition.options["fulltext.analyzer"])
    forEachEntity(of: indexes[position]) { number, properties in
      words.insert(number, properties, indexes[position].keys)
    }
    indexes[position].invertedIndex = words
    return words
  }
}
