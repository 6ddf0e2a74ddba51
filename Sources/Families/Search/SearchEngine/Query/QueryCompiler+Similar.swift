import EngineAPI

/// `more_like_this`: a search for the most distinctive terms of some texts or documents.
extension QueryCompiler {
  private struct FieldTerm: Hashable {
    var field: String
    var bytes: [UInt8]
  }

  /// The criteria for selecting the terms to search for.
  private struct TermSelector {
    let frequencyMin: Int
    let documentCounts: (min: Int, max: Int)
    let lengths: (min: Int, max: Int)
    let countMax: Int
    let stopWords: Set<String>
    /// The boost of the best term; 0 gives all terms the same boost.
    let boost: Float

    init(_ options: Options) throws(SearchError) {
      frequencyMin = try options.int("min_term_freq") ?? 2
      documentCounts = (
        try options.int("min_doc_freq") ?? 5, try options.int("max_doc_freq") ?? .max
      )
      lengths = (try options.int("min_word_length") ?? 0, try options.int("max_word_length") ?? 0)
      countMax = try options.int("max_query_terms", from: 1) ?? 25
      stopWords = Set(try options.texts("stop_words") ?? [])
      boost = try options.float("boost_terms") ?? 0
    }

    func accepts(_ word: String) -> Bool {
      let length = word.utf16.count
      return length >= lengths.min && (lengths.max <= 0 || length <= lengths.max)
        && !stopWords.contains(word)
    }
  }

  /// The terms of the texts and of the documents in `like` or `unlike`, with their frequencies.
  private struct Sample {
    var texts: [FieldTerm: Int] = [:]
    var documents: [FieldTerm: Int] = [:]
    var ids: [String] = []
  }

  func moreLikeThis(_ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    guard let like = options.json("like") ?? options.json("like_text") else {
      throw .parsing("more_like_this requires 'like' to be specified")
    }
    let (fields, analyzer) = (try similarFields(options), try analyzer(options))
    let selector = try TermSelector(options)
    let minimum = try MinimumMatch(options) ?? MinimumMatch(percentage: 30)
    let includesItself = try options.flag("include") ?? false
    let liked = try sample(like.list, fields, analyzer)
    let unliked = try sample(options.json("unlike")?.list ?? [], fields, analyzer)
    func isWanted(_ term: FieldTerm) -> Bool {
      unliked.texts[term] == nil && unliked.documents[term] == nil
    }
    // Each word of a text is searched for in the field that has it most often.
    var words: [FieldTerm: Int] = [:]
    for (term, count) in liked.texts where isWanted(term) {
      let best = fields.max {
        frequency(of: term.bytes, in: $0.name) < frequency(of: term.bytes, in: $1.name)
      }
      words[FieldTerm(field: best?.name ?? term.field, bytes: term.bytes)] = count
    }
    let parts = [
      fields.flatMap { field in
        select(
          liked.documents.filter { $0.key.field == field.name && isWanted($0.key) }, selector, boost
        )
      }, select(words, selector, boost),
    ]
    let plans = parts.filter { !$0.isEmpty }.map { minimum.applied(to: .bool(.init(should: $0))) }
    return .bool(
      .init(should: plans, not: includesItself ? [] : [identifiers(liked.ids, 0)], minimum: 1))
  }

  private func similarFields(_ options: Options) throws(SearchError) -> [Field] {
    let named = try options.texts("fields")
    let failsOnOthers = try options.flag("fail_on_unsupported_field") ?? true
    return try weighted(defaultFields(named ?? [])).typedCompactMap { (name) throws(SearchError) in
      guard let field = mapping.field(name.name) else { return nil }
      if field.type.isText || field.type.isKeyword { return field }
      if failsOnOthers, named?.contains(name.name) == true {
        try Options.reject(
          queryError(
            .illegalArgument("more_like_this only supports text/keyword fields: [\(name.name)]")))
      }
      return nil
    }
  }

  /// The terms with the highest tf-idf.
  private func select(_ counts: [FieldTerm: Int], _ selector: TermSelector, _ boost: Float)
    -> [Plan]
  {
    let all = Double(readers.reduce(0) { $0 + $1.live.count })
    var candidates: [(term: FieldTerm, weight: Float)] = []
    for (term, count) in counts where count >= selector.frequencyMin {
      let frequency = frequency(of: term.bytes, in: term.field)
      guard frequency >= max(1, selector.documentCounts.min),
        frequency <= selector.documentCounts.max,
        selector.accepts(String(decoding: term.bytes, as: UTF8.self))
      else { continue }
      let rarity = Math.log((all + 1) / Double(frequency + 1)) + 1
      candidates.append((term, Float(count) * Float(rarity)))
    }
    candidates.sort {
      $0.weight == $1.weight
        ? $0.term.bytes.lexicographicallyPrecedes($1.term.bytes) : $0.weight > $1.weight
    }
    let chosen = candidates.prefix(min(selector.countMax, Self.clauseCountMax))
    return chosen.compactMap { term, weight in
      // Lucene scales by the first term that leaves its queue, which is the weakest.
      let own = selector.boost > 0 ? selector.boost * weight / (chosen.last?.weight ?? 1) : 1
      addHighlightTerm(.term(term.bytes), in: term.field, boost: boost * own)
      return mapping.field(term.field).map { scored(term.bytes, in: $0, boost: boost * own) }
    }
  }

  private func sample(_ items: [JSON], _ fields: [Field], _ analyzer: Analyzer?)
    throws(SearchError) -> Sample
  {
    func count(
      _ text: String, _ field: Field, _ analyzer: Analyzer?, in counts: inout [FieldTerm: Int]
    )
      throws(SearchError)
    {
      for term in try analyzer?.tokens(in: text, context.budget).map(\.bytes) ?? [Array(text.utf8)]
      {
        counts[FieldTerm(field: field.name, bytes: term), default: 0] += 1
      }
    }
    var sample = Sample()
    for item in items {
      if let text = item.text {
        guard let field = fields.first else { continue }
        try count(
          text, field, analyzer.or(index.analysis.searchAnalyzer(for: field)), in: &sample.texts)
        continue
      }
      let (source, names) = try document(item, &sample.ids)
      for field in fields where names?.contains(field.name) ?? true {
        for text in HitWriter.values(source, mapping.sourcePath(of: field)[...]).compactMap(\.text)
        {
          try count(text, field, index.analysis.indexAnalyzer(for: field), in: &sample.documents)
        }
      }
    }
    return sample
  }

  /// Resolves an inline or indexed document, and the fields to use from it.
  private func document(_ item: JSON, _ ids: inout [String]) throws(SearchError) -> (
    JSON, [String]?
  ) {
    try Options.read(item, of: .query("more_like_this")) { (options) throws(SearchError) in
      try options.hint(.text, "_type")
      try options.unsupported("per_field_analyzer", "version", "version_type")
      let (name, fields) = (try options.text("_index") ?? index.name, try options.texts("fields"))
      let routing = try options.text("routing")
      if let document = try options.object("doc") { return (document, fields) }
      let id = try options.requiredText("_id")
      ids.append(id)
      return (try context.source(of: id, in: name, routing: routing) ?? .null, fields)
    }
  }
}
