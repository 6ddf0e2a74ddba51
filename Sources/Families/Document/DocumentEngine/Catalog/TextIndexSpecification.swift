import EngineAPI

/// The stored form of a text index, which `listIndexes` returns and `mongodump` writes.
///
///     key: {k: 1, title: "text"}  ─►  key: {k: 1, _fts: "text", _ftsx: 1}, weights: {title: 1}
enum TextIndexSpecification {
  private static let weightLimit = 100_000.0

  /// Converts a text index specification to its stored form. Other indexes are returned unchanged.
  static func normalized(_ document: BSONDocument) -> BSONDocument {
    let given = document["key"]?.document ?? [:]
    guard given.contains(where: { $0.value == "text" }) else { return document }
    var (key, weights) = (BSONDocument(), [String: BSONValue]())
    for (path, value) in given where path != "_ftsx" {
      guard value == "text" else {
        key.append(path, value)
        continue
      }
      if key["_fts"] == nil { key = key.setting("_fts", "text").setting("_ftsx", 1) }
      if path != "_fts" { weights[path] = 1 }
    }
    for (path, weight) in document["weights"]?.document ?? [:] {
      // An earlier release stored weights without checking them.
      let number = weight.double.flatMap { Int32(exactly: $0.rounded(.towardZero)) } ?? 1
      weights[path] = .int32(max(number, 1))
    }
    var result = document.setting("key", .document(key))
    let options: BSONDocument = [
      "weights": .document(BSONDocument(weights.sorted { $0.key < $1.key }.map { ($0, $1) })),
      "default_language": document["default_language"] ?? "english",
      "language_override": document["language_override"] ?? "language",
      "textIndexVersion": document["textIndexVersion"] ?? 3,
    ]
    result = BSONDocument(result.filter { options[$0.name] == nil }.map { ($0.name, $0.value) })
    for (name, value) in options { result.append(name, value) }
    return result
  }

  /// Checks a new index, before it is normalized.
  static func check(_ document: BSONDocument) throws(EngineError) {
    func invalid(_ reason: String) -> EngineError {
      let text = ExtendedJSONWriter.text(of: document)
      return .server(.cannotCreateIndex, "Error in specification \(text) :: caused by :: \(reason)")
    }
    let isText = (document["key"]?.document ?? [:]).map { $0.value == "text" }
    guard let first = isText.firstIndex(of: true), let last = isText.lastIndex(of: true) else {
      return
    }
    if isText[first...last].contains(false) {
      throw invalid("'text' fields in index must all be adjacent")
    }
    for (_, weight) in document["weights"]?.document ?? [:] {
      guard let number = weight.double, number >= 1, number < weightLimit else {
        throw invalid("text index weight must be in the exclusive interval (0,100000)")
      }
    }
    let stored = normalized(document)
    if stored["weights"]?.document?.names.contains(where: { $0.hasSuffix(".$**") }) == true {
      throw invalid("a text index supports only the wildcard '$**' for all fields")
    }
    guard stored["weights"] != [:] else {
      throw invalid("text index option 'weights' must specify fields or the wildcard")
    }
    guard TextTokenizer.supports(language: stored["default_language"]?.text ?? "") else {
      throw invalid("default_language is not valid")
    }
    guard let field = stored["language_override"]?.text, !field.isEmpty, !field.hasPrefix("$"),
      !field.contains(".")
    else { throw invalid("language_override is not valid") }
  }
}
