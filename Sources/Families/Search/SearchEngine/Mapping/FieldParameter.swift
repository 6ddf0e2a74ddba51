import EngineAPI

/// A mapping parameter: its type, its default, and whether `PUT _mapping` may change it. One table
/// drives validation, conflicts and `include_defaults`.
///
/// **Source:** Elasticsearch, Mapping parameters.
struct FieldParameter {
  enum Form {
    case flag, text, number, object, array, any
    case int(from: Int)
    case choice([String])
  }

  let name: String
  let form: Form
  let defaultValue: JSON
  var isUpdatable = false
  /// Whether Loupe supports only the default value and rejects others.
  var isFixed = false
  /// Whether the mapping shows the parameter even if it has its default value.
  var isExplicit = false

  private init(_ name: String, _ form: Form, _ defaultValue: JSON = .null) {
    (self.name, self.form, self.defaultValue) = (name, form, defaultValue)
  }

  private func with(_ property: WritableKeyPath<FieldParameter, Bool>) -> FieldParameter {
    var copy = self
    copy[keyPath: property] = true
    return copy
  }

  private var updatable: FieldParameter { with(\.isUpdatable) }
  private var fixed: FieldParameter { with(\.isFixed) }
  private var explicit: FieldParameter { with(\.isExplicit) }

  /// - Returns: the value in its canonical type; nil if it is absent or need not be shown.
  func read(_ options: Options) throws(SearchError) -> JSON? {
    let value: JSON? =
      switch form {
      case .flag: try options.flag(name).map { .bool($0) }
      case .text: try options.text(name).map { .string($0) }
      case .number: try options.double(name).map { .double($0) }
      case .int(let least): try options.int(name, from: least).map { .int($0) }
      case .choice(let words): try options.choice(name, words).map { .string($0) }
      case .object: try options.object(name)
      case .array: options.json(name).map { .array($0.list) }
      case .any: options.json(name)
      }
    guard let value, value != defaultValue else { return isExplicit ? value : nil }
    guard isFixed else { return value }
    try options.unsupported(name)
    return nil
  }

  private static let index = Self("index", .flag, true)
  private static let store = Self("store", .flag, false)
  private static let docValues = Self("doc_values", .flag, true)
  private static let boost = Self("boost", .number, .double(1)).updatable.fixed
  private static let nullValue = Self("null_value", .any)
  private static let ignoreMalformed = Self("ignore_malformed", .flag, false).updatable.explicit
  private static let coerce = Self("coerce", .flag, true).updatable.explicit
  private static let ignoreZ = Self("ignore_z_value", .flag, true).updatable.explicit
  private static let ignoreAbove = Self("ignore_above", .int(from: 0), 2_147_483_647).updatable
  private static let similarity = Self("similarity", .text)
  private static let searchAnalyzer = Self("search_analyzer", .text).updatable
  /// Accepted but ignored, because ordinals are always built with a segment.
  private static let eagerOrdinals = Self("eager_global_ordinals", .flag, false).updatable
  private static let basic = [boost, index, docValues, store]
  private static let date = [
    Self("format", .text, .string(DateFormat.standard.source)), Self("locale", .text),
  ]
  private static let analyzed = [
    boost, index, store, similarity, Self("analyzer", .text, "default"), searchAnalyzer,
    Self("search_quote_analyzer", .text).updatable, Self("norms", .flag, true).updatable,
    Self("index_options", .choice(["docs", "freqs", "positions", "offsets"]), "positions"),
    Self(
      "term_vector",
      .choice([
        "no", "yes", "with_positions", "with_offsets", "with_positions_offsets",
        "with_positions_payloads", "with_positions_offsets_payloads",
      ]), "no"),
  ]
  private static let exact = [
    ignoreAbove, eagerOrdinals, similarity, Self("null_value", .text),
    Self("index_options", .choice(["docs", "freqs"]), "docs").fixed,
    Self("split_queries_on_whitespace", .flag, false).updatable.fixed,
  ]
  private static let text = [
    eagerOrdinals, Self("position_increment_gap", .int(from: 0), 100),
    Self("fielddata", .flag, false).updatable, Self("fielddata_frequency_filter", .object).fixed,
    // Accepted but ignored: phrase and prefix queries find the same documents without these.
    Self("index_phrases", .flag, false), Self("index_prefixes", .object),
  ]
  private static let completion = [
    Self("analyzer", .text, "simple").explicit, searchAnalyzer, Self("contexts", .array),
    Self("preserve_separators", .flag, true).explicit,
    Self("preserve_position_increments", .flag, true).explicit.fixed,
    Self("max_input_length", .int(from: 1), 50).updatable.explicit,
  ]
  private static let vector = [
    Self("dims", .int(from: 1)), index.explicit,
    Self("similarity", .choice(VectorSimilarity.allCases.map(\.rawValue)), "cosine").explicit,
    Self("element_type", .text, "float").fixed,
    // Accepted but ignored: the graph's parameters affect only recall and speed.
    Self("index_options", .object).updatable,
  ]

  static func all(of type: FieldType) -> [FieldParameter] {
    switch type {
    case .text, .matchOnlyText: analyzed + text
    case .searchAsYouType: analyzed + [Self("max_shingle_size", .int(from: 2), 3).explicit]
    case .keyword:
      basic + exact + [Self("normalizer", .text), Self("norms", .flag, false).updatable.fixed]
    case .wildcard: [ignoreAbove, Self("null_value", .text)]
    case .constantKeyword: [Self("value", .text)]
    case .flattened: [boost, index, docValues, Self("depth_limit", .int(from: 0), 20)] + exact
    case .long, .integer, .short, .byte, .double, .float, .halfFloat, .unsignedLong:
      basic + [nullValue, ignoreMalformed, coerce]
    case .scaledFloat:
      basic + [nullValue, ignoreMalformed, coerce, Self("scaling_factor", .number)]
    case .date, .dateNanos: basic + date + [Self("null_value", .text), ignoreMalformed]
    case .boolean: basic + [Self("null_value", .flag)]
    case .ip: basic + [Self("null_value", .text), ignoreMalformed]
    case .binary: [store, Self("doc_values", .flag, false)]
    case .geoPoint: basic + [nullValue, ignoreMalformed, ignoreZ]
    case .geoShape:
      [
        index, Self("doc_values", .flag, true), ignoreMalformed, ignoreZ.fixed,
        Self("coerce", .flag, false).fixed, Self("orientation", .text, "right").fixed,
      ]
    case .integerRange, .longRange, .floatRange, .doubleRange, .ipRange: basic + [coerce]
    case .dateRange: basic + date + [coerce]
    case .completion: completion
    case .tokenCount:
      [index, docValues, store, Self("analyzer", .text), Self("null_value", .int(from: .min))]
        + [Self("enable_position_increments", .flag, true)]
    case .denseVector: vector
    case .rankFeature: [Self("positive_score_impact", .flag, true)]
    case .alias: [Self("path", .text).updatable]
    case .join:
      [Self("relations", .object).updatable, Self("eager_global_ordinals", .flag, true).explicit]
    case .percolator: []
    }
  }
}
