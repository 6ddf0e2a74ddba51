import EngineAPI

/// The `suggest` section of a search: corrections of words and phrases, and completions.
struct Suggester {
  let runner: SearchRunner
  let hasTypedNames: Bool

  func run(_ json: JSON) throws(SearchError) -> JSON {
    try Options.read(json, of: .object("suggest")) { (outer) throws(SearchError) in
      let standard = try outer.text("text")
      return .object(
        try outer.remaining().map { (member) throws(SearchError) in
          try Options.read(member.value, of: .object(member.name)) {
            (options) throws(SearchError) in
            try suggestion(member.name, options, standard)
          }
        })
    }
  }

  private func suggestion(_ name: String, _ outer: Options, _ standard: String?) throws(SearchError)
    -> JSON.Member
  {
    try outer.unsupported("regex")
    let (own, prefix) = (try outer.text("text"), try outer.text("prefix"))
    guard let kind = ["term", "phrase", "completion"].first(where: outer.has) else {
      try outer.rejectUnread()
      throw .illegalArgument("suggestion [\(name)] needs a type: term, phrase or completion")
    }
    guard let text = prefix ?? own ?? standard else {
      throw .illegalArgument("The required text option is missing")
    }
    let owner = Options.Owner.custom(kind, type: "parsing_exception") {
      "suggester[\(kind)] doesn't support field [\($0.name)]"
    }
    let entries = try outer.nested(kind, of: owner) { (options) throws(SearchError) -> [JSON] in
      guard let field = try options.text("field") else {
        throw SearchError("parse_exception", "the required field option is missing")
      }
      // Candidates come from whole indices, not from each shard.
      try options.hint(.int, "shard_size")
      let size = try options.int("size", from: 1) ?? 5
      let targets = runner.targets.filter { $0.index.mapping.field(field) != nil }
      guard !targets.isEmpty else {
        guard runner.targets.isEmpty else {
          throw .illegalArgument("no mapping found for field [\(field)]")
        }
        _ = options.remaining()
        return []
      }
      switch kind {
      case "term": return try terms(text, TermSource(field, targets, options), options, size)
      case "phrase":
        let suggester = try PhraseSuggester(TermSource(field, targets, options), options)
        return [Self.entry(text, nil, try suggester.corrections(of: text, countMax: size))]
      default:
        let suggester = try CompletionSuggester(field, runner, options)
        return [Self.entry(text, nil, try suggester.completions(of: text, countMax: size))]
      }
    }
    return .init(hasTypedNames ? kind + "#" + name : name, .array(entries ?? []))
  }

  private static func entry(_ text: String, _ token: AnalyzedToken?, _ options: [JSON]) -> JSON {
    let offsets = TextOffsets(text)
    let (start, end) = (token?.start ?? 0, token?.end ?? text.utf8.count)
    return [
      "text": .string(token?.text ?? text), "offset": .int(offsets[start]),
      "length": .int(offsets[end] - offsets[start]), "options": .array(options),
    ]
  }

  private func terms(_ text: String, _ source: TermSource, _ options: Options, _ size: Int)
    throws(SearchError) -> [JSON]
  {
    let checker = try SpellChecker(options)
    return try source.tokens(in: text).map { (token) throws(SearchError) in
      let found = try checker.corrections(of: token.bytes, in: source, countMax: size)
      return Self.entry(
        text, token,
        found.map {
          [
            "text": .string(String(decoding: $0.term, as: UTF8.self)), "score": .float($0.score),
            "freq": .int($0.frequency),
          ]
        })
    }
  }
}

/// The terms of one field in all searched indices.
struct TermSource {
  let targets: [SearchTarget]
  let field: Field
  private(set) var analyzer: Analyzer?

  /// - Parameter targets: at least one, each with the field.
  init(_ name: String, _ targets: [SearchTarget], _ options: Options? = nil) throws(SearchError) {
    guard let first = targets.first, let field = first.index.mapping.field(name) else {
      throw .illegalArgument("no mapping found for field [\(name)]")
    }
    (self.targets, self.field) = (targets, field)
    analyzer = try options?.text("analyzer").map(first.index.analysis.registry.analyzer)
    if analyzer == nil { analyzer = try first.index.analysis.searchAnalyzer(for: field) }
  }

  var budget: StatementBudget { targets[0].compiler.context.budget }
  var documentCount: Int { targets.flatMap(\.readers).reduce(0) { $0 + $1.live.count } }

  func tokens(in text: String) throws(SearchError) -> [AnalyzedToken] {
    try analyzer?.tokens(in: text, budget) ?? [
      AnalyzedToken(bytes: Array(text.utf8), start: 0, end: text.utf8.count, position: 0)
    ]
  }

  func frequency(of term: [UInt8]) -> Int {
    targets.reduce(0) { $0 + $1.compiler.frequency(of: term, in: field.name) }
  }

  /// Returns the total number of occurrences of a term in all documents.
  func occurrenceCount(of term: [UInt8]) -> Int {
    targets.flatMap(\.readers).reduce(0) { sum, reader in
      guard let terms = reader.segment.fields[field.name]?.terms, let number = terms.find(term)
      else {
        return sum
      }
      return terms.postings(of: number).reduce(sum) {
        $0 + (reader.live[terms.documents[$1]] ? terms.frequency(of: $1) : 0)
      }
    }
  }
}
