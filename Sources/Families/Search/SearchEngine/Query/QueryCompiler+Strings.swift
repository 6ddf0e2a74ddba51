import EngineAPI

/// The `query_string` query, which has its own syntax.
extension QueryCompiler {
  /// The options that a clause inherits from the clauses that enclose it.
  private struct StringScope {
    var search: StringSearch
    /// The field that the text or `default_field` names; nil for a list of fields.
    var field: String?
    var phraseSlop: Int
    var allowsLeadingWildcard: Bool
  }

  func queryString(_ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    guard var text = try options.text("query") else {
      throw .parsing("[query_string] must be provided with a [query]")
    }
    if try options.flag("escape") == true {
      text = text.map { "\\+-!():^[]\"{}~*?|&/".contains($0) ? "\\\($0)" : "\($0)" }.joined()
    }
    let (scope, minimum) = (try stringScope(options), try MinimumMatch(options))
    guard !text.allSatisfy(\.isWhitespace) else { return .nothing }
    guard let node = QueryStringParser.parse(text) else {
      throw shardError("Failed to parse query [\(text)]")
    }
    guard let plan = try compile(node, scope, boost) else { return .nothing }
    return minimum?.applied(to: plan) ?? plan
  }

  private func stringScope(_ options: Options) throws(SearchError) -> StringScope {
    let (named, field) = (try options.array("fields") ?? [], try options.text("default_field"))
    if !named.isEmpty, field != nil {
      throw .validation("cannot use [fields] parameter in conjunction with [default_field]")
    }
    var search = try StringSearch(self, field.map { [$0] } ?? named.compactMap(\.text), options)
    let share = try tieBreaker(options)
    search.query.combine(by: try combination(options), tieBreaker: share)
    search.phraseTieBreaker = share ?? 0
    search.quoteAnalyzer = try analyzer(options, "quote_analyzer")
    search.rewrite = try TermRewrite(options)
    search.zone = try options.timeZone("time_zone")
    search.fuzziness.rewrite = try TermRewrite(options, "fuzzy_rewrite")
    try search.fuzziness.setDistance(try options.text("fuzziness") ?? "AUTO")
    try options.hint(.int, "max_determinized_states")
    if try options.flag("enable_position_increments") == false {
      try options.unsupported("enable_position_increments")
    }
    return StringScope(
      search: search, field: field ?? (named.isEmpty && defaultFields([]) == ["*"] ? "*" : nil),
      phraseSlop: try options.int("phrase_slop", from: 0) ?? 0,
      allowsLeadingWildcard: try options.flag("allow_leading_wildcard") ?? true)
  }

  private func compile(_ node: QueryStringParser.Node, _ scope: StringScope, _ boost: Float)
    throws(SearchError) -> Plan?
  {
    let search = scope.search
    switch node {
    case .field(let name, let inner):
      var scope = scope
      // `*:` selects the default field.
      if name != "*" { scope.search = try search.searching(name) }
      scope.field = name
      return try compile(inner, scope, boost)
    case .boosted(let inner, let factor): return try compile(inner, scope, boost * factor)
    case .group(let clauses): return try group(clauses, scope, boost)
    case .words(let text) where scope.field == "_exists_",
      .phrase(let text, _) where scope.field == "_exists_":
      return try exists(text, boost: boost)
    case .words(let text):
      if scope.field != nil, let bounds = Self.comparison(text) {
        return try search.range(bounds, boost)
      }
      return try search.words(text, boost)
    case .phrase(let text, let slop):
      return try search.phrase(text, slop: slop ?? scope.phraseSlop, boost)
    case .prefix(let text): return try search.pattern(.prefix, text, boost)
    case .wildcard(let text):
      if text == "*", let field = scope.field {
        return field == "*" ? .all(score: boost) : try exists(field, boost: boost)
      }
      guard scope.allowsLeadingWildcard || !(text.hasPrefix("*") || text.hasPrefix("?")) else {
        throw shardError("'*' or '?' not allowed as first character in WildcardQuery")
      }
      return try search.pattern(.wildcard, text, boost)
    case .regexp(let text): return try search.pattern(.regexp, text, boost)
    case .fuzzy(let text, let distance):
      return try search.fuzzy(text, distance: distance.isEmpty ? nil : distance, boost)
    case .range(let low, let high, let includesLow, let includesHigh):
      let bounds = RangeBounds(
        low: low.map { .string($0) }, high: high.map { .string($0) }, includesLow: includesLow,
        includesHigh: includesHigh)
      return try search.range(bounds, boost)
    }
  }

  /// Parses a comparison such as `>5` or `<=2024-03`.
  private static func comparison(_ text: String) -> RangeBounds? {
    guard text.count > 1, text.first == ">" || text.first == "<" else { return nil }
    let includes = text.count > 2 && text.dropFirst().first == "="
    let bound = JSON.string(String(text.dropFirst(includes ? 2 : 1)))
    return text.first == ">"
      ? RangeBounds(low: bound, includesLow: includes)
      : RangeBounds(high: bound, includesHigh: includes)
  }

  private func group(_ clauses: [QueryStringParser.Clause], _ scope: StringScope, _ boost: Float)
    throws(SearchError) -> Plan?
  {
    enum Role { case must, should, not }
    let needsAll = scope.search.query.needsAll
    var parts: [(plan: Plan, role: Role)] = []
    var first: Plan?
    for (index, clause) in clauses.enumerated() {
      if let last = parts.indices.last, parts[last].role != .not {
        if clause.conjunction == .and { parts[last].role = .must }
        if clause.conjunction == .or, needsAll { parts[last].role = .should }
      }
      let highlighted = clause.modifier == .not ? traces.terms : nil
      guard let plan = try compile(clause.node, scope, boost) else { continue }
      if let highlighted { traces.terms = highlighted }
      if index == 0, clause.modifier == nil { first = plan }
      let isRequired =
        needsAll
        ? clause.conjunction != .or : clause.modifier == .plus || clause.conjunction == .and
      let role: Role = clause.modifier == .not ? .not : isRequired ? .must : .should
      if clause.isRun, case .bool(let words) = plan {
        parts += (words.must + words.should).map { ($0, role) }
      } else {
        parts.append((plan, role))
      }
    }
    if parts.count <= 1, first != nil || parts.isEmpty { return first }
    try check(clauseCount: parts.count)
    func plans(_ role: Role) -> [Plan] { parts.filter { $0.role == role }.map(\.plan) }
    return .bool(.init(must: plans(.must), should: plans(.should), not: plans(.not)))
  }
}
