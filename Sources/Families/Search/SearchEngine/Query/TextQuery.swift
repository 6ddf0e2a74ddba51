import EngineAPI

/// How a text is searched for: the options of the `match` family of queries.
struct TextQuery {
  enum Kind {
    /// Each word is matched independently.
    case words
    /// The last word is a prefix.
    case wordsWithPrefix
    case phrase
    case phraseWithPrefix
  }

  /// The `type` of a query over several fields.
  enum Combination: String, CaseIterable {
    case best = "best_fields"
    case most = "most_fields"
    case cross = "cross_fields"
    case phrase
    case phrasePrefix = "phrase_prefix"
    case boolPrefix = "bool_prefix"

    var kind: Kind {
      switch self {
      case .best, .most, .cross: .words
      case .phrase: .phrase
      case .phrasePrefix: .phraseWithPrefix
      case .boolPrefix: .wordsWithPrefix
      }
    }

    var tieBreaker: Float { self == .most || self == .boolPrefix ? 1 : 0 }
  }

  var kind = Kind.words
  var needsAll = false
  var minimum: MinimumMatch?
  var analyzer: Analyzer?
  var fuzziness: Fuzziness?
  var slop = 0
  var isLenient = false
  var expansionCountMax = 50
  /// Whether a multi-word synonym must match as a phrase.
  var synonymsArePhrases = true
  /// Whether fields with the same analyzer are searched as one field.
  var blendsFields = false
  /// The share of the scores of the fields other than the best.
  var tieBreaker: Float = 0

  mutating func combine(by combination: Combination, tieBreaker: Float? = nil) {
    (kind, blendsFields) = (combination.kind, combination == .cross)
    self.tieBreaker = tieBreaker ?? combination.tieBreaker
  }

  mutating func readOperator(_ options: Options, _ name: String) throws(SearchError) {
    let word = try options.text(name)?.uppercased() ?? "OR"
    guard word == "OR" || word == "AND" else {
      throw .illegalArgument("No enum constant org.elasticsearch.index.query.Operator.\(word)")
    }
    needsAll = word == "AND"
  }

  /// The options that `match`, `match_bool_prefix` and `multi_match` share.
  mutating func readTermOptions(_ options: Options) throws(SearchError) {
    try readOperator(options, "operator")
    minimum = try MinimumMatch(options)
    expansionCountMax = try options.int("max_expansions", from: 1) ?? 50
    let distance = try options.text("fuzziness")
    var fuzziness = try Fuzziness(distance)
    fuzziness.prefixLength = try options.int("prefix_length", from: 0) ?? 0
    fuzziness.expansionCountMax = expansionCountMax
    fuzziness.allowsTranspositions = try options.flag("fuzzy_transpositions") ?? true
    fuzziness.rewrite = try TermRewrite(options, "fuzzy_rewrite")
    if distance != nil { self.fuzziness = fuzziness }
  }

  mutating func readSynonymOption(_ options: Options) throws(SearchError) {
    synonymsArePhrases = try options.flag("auto_generate_synonyms_phrase_query") ?? true
  }
}

/// A field of a query over several fields: `title^3`.
struct WeightedField {
  var name: String
  var weight: Float = 1
}
