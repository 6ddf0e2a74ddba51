import EngineAPI
import RegularExpressions

/// Queries that expand to the terms that match a pattern.
extension QueryCompiler {
  /// A parsed `prefix`, `wildcard` or `regexp` query. `span_multi` also uses its parts.
  struct PatternQuery {
    enum Kind: String { case prefix, wildcard, regexp }

    var kind: Kind
    var text: String
    var rewrite: TermRewrite?
    var ignoresCase = false
    /// `flags` or `flags_value` of a regular expression.
    var flags = JSON.object([])
  }

  func patternQuery(_ kind: PatternQuery.Kind, _ options: Options) throws(SearchError)
    -> PatternQuery
  {
    var query = PatternQuery(
      kind: kind, text: try Self.scalar(options, "value", kind.rawValue).text ?? "",
      rewrite: try TermRewrite(options), ignoresCase: try options.flag("case_insensitive") ?? false)
    guard kind == .regexp else { return query }
    try options.hint(.int, "max_determinized_states")
    if let names = try options.text("flags") { query.flags.set("flags", .string(names)) }
    if let bits = try options.int("flags_value") { query.flags.set("flags_value", .int(bits)) }
    return query
  }

  func prefix(_ name: String, _ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    try multiTerm(try patternQuery(.prefix, options), in: name, boost: boost)
  }

  func wildcard(_ name: String, _ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    try multiTerm(try patternQuery(.wildcard, options), in: name, boost: boost)
  }

  func regexp(_ name: String, _ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    try multiTerm(try patternQuery(.regexp, options), in: name, boost: boost)
  }

  func multiTerm(_ query: PatternQuery, in name: String, boost: Float) throws(SearchError) -> Plan {
    if name == "_index" {
      let pattern = try pattern(query, for: try Field(name, .keyword, .object([])))
      let matches = try ([index.name] + index.aliases.keys).hasAny { (name) throws(SearchError) in
        try pattern.matches(Array(name.utf8))
      }
      return matches ? .all(score: boost) : .nothing
    }
    guard let field = try stringField(name, query.kind.rawValue) else { return .nothing }
    // The subfields of `search_as_you_type`, such as `title._2gram`, share one field of prefixes.
    let base =
      field.shingleSize == 1 ? name : String(name[..<(name.lastIndex(of: ".") ?? name.endIndex)])
    if query.kind == .prefix, field.type == .searchAsYouType, !field.isPrefixField,
      !query.ignoresCase, 1...20 ~= query.text.count,
      let prefixes = mapping.field(base + "._index_prefix")
    {
      addHighlightTerm(.pattern(.prefix(query.text)), in: field.name, boost: boost)
      return .constant(try term(.string(query.text), in: prefixes.name, boost: 1), score: boost)
    }
    return try multiTerm(try pattern(query, for: field), in: field, query.rewrite, boost: boost)
  }

  func pattern(_ query: PatternQuery, for field: Field) throws(SearchError) -> TermPattern {
    var text = query.text
    if field.type.isKeyword {
      text = query.kind == .prefix ? try normalized(text, field) : try normalized(glob: text, field)
    }
    switch query.kind {
    case .prefix:
      if field.parameters["index_prefixes"] == nil {
        try checkExpensive(
          "[prefix] queries",
          " For optimised prefix queries on text fields please enable [index_prefixes].")
      }
      return TermPattern.prefix(text, ignoresCase: query.ignoresCase).labeled(
        "PrefixQuery", text + "*")
    case .wildcard:
      try checkExpensive("[wildcard] queries")
      return TermPattern.wildcard(text, ignoresCase: query.ignoresCase).labeled(
        "WildcardQuery", text)
    case .regexp:
      try checkExpensive("[regexp] queries")
      let limit = index.settings.int("index.max_regex_length", 1000)
      guard query.text.utf16.count <= limit else {
        throw queryError(
          .illegalArgument(
            "The length of regex [\(query.text.utf16.count)] used in the Regexp Query request has "
              + "exceeded the allowed maximum of [\(limit)]. This maximum can be set by changing "
              + "the [index.max_regex_length] index level setting."))
      }
      var flags = query.flags
      flags.set("case_insensitive", .bool(query.ignoresCase))
      do throws(SearchError) {
        return TermPattern.regexp(try Pattern(term: text, flags), context.budget).labeled(
          "RegexpQuery", "/\(text)/")
      } catch { throw queryError(error) }
    }
  }

  /// Documents with a term that matches a pattern.
  func multiTerm(
    _ pattern: TermPattern, in field: Field, _ rewrite: TermRewrite? = nil, boost: Float
  )
    throws(SearchError) -> Plan
  {
    addHighlightTerm(.pattern(pattern), in: field.name, boost: boost)
    if case .constant = rewrite ?? .constant {
      let budget = context.budget
      let plan = filter(boost) { (reader) throws(SearchError) in
        guard let terms = reader.segment.fields[field.name]?.terms else { return [] }
        return terms.documents(
          of: try pattern.numbers(in: terms, budget), documentCount: reader.segment.count)
      }
      return described(plan, as: pattern, in: field, boost: boost)
    }
    let found = try terms(matching: pattern, in: field.name, countMax: Self.clauseCountMax + 1)
    let plan = try rewritten(found.map { ($0, 1) }, in: field, rewrite ?? .constant, boost)
    return describedForm == .parsed ? described(plan, as: pattern, in: field, boost: boost) : plan
  }

  private func described(_ plan: Plan, as pattern: TermPattern, in field: Field, boost: Float)
    -> Plan
  {
    described(plan, pattern.label.type, "\(field.name):\(pattern.label.text)", boost: boost)
  }

  /// Adds the scores of the terms that a query expands to. Lucene shows that as a Boolean query.
  func sum(of plans: [Plan]) -> Plan {
    if describedForm != nil, plans.count > 1 { return .bool(.init(should: plans)) }
    return .best(of: plans, others: 1) ?? .nothing
  }

  /// - Parameter terms: the terms, best first, each with its share of the boost.
  private func rewritten(
    _ terms: [(bytes: [UInt8], share: Float)], in field: Field, _ rewrite: TermRewrite,
    _ boost: Float
  ) throws(SearchError) -> Plan {
    let terms = terms.prefix(rewrite.termCountMax ?? .max)
    guard terms.count <= Self.clauseCountMax else { throw Self.tooManyClauses }
    var blended: Int?
    if case .topBlended = rewrite {
      blended = terms.map { frequency(of: $0.bytes, in: field.name) }.max()
    }
    let plans = terms.map { bytes, share -> Plan in
      let plan = scored(bytes, in: field, boost: boost * max(0, share), frequency: blended)
      if case .topBoosts = rewrite { return .constant(plan, score: boost * max(0, share)) }
      return plan
    }
    return sum(of: plans)
  }

  /// - Returns: nil if the field is not mapped.
  func stringField(_ name: String, _ kind: String) throws(SearchError) -> Field? {
    guard let field = mapping.field(name) else {
      guard name == "_id" else { return nil }
      throw shardError("Can only use \(kind) queries on keyword and text fields - not on [_id]")
    }
    guard field.type.isText || field.type.isKeyword else {
      throw shardError(
        "Can only use \(kind) queries on keyword, text and wildcard fields - not on "
          + "[\(name)] which is of type [\(field.type.rawValue)]")
    }
    try checkIndexed(field)
    return field
  }

  // Fuzzy queries.

  func fuzzyQuery(_ options: Options) throws(SearchError) -> (text: String, fuzziness: Fuzziness) {
    var fuzziness = try Fuzziness(try options.text("fuzziness"))
    fuzziness.prefixLength = try options.int("prefix_length", from: 0) ?? 0
    fuzziness.expansionCountMax = try options.int("max_expansions", from: 1) ?? 50
    fuzziness.allowsTranspositions = try options.flag("transpositions") ?? true
    fuzziness.rewrite = try TermRewrite(options)
    return (try Self.scalar(options, "value", "term", "fuzzy").text ?? "", fuzziness)
  }

  func fuzzy(_ name: String, _ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    let (text, fuzziness) = try fuzzyQuery(options)
    return try fuzzy(text, in: name, fuzziness, boost: boost)
  }

  func fuzzy(_ text: String, in name: String, _ fuzziness: Fuzziness, boost: Float)
    throws(SearchError) -> Plan
  {
    guard let field = try stringField(name, "fuzzy") else { return .nothing }
    try checkExpensive("[fuzzy] queries")
    let word = Array((field.type.isKeyword ? try normalized(text, field) : text).utf8)
    let rewrite = fuzziness.rewrite ?? .topBlended(fuzziness.expansionCountMax)
    if case .constant = rewrite {
      return try multiTerm(fuzziness.pattern(for: word), in: field, boost: boost)
    }
    addHighlightTerm(.pattern(fuzziness.pattern(for: word)), in: field.name, boost: boost)
    let automaton = fuzziness.automaton(for: word)
    let near = terms(near: automaton, in: field.name).map { term, distance in
      (bytes: term, share: automaton.similarity(to: term, at: distance))
    }
    let sorted = near.sorted {
      $0.share == $1.share ? $0.bytes.lexicographicallyPrecedes($1.bytes) : $0.share > $1.share
    }
    let plan = try rewritten(sorted, in: field, rewrite, boost)
    guard describedForm == .parsed else { return plan }
    return described(plan, as: fuzziness.pattern(for: word), in: field, boost: boost)
  }

  // Normalization.

  /// The types of token filters that change characters, and so also apply to parts of words.
  private static let normalizingFilters: Set<String> = [
    "lowercase", "uppercase", "asciifolding", "cjk_width", "decimal_digit", "elision", "trim",
    "scandinavian_folding",
  ]

  /// Normalizes text like the field's terms, without tokenizing or stemming it.
  func normalized(_ text: String, _ field: Field, analyzer: Analyzer? = nil) throws(SearchError)
    -> String
  {
    guard let own = try analyzer.or(index.analysis.searchAnalyzer(for: field)) else { return text }
    if field.type.isKeyword, analyzer == nil {
      return try own.tokens(in: text, context.budget).first?.text ?? text
    }
    let filters = own.filters.filter { filter in
      let type = index.settings["index.analysis.filter.\(filter.name).type"]?.text ?? filter.name
      return Self.normalizingFilters.contains(type) || type.hasSuffix("_normalization")
    }
    let whole = try index.analysis.registry.tokenizer("keyword")
    return try Analyzer(own.name, own.characterFilters, whole, filters)
      .tokens(in: own.tokenizer.name == "lowercase" ? text.lowercased() : text, context.budget)
      .first?.text ?? text
  }

  /// Normalizes a pattern, leaving its wildcards and escaped characters unchanged.
  func normalized(glob: String, _ field: Field, analyzer: Analyzer? = nil) throws(SearchError)
    -> String
  {
    var result = ""
    var rest = glob[...]
    while !rest.isEmpty {
      let literal = rest.prefix { !"*?\\".contains($0) }
      rest = rest.dropFirst(literal.count)
      let special = rest.prefix(rest.first == "\\" ? 2 : 1)
      rest = rest.dropFirst(special.count)
      result += try normalized(String(literal), field, analyzer: analyzer) + special
    }
    return result
  }
}

extension LevenshteinAutomaton {
  /// One minus the edit distance divided by the length of the shorter of the word and the term.
  func similarity(to term: [UInt8], at distance: Int) -> Float {
    let length = min(count, String(decoding: term, as: UTF8.self).unicodeScalars.count)
    return 1 - Float(distance) / Float(max(1, length))
  }
}
