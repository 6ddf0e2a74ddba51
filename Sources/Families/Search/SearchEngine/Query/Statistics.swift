extension QueryCompiler {
  /// The document frequency of a term, excluding deleted documents.
  func frequency(of term: [UInt8], in field: String) -> Int {
    readers.reduce(0) { sum, reader in
      guard let terms = reader.segment.fields[field]?.terms, let number = terms.find(term) else {
        return sum
      }
      let postings = terms.postings(of: number)
      if let scoredShard {
        let shards = reader.segment.shards(index.layout)
        guard shards.distinct.contains(scoredShard) else { return sum }
        return sum
          + terms.documents[postings].count { shards[$0] == scoredShard && reader.live[$0] }
      }
      return sum
        + (reader.hasNoDeletions
          ? postings.count : postings.count(where: { reader.live[terms.documents[$0]] }))
    }
  }

  /// The number of documents with terms in a field, and their total number of terms.
  func statistics(of field: Field) -> (documentCount: Int, termCount: Int) {
    var (count, total) = (0, 0)
    for reader in readers {
      guard let index = reader.segment.fields[field.name] else { continue }
      if let scoredShard {
        let own = reader.statistics(of: field, self.index.layout)[scoredShard]
        count += own.documentCount
        total += own.termCount
      } else if let lengths = reader.lengths[field.name], field.type.isText {
        count += lengths.documentCount
        total += field.hasFrequencies ? lengths.total : reader.liveCount(of: index.terms.documents)
      } else {
        let live = reader.liveCount(of: index.documents)
        count += live
        total += index.terms.count == 0 ? live : reader.liveCount(of: index.terms.documents)
      }
    }
    return (count, total)
  }

  /// The number of documents that have a field, and its length normalization.
  func weights(of field: Field) -> (documentCount: Int, norms: LengthWeights) {
    if let known = fieldWeights[field.name] { return known }
    let (count, total) = statistics(of: field)
    let average = count == 0 ? 1 : Float(total) / Float(count)
    let weights = (count, LengthWeights(field, in: index, averageLength: average))
    fieldWeights[field.name] = weights
    return weights
  }

  private func recordLookup(of bytes: [UInt8], in field: Field, frequency: Int, of count: Int) {
    guard lookups.count < SearchRecord.termCountMax else { return }
    lookups.append(
      .init(field: field.name, bytes: bytes, documentFrequency: frequency, documentCount: count))
  }

  /// The inverse document frequency of a term; 0 if no document has it.
  /// - Parameter frequency: replaces the term's own document frequency.
  func idf(of bytes: [UInt8], in field: Field, frequency: Int? = nil) -> Float {
    let count = weights(of: field).documentCount
    let own = frequency ?? self.frequency(of: bytes, in: field.name)
    recordLookup(of: bytes, in: field, frequency: own, of: count)
    return own > 0 ? LengthWeights.idf(documentCount: max(count, own), frequency: own) : 0
  }

  /// The scored plan for a term. The caller decides whether it is highlighted.
  func scored(_ bytes: [UInt8], in field: Field, boost: Float, frequency: Int? = nil) -> Plan {
    let norms = weights(of: field).norms
    let rarity = idf(of: bytes, in: field, frequency: frequency)
    let plan: Plan =
      rarity > 0
      ? .term(
        ScoredTerm(
          field: field.name, bytes: bytes, weight: norms.weight(boost, rarity), norms: norms))
      : .nothing
    return described(plan, "TermQuery", "\(field.name):\(Self.text(bytes))", boost: boost)
  }

  /// `true` and `false` are terms in Elasticsearch, so the rarer one scores higher.
  func score(ofFlag value: Int64, _ field: Field, _ boost: Float) -> Float {
    let frequency = readers.reduce(0) { sum, reader in
      guard let index = reader.segment.fields[field.name], let numbers = index.numbers else {
        return sum
      }
      if let scoredShard {
        let shards = reader.segment.shards(self.index.layout)
        let own = index.documents.lazy.filter { shards[$0] == scoredShard && reader.live[$0] }
        return sum + own.count { numbers[$0].contains(value) }
      }
      if reader.hasNoDeletions, numbers.isSingleValued {
        return sum + numbers.values.count(where: { $0 == value })
      }
      return sum + index.documents.count(where: { reader.live[$0] && numbers[$0].contains(value) })
    }
    let (count, norms) = weights(of: field)
    let rarity = LengthWeights.idf(documentCount: count, frequency: frequency)
    return norms.weight(boost, rarity) * norms.saturation(1, [], 0)
  }

  /// Scores synonyms as one term: their frequencies are added, and the most common one determines
  /// the IDF.
  func scored(synonyms: [[UInt8]], in field: Field, boost: Float) -> Plan {
    var words: String {
      synonyms.map { "\(field.name):\(Self.text($0))" }.sorted().joined(separator: " ")
    }
    return described(
      plan(synonyms: synonyms, in: field, boost: boost), "SynonymQuery", "Synonym(\(words))",
      boost: boost)
  }

  private func plan(synonyms: [[UInt8]], in field: Field, boost: Float) -> Plan {
    let norms = weights(of: field).norms
    let rarities = synonyms.map { idf(of: $0, in: field) }
    guard let rarity = rarities.filter({ $0 > 0 }).min() else { return .nothing }
    let weight = norms.weight(boost, rarity)
    let words = synonyms.map { "\(field.name):\(String(decoding: $0, as: UTF8.self))" }
    return .leaf(description: "Synonym(\(words.joined(separator: " ")))") { reader in
      guard let index = reader.segment.fields[field.name] else { return Matches() }
      let (terms, lengths) = (index.terms, norms.lengths(of: index))
      let counts = synonyms.compactMap(terms.find).map(terms.postings).map { postings in
        Matches(
          Array(terms.documents[postings]), scores: postings.map { norms.frequency(of: $0, terms) })
      }
      return Matches.union(counts, documentCount: reader.segment.count)
        .mapScores { weight * norms.saturation($1, lengths, $0) }
    }
  }

  func scored(_ slots: [ScoredPhrase.Slot], in field: Field, slop: Int, boost: Float) -> Plan {
    let norms = weights(of: field).norms
    let rarity = slots.flatMap(\.terms).reduce(0) { $0 + self.idf(of: $1, in: field) }
    let plan = Plan.phrase(
      ScoredPhrase(
        field: field.name, slots: slots, slop: slop, weight: norms.weight(boost, rarity),
        norms: norms))
    return described(
      plan, "PhraseQuery", Self.text(slots, in: field.name, slop: slop), boost: boost)
  }

  /// The distinct terms of all segments within the automaton's edit distance, closest first.
  func terms(near automaton: LevenshteinAutomaton, in field: String) -> [(
    term: [UInt8], distance: Int
  )] {
    var found: [[UInt8]: Int] = [:]
    for reader in readers {
      guard let terms = reader.segment.fields[field]?.terms else { continue }
      for (term, distance) in automaton.terms(in: terms) { found[Array(terms[term])] = distance }
    }
    return found.map { ($0.key, $0.value) }.sorted {
      $0.1 == $1.1 ? $0.0.lexicographicallyPrecedes($1.0) : $0.1 < $1.1
    }
  }

  /// The first terms of all segments that match a pattern, each once, in order.
  func terms(matching pattern: TermPattern, in field: String, countMax: Int = .max)
    throws(SearchError) -> [[UInt8]]
  {
    var found: Set<[UInt8]> = []
    for reader in readers {
      guard let terms = reader.segment.fields[field]?.terms else { continue }
      for number in try pattern.numbers(in: terms, context.budget).prefix(countMax) {
        found.insert(Array(terms[number]))
      }
    }
    return Array(found.sorted { $0.lexicographicallyPrecedes($1) }.prefix(countMax))
  }
}

extension SegmentReader {
  fileprivate func liveCount(of documents: [UInt32]) -> Int {
    hasNoDeletions ? documents.count : documents.count(where: { live[$0] })
  }
}
