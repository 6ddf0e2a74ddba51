import EngineAPI

/// The `highlight` section of a search.
struct HighlightRequest {
  enum Kind: String, CaseIterable { case unified, plain, fvh }

  /// How one field is highlighted. The options of the section are the defaults of its fields.
  struct Style {
    var kind = Kind.unified
    var tags = (before: ["<em>"], after: ["</em>"])
    var fragmentSize = 100
    var fragmentCount = 5
    var noMatchSize = 0
    var isOrderedByScore = false
    var requiresFieldMatch = true
    var escapesHTML = false
    var query: JSON?
    var offsetMax: Int?
    /// `chars`, `sentence` or `word`; nil for the highlighter's default.
    var scanner: String?
    var boundaries = Array(".,!? \t\n".utf16)
    var boundaryDistanceMax = 20
    /// Whether the plain highlighter keeps a phrase in one fragment.
    var keepsPhrases = true
    var matchedFields: [String] = []

    fileprivate mutating func read(_ options: Options) throws(SearchError) {
      if let type = try options.text("type") {
        guard let known = Kind(rawValue: type) else {
          throw .illegalArgument("unknown highlighter type [\(type)]")
        }
        kind = known
      }
      try readTags(options)
      fragmentSize = try options.int("fragment_size") ?? fragmentSize
      fragmentCount = try options.int("number_of_fragments", from: 0) ?? fragmentCount
      noMatchSize = try options.int("no_match_size") ?? noMatchSize
      isOrderedByScore = try options.text("order").map { $0 == "score" } ?? isOrderedByScore
      requiresFieldMatch = try options.flag("require_field_match") ?? requiresFieldMatch
      query = try options.object("highlight_query") ?? query
      offsetMax =
        try options.int("max_analyzed_offset", from: 1).or(
          options.int("max_analyzer_offset", from: 1)) ?? offsetMax
      scanner = try options.choice("boundary_scanner", ["chars", "sentence", "word"]) ?? scanner
      boundaries =
        try options.texts("boundary_chars").map { Array($0.joined().utf16) } ?? boundaries
      boundaryDistanceMax = try options.int("boundary_max_scan", from: 0) ?? boundaryDistanceMax
      keepsPhrases =
        try options.choice("fragmenter", ["span", "simple"]).map { $0 == "span" } ?? keepsPhrases
      if try options.text("boundary_scanner_locale")?.hasPrefix("th") == true {
        try options.unsupported("boundary_scanner_locale")
      }
      // Text always comes from `_source`, and the number of phrases is not limited.
      try options.hint(.flag, "force_source")
      try options.hint(.int, "phrase_limit")
      try options.unsupported("fragment_offset", "options")
    }

    private mutating func readTags(_ options: Options) throws(SearchError) {
      let (before, after) = (try options.texts("pre_tags"), try options.texts("post_tags"))
      guard before == nil || after != nil else {
        throw .parsing("pre_tags are set but post_tags are not set")
      }
      tags = (before ?? tags.before, after ?? tags.after)
      guard !tags.before.isEmpty, !tags.after.isEmpty else {
        throw .parsing("pre_tags or post_tags must not be empty")
      }
    }
  }

  private(set) var fields: [(pattern: String, style: Style)] = []

  init(_ options: Options) throws(SearchError) {
    var standard = Style()
    if try options.choice("tags_schema", ["default", "styled"]) == "styled" {
      standard.tags.before = (1...10).map { "<em class=\"hlt\($0)\">" }
    }
    standard.escapesHTML = try options.choice("encoder", ["default", "html"]) == "html"
    try standard.read(options)
    // With an array of objects, the fields are highlighted in the given order.
    for member in (options.json("fields")?.list ?? []).flatMap(\.members) {
      var style = standard
      try Options.read(member.value, of: .object("highlight_field")) {
        (options) throws(SearchError) in
        try style.read(options)
        style.matchedFields = try options.texts("matched_fields") ?? []
      }
      fields.append((member.name, style))
    }
  }
}
