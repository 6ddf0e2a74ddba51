extension QueryCompiler {
  /// How many documents there are with a term; deleted ones don't count.
  func frequency(of term: [UInt8], in field: String) -> Int {
    readers.reduce(0) { sum, reader in
      guard let terms = reader.segment.fields[field]?.terms, let number = terms.find(term) else {
        return sum
      }
      let postings = terms.postings(of: number)
      return sum
        + (reader.isWhole
          ? postings.count : postings.count(where: { reader.live[terms.documents[$0]] }))
    }
  }

  /// Documents with a field, and how long it is there on average.
  func extent(of field: Field) -> (documentCount: Int, averageLength: Float) {
    var (count, total) = (0, 0)
    for reader in readers {
      if let lengths = reader.lengths[field.name] {
        count += lengths.documentCount
        total += lengths.total
      } else if let documents = reader.segment.fields[field.name]?.documents {
        let live =
          reader.isWhole ? documents.count : documents.count(where: { reader.live[$0] })
        count += live
        total += live
      }
    }
    return (count, count == 0 ? 1 : Float(total) / Float(count))
  }

  /// How lengths of a field count, and how many documents have it.
  private func weights(of field: Field) -> (documentCount: Int, norms: LengthWeights) {
    if let known = fieldWeights[field.name] { return known }
    let (count, average) = extent(of: field)
    let weights = (count, LengthWeights(averageLength: average, hasLengths: field.hasNorms))
    fieldWeights[field.name] = weights
    return weights
  }

  private func noteLookup(of bytes: [UInt8], in field: Field, frequency: Int, of count: Int) {
    guard lookups.count < SearchRecord.termCountMax else { return }
    lookups.append(
      .init(field: field.name, bytes: bytes, documentFrequency: frequency, documentCount: count))
  }

  /// A term as it counts in scores.
  /// - Parameter frequency: of another term that it is taken for.
  func scored(_ bytes: [UInt8], in field: Field, boost: Float, frequency: Int? = nil) -> Plan {
    let (documentCount, norms) = weights(of: field)
    let own = frequency ?? self.frequency(of: bytes, in: field.name)
    noteLookup(of: bytes, in: field, frequency: own, of: documentCount)
    guard own > 0 else { return .nothing }
    let rarity = LengthWeights.rarity(documentCount: max(documentCount, own), frequency: own)
    return .term(
      ScoredTerm(
        field: field.name, bytes: bytes, weight: boost * rarity * (LengthWeights.k1 + 1),
        norms: norms))
  }

  func scored(_ places: [ScoredPhrase.Place], in field: Field, slop: Int, boost: Float) -> Plan {
    let (documentCount, norms) = weights(of: field)
    var rarity: Float = 0
    for place in places {
      for term in place.terms {
        let own = frequency(of: term, in: field.name)
        noteLookup(of: term, in: field, frequency: own, of: documentCount)
        rarity += LengthWeights.rarity(documentCount: max(documentCount, own), frequency: own)
      }
    }
    return .phrase(
      ScoredPhrase(
        field: field.name, places: places, slop: slop,
        weight: boost * rarity * (LengthWeights.k1 + 1), norms: norms))
  }

  /// Terms of all segments that are like a word, each once, the nearest first.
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

  /// Terms of all segments that something is true of, each once, in order.
  func terms(
    in field: String, _ find: (TermIndex) throws(SearchFault) -> [Int], countMax: Int = .max
  ) throws(SearchFault) -> [[UInt8]] {
    var found: Set<[UInt8]> = []
    for reader in readers {
      guard let terms = reader.segment.fields[field]?.terms else { continue }
      for number in try find(terms).prefix(countMax) { found.insert(Array(terms[number])) }
    }
    return Array(found.sorted { $0.lexicographicallyPrecedes($1) }.prefix(countMax))
  }
}
