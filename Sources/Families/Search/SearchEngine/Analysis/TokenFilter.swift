/// A stage of an analyzer that changes, adds or removes tokens.
struct TokenFilter {
  /// How a filter treats the rules of a synonym filter after it.
  enum SynonymRole { case applied, skipped, refused }

  var name = ""
  var apply: (inout TokenStream, AnalysisMeter) -> Void
  /// Applies the filter to a single term and returns false to remove it. Nil if the filter needs
  /// whole tokens.
  var applyToWord: ((inout [UInt8]) -> Bool)?
  var synonymRole = SynonymRole.applied
  /// Whether it reads or sets ``AnalyzedToken/isKeyword``, which `_analyze` then shows.
  var usesKeywords = false
  /// Whether Elasticsearch would keep a part of each token as its payload.
  var removesPayloads = false

  init(
    synonymRole: SynonymRole = .applied, usesKeywords: Bool = false,
    _ apply: @escaping (inout TokenStream, AnalysisMeter) -> Void
  ) {
    (self.apply, self.synonymRole, self.usesKeywords) = (apply, synonymRole, usesKeywords)
  }

  /// A filter that transforms each term independently.
  /// - Parameter skipsKeywords: true for stemmers.
  static func each(skipsKeywords: Bool = false, _ change: @escaping ([UInt8]) -> [UInt8])
    -> TokenFilter
  {
    var filter = TokenFilter(usesKeywords: skipsKeywords) { stream, meter in
      for index in stream.tokens.indices where meter.reserve(stream.tokens[index].bytes.count) {
        if skipsKeywords, stream.tokens[index].isKeyword { continue }
        stream.tokens[index].bytes = change(stream.tokens[index].bytes)
      }
    }
    // Filters that mark keywords need whole tokens, so no keyword takes this path.
    filter.applyToWord = { word in
      word = change(word)
      return true
    }
    return filter
  }

  /// A filter that removes tokens and leaves gaps.
  static func keeping(_ isWanted: @escaping (AnalyzedToken, AnalysisMeter) -> Bool) -> TokenFilter {
    TokenFilter { stream, meter in
      stream.replaceTokens(with: stream.tokens.filter { meter.reserve(0) && isWanted($0, meter) })
    }
  }

  static func keeping(words isWanted: @escaping ([UInt8]) -> Bool) -> TokenFilter {
    var filter = keeping { token, _ in isWanted(token.bytes) }
    filter.applyToWord = { isWanted($0) }
    return filter
  }

  /// A filter that replaces each token by any number of tokens at its position.
  /// - Parameter parts: passes each of them to `add`, until that returns false.
  static func expanding(
    synonymRole: SynonymRole = .applied,
    _ parts: @escaping (AnalyzedToken, AnalysisMeter, _ add: (AnalyzedToken) -> Bool) -> Void
  ) -> TokenFilter {
    TokenFilter(synonymRole: synonymRole) { stream, meter in
      var result: [AnalyzedToken] = []
      for token in stream.tokens where meter.reserve(8 * token.bytes.count) {
        parts(token, meter) { meter.add($0, to: &result) }
      }
      stream.replaceTokens(with: result)
    }
  }
}

extension AnalysisMeter {
  /// Appends a token with the given position increment.
  @discardableResult
  func add(_ token: AnalyzedToken, increment: Int, to tokens: inout [AnalyzedToken]) -> Bool {
    var token = token
    token.position = max(0, (tokens.last?.position ?? -1) + increment)
    return add(token, to: &tokens)
  }
}
