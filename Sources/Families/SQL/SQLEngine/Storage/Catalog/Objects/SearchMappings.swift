import EngineAPI
import SQLSyntax

/// A kind of token of the default parser.
///
/// **Source:** PostgreSQL 15, manual, "Parsers".
struct SearchTokenType {
  var alias: String
  var description: String

  /// All token types, ordered by token ID, starting at 1.
  static let all = [
    ("asciiword", "Word, all ASCII"), ("word", "Word, all letters"),
    ("numword", "Word, letters and digits"), ("email", "Email address"), ("url", "URL"),
    ("host", "Host"), ("sfloat", "Scientific notation"), ("version", "Version number"),
    ("hword_numpart", "Hyphenated word part, letters and digits"),
    ("hword_part", "Hyphenated word part, all letters"),
    ("hword_asciipart", "Hyphenated word part, all ASCII"), ("blank", "Space symbols"),
    ("tag", "XML tag"), ("protocol", "Protocol head"),
    ("numhword", "Hyphenated word, letters and digits"),
    ("asciihword", "Hyphenated word, all ASCII"), ("hword", "Hyphenated word, all letters"),
    ("url_path", "URL path"), ("file", "File or path name"), ("float", "Decimal notation"),
    ("int", "Signed integer"), ("uint", "Unsigned integer"), ("entity", "XML entity"),
  ].map { SearchTokenType(alias: $0.0, description: $0.1) }

  /// The tokens that a language's stemmer handles.
  static let words = ["asciiword", "word", "hword_part", "hword_asciipart", "asciihword", "hword"]

  /// The mappings of a built-in configuration.
  static func mappings(language: String, removesAccents: Bool = false) -> [String: [String]] {
    var result: [String: [String]] = [:]
    for alias in all.map(\.alias) where !["blank", "tag", "protocol", "entity"].contains(alias) {
      let isStemmed = words.contains(alias) && language != "simple"
      let filters =
        removesAccents && ["word", "hword", "hword_part"].contains(alias) ? ["unaccent"] : []
      result[alias] = filters + [isStemmed ? language + "_stem" : "simple"]
    }
    return result
  }

  static let functions = ["oid", "text"].map { parser in
    setFunction(
      "ts_token_type(\(parser)) setof record",
      outputs: [
        .init(name: "tokid", type: .int4), .init(name: "alias", type: .text),
        .init(name: "description", type: .text),
      ]
    ) { a, _, _ throws(EngineError) in
      let name = parser == "oid" ? String(a[0].integer) : a[0].string
      guard ["3722", "default", "pg_catalog.default"].contains(name) else {
        throw .sql(.undefinedObject, "text search parser \"\(name)\" does not exist")
      }
      return ListProducer(
        all.enumerated().map { [.int($0 + 1), .text($1.alias), .text($1.description)] })
    }
  }
}

extension CatalogEntry {
  /// The dictionaries of a text search configuration, by token type. Each is the name of a built-in
  /// dictionary or the number of a user's. Earlier releases stored only the language.
  var searchMappings: [String: [String]] {
    get {
      guard self[flag: "has mappings"] else {
        return SearchTokenType.mappings(
          language: self["language"] ?? "simple", removesAccents: self[flag: "unaccent"])
      }
      let pairs = SearchTokenType.all.map { ($0.alias, self[all: "mapping " + $0.alias]) }
      return Dictionary(uniqueKeysWithValues: pairs.filter { !$0.1.isEmpty })
    }
    set {
      self[flag: "has mappings"] = true
      for type in SearchTokenType.all {
        self[all: "mapping " + type.alias] = newValue[type.alias] ?? []
      }
      requiredObjects = Set(newValue.values.joined().compactMap { ObjectID($0) })
    }
  }

  /// The template of a text search dictionary.
  var searchTemplate: String {
    self["template"]
      ?? (self[flag: "unaccent"]
        ? "unaccent" : self["language"] == "simple" ? "simple" : "snowball")
  }

  /// The options of a text search dictionary as SQL; nil if it has none.
  var searchOptions: String? {
    guard self["template"] == nil else { return self["options"] }
    return [
      "unaccent": "rules = 'unaccent'", "snowball": "language = '\(self["language"] ?? "")'",
    ][searchTemplate]
  }
}
