import EngineAPI

/// Filters that run other filters on single tokens.
extension TokenFilter {
  private static func run(
    _ filters: [TokenFilter], on token: AnalyzedToken, _ text: [UInt8], _ meter: AnalysisMeter
  ) -> TokenStream {
    var single = TokenStream(text: text, tokens: [token])
    single.tokens[0].position = 0
    for filter in filters { filter.apply(&single, meter) }
    return single
  }

  /// Passes each token through several chains, and keeps the distinct results at its position.
  static func multiplexer(_ branches: [[TokenFilter]], keepsOriginal: Bool) -> TokenFilter {
    TokenFilter(synonymRole: keepsOriginal ? .skipped : .refused) { stream, meter in
      var result: [AnalyzedToken] = []
      for token in stream.tokens where meter.reserve(0) {
        var seen: Set<[UInt8]> = []
        for branch in (keepsOriginal ? [[]] : []) + branches {
          for var new in run(branch, on: token, stream.text, meter).tokens
          where seen.insert(new.bytes).inserted {
            new.position = token.position
            meter.add(new, to: &result)
          }
        }
      }
      stream.replaceTokens(with: result)
    }
  }

  /// Applies filters only to the tokens that a script accepts.
  static func conditional(_ filters: [TokenFilter], _ predicate: TokenPredicate) -> TokenFilter {
    TokenFilter(usesKeywords: true) { stream, meter in
      var (result, shift) = ([AnalyzedToken](), 0)
      for token in stream.tokens where meter.reserve(0) {
        let single = run(
          predicate.accepts(token, meter) ? filters : [], on: token, stream.text, meter)
        for var new in single.tokens {
          new.position += token.position + shift
          meter.add(new, to: &result)
        }
        shift += single.tokens.last?.position ?? 0
      }
      stream.tokens = result
    }
  }
}

/// A predicate script, which receives the token in the variable `token`.
struct TokenPredicate {
  private let script: Script

  init(_ options: Options) throws(SearchError) {
    script = try Script(options.required("script"), nil, stepCountMax: 10_000)
  }

  func accepts(_ token: AnalyzedToken, _ meter: AnalysisMeter) -> Bool {
    let value: JSON = [
      "position": .int(token.position), "term": .string(token.text), "type": .string(token.type),
      "startOffset": .int(token.start), "endOffset": .int(token.end),
      "keyword": .bool(token.isKeyword), "positionLength": .int(token.length),
    ]
    do throws(SearchError) { return try script.run(["token": .init(value)]).isTrue } catch {
      meter.fail(error)
      return false
    }
  }
}
