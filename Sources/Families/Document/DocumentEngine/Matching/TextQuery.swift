import EngineAPI

/// A parsed text search, such as `{$text: {$search: "coffee -decaf \"fresh beans\""}}`.
///
/// It is evaluated through the collection's text index, which the planner binds to it.
final class TextQuery {
  let search: String
  let language: String?
  let sensitivity: TextTokenizer.Sensitivity
  /// Matches and scores documents. The planner sets it.
  var matcher: TextMatcher?
  /// The index scans of the other branches, if this query is a branch of an `$or`.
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
