import EngineAPI

/// What is unusual in the found documents.
extension Aggregator {
  func significantTerms(_ definition: Definition, _ found: [FoundDocuments]) throws(SearchFault)
    -> Result
  {
    let isText = definition.type == "significant_text"
    let source = try ValueSource(definition.options, context, kind: definition.type)
    let field =
      isText
      ? runner.targets.lazy.compactMap {
        $0.index.mapping.field(definition.options["field"]?.text ?? "")
      }.first : try field(source, found)
    let selection = try Selection(definition, field, runner.context.budget)
    let significance = try Significance(definition.options)
    func counts(_ parts: [FoundDocuments]) throws(SearchFault) -> [BucketKey: Int] {
      try isText ? textCounts(field, parts) : counted(source, parts, selection)
    }
    let hasCopies = isText && definition.options["filter_duplicate_text"]?.bool == true
    let own = try hasCopies ? countsWithoutCopies(field, found) : counts(found)
    let others = try definition.options["background_filter"].map { (query) throws(SearchFault) in
      try self.found(by: query, in: allDocuments())
    }
    let othersCounts = try others.map(counts)
    let subset = found.documentCount
    let superset =
      others?.documentCount ?? runner.targets.reduce(0) { $0 + $1.index.visibleCount }
    let least = try definition.count("min_doc_count", 3)
    var scored: [(key: BucketKey, score: Double, background: Int)] = []
    for (key, count) in own where count >= least {
      guard try selection.accepts(key) else { continue }
      let background = othersCounts.map { $0[key] ?? 0 } ?? self.background(key, field)
      let score = significance.score(count, of: subset, background: background, of: superset)
      if score > 0 { scored.append((key, score, background)) }
    }
    scored.sort { $0.score == $1.score ? BucketKey.precedes($0.key, $1.key) : $0.score > $1.score }
    let keys = scored.prefix(try definition.count("size", 10, from: 1))
    let documents =
      definition.inner == nil || isText
      ? [:] : try self.documents(of: Set(keys.map(\.key)), source, found)
    let buckets = try keys.map { (entry) throws(SearchFault) -> JSON in
      let bucket = Bucket(
        members: ValueSource.members(entry.key, field), count: own[entry.key] ?? 0,
        documents: documents[entry.key] ?? [])
      return .object(
        try write(bucket, definition).members + [
          .init("score", .double(entry.score)), .init("bg_count", .int(entry.background)),
        ])
    }
    return Result(
      type: Self.typeName(field, definition.type),
      json: ["doc_count": .int(subset), "bg_count": .int(superset), "buckets": .array(buckets)])
  }

  private func background(_ key: BucketKey, _ field: Field?) -> Int {
    guard let field else { return 0 }
    return runner.targets.reduce(0) { sum, target in
      if case .term(let term) = key {
        return sum + target.compiler.frequency(of: term, in: field.name)
      }
      return sum
        + target.readers.reduce(0) { sum, reader in
          guard let index = reader.segment.fields[field.name], let numbers = index.numbers else {
            return sum
          }
          return sum
            + index.documents.count(where: { document in
              reader.live[document]
                && numbers[document].contains { ValueSource.key($0, field) == key }
            })
        }
    }
  }

  /// Words of a text have no values by document: the documents of each word are looked through.
  private func textCounts(_ field: Field?, _ found: [FoundDocuments]) -> [BucketKey: Int] {
    var counts: [BucketKey: Int] = [:]
    guard let field else { return counts }
    for part in found {
      guard let terms = part.reader.segment.fields[field.name]?.terms else { continue }
      var wanted = DocumentBits(noneOf: part.reader.segment.count)
      for document in part.documents { wanted.insert(document) }
      for term in 0..<terms.count {
        let count = terms.postings(of: term).count { wanted[terms.documents[$0]] }
        if count > 0 { counts[.term(Array(terms[term])), default: 0] += count }
      }
    }
    return counts
  }

  /// Words in how many documents, less what they have copied from those before.
  private func countsWithoutCopies(_ field: Field?, _ found: [FoundDocuments]) throws(SearchFault)
    -> [BucketKey: Int]
  {
    var counts: [BucketKey: Int] = [:]
    guard let field else { return counts }
    var copies = CopiedWords()
    for part in found {
      try PlanRunner.poll(context.budget)
      guard let own = part.index.mapping.field(field.name),
        let analyzer = try part.index.analysis.indexAnalyzer(for: own)
      else { continue }
      let path = part.index.mapping.sourcePath(of: own)
      let segment = part.reader.segment
      for document in part.documents {
        guard let stored = segment.stored[Int(segment.roots[Int(document)])],
          let source = try? JSON(parsing: stored.source)
        else { continue }
        let texts = HitWriter.values(source, path[...]).compactMap(\.text)
        var words: [[UInt8]] = []
        for text in texts {
          words += copies.remove(from: try analyzer.tokens(in: text, context.budget).map(\.bytes))
        }
        for word in Set(words) { counts[.term(word), default: 0] += 1 }
      }
    }
    return counts
  }
}

/// Rows of words that have been met: headers, quotations, the same text under another address.
private struct CopiedWords {
  /// So many words in a row are no accident.
  static let rowLength = 6

  private var rows: Set<UInt64> = []

  /// - Returns: the words that are in no row that was met before.
  mutating func remove(from words: [[UInt8]]) -> [[UInt8]] {
    guard words.count >= Self.rowLength else { return words }
    var isCopied = [Bool](repeating: false, count: words.count)
    let hashes = words.map { StableHash.hash($0) }
    for start in 0...words.count - Self.rowLength {
      let row = start..<start + Self.rowLength
      let hash = hashes[row].reduce(0) { StableHash.hash($0 ^ $1, seed: $0) }
      if !rows.insert(hash).inserted { for place in row { isCopied[place] = true } }
    }
    return zip(words, isCopied).filter { !$0.1 }.map(\.0)
  }
}
