import EngineAPI

/// Terms that are more frequent in the matching documents than in a background set.
extension Aggregator {
  private typealias Counts = [BucketKey: Int]

  /// The options shared by `significant_terms` and `significant_text`.
  private struct SignificanceOptions {
    let limits: TermLimits
    let significance: Significance
    /// The background set; nil for all documents.
    let background: [FoundDocuments]?
    let backgroundSize: Int

    init(_ options: Options, _ name: String, _ aggregator: Aggregator) throws(SearchError) {
      limits = try TermLimits(options, name: name, countMin: 3) { 2 * ($0 + $0 / 2 + 10) }
      significance = try Significance(options)
      background = try options.object("background_filter").map { (query) throws(SearchError) in
        try aggregator.matchingDocuments(by: query, in: aggregator.allDocuments())
      }
      // As in Lucene, nested objects count as documents.
      let all = if let background { background } else { try aggregator.allObjects() }
      backgroundSize = all.documentCount
    }
  }

  func significantTerms(_ definition: Definition, _ options: Options) throws(SearchError)
    -> Computation
  {
    try options.unsupported("script")
    let source = try ValueSource(options, ValueSource.scalars, for: definition.type, self)
    guard !source.isNumeric || !source.isFloating else {
      throw SearchError(
        "unsupported_operation_exception", "No support for examining floating point numerics",
        status: 500)
    }
    let selection = try TermSelection(options, source, definition.name, context)
    let shared = try SignificanceOptions(options, definition.name, self)
    try options.hint(.text, "execution_hint")
    let documents = if let given = shared.background { given } else { try allObjects() }
    let background = Counts(
      try counts(source, documents, nil).map { ($0, $1) }, uniquingKeysWith: +)
    return { (found) throws(SearchError) in
      var buckets = significant(try counts(source, found, selection), found, shared) {
        background[$0] ?? 0
      }
      if !definition.inner.isEmpty { try collect(&buckets, source, found) }
      for index in buckets.indices { buckets[index].label(source.format) }
      return try multiBucketResult(
        buckets, definition, type: source.isNumeric ? "siglterms" : "sigsterms",
        members: sizes(found, shared))
    }
  }

  func significantText(_ definition: Definition, _ options: Options) throws(SearchError)
    -> Computation
  {
    let name = try options.requiredText("field")
    let sourceFields = try options.texts("source_fields")
    let removesCopies = try options.flag("filter_duplicate_text") ?? false
    let selection = try TermSelection(options, nil, definition.name, context)
    let shared = try SignificanceOptions(options, definition.name, self)
    guard definition.inner.aggregations.isEmpty else {
      throw .illegalArgument(
        "Aggregator [\(definition.name)] of type [significant_text] cannot accept sub-aggregations")
    }
    let background = shared.background.map { termCounts(name, $0) }
    func frequency(_ key: BucketKey) -> Int {
      if let background { return background[key] ?? 0 }
      guard case .term(let term) = key else { return 0 }
      return runner.targets.reduce(0) { sum, target in
        sum
          + target.compiler.frequency(of: term, in: target.index.mapping.field(name)?.name ?? name)
      }
    }
    return { (found) throws(SearchError) in
      var counts =
        removesCopies || sourceFields != nil
        ? try analyzedCounts(name, sourceFields, found, removesCopies: removesCopies)
        : termCounts(name, found)
      for key in counts.keys where try selection?.accepts(key) == false { counts[key] = nil }
      var buckets = significant(counts.map { ($0, $1) }, found, shared, background: frequency)
      for index in buckets.indices { buckets[index].label(.raw) }
      return try multiBucketResult(
        buckets, definition, type: "sigsterms", members: sizes(found, shared))
    }
  }

  private func sizes(_ found: [FoundDocuments], _ shared: SignificanceOptions) -> [JSON.Member] {
    [
      .init("doc_count", .int(found.documentCount)),
      .init("bg_count", .int(shared.backgroundSize)),
    ]
  }

  private func significant(
    _ counts: [TermCount], _ found: [FoundDocuments], _ shared: SignificanceOptions,
    background: (BucketKey) -> Int
  ) -> [Bucket] {
    let (size, total, limits) = (found.documentCount, shared.backgroundSize, shared.limits)
    let scored = counts.filter { $1 >= limits.shardCountMin }.map { key, count in
      let frequency = background(key)
      let score = shared.significance.score(count, of: size, background: frequency, of: total)
      return (key: key, count: count, score: score, frequency: frequency)
    }
    return scored.sorted { ($1.score, $0.key) < ($0.score, $1.key) }.prefix(limits.shardSize)
      .filter { $0.score > 0 && $0.count >= limits.countMin }.prefix(limits.size).map { term in
        var bucket = Bucket(term.key, count: term.count)
        bucket.statistics = [
          .init("score", .double(term.score)), .init("bg_count", .int(term.frequency)),
        ]
        return bucket
      }
  }

  /// A text field has no doc values, so this scans the postings of each term.
  private func termCounts(_ name: String, _ found: [FoundDocuments]) -> Counts {
    var counts: Counts = [:]
    for part in found {
      guard let field = part.index.mapping.field(name),
        let terms = part.reader.segment.fields[field.name]?.terms
      else { continue }
      var wanted = DocumentBits(noneOf: part.reader.segment.count)
      for document in part.documents { wanted.insert(document) }
      for term in 0..<terms.count {
        let count = terms.postings(of: term).count { wanted[terms.documents[$0]] }
        if count > 0 { counts[.term(Array(terms[term])), default: 0] += count }
      }
    }
    return counts
  }

  /// Counts terms by analyzing the sources again.
  private func analyzedCounts(
    _ name: String, _ sourceFields: [String]?, _ found: [FoundDocuments], removesCopies: Bool
  ) throws(SearchError) -> Counts {
    var counts: Counts = [:]
    var copies = CopiedWords()
    for part in found {
      try PlanRunner.poll(context.budget)
      guard let field = part.index.mapping.field(name) else { continue }
      let analysis = part.index.analysis
      let whole = try analysis.registry.analyzer("keyword")
      let analyzer = try analysis.indexAnalyzer(for: field) ?? whole
      let paths =
        sourceFields?.map { $0.components(separatedBy: ".") }
        ?? [part.index.mapping.sourcePath(of: field)]
      let segment = part.reader.segment
      for document in part.documents {
        guard let stored = segment.stored[Int(segment.roots[Int(document)])],
          let source = try? JSON(parsing: stored.source)
        else { continue }
        var words: Set<[UInt8]> = []
        for text in paths.flatMap({ HitWriter.values(source, $0[...]) }).compactMap(\.text) {
          let all = try analyzer.tokens(in: text, context.budget).map(\.bytes)
          words.formUnion(removesCopies ? copies.remove(from: all) : all)
        }
        for word in words { counts[.term(word), default: 0] += 1 }
      }
    }
    return counts
  }
}

/// Detects repeated word sequences, such as boilerplate and quotations.
private struct CopiedWords {
  /// A repeated sequence of this length counts as a copy.
  static let sequenceLength = 6

  private var sequences: Set<UInt64> = []

  /// - Returns: the words that are not part of a repeated sequence.
  mutating func remove(from words: [[UInt8]]) -> [[UInt8]] {
    guard words.count >= Self.sequenceLength else { return words }
    var isCopied = [Bool](repeating: false, count: words.count)
    let hashes = words.map { StableHash.hash($0) }
    for start in 0...words.count - Self.sequenceLength {
      let range = start..<start + Self.sequenceLength
      let hash = hashes[range].reduce(0) { StableHash.hash($0 ^ $1, seed: $0) }
      if !sequences.insert(hash).inserted { for index in range { isCopied[index] = true } }
    }
    return zip(words, isCopied).filter { !$0.1 }.map(\.0)
  }
}
