import EngineAPI

/// Resolves and caches the index analyzer and the search analyzer of each field.
final class FieldAnalysis {
  let registry: AnalysisRegistry
  private var indexAnalyzers: [String: Analyzer?] = [:]
  private var searchAnalyzers: [String: Analyzer?] = [:]

  init(_ registry: AnalysisRegistry) { self.registry = registry }

  /// - Returns: nil for a field whose values are indexed verbatim.
  func indexAnalyzer(for field: Field) throws(SearchError) -> Analyzer? {
    if let known = indexAnalyzers[field.name] { return known }
    let analyzer = try make(field, field.analyzerName, forSearch: false)
    indexAnalyzers[field.name] = .some(analyzer)
    return analyzer
  }

  func searchAnalyzer(for field: Field) throws(SearchError) -> Analyzer? {
    if let known = searchAnalyzers[field.name] { return known }
    let analyzer = try make(field, field.searchAnalyzerName ?? field.analyzerName, forSearch: true)
    searchAnalyzers[field.name] = .some(analyzer)
    return analyzer
  }

  private func make(_ field: Field, _ name: String?, forSearch: Bool) throws(SearchError)
    -> Analyzer?
  {
    guard field.type.isText || field.type == .tokenCount else {
      return try field.normalizerName.map { (name) throws(SearchError) in
        try registry.normalizer(name)
      }
    }
    let base =
      if let name { try registry.analyzer(name) } else {
        try registry.defaultAnalyzer(forSearch: forSearch)
      }
    guard field.type == .searchAsYouType else { return base }
    if field.isPrefixField {
      return forSearch ? Analyzer("keyword", [], Tokenizers.keyword) : prefixes(base, field)
    }
    return field.shingleSize > 1 ? base.appending(Shingles(size: field.shingleSize).filter) : base
  }

  /// The `search_as_you_type` prefix analyzer: edge n-grams of the shingle that starts at each
  /// word.
  private func prefixes(_ base: Analyzer, _ field: Field) -> Analyzer {
    let size = max(2, field.parameters["max_shingle_size"]?.int ?? 3)
    let filter = TokenFilter { stream, meter in
      let tokens = stream.tokens
      var result: [AnalyzedToken] = []
      for index in tokens.indices {
        let words = tokens[index...].prefix(min(size, 21)).map(\.bytes)
        let text = String(decoding: Array(words.joined(separator: [0x20])), as: UTF8.self)
        for length in 1...max(1, min(20, text.count)) {
          var token = tokens[index]
          token.bytes = Array(text.prefix(length).utf8)
          guard meter.add(token, to: &result) else { return }
        }
      }
      stream.tokens = result
    }
    return base.appending(filter)
  }
}
