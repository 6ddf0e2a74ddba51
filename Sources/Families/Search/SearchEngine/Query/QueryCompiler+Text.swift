import EngineAPI

/// The `match` family of queries.
extension QueryCompiler {
  /// With `lenient`, a value that does not fit a field matches nothing instead of failing.
  static func lenient(_ isLenient: Bool, _ body: () throws(SearchError) -> Plan?)
    throws(SearchError) -> Plan?
  {
    do throws(SearchError) { return try body() } catch {
      guard isLenient, error.engineError == nil, error.status == 400 else { throw error }
      return .nothing
    }
  }

  func checkPositions(_ field: Field, _ queryName: String) throws(SearchError) {
    guard field.hasPositions else {
      throw queryError(
        SearchError(
          "illegal_state_exception",
          "field:[\(field.name)] was indexed without position data; cannot run \(queryName)"))
    }
  }

  func analyzer(_ options: Options, _ name: String = "analyzer") throws(SearchError) -> Analyzer? {
    guard let text = try options.text(name) else { return nil }
    do throws(SearchError) { return try index.analysis.registry.analyzer(text) } catch {
      let kind = options.owner.description.prefix { $0 != " " }
      throw shardError("\(kind) \(name) [\(text)] not found")
    }
  }

  /// - Returns: nil if the whole text is one term.
  func analyzer(for field: Field, _ query: TextQuery) throws(SearchError) -> Analyzer? {
    if let analyzer = query.analyzer { return analyzer }
    if query.kind == .phrase || query.kind == .phraseWithPrefix,
      let name = field.parameters["search_quote_analyzer"]?.text
    {
      return try index.analysis.registry.analyzer(name)
    }
    if field.parameters["split_queries_on_whitespace"]?.bool == true {
      return try index.analysis.registry.analyzer("whitespace")
    }
    guard field.type.isText || field.type.isKeyword else { return nil }
    return try index.analysis.searchAnalyzer(for: field)
  }

  /// Searches for a text in several fields.
  /// - Returns: nil if analysis leaves no tokens for any of them.
  func text(_ text: String, in names: [WeightedField], _ query: TextQuery, boost: Float)
    throws(SearchError) -> Plan?
  {
    var plans: [Plan] = []
    var groups: [(analyzer: Analyzer?, fields: [(field: Field, boost: Float)])] = []
    var isAnyMapped = false
    for name in names {
      guard let field = mapping.field(name.name) else {
        guard name.name.hasPrefix("_") else { continue }
        plans.append(try term(.string(text), in: name.name, boost: boost * name.weight))
        continue
      }
      isAnyMapped = true
      let analyzer = try analyzer(for: field, query)
      let position =
        query.blendsFields ? groups.firstIndex { $0.analyzer?.name == analyzer?.name } : nil
      if position == nil { groups.append((analyzer, [])) }
      groups[position ?? groups.count - 1].fields.append((field, boost * name.weight))
    }
    for (analyzer, fields) in groups {
      let plan = try Self.lenient(query.isLenient) { () throws(SearchError) in
        for (field, _) in fields { try checkIndexed(field) }
        return try TextPlanner(compiler: self, fields: fields, query: query).plan(text, analyzer)
      }
      if let plan { plans.append(query.minimum?.applied(to: plan) ?? plan) }
    }
    return .best(of: plans, others: query.tieBreaker) ?? (isAnyMapped ? nil : .nothing)
  }

  /// Reads `query`, `analyzer` and `zero_terms_query`, and makes the plan.
  private func match(
    _ fields: [WeightedField], _ options: Options, _ query: TextQuery, _ boost: Float
  ) throws(SearchError) -> Plan {
    var query = query
    query.analyzer = try analyzer(options)
    let matchesAll = try options.choice("zero_terms_query", ["none", "all"]) == "all"
    guard let text = try options.text("query") else {
      try options.rejectUnread()
      throw .parsing("No text specified for text query")
    }
    return try self.text(text, in: fields, query, boost: boost)
      ?? (matchesAll ? .all(score: boost) : .nothing)
  }

  func match(_ name: String, _ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    var query = TextQuery(isLenient: try options.flag("lenient") ?? false)
    try options.unsupported("cutoff_frequency")
    try query.readTermOptions(options)
    try query.readSynonymOption(options)
    return try match([.init(name: name)], options, query, boost)
  }

  func matchPhrase(_ name: String, _ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    let query = TextQuery(kind: .phrase, slop: try options.int("slop", from: 0) ?? 0)
    return try match([.init(name: name)], options, query, boost)
  }

  func matchPhrasePrefix(_ name: String, _ options: Options, _ boost: Float) throws(SearchError)
    -> Plan
  {
    let query = TextQuery(
      kind: .phraseWithPrefix, slop: try options.int("slop", from: 0) ?? 0,
      expansionCountMax: try options.int("max_expansions", from: 0) ?? 50)
    return try match([.init(name: name)], options, query, boost)
  }

  func matchBoolPrefix(_ name: String, _ options: Options, _ boost: Float) throws(SearchError)
    -> Plan
  {
    var query = TextQuery(kind: .wordsWithPrefix)
    try query.readTermOptions(options)
    return try match([.init(name: name)], options, query, boost)
  }

  func multiMatch(_ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    let combination = try combination(options)
    if combination == .boolPrefix {
      for option in ["slop", "cutoff_frequency"] where options.has(option) {
        throw .parsing("[\(option)] not allowed for type [bool_prefix]")
      }
    }
    if [.cross, .phrase, .phrasePrefix].contains(combination), options.has("fuzziness") {
      try Options.reject(.parsing("Fuzziness not allowed for type [\(combination.rawValue)]"))
    }
    try options.unsupported("cutoff_frequency")
    let names = defaultFields(try options.texts("fields") ?? [])
    var query = TextQuery(
      slop: try options.int("slop", from: 0) ?? 0,
      isLenient: try options.flag("lenient") ?? names.contains("*"))
    query.combine(by: combination, tieBreaker: try tieBreaker(options))
    try query.readTermOptions(options)
    try query.readSynonymOption(options)
    return try match(try weighted(names), options, query, boost)
  }

  func combination(_ options: Options) throws(SearchError) -> TextQuery.Combination {
    let type = try options.text("type") ?? "best_fields"
    if let combination = TextQuery.Combination(rawValue: type) { return combination }
    try Options.reject(
      SearchError(
        "parse_exception", "failed to parse [multi_match] query type [\(type)]. unknown type."))
    return .best
  }

  /// The given field names, or else those of `index.query.default_field`.
  func defaultFields(_ names: [String]) -> [String] {
    names.isEmpty ? index.settings["index.query.default_field"]?.names ?? ["*"] : names
  }

  /// Resolves `title^3` and `name.*`. A field that is named twice gets the product of its weights.
  /// - Parameter suffix: selects the field with this suffix instead, where there is one.
  func weighted(_ names: [String], suffix: String? = nil) throws(SearchError) -> [WeightedField] {
    var fields: [WeightedField] = []
    var positions: [String: Int] = [:]
    for name in names {
      let parts = name.split(separator: "^", maxSplits: 1, omittingEmptySubsequences: false)
      guard let weight = parts.count > 1 ? Float(parts[1]) : 1, weight >= 0, weight.isFinite else {
        throw SearchError("number_format_exception", "For input string: \"\(parts[1])\"")
      }
      let pattern = String(parts[0])
      let found =
        pattern.contains("*") ? mapping.names(matching: pattern).filter(isSearchable) : [pattern]
      for name in found {
        let own = (suffix.flatMap { mapping.field(name + $0) } ?? mapping.field(name))?.name ?? name
        if let position = positions[own] {
          fields[position].weight *= weight
        } else {
          positions[own] = fields.count
          fields.append(WeightedField(name: own, weight: weight))
        }
      }
    }
    return fields
  }

  private func isSearchable(_ name: String) -> Bool {
    guard let field = mapping.field(name), field.isIndexed else { return false }
    return field.type.isText && !field.isPrefixField && field.shingleSize == 1
      || field.type.isKeyword || field.type.isNumeric || field.type.isRange || field.type == .ip
  }
}
