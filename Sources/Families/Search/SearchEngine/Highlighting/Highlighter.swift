import EngineAPI

/// Marks the matches of a query in the fields of a hit: `the <em>quick</em> fox`.
///
///     value ─► tokens ─► marks ─► fragments, cut as the chosen highlighter does ─► the best ones
struct Highlighter {
  private struct Target {
    var name: String
    var field: Field
    var style: HighlightRequest.Style
    /// The terms to mark, for each field whose analyzer is used.
    var terms: [(field: Field, terms: [HighlightTerm])]
  }

  private let index: SearchIndex
  private let budget: StatementBudget
  private var targets: [Target] = []

  init(_ request: HighlightRequest, _ traces: QueryTraces, _ compiler: QueryCompiler)
    throws(SearchError)
  {
    (index, budget) = (compiler.index, compiler.context.budget)
    guard traces.slots.isEmpty else { throw .unsupported("[highlight] with a [percolate] query") }
    for (pattern, style) in request.fields {
      var wanted = traces.terms
      if let query = style.query {
        let own = QueryCompiler(index, compiler.readers, compiler.context)
        _ = try own.compile(query)
        wanted = own.traces.terms
      }
      let all = style.requiresFieldMatch ? [] : wanted.sorted { $0.key < $1.key }.flatMap(\.value)
      for name in index.mapping.names(matching: pattern) {
        guard let field = index.mapping.field(name), field.type.isText || field.type.isKeyword,
          !field.isPrefixField
        else { continue }
        if style.kind == .fvh,
          field.parameters["term_vector"]?.text?.hasPrefix("with_positions_offsets") != true
        {
          if pattern.contains("*") { continue }
          throw .illegalArgument(
            "the field [\(name)] should be indexed with term vector with position offsets to be "
              + "used with fast vector highlighter")
        }
        let matched =
          style.kind == .plain ? [] : style.matchedFields.compactMap(index.mapping.field)
        let fields = style.kind == .fvh && !matched.isEmpty ? matched : [field] + matched
        targets.removeAll { $0.name == name }
        targets.append(
          Target(
            name: name, field: field, style: style,
            terms: fields.map { ($0, style.requiresFieldMatch ? wanted[$0.name] ?? [] : all) }))
      }
    }
  }

  func highlight(_ source: JSON) throws(SearchError) -> [JSON.Member] {
    try targets.typedCompactMap { (target) throws(SearchError) in
      let style = target.style
      guard style.noMatchSize > 0 || target.terms.contains(where: { !$0.terms.isEmpty }) else {
        return nil
      }
      let texts = try index.mapping.sourcePaths(of: target.field)
        .flatMap { HitWriter.values(source, $0[...]) }.compactMap(\.text)
        .filter { $0.utf16.count <= target.field.ignoreAbove }
        .map { (text) throws(SearchError) in try marked(text, target) }
      let fragments =
        switch style.kind {
        case .unified:
          try UnifiedFragmenter(style, isKeyword: target.field.type.isKeyword).fragments(texts)
        case .plain: PlainFragmenter(style: style).fragments(texts)
        case .fvh: try VectorFragmenter(style).fragments(texts)
        }
      return fragments.isEmpty ? nil : .init(target.name, .array(fragments.map { .string($0) }))
    }
  }

  private func marked(_ written: String, _ target: Target) throws(SearchError) -> MarkedText {
    let (field, style) = (target.field, target.style)
    let most = index.settings.int("index.highlight.max_analyzed_offset", 1_000_000)
    let hasOffsets =
      field.parameters["index_options"]?.text == "offsets"
      || field.parameters["term_vector"]?.text?.contains("offsets") == true
    guard
      min(written.utf16.count, style.offsetMax ?? .max) <= most
        || hasOffsets && style.kind != .plain
    else {
      throw .illegalArgument(
        "The length of [\(field.name)] field of a doc has exceeded [\(most)] - maximum allowed "
          + "to be analyzed for highlighting. This maximum can be set by changing the "
          + "[index.highlight.max_analyzed_offset] index level setting. For large texts, "
          + "indexing with offsets or term vectors is recommended!")
    }
    let normalizer = field.type.isKeyword ? try index.analysis.indexAnalyzer(for: field) : nil
    let value = try normalizer?.tokens(in: written, budget).first?.text ?? written
    var result: MarkedText?
    for (field, terms) in target.terms {
      let whole = AnalyzedToken(
        bytes: Array(value.utf8), start: 0, end: value.utf8.count, position: 0)
      let tokens =
        try index.analysis.indexAnalyzer(for: field)?.tokens(in: value, budget) ?? [whole]
      var text = MarkedText(value, tokens, offsetMax: style.offsetMax)
      try text.mark(terms, budget)
      if result == nil {
        result = text
      } else {
        result?.marks += text.marks
        result?.sortMarks()
      }
    }
    return result ?? MarkedText(value, [], offsetMax: nil)
  }
}
