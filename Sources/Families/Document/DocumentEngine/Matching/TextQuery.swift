import EngineAPI

/// `{$text: {$search: "coffee -decaf \"fresh beans\""}}`
///
/// It is answered through the text index of the collection, which the planner binds to it.
final class TextQuery {
  let search: String
  let language: String?
  let isCaseSensitive: Bool
  let isDiacriticSensitive: Bool
  /// Tells whether a document matches, and how well.
  var matcher: TextMatcher?

  init(_ document: BSONDocument) throws(EngineError) {
    for name in document.names
    where !["$search", "$language", "$caseSensitive", "$diacriticSensitive"].contains(name) {
      throw .server(.badValue, "extra fields in $text")
    }
    guard let search = document["$search"]?.text else {
      throw .server(.typeMismatch, "\"$search\" had the wrong type. Expected string")
    }
    self.search = search
    language = document["$language"]?.text
    isCaseSensitive = document["$caseSensitive"]?.isTrue ?? false
    isDiacriticSensitive = document["$diacriticSensitive"]?.isTrue ?? false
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
