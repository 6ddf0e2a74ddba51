import EngineAPI

/// Makes the plan of an analyzed text, for one field or for several that `cross_fields` blends.
///
/// The plans have the structure of Elasticsearch's, because `minimum_should_match` counts their
/// clauses: a `bool` with one clause per position, where synonyms are one clause.
struct TextPlanner {
  let compiler: QueryCompiler
  /// The fields to search, at least one, each with its boost.
  let fields: [(field: Field, boost: Float)]
  let query: TextQuery

  /// - Returns: nil if the text has no tokens.
  func plan(_ text: String, _ analyzer: Analyzer?) throws(SearchError) -> Plan? {
    let whole = AnalyzedToken(bytes: Array(text.utf8), start: 0, end: text.utf8.count, position: 0)
    let graph = try TokenGraph(try analyzer?.tokens(in: text, compiler.context.budget) ?? [whole])
    guard let first = graph.parts.first else { return nil }
    guard graph.parts.count <= compiler.context.totalClauseCountMax else {
      throw QueryCompiler.tooManyClauses
    }
    switch query.kind {
    case .words, .wordsWithPrefix:
      try compiler.check(clauseCount: graph.parts.count)
      // A word that is followed by anything, even a space, is complete.
      let isOpen = graph.hasSidePath || graph.parts.last?.paths.last?.last?.end == text.utf8.count
      let plans = try graph.parts.indices.map { (index) throws(SearchError) in
        let isPrefix = query.kind == .wordsWithPrefix && isOpen && index == graph.parts.count - 1
        return try plan(graph.parts[index], isPrefix: isPrefix)
      }
      if plans.count == 1, !first.hasSidePath { return plans[0] }
      return .bool(query.needsAll ? .init(must: plans) : .init(should: plans))
    case .phrase where graph.parts.count == 1 && !first.hasSidePath: return try terms(first.terms)
    case .phrase where graph.hasSidePath && query.slop > 0:
      return .bool(
        .init(
          should: try graph.phrases().map { (slots) throws(SearchError) in
            try phrase(slots, slop: query.slop, hasPrefix: false)
          }))
    case .phrase, .phraseWithPrefix:
      let hasPrefix = query.kind == .phraseWithPrefix
      guard graph.hasSidePath else {
        return try phrase(graph.slots, slop: query.slop, hasPrefix: hasPrefix)
      }
      return try eachField { (field, boost) throws(SearchError) in
        try compiler.plan(try span(graph, field, hasPrefix: hasPrefix), in: field, boost: boost)
      }
    }
  }

  private func plan(_ part: TokenGraph.Part, isPrefix: Bool) throws(SearchError) -> Plan {
    guard part.hasSidePath else { return try terms(part.terms, isPrefix: isPrefix) }
    let plans = try part.paths.map { (path) throws(SearchError) -> Plan in
      if query.synonymsArePhrases, path.count > 1 || isPrefix {
        return try phrase(TokenGraph.slots(path), slop: 0, hasPrefix: isPrefix)
      }
      let words = try path.indices.map { (index) throws(SearchError) in
        try terms([path[index].bytes], isPrefix: isPrefix && index == path.count - 1)
      }
      return words.count == 1 ? words[0] : .bool(.init(must: words))
    }
    return plans.count == 1 ? plans[0] : .bool(.init(should: plans))
  }

  private func eachField(_ make: (Field, Float) throws(SearchError) -> Plan) throws(SearchError)
    -> Plan
  {
    let plans = try fields.map { (field, boost) throws(SearchError) in
      try QueryCompiler.lenient(query.isLenient) { () throws(SearchError) in try make(field, boost)
      }
        ?? .nothing
    }
    return .best(of: plans, others: query.tieBreaker) ?? .nothing
  }

  /// The plan for the alternative terms at one position.
  private func terms(_ terms: [[UInt8]], isPrefix: Bool = false) throws(SearchError) -> Plan {
    guard fields.count == 1 else { return try blended(terms) }
    return try eachField { (field, boost) throws(SearchError) in
      let text = String(decoding: terms[0], as: UTF8.self)
      if terms.count > 1, field.type.isText || field.type.isKeyword {
        for term in terms { compiler.addHighlightTerm(.term(term), in: field.name, boost: boost) }
        return compiler.scored(synonyms: terms, in: field, boost: boost)
      }
      if isPrefix, field.type.isText || field.type.isKeyword {
        return try compiler.multiTerm(
          .init(kind: .prefix, text: text), in: field.name, boost: boost)
      }
      if let fuzziness = query.fuzziness {
        return try compiler.fuzzy(text, in: field.name, fuzziness, boost: boost)
      }
      return try compiler.term(.string(text), in: field.name, boost: boost)
    }
  }

  /// Scores terms in several fields as if each were as common as in the field that has it most.
  /// That field gets a small advantage.
  private func blended(_ terms: [[UInt8]]) throws(SearchError) -> Plan {
    var plans: [Plan] = []
    var found: [(term: [UInt8], field: Field, boost: Float, frequency: Int)] = []
    for (field, boost) in fields {
      for term in terms {
        guard field.type.isText || field.type.isKeyword else {
          let plan = try QueryCompiler.lenient(query.isLenient) { () throws(SearchError) in
            try compiler.term(
              .string(String(decoding: term, as: UTF8.self)), in: field.name, boost: boost)
          }
          plans.append(plan ?? .nothing)
          continue
        }
        compiler.addHighlightTerm(.term(term), in: field.name, boost: boost)
        let frequency = compiler.frequency(of: term, in: field.name)
        if frequency > 0 || compiler.describedForm != nil {
          found.append((term, field, boost, frequency))
        }
      }
    }
    let ranks = Set(found.map(\.frequency)).sorted(by: >)
    let termCountMin =
      found.filter { $0.frequency > 0 }.map { compiler.statistics(of: $0.field).termCount }.min()
      ?? 0
    let blended = found.map { term, field, boost, frequency in
      let raised = ranks[0] + (ranks.firstIndex(of: frequency) ?? 0)
      let limit = min(termCountMin, compiler.weights(of: field).documentCount)
      return compiler.scored(term, in: field, boost: boost, frequency: min(raised, limit))
    }
    if let plan = Plan.best(of: blended, others: query.tieBreaker) { plans.append(plan) }
    return .best(of: plans, others: query.tieBreaker) ?? .nothing
  }

  private func phrase(_ slots: [ScoredPhrase.Slot], slop: Int, hasPrefix: Bool)
    throws(SearchError) -> Plan
  {
    try eachField { (field, boost) throws(SearchError) in
      guard field.type.isText || !hasPrefix else {
        throw compiler.queryError(
          .illegalArgument(
            "Can only use phrase prefix queries on text fields - not on [\(field.name)] which is "
              + "of type [\(field.type.rawValue)]"))
      }
      if slots.count > 1 { try compiler.checkPositions(field, "PhraseQuery") }
      var written = slots
      var slots = slots
      var groups = slots.map { TermGroup(field.name, $0.terms) }
      if hasPrefix, let last = slots.indices.last {
        groups[last] = try expansions(of: slots[last].terms, field, query.expansionCountMax)
        slots[last].terms = groups[last].terms
      }
      // The highlighter lets the holes of stop words be anywhere in the phrase.
      let holeCount = (slots.last?.offset ?? 0) + 1 - slots.count
      let span = SpanQuery.near(
        groups.map { .terms($0) }, slop: slop + holeCount, isOrdered: slop == 0)
      compiler.addHighlightTerm(.span(span), in: field.name, boost: boost)
      let plan =
        slots.count == 1
        ? compiler.sum(of: slots[0].terms.map { compiler.scored($0, in: field, boost: boost) })
        : compiler.scored(slots, in: field, slop: slop, boost: boost)
      guard hasPrefix, compiler.describedForm == .parsed, let last = written.indices.last else {
        return plan
      }
      written[last].terms = written[last].terms.map { $0 + "*".utf8 }
      return compiler.described(
        plan, "MultiPhrasePrefixQuery", QueryCompiler.text(written, in: field.name, slop: slop),
        boost: boost)
    }
  }

  private func expansions(of prefixes: [[UInt8]], _ field: Field, _ countMax: Int)
    throws(SearchError) -> TermGroup
  {
    var found: [[UInt8]] = []
    for prefix in prefixes where found.count < countMax {
      let known = Set(found)
      found += try compiler.terms(
        matching: TermPattern(startingWith: prefix, nil), in: field.name, countMax: countMax
      ).filter { !known.contains($0) }.prefix(countMax - found.count)
    }
    let pattern = TermPattern { term in prefixes.contains { term.starts(with: $0) } }
    return TermGroup(field.name, found, pattern: pattern)
  }

  /// An exact phrase with multi-word synonyms.
  private func span(_ graph: TokenGraph, _ field: Field, hasPrefix: Bool) throws(SearchError)
    -> SpanQuery
  {
    let clauses = try graph.parts.indices.map { (index) throws(SearchError) -> SpanQuery in
      let paths = try graph.parts[index].paths.map { (path) throws(SearchError) -> SpanQuery in
        var groups = path.map { TermGroup(field.name, [$0.bytes]) }
        if hasPrefix, index == graph.parts.count - 1, let last = path.last {
          groups[path.count - 1] = try expansions(of: [last.bytes], field, query.expansionCountMax)
        }
        return .near(groups.map { .terms($0) }, slop: 0, isOrdered: true)
      }
      return .any(paths)
    }
    return .near(clauses, slop: 0, isOrdered: true)
  }
}
