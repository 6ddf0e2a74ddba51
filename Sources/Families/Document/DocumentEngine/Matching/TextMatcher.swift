import EngineAPI
import RegularExpressions

/// Answers a `$text` query: through the keys of the index, and for a single document.
///
/// **Source:** MongoDB 7.0, db/fts/fts_query_parser.cpp and fts_matcher.cpp.
final class TextMatcher {
  private let terms: TextTerms
  private let index: Int
  private let words: Set<String>
  private let excluded: Set<String>
  /// Whole stretches that must be there, and that must not.
  private let phrases: [String]
  private let excludedPhrases: [String]
  private let isCaseSensitive: Bool

  init(_ query: TextQuery, _ collection: Collection) throws(EngineError) {
    guard let index = collection.indexes.firstIndex(where: { $0.definition.isText }) else {
      throw .server(.indexNotFound, "text index required for $text query")
    }
    self.index = index
    terms = TextTerms(collection.indexes[index].definition, language: query.language)
    isCaseSensitive = query.isCaseSensitive
    var (words, excluded) = (Set<String>(), Set<String>())
    var (phrases, excludedPhrases) = ([String](), [String]())
    for (place, part) in query.search.split(separator: "\"", omittingEmptySubsequences: false)
      .enumerated()
    {
      if place % 2 == 1 {
        let isExcluded = query.search.contains("-\"" + part + "\"")
        if isExcluded {
          excludedPhrases.append(String(part))
        } else {
          phrases.append(String(part))
          words.formUnion(terms.terms(of: String(part)))
        }
        continue
      }
      for word in part.split(separator: " ") {
        if word.hasPrefix("-"), word.count > 1 {
          excluded.formUnion(terms.terms(of: String(word.dropFirst())))
        } else {
          words.formUnion(terms.terms(of: String(word)))
        }
      }
    }
    self.words = words
    self.excluded = excluded
    self.phrases = phrases
    self.excludedPhrases = excludedPhrases
  }

  /// The query as `explain` shows it.
  var parsed: BSONValue {
    func list(_ texts: [String]) -> BSONValue { .array(texts.map { .string($0) }) }
    return [
      "terms": list(words.sorted()), "negatedTerms": list(excluded.sorted()),
      "phrases": list(phrases), "negatedPhrases": list(excludedPhrases),
    ]
  }

  /// How well a document matches; 0 if it does not.
  func score(_ document: UnsafeRawPointer) -> Double {
    let scores = terms.scores(of: document)
    guard !excluded.contains(where: { scores[$0] != nil }) else { return 0 }
    let total = words.sorted().reduce(0) { $0 + (scores[$1] ?? 0) }
    guard total > 0, !phrases.isEmpty || !excludedPhrases.isEmpty else { return total }
    let texts = terms.texts(of: document).map { isCaseSensitive ? $0 : $0.lowercased() }
    func holds(_ phrase: String) -> Bool {
      let wanted = Array((isCaseSensitive ? phrase : phrase.lowercased()).utf8)
      return texts.contains {
        SubstringSearch.firstIndex(of: wanted, in: Array($0.utf8), from: 0) != nil
      }
    }
    return phrases.allSatisfy(holds) && !excludedPhrases.contains(where: holds) ? total : 0
  }

  /// The matching documents with their scores, in the order in which they were inserted.
  func search(_ collection: Collection, _ test: DocumentTest?, _ counts: ReadingCounts)
    throws(EngineError) -> [(record: Int, metadata: DocumentMetadata)]
  {
    var records: Set<Int> = []
    for word in words.sorted() {
      let range = KeyRange(prefix: KeyInterval.key(.string(word), nil))
      var cursor = KeyCursor(collection.indexes[index].tree, from: range.lower)
      range.upper.withUnsafeBytes { upper in
        let end = KeyEntry(upper, record: 0)
        while let entry = cursor.entry, entry.isBefore(end) {
          records.insert(entry.record)
          counts.keysExamined += 1
          cursor.next()
        }
      }
    }
    var found: [(record: Int, metadata: DocumentMetadata)] = []
    for record in records.sorted() {
      guard let document = collection.records.document(record) else { continue }
      counts.documentsExamined += 1
      var metadata = DocumentMetadata()
      metadata.record = record
      metadata.textScore = score(document)
      if let test, try !test(document) { continue }
      counts.returned += 1
      found.append((record, metadata))
    }
    return found
  }
}
