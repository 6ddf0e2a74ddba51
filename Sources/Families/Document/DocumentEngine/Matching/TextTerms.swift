import EngineAPI

/// The terms that a document has in a text index, with their scores.
///
/// **Source:** MongoDB 7.0, db/fts/fts_spec.cpp and fts_element_iterator.cpp.
final class TextTerms {
  /// One indexed string of a document.
  struct Text {
    let text: String
    let weight: Double
    let language: String
  }

  let defaultLanguage: String
  private let weights: [(path: String, weight: Double)]
  /// The weight of all other strings, if the index is on `$**`.
  private let wildcardWeight: Double?
  /// The field that gives the language of its document and of the documents inside it.
  private let languageField: String
  private var tokenizers: [String: TextTokenizer] = [:]

  init(_ definition: IndexDefinition) {
    weights = definition.weights
    wildcardWeight = weights.first { $0.path == "$**" }?.weight
    defaultLanguage = definition.document["default_language"]?.text ?? "english"
    languageField = definition.document["language_override"]?.text ?? "language"
  }

  func tokenizer(_ language: String) -> TextTokenizer {
    let name = TextTokenizer.supports(language: language) ? language.lowercased() : "none"
    if let tokenizer = tokenizers[name] { return tokenizer }
    let tokenizer = TextTokenizer(language: name)
    tokenizers[name] = tokenizer
    return tokenizer
  }

  /// - Parameter checkLanguage: is called with the value of each language field.
  func texts(of document: UnsafeRawPointer, checkLanguage: (BSONValue) -> Void = { _ in }) -> [Text]
  {
    var texts: [Text] = []
    func visit(_ view: BSONView, _ path: String, _ language: String) {
      var language = language
      switch view.type {
      case .string:
        guard let weight = weights.first(where: { $0.path == path })?.weight ?? wildcardWeight
        else { return }
        texts.append(Text(text: view.value.text ?? "", weight: weight, language: language))
      case .array:
        var elements = view.elements
        while let element = elements.next() { visit(element.view, path, language) }
      case .document:
        if let value = view.field(languageField)?.value {
          checkLanguage(value)
          // Earlier releases stored documents without validating the language field.
          if let name = value.text, TextTokenizer.supports(language: name) { language = name }
        }
        var elements = view.elements
        while let element = elements.next() {
          let inner = path.isEmpty ? element.name : path + "." + element.name
          let isIndexed =
            wildcardWeight != nil
            ? element.name != languageField
            : weights.contains { $0.path == inner || $0.path.hasPrefix(inner + ".") }
          if isIndexed { visit(element.view, inner, language) }
        }
      default: break
      }
    }
    visit(BSONView(.document, document), "", defaultLanguage)
    return texts
  }

  func scores(of texts: [Text]) -> [String: Double] {
    var scores: [String: Double] = [:]
    for text in texts {
      let terms = tokenizer(text.language).terms(of: text.text)
      var counts: [String: Int] = [:]
      for term in terms { counts[term, default: 0] += 1 }
      for (term, count) in counts {
        // Each repeated occurrence of a term scores half as much as the previous one.
        let frequency = 2 - 1 / Math.pow(2, Double(count - 1))
        let share = 0.5 * Double(count) / Double(terms.count) + 0.5
        let boost = terms.count == 1 && text.text.lowercased() == term ? 1.1 : 1
        scores[term, default: 0] += text.weight * frequency * share * boost
      }
    }
    return scores
  }
}

/// Keys of a text index: a term, its score in the document, and the index's other fields.
final class TextKeys: SpecialKeys {
  private let terms: TextTerms
  private let otherPaths: [String]
  private var encoder = KeyEncoder()

  init(_ definition: IndexDefinition) {
    terms = TextTerms(definition)
    otherPaths = definition.fields.map(\.path).filter { $0 != "_fts" && $0 != "_ftsx" }
  }

  func make(_ document: UnsafeRawPointer, into list: inout KeyList) throws(EngineError) {
    let others = otherPaths.map { BSONDocument(copying: document).value(at: $0) }
    let scores = terms.scores(of: terms.texts(of: document))
    for (term, score) in scores.sorted(by: { $0.key < $1.key }) {
      encoder.clear()
      encoder.append(.string(term))
      encoder.append(.double(score))
      for value in others { encoder.append(value) }
      list.append(encoder.bytes, kinds: KeyDecoder.lost)
    }
  }

  func check(_ document: UnsafeRawPointer) throws(EngineError) {
    var languages: [BSONValue] = []
    _ = terms.texts(of: document) { languages.append($0) }
    for language in languages {
      guard let name = language.text else {
        throw .server(17261, "found language override field in document with non-string type")
      }
      guard TextTokenizer.supports(language: name) else {
        throw .server(17262, "language override unsupported: \(name)")
      }
    }
    for path in otherPaths where BSONDocument(copying: document).value(at: path)?.array != nil {
      throw .server(201, "Field '\(path)' of text index contains an array")
    }
  }
}
