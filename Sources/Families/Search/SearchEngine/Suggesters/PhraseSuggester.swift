import EngineAPI

/// Corrects a whole phrase with a noisy channel model. Each word has candidate corrections, and a
/// phrase scores by how similar its words are to those typed and how probable an n-gram language
/// model finds them.
///
/// **Source:** Elasticsearch's reference, Phrase suggester; Brants et al., "Large Language Models
/// in Machine Translation", for stupid backoff.
struct PhraseSuggester {
  private struct Candidate {
    var term: [UInt8]
    /// The probability that the user meant this candidate when typing the word.
    var likelihood: Double
    var count: Double
    var isTyped = false
  }

  private struct Generator {
    var source: TermSource
    var checker: SpellChecker
    var size = 5
    var preFilter: Analyzer?
    var postFilter: Analyzer?
  }

  private enum Smoothing {
    case backoff(discount: Double)
    case laplace(alpha: Double)
    case linear(unigram: Double, bigram: Double, trigram: Double)
  }

  private let source: TermSource
  private var generators: [Generator]
  private let smoothing: Smoothing
  private let gramSize: Int
  private let separator: [UInt8]
  private let typedLikelihood: Double
  private let confidence: Double
  private let errorCountMax: Double
  private let tokenCountMax: Int
  private let tags: (before: String, after: String)?
  private let collation: (query: JSON, parameters: JSON, keepsAll: Bool)?
  /// The number of tokens in the field, and of distinct terms.
  private let totals: (tokens: Double, terms: Double)

  /// Returns the `collate` template, given as a query or as a script object that contains one.
  private static func template(_ json: JSON) throws(SearchError) -> JSON {
    guard json["source"] != nil || json["inline"] != nil else { return json }
    return try Options.read(json, of: .object("script")) { (options) throws(SearchError) in
      _ = try options.choice("lang", ["mustache"])
      return try options.required(options.has("source") ? "source" : "inline")
    }
  }

  init(_ source: TermSource, _ options: Options) throws(SearchError) {
    self.source = source
    let index = source.targets[0].index
    let shingles = source.analyzer?.filters.lazy.compactMap { filter -> Int? in
      let prefix = "index.analysis.filter.\(filter.name)."
      guard index.settings[prefix + "type"]?.text ?? filter.name == "shingle" else { return nil }
      return index.settings.int(prefix + "max_shingle_size", 2)
    }
    gramSize = try options.int("gram_size", from: 1) ?? shingles?.first ?? 1
    separator = Array((try options.text("separator") ?? " ").utf8)
    typedLikelihood = try options.double("real_word_error_likelihood") ?? 0.95
    confidence = try options.double("confidence") ?? 1
    errorCountMax = try options.double("max_errors") ?? 0.5
    tokenCountMax = min(100, try options.int("token_limit", from: 1) ?? 10)
    if try options.flag("force_unigrams") == false { try options.unsupported("force_unigrams") }
    smoothing = try options.nested("smoothing", Self.smoothing) ?? .backoff(discount: 0.4)
    tags = try options.nested("highlight") { (options) throws(SearchError) in
      (try options.requiredText("pre_tag"), try options.requiredText("post_tag"))
    }
    collation = try options.nested("collate") { (options) throws(SearchError) in
      (
        try Self.template(options.required("query")), try options.object("params") ?? .object([]),
        try options.flag("prune") ?? false
      )
    }
    let standard: JSON = ["field": .string(source.field.name)]
    generators = try (options.json("direct_generator") ?? standard).list.map {
      (json) throws(SearchError) in
      try Options.read(json, of: .object("direct_generator")) { (options) throws(SearchError) in
        Generator(
          source: try TermSource(options.requiredText("field"), source.targets),
          checker: try SpellChecker(options), size: try options.int("size", from: 1) ?? 5,
          preFilter: try options.text("pre_filter").map(index.analysis.registry.analyzer),
          postFilter: try options.text("post_filter").map(index.analysis.registry.analyzer))
      }
    }
    let dictionaries = source.targets.flatMap(\.readers).compactMap {
      $0.segment.fields[source.field.name]?.terms
    }
    totals = (
      Double(source.targets.reduce(0) { $0 + $1.compiler.statistics(of: source.field).termCount }),
      Double(dictionaries.count == 1 ? dictionaries[0].count : source.documentCount)
    )
  }

  private static func smoothing(_ outer: Options) throws(SearchError) -> Smoothing {
    let backoff = try outer.nested("stupid_backoff") { (options) throws(SearchError) in
      Smoothing.backoff(discount: try options.double("discount") ?? 0.4)
    }
    let laplace = try outer.nested("laplace") { (options) throws(SearchError) in
      Smoothing.laplace(alpha: try options.double("alpha") ?? 0.5)
    }
    let linear = try outer.nested("linear") { (options) throws(SearchError) in
      let weights = try ["unigram", "bigram", "trigram"].map { (name) throws(SearchError) in
        try options.double(name + "_lambda") ?? 0
      }
      guard (weights.reduce(0, +) - 1).magnitude <= 0.001 else {
        throw .illegalArgument("linear smoothing lambdas must sum to 1")
      }
      return Smoothing.linear(unigram: weights[0], bigram: weights[1], trigram: weights[2])
    }
    return backoff ?? laplace ?? linear ?? .backoff(discount: 0.4)
  }

  func corrections(of text: String, countMax: Int) throws(SearchError) -> [JSON] {
    let words = try source.tokens(in: text).filter { $0.type != "shingle" && $0.type != "SYNONYM" }
    guard !words.isEmpty, words.count < tokenCountMax else { return [] }
    let choices = try words.map { (word) throws(SearchError) in try candidates(for: word.bytes) }
    var typed: [Candidate] = []
    var typedScore = 0.0
    for choice in choices {
      typed.append(choice[0])
      typedScore += score(typed)
    }
    let least = confidence > 0 ? Math.exp(typedScore) * confidence : 0
    let errorCount =
      errorCountMax >= 1 ? errorCountMax : (errorCountMax * Double(words.count)).rounded()
    var best: [(path: [Candidate], score: Double)] = []
    func extend(_ path: [Candidate], _ sum: Double, errorsLeft: Double) throws(SearchError) {
      guard path.count < choices.count else {
        guard Math.exp(sum) > least else { return }
        best.insert((path, Math.exp(sum)), at: best.partitionPoint { $0.score >= Math.exp(sum) })
        if best.count > countMax { best.removeLast() }
        return
      }
      try PlanRunner.poll(source.budget, taking: 1024)
      for next in choices[path.count].prefix(errorsLeft >= 1 ? .max : 1) {
        let longer = path + [next]
        try extend(longer, sum + score(longer), errorsLeft: errorsLeft - (next.isTyped ? 0 : 1))
      }
    }
    try extend([], 0, errorsLeft: max(1, errorCount))
    return try best.typedCompactMap { (path, score) throws(SearchError) in try option(path, score) }
  }

  /// Returns the typed word followed by its corrections.
  private func candidates(for word: [UInt8]) throws(SearchError) -> [Candidate] {
    let count = Double(generators.first?.source.occurrenceCount(of: word) ?? 0)
    var result = [Candidate(term: word, likelihood: typedLikelihood, count: count, isTyped: true)]
    func filtered(_ term: [UInt8], _ analyzer: Analyzer?) throws(SearchError) -> [[UInt8]] {
      try analyzer?.tokens(in: String(decoding: term, as: UTF8.self), source.budget).map(\.bytes)
        ?? [term]
    }
    let frequency = Double(generators.first?.source.frequency(of: word) ?? 0)
    for var generator in generators {
      // A word that exists is replaced only by much more frequent ones.
      if generator.checker.mode != .always, frequency > 0 {
        let least = (frequency * Math.log10(frequency) * 2 / Math.log10(5) + 1).rounded()
        generator.checker.frequencyMin = max(generator.checker.frequencyMin, Float(least))
      }
      let own = try filtered(word, generator.preFilter).last ?? word
      for found in try generator.checker.corrections(
        of: own, in: generator.source, countMax: generator.size)
      {
        let count = Double(generator.source.occurrenceCount(of: found.term))
        for term in try filtered(found.term, generator.postFilter)
        where !result.contains(where: { $0.term == term }) {
          result.append(Candidate(term: term, likelihood: Double(found.score), count: count))
        }
      }
    }
    return result
  }

  /// The logarithm of the probability of the last word, given the words before it.
  private func score(_ path: [Candidate]) -> Double {
    Math.log10(path[path.count - 1].likelihood * probability(path.suffix(min(gramSize, 3))))
  }

  private func probability(_ gram: ArraySlice<Candidate>) -> Double {
    func count(_ words: ArraySlice<Candidate>) -> Double {
      if words.count == 1, let word = words.first { return word.count }
      return Double(
        source.occurrenceCount(of: Array(words.map(\.term).joined(separator: separator))))
    }
    let own = count(gram)
    let unigram = (1 + count(gram.suffix(1))) / (totals.tokens + totals.terms)
    // For a trigram, Elasticsearch divides by the count of its last two words.
    let context =
      gram.count == 1 ? totals.tokens : count(gram.count == 2 ? gram.prefix(1) : gram.suffix(2))
    switch smoothing {
    case .laplace(let alpha): return (alpha + own) / (context + alpha * totals.terms)
    case _ where gram.count == 1: return unigram
    case .backoff(let discount):
      if gram.count == 3, context < 1 { return discount * unigram }
      return own < 1 ? discount * probability(gram.dropFirst()) : own / (context + 1e-11)
    case .linear(let first, let second, let third):
      return gram.count == 2
        ? first * unigram + second * own / (0.5 + context)
        : probability(gram.dropFirst()) + third * own / (1 + context)
    }
  }

  private func option(_ path: [Candidate], _ score: Double) throws(SearchError) -> JSON? {
    let words = path.map { String(decoding: $0.term, as: UTF8.self) }
    let space = String(decoding: separator, as: UTF8.self)
    var option: JSON = ["text": .string(words.joined(separator: space))]
    if let tags {
      // Adjacent corrections share their tags.
      let marked = path.indices.map { index in
        guard !path[index].isTyped else { return words[index] }
        return (index == 0 || path[index - 1].isTyped ? tags.before : "") + words[index]
          + (index == path.count - 1 || path[index + 1].isTyped ? tags.after : "")
      }
      option.set("highlighted", .string(marked.joined(separator: space)))
    }
    option.set("score", .float(Float(score)))
    guard let collation else { return option }
    var parameters = collation.parameters
    parameters.set("suggestion", .string(words.joined(separator: space)))
    let template = collation.query
    let query = try MustacheTemplate.render(template, parameters)
    let matches = try source.targets.hasAny { (target) throws(SearchError) in
      let plan = try QueryCompiler(target.index, target.readers, target.compiler.context).compile(
        query)
      return try target.readers.hasAny { (reader) throws(SearchError) in
        try PlanRunner(reader: reader, budget: source.budget).roots(plan).count > 0
      }
    }
    if collation.keepsAll { option.set("collate_match", .bool(matches)) }
    return matches || collation.keepsAll ? option : nil
  }
}
