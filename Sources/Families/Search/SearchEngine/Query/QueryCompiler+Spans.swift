import EngineAPI

/// The `span_…` queries.
extension QueryCompiler {
  static let spanKinds = [
    "span_term", "span_near", "span_or", "span_multi", "span_first", "span_not", "span_containing",
    "span_within",
  ]

  /// A span query with its `boost` and `_name`.
  private struct LabeledSpan {
    var query: SpanQuery
    var boost: Float = 1
    var name: String?
  }

  func spanQuery(_ kind: String, _ body: JSON, _ boost: Float) throws(SearchError) -> Plan {
    let span = try span(kind, body)
    let plan = try plan(span.query, boost: boost * span.boost)
    if let name = span.name { traces.named.append((name, plan, scope)) }
    return plan
  }

  private func plan(_ query: SpanQuery, boost: Float) throws(SearchError) -> Plan {
    let groups = query.groups(includesExcluded: true)
    guard groups.allSatisfy({ $0.field == groups[0].field }) else {
      throw queryError(.illegalArgument("Clauses must have same field."))
    }
    guard let field = groups.first.flatMap({ mapping.field($0.field) }) else { return .nothing }
    // A single term needs no positions.
    if case .terms(let group) = query, group.pattern == nil, !field.hasPositions {
      let text = String(decoding: group.terms[0], as: UTF8.self)
      return try term(.string(text), in: field.name, boost: boost)
    }
    return try plan(query, in: field, boost: boost)
  }

  /// Scores with BM25, using the combined IDF of the terms. Closer matches count more.
  func plan(_ query: SpanQuery, in field: Field, boost: Float) throws(SearchError) -> Plan {
    try checkPositions(field, "SpanQuery")
    addHighlightTerm(.span(query), in: field.name, boost: boost)
    let terms = query.groups(includesExcluded: false).flatMap(\.terms)
      .sorted { $0.lexicographicallyPrecedes($1) }.unique
    let norms = weights(of: field).norms
    let weight = norms.weight(boost, terms.reduce(0) { $0 + idf(of: $1, in: field) })
    let (groups, budget) = (query.groups(includesExcluded: true), context.budget)
    let words = terms.prefix(8).map { String(decoding: $0, as: UTF8.self) }.joined(separator: " ")
    let leaf = Plan.leaf(description: "spans(\(field.name):\(words))") {
      (reader) throws(SearchError) in
      guard let lengths = reader.segment.fields[field.name].map(norms.lengths) else {
        return Matches()
      }
      return try TermGroup.matches(of: groups, in: reader.segment, budget) { document, positions in
        let frequency = query.spans(positions).reduce(0) { $0 + 1 / Float(1 + $1.slack) }
        return frequency > 0 ? weight * norms.saturation(frequency, lengths, document) : nil
      }
    }
    return described(leaf, "SpanQuery", Self.text(query), boost: boost)
  }

  private func span(_ kind: String, _ body: JSON) throws(SearchError) -> LabeledSpan {
    try Options.read(body, of: .query(kind)) { (options) throws(SearchError) in
      var span = LabeledSpan(query: .any([]))
      func label(_ options: Options) throws(SearchError) {
        span.boost *= max(0, try options.float("boost") ?? 1)
        span.name = try options.text("_name") ?? span.name
      }
      try label(options)
      guard kind == "span_term" else {
        span.query = try compoundSpan(kind, options)
        return span
      }
      try fieldOptions(options, kind) { (name, options) throws(SearchError) in
        try label(options)
        let text = try Self.scalar(options, "value", "term").text ?? ""
        span.query = .terms(TermGroup(mapping.field(name)?.name ?? name, [Array(text.utf8)]))
      }
      return span
    }
  }

  private func fieldOptions<Value>(
    _ outer: Options, _ kind: String, _ read: (String, Options) throws(SearchError) -> Value
  ) throws(SearchError) -> Value {
    let (name, value) = try Self.field(in: outer, kind)
    return try Options.read(try Self.expanded(value, kind, shorthand: "value"), of: .query(kind)) {
      (options) throws(SearchError) in try read(name, options)
    }
  }

  private func innerSpan(_ json: JSON?, _ name: String, of owner: String) throws(SearchError)
    -> SpanQuery
  {
    guard let json else { throw .parsing("\(owner) must have [\(name)] span query clause") }
    return try clause(json) { (kind, body) throws(SearchError) in
      guard Self.spanKinds.contains(kind) else {
        throw .parsing("\(owner) [\(name)] must be of type span query")
      }
      let span = try span(kind, body)
      if span.boost != 1 {
        try Options.reject(
          .parsing(
            "\(owner) [\(name)] as a nested span clause can't have non-default boost value "
              + "[\(span.boost)]"))
      }
      if span.name != nil { try Options.reject(.unsupported("[_name] in a clause of [\(owner)]")) }
      return span.query
    }
  }

  private func clauses(_ options: Options, of kind: String, allowsGaps: Bool) throws(SearchError)
    -> [SpanQuery]
  {
    var gapFields: [String] = []
    let parts = try (options.json("clauses")?.list ?? []).map { (json) throws(SearchError) in
      guard kind == "span_near", let gap = json["span_gap"], json.members.count == 1 else {
        return try innerSpan(json, "clauses", of: kind)
      }
      guard allowsGaps else {
        throw queryError(.illegalArgument("Gaps can only be added to ordered near queries"))
      }
      return try Options.read(gap, of: .query("span_gap")) { (options) throws(SearchError) in
        guard let name = gap.members.first?.name, let width = try options.int(name, from: 0) else {
          throw .parsing("[span_gap] requires a field and a width")
        }
        gapFields.append(mapping.field(name)?.name ?? name)
        return SpanQuery.gap(width)
      }
    }
    if let field = SpanQuery.any(parts).groups(includesExcluded: true).first?.field,
      gapFields.contains(where: { $0 != field })
    {
      try Options.reject(queryError(.illegalArgument("[span_near] clauses must have same field")))
    }
    return parts
  }

  private func compoundSpan(_ kind: String, _ options: Options) throws(SearchError) -> SpanQuery {
    func inner(_ name: String) throws(SearchError) -> SpanQuery {
      try innerSpan(options.json(name), name, of: kind)
    }
    switch kind {
    case "span_near", "span_or":
      let isOrdered = kind == "span_near" ? try options.flag("in_order") ?? true : false
      let parts = try clauses(options, of: kind, allowsGaps: isOrdered)
      guard !parts.isEmpty else { throw .parsing("\(kind) must include [clauses]") }
      if kind == "span_or" { return .any(parts) }
      return .near(parts, slop: try options.int("slop") ?? 0, isOrdered: isOrdered)
    case "span_first":
      guard let end = try options.int("end", from: 0) else {
        throw .parsing("span_first must have [end] set for it")
      }
      return .first(try inner("match"), end: end)
    case "span_not":
      let distance = try options.int("dist")
      guard distance == nil || !options.has("pre") && !options.has("post") else {
        throw .parsing("span_not can either use [dist] or [pre] & [post] (or none)")
      }
      return .not(
        try inner("include"), exclude: try inner("exclude"),
        before: max(0, try distance.or(options.int("pre")) ?? 0),
        after: max(0, try distance.or(options.int("post")) ?? 0))
    case "span_containing": return .containing(big: try inner("big"), little: try inner("little"))
    case "span_within": return .within(big: try inner("big"), little: try inner("little"))
    default:
      guard let json = options.json("match") else {
        throw .parsing("[span_multi] must have [match] multi term query clause")
      }
      return .terms(try clause(json, expansion))
    }
  }

  /// The terms of the query inside `span_multi`.
  private func expansion(_ kind: String, _ body: JSON) throws(SearchError) -> TermGroup {
    guard kind != "range" else { throw .unsupported("[span_multi] over [range]") }
    guard kind == "fuzzy" || PatternQuery.Kind(rawValue: kind) != nil else {
      throw .parsing("[span_multi] [match] must be of type multi term query")
    }
    return try Options.read(body, of: .query(kind)) { (outer) throws(SearchError) in
      try fieldOptions(outer, kind) { (name, options) throws(SearchError) in
        if try options.float("boost") ?? 1 != 1 { try options.unsupported("boost") }
        let field = try stringField(name, kind).orMake(Field(name, .keyword, .object([])))
        let (pattern, rewrite): (TermPattern, TermRewrite?)
        if let kind = PatternQuery.Kind(rawValue: kind) {
          let query = try patternQuery(kind, options)
          (pattern, rewrite) = (try self.pattern(query, for: field), query.rewrite)
        } else {
          let (text, fuzziness) = try fuzzyQuery(options)
          (pattern, rewrite) = (fuzziness.pattern(for: Array(text.utf8)), fuzziness.rewrite)
        }
        let terms = try terms(
          matching: pattern, in: field.name, countMax: rewrite?.termCountMax ?? .max)
        return TermGroup(field.name, terms, pattern: pattern)
      }
    }
  }
}
