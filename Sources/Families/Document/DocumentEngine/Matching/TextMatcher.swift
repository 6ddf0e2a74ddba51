import EngineAPI
import RegularExpressions

/// Evaluates a `$text` query, either through the text index or against a single document.
///
/// **Source:** MongoDB 7.0 manual, "$text".
final class TextMatcher {
  private let terms: TextTerms
  private let index: Int
  private let sensitivity: TextTokenizer.Sensitivity
  /// The terms to look up, with case and diacritics folded as in the index keys.
  private var keys: Set<String> = []
  /// The terms that must and must not occur, with the query's sensitivity.
  private var words: Set<String> = []
  private var excluded: Set<String> = []
  private var phrases: [String] = []
  private var excludedPhrases: [String] = []

  init(_ query: TextQuery, _ collection: Collection) throws(EngineError) {
    let found = collection.indexes.firstIndex { $0.definition.isText && !$0.definition.isHidden }
    guard let found else { throw .server(.indexNotFound, "text index required for $text query") }
    index = found
    terms = TextTerms(collection.indexes[index].definition)
    sensitivity = query.sensitivity
    let tokenizer = terms.tokenizer(query.language ?? terms.defaultLanguage)
    func include(_ text: Substring) {
      keys.formUnion(tokenizer.terms(of: String(text)))
      words.formUnion(tokenizer.terms(of: String(text), sensitivity))
    }
    let parts = query.search.split(separator: "\"", omittingEmptySubsequences: false)
    for (position, part) in parts.enumerated() {
      // After an unmatched quotation mark come ordinary words.
      guard position % 2 == 0 || position == parts.count - 1 else {
        if parts[position - 1] == "-" || parts[position - 1].hasSuffix(" -") {
          excludedPhrases.append(String(part))
        } else {
          phrases.append(String(part))
          include(part)
        }
        continue
      }
      for word in part.split(whereSeparator: \.isWhitespace) {
        if word.hasPrefix("-") {
          excluded.formUnion(tokenizer.terms(of: String(word), sensitivity))
        } else {
          include(word)
        }
      }
    }
  }

  /// The query as `explain` shows it.
  var parsed: BSONValue {
    func list(_ texts: [String]) -> BSONValue { .array(texts.map { .string($0) }) }
    return [
      "terms": list(words.sorted()), "negatedTerms": list(excluded.sorted()),
      "phrases": list(phrases), "negatedPhrases": list(excludedPhrases),
    ]
  }

  /// The text score of a document, or 0 if it does not match.
  func score(_ document: UnsafeRawPointer) -> Double {
    let texts = terms.texts(of: document)
    let scores = terms.scores(of: texts)
    let present =
      sensitivity == TextTokenizer.Sensitivity()
      ? Array(scores.keys)
      : texts.flatMap { terms.tokenizer($0.language).terms(of: $0.text, sensitivity) }
    guard excluded.isDisjoint(with: present), !words.isDisjoint(with: present) else { return 0 }
    func containsPhrase(_ phrase: String) -> Bool {
      let wanted = sensitivity.folded(Array(phrase.utf8))
      return texts.contains {
        SubstringSearch.firstIndex(of: wanted, in: sensitivity.folded(Array($0.text.utf8)), from: 0)
          != nil
      }
    }
    guard phrases.allSatisfy(containsPhrase), !excludedPhrases.contains(where: containsPhrase)
    else { return 0 }
    return keys.sorted().reduce(0) { $0 + (scores[$1] ?? 0) }
  }

  /// Returns the matching documents with their scores, in insertion order.
  /// - Parameter others: the records that the other branches of an `$or` found.
  func search(
    _ collection: Collection, _ context: CommandContext, _ test: DocumentTest?,
    _ counts: ExecutionCounts, others: [Int]
  ) throws(EngineError) -> [(record: Int, metadata: DocumentMetadata)] {
    var records = Set(others)
    let points = KeyInterval.union(keys.map { KeyInterval(point: .string($0), nil) })
    for point in points {
      let scan = IndexScan(
        index: index, name: "", fields: [.init(path: "_fts", intervals: [point])])
      var reader = IndexReader(collection.indexes[index].tree, scan)
      while case .inside(let entry)? = reader.next() {
        records.insert(entry.record)
        counts.keysExamined += 1
      }
    }
    var found: [(record: Int, metadata: DocumentMetadata)] = []
    for record in records.sorted() {
      guard let document = collection.records.document(record) else { continue }
      counts.documentsExamined += 1
      try context.spend(bytes: BSONView(.document, document).sizeBytes)
      if let test, try !test(document) { continue }
      counts.returned += 1
      found.append((record, DocumentMetadata(textScore: score(document), record: record)))
    }
    return found
  }
}
