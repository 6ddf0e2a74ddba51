import EngineAPI

/// Word n-grams: `the quick`, `quick fox`. A filler replaces each token that was removed.
struct Shingles {
  private static let fillerType = "filler"

  private var sizes: ClosedRange<Int>
  private var keepsWords = false
  private var keepsWordsWithoutShingles = false
  private var separator: [UInt8] = [0x20]
  private var filler: [UInt8] = []

  /// Only shingles of one size, for `search_as_you_type`.
  init(size: Int) { sizes = size...size }

  init(_ options: Options) throws(SearchError) {
    let least = try options.int("min_shingle_size", from: 2) ?? 2
    let most = try options.int("max_shingle_size", from: 2) ?? 2
    if least > most {
      try Options.reject(.illegalArgument("Min shingle size must be <= max shingle size"))
    }
    sizes = least...max(least, most)
    keepsWords = try options.flag("output_unigrams") ?? true
    keepsWordsWithoutShingles = try options.flag("output_unigrams_if_no_shingles") ?? false
    separator = Array((try options.text("token_separator") ?? " ").utf8)
    filler = Array((try options.text("filler_token") ?? "_").utf8)
    let difference = most - least + (keepsWords ? 1 : 0)
    let limit = try options.int(GramSizes.limitKeys.shingles) ?? 3
    if difference > limit {
      try Options.reject(
        .illegalArgument(
          "In Shingle TokenFilter the difference between max_shingle_size and min_shingle_size "
            + "(and +1 if outputting unigrams) must be less than or equal to: [\(limit)] but was "
            + "[\(difference)]. This limit can be set by changing the [index.max_shingle_diff] "
            + "index level setting."))
    }
  }

  var filter: TokenFilter { TokenFilter(synonymRole: .refused, apply) }

  private func apply(_ stream: inout TokenStream, _ meter: AnalysisMeter) {
    let words = filled(stream, meter)
    let keepsWords = keepsWords || keepsWordsWithoutShingles && words.count < sizes.lowerBound
    var result: [AnalyzedToken] = []
    for (index, word) in words.enumerated() {
      var (shingle, increment, hasWord) = (word, 1, word.type != Self.fillerType)
      if keepsWords, hasWord {
        meter.add(word.withUnitLength, increment: 1, to: &result)
        increment = 0
      }
      shingle.type = "shingle"
      for (number, next) in words[(index + 1)...].prefix(sizes.upperBound - 1).enumerated() {
        guard meter.reserve(separator.count + next.bytes.count) else { return }
        shingle.bytes += separator + next.bytes
        shingle.end = next.end
        hasWord = hasWord || next.type != Self.fillerType
        let size = number + 2
        guard size >= sizes.lowerBound, hasWord else { continue }
        shingle.length = keepsWords ? size : size - sizes.lowerBound + 1
        meter.add(shingle, increment: increment, to: &result)
        increment = 0
      }
    }
    stream.tokens = result
  }

  private func filled(_ stream: TokenStream, _ meter: AnalysisMeter) -> [AnalyzedToken] {
    var result: [AnalyzedToken] = []
    func fill(_ gap: Int, at offset: Int) {
      let token = AnalyzedToken(
        bytes: filler, start: offset, end: offset, position: 0, type: Self.fillerType)
      for _ in 0..<max(0, min(gap, sizes.upperBound - 1)) { meter.add(token, to: &result) }
    }
    for (index, token) in stream.tokens.enumerated() {
      fill(stream.increment(at: index) - 1, at: token.start)
      guard meter.add(token, to: &result) else { return [] }
    }
    fill(stream.trailingGap, at: stream.text.count)
    return result
  }
}
