import EngineAPI

/// `{$text: {$search: "coffee -decaf \"fresh beans\""}}`
///
/// It is answered through the text index of the collection, which the planner binds to it.
final class TextQuery {
  let search: String
  let language: String?
  let sensitivity: TextTokenizer.Sensitivity
  /// Tells whether a document matches, and how well.
  var matcher: TextMatcher?
  /// If it is a branch of an `$or`, the scans of the other branches.
  var alternatives: [IndexScan] = []

  init(_ document: BSONDocument) throws(EngineError) {
    let errors = Options.Errors.custom(
      noun: "field", unknown: .badValue, missing: 4, wrongType: .typeMismatch)
    (search, language, sensitivity) = try Options.read(document, of: "$text", errors: errors) {
      (options) throws(EngineError) in
      (
        try options.requiredString("$search"), try options.string("$language"),
        TextTokenizer.Sensitivity(
          keepsCase: try options.bool("$caseSensitive") ?? false,
          keepsDiacritics: try options.bool("$diacriticSensitive") ?? false)
      )
    }
    if let language, !TextTokenizer.supports(language: language) {
      throw .server(.badValue, "unsupported language: \"\(language)\" for text index version 3")
    }
  }

  func test(_ context: CommandContext) -> DocumentTest {
    { [self] (document) throws(EngineError) in
      guard let matcher else {
        throw .server(.indexNotFound, "text index required for $text query")
      }
      return matcher.score(document) > 0
    }
  }
}
