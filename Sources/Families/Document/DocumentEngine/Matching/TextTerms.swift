import EngineAPI
import TextAnalysis

/// The terms that a document has in a text index, with what each counts.
///
/// **Source:** MongoDB 7.0, db/fts/fts_spec.cpp, _scoreStringV2.
struct TextTerms {
  private let fields: [(path: FieldPath, weight: Double)]
  /// All texts of a document count.
  private let isWildcard: Bool
  private let analyzer: TextAnalyzer

  init(_ definition: IndexDefinition, language: String? = nil) {
    let texts = definition.fields.filter { $0.kind == .text }.map(\.path)
    isWildcard = texts.contains("$**") || definition.weights.contains { $0.path == "$**" }
    fields = texts.filter { $0 != "$**" && $0 != "_fts" }.compactMap { path in
      let weight = definition.weights.first { $0.path == path }?.weight ?? 1
      return (try? FieldPath(path)).map { ($0, weight) }
    }
    let name = language ?? definition.document["default_language"]?.text ?? "english"
    analyzer = TextAnalyzer(language: Language(named: name), foldsDiacritics: true)
  }

  /// The terms of a text, in their order.
  func terms(of text: String) -> [String] {
    let bytes = Array(text.utf8)
    return analyzer.terms(in: bytes.span).map { String(decoding: $0.bytes, as: UTF8.self) }
  }

  private func visit(_ document: UnsafeRawPointer, _ body: (String, Double) -> Void) {
    func go(_ value: BSONValue?, _ weight: Double) {
      switch value {
      case .string(let text)?: body(text, weight)
      case .array(let elements)?: for element in elements { go(element, weight) }
      case .document(let inner)? where isWildcard: for field in inner { go(field.value, weight) }
      default: break
      }
    }
    if isWildcard { return go(.document(BSONDocument(copying: document)), 1) }
    for (path, weight) in fields { go(path.value(in: document), weight) }
  }

  func texts(of document: UnsafeRawPointer) -> [String] {
    var texts: [String] = []
    visit(document) { text, _ in texts.append(text) }
    return texts
  }

  func scores(of document: UnsafeRawPointer) -> [String: Double] {
    var scores: [String: Double] = [:]
    visit(document) { text, weight in
      let terms = terms(of: text)
      var counts: [String: Int] = [:]
      for term in terms { counts[term, default: 0] += 1 }
      for (term, count) in counts {
        // Each further occurrence counts half of the one before it.
        let frequency = 2 - 1 / Math.pow(2, Double(count - 1))
        let share = 0.5 * Double(count) / Double(terms.count) + 0.5
        let boost = text.lowercased() == term ? 1.1 : 1
        scores[term, default: 0] += weight * frequency * share * boost
      }
    }
    return scores
  }
}

/// Keys of a text index: a term, and what it counts in the document.
final class TextKeys: SpecialKeys {
  private let terms: TextTerms
  private var encoder = KeyEncoder()

  init(_ definition: IndexDefinition) { terms = TextTerms(definition) }

  func make(_ document: UnsafeRawPointer, into list: inout KeyList) throws(EngineError) {
    for (term, score) in terms.scores(of: document).sorted(by: { $0.key < $1.key }) {
      encoder.clear()
      encoder.append(.string(term))
      encoder.append(.double(score))
      list.append(encoder.bytes, kinds: KeyDecoder.lost)
    }
  }
}
