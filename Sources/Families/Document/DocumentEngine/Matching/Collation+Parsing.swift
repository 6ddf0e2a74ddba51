import EngineAPI
import UnicodeText

extension Collation {
  /// Reads `{locale: "en", strength: 2}`.
  /// - Returns: nil for `{locale: "simple"}`, which means no collation.
  init?(_ document: BSONDocument) throws(EngineError) {
    if document.isEmpty { return nil }
    guard let locale = document["locale"]?.text else {
      throw .server(40414, "BSON field 'collation.locale' is missing but a required field")
    }
    if locale == "simple" { return nil }
    let known = [
      "locale", "strength", "caseLevel", "caseFirst", "numericOrdering", "alternate", "maxVariable",
      "backwards", "normalization", "version",
    ]
    for name in document.names where !known.contains(name) {
      throw .server(40415, "BSON field 'collation.\(name)' is an unknown field.")
    }
    let strength = document["strength"]?.integer ?? 3
    guard (1...5).contains(strength) else {
      throw .server(.badValue, "Enumeration value '\(strength)' for field 'strength' is invalid")
    }
    self.init(
      document: document, strength: strength, hasCaseLevel: document["caseLevel"] == true,
      isUpperFirst: document["caseFirst"] == "upper",
      isNumeric: document["numericOrdering"] == true,
      isShifted: document["alternate"] == "shifted")
  }

  /// Reads the collation of a request, and refuses rules that Loupe does not have. A stored index
  /// is not checked, so that it still opens.
  init?(requested document: BSONDocument) throws(EngineError) {
    try self.init(document)
    let locale = document["locale"]?.text ?? ""
    guard CollationLocale.hasRootOrder(locale) else {
      throw .server(
        .badValue, "the collation locale '\(locale)' is not supported",
        hint: "Loupe has only the root collation, which locales such as en, de and fr use.")
    }
    guard document["backwards"] != true, !isShifted || document["maxVariable"] != "space" else {
      throw .server(
        .badValue, "the collation options backwards and maxVariable: 'space' are not supported")
    }
  }

  /// Two are the same if they give the same keys.
  static func == (a: Collation, b: Collation) -> Bool {
    a.strength == b.strength && a.hasCaseLevel == b.hasCaseLevel
      && a.isUpperFirst == b.isUpperFirst && a.isNumeric == b.isNumeric
      && a.isShifted == b.isShifted
  }
}
