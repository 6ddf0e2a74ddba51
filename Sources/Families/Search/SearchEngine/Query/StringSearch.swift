import DateTime
import EngineAPI

/// Makes the plans of the leaves of `query_string` and `simple_query_string`. Each function returns
/// nil if analysis leaves nothing to search for, and the enclosing group then omits the clause.
struct StringSearch {
  let compiler: QueryCompiler
  /// Field patterns with their weights.
  private var names: [String]
  private var fields: [WeightedField]
  var query = TextQuery()
  var fuzziness: Fuzziness
  var quoteAnalyzer: Analyzer?
  var rewrite: TermRewrite?
  var zone: TimeZone?
  /// The tie breaker for phrases; nil to use that of ``query``.
  var phraseTieBreaker: Float?
  let analyzesPrefixes: Bool
  private let quoteSuffix: String?

  /// Reads the options that both queries have.
  init(_ compiler: QueryCompiler, _ names: [String], _ options: Options) throws(SearchError) {
    self.compiler = compiler
    self.names = compiler.defaultFields(names)
    fields = try compiler.weighted(self.names)
    try query.readOperator(options, "default_operator")
    try query.readSynonymOption(options)
    query.analyzer = try compiler.analyzer(options)
    query.isLenient = try options.flag("lenient") ?? self.names.contains("*")
    analyzesPrefixes = try options.flag("analyze_wildcard") ?? false
    quoteSuffix = try options.text("quote_field_suffix")
    fuzziness = try Fuzziness()
    fuzziness.prefixLength = try options.int("fuzzy_prefix_length", from: 0) ?? 0
    fuzziness.expansionCountMax = try options.int("fuzzy_max_expansions", from: 1) ?? 50
    fuzziness.allowsTranspositions = try options.flag("fuzzy_transpositions") ?? true
  }

  /// A copy of this search, restricted to the fields that match a pattern in the query text.
  func searching(_ pattern: String) throws(SearchError) -> StringSearch {
    var search = self
    search.names = [pattern]
    search.fields =
      pattern.contains("*") ? try compiler.weighted([pattern]) : [.init(name: pattern)]
    return search
  }

  func words(_ text: String, _ boost: Float) throws(SearchError) -> Plan? {
    if zone != nil, fields.count == 1, compiler.mapping.field(fields[0].name)?.type.isDate == true {
      return try range(RangeBounds(low: .string(text), high: .string(text)), boost)
    }
    return try compiler.text(text, in: fields, query, boost: boost)
  }

  func phrase(_ text: String, slop: Int, _ boost: Float) throws(SearchError) -> Plan? {
    var query = query
    query.combine(by: .phrase, tieBreaker: phraseTieBreaker ?? query.tieBreaker)
    (query.slop, query.analyzer) = (slop, quoteAnalyzer ?? query.analyzer)
    let fields = quoteSuffix == nil ? fields : try compiler.weighted(names, suffix: quoteSuffix)
    return try compiler.text(text, in: fields, query, boost: boost)
  }

  private func eachField(_ boost: Float, _ make: (Field, Float) throws(SearchError) -> Plan?)
    throws(SearchError) -> Plan?
  {
    guard !fields.isEmpty else { return .nothing }
    let plans = try fields.typedCompactMap { (name) throws(SearchError) in
      try QueryCompiler.lenient(query.isLenient) { () throws(SearchError) in
        // Metadata fields, such as `_index`, are not in the mapping.
        let field = try compiler.mapping.field(name.name).orMake(
          Field(name.name, .keyword, .object([])))
        return try make(field, boost * name.weight)
      }
    }
    return .best(of: plans, others: query.tieBreaker)
  }

  private func normalized(_ text: String, _ field: Field) throws(SearchError) -> String {
    guard field.type.isText else { return text }
    return try compiler.normalized(text, field, analyzer: query.analyzer)
  }

  func pattern(_ kind: QueryCompiler.PatternQuery.Kind, _ text: String, _ boost: Float)
    throws(SearchError) -> Plan?
  {
    try eachField(boost) { (field, boost) throws(SearchError) in
      if kind == .prefix, analyzesPrefixes, field.type.isText {
        return try analyzedPrefix(text, field, boost)
      }
      let text =
        kind == .prefix || !field.type.isText
        ? try normalized(text, field)
        : try compiler.normalized(glob: text, field, analyzer: query.analyzer)
      return try compiler.multiTerm(
        .init(kind: kind, text: text, rewrite: rewrite), in: field.name, boost: boost)
    }
  }

  /// The last token of the text is a prefix, and the others are terms.
  private func analyzedPrefix(_ text: String, _ field: Field, _ boost: Float) throws(SearchError)
    -> Plan?
  {
    let analyzer = try compiler.analyzer(for: field, query)
    let tokens = try analyzer?.tokens(in: text, compiler.context.budget) ?? []
    let parts = try TokenGraph(tokens.map(\.withUnitLength)).parts
    guard let last = parts.last else { return nil }
    var plans = parts.dropLast().map { part -> Plan in
      for term in part.terms {
        compiler.addHighlightTerm(.term(term), in: field.name, boost: boost)
      }
      return compiler.scored(synonyms: part.terms, in: field, boost: boost)
    }
    let prefixes = try last.terms.map { (term) throws(SearchError) in
      try compiler.multiTerm(
        TermPattern(startingWith: term, nil).labeled("PrefixQuery", QueryCompiler.text(term) + "*"),
        in: field, rewrite, boost: boost)
    }
    if plans.isEmpty, prefixes.count == 1 { return prefixes[0] }
    plans.append(.best(prefixes, others: 1))
    return .bool(query.needsAll ? .init(must: plans) : .init(should: plans))
  }

  /// - Parameter distance: nil for the query's `fuzziness`.
  func fuzzy(_ text: String, distance: String?, _ boost: Float) throws(SearchError) -> Plan? {
    var fuzziness = fuzziness
    if let distance { try fuzziness.setDistance(distance) }
    return try eachField(boost) { (field, boost) throws(SearchError) in
      try compiler.fuzzy(try normalized(text, field), in: field.name, fuzziness, boost: boost)
    }
  }

  func range(_ bounds: RangeBounds, _ boost: Float) throws(SearchError) -> Plan? {
    try eachField(boost) { (field, boost) throws(SearchError) in
      var own = bounds
      own.zone = zone ?? .utc
      if let low = bounds.low?.text { own.low = .string(try normalized(low, field)) }
      if let high = bounds.high?.text { own.high = .string(try normalized(high, field)) }
      return try compiler.range(own, in: field.name, boost: boost)
    }
  }
}
